import Messages
import Testing
import Units

@testable import ControlMain

@Suite struct UpgradeCheckTests {
  private static let script = "false\necho done"
  private static let byCode = [Label("set-by-code", "queue")]

  private static func input(_ jobs: [Job], _ change: (inout UpgradeInput) -> Void = { _ in })
    -> UpgradeInput
  {
    var input = UpgradeInput(origin: "cluster c", machineVersion: 12)
    input.jobs = Dictionary(uniqueKeysWithValues: jobs.map { ($0.name, $0) })
    input.settings = Settings(idempotencyKeys: 64_000_000)
    change(&input)
    return input
  }

  /// The findings of the job `a`, each as its kind, step, key and value.
  private static func findings(_ input: UpgradeInput) -> [String] {
    (UpgradeReport(input).jobs.first { $0.name == "a" }?.findings ?? []).map {
      [$0.kind.rawValue, $0.step, $0.key, $0.value?.encoded ?? ""].filter { !$0.isEmpty }
        .joined(separator: " ")
    }
  }

  private static func task(_ rule: Deduplication? = nil) -> Job {
    var job = Job(name: "a", handler: "shop.mail", labels: byCode, deduplication: rule)
    (job.indexedLabels, job.awaitWork) = ([IndexedLabel(key: "django-task")], true)
    return job
  }

  @Test func aJobsFindingsAreItsChangedKeysItsRejectionsAndItsOtherChanges() {
    let first = FlowStep(name: "first", command: "true")
    let cleanup = FlowStep(name: "tidy", needs: ["first"], command: "true", when: .always)
    let caller = FlowStep(name: "call", job: "b", retries: 2)
    let inner = Job(name: "b", steps: [first])
    let placed = Job(
      name: "b", placement: Placement(required: "role = db"), command: "true", workspace: true)
    let plainCall = FlowStep(name: "call", job: "b")
    let cases: [([Job], [String])] = [
      ([Job(name: "a", command: "true")], []),
      ([Job(name: "a", command: Self.script, edition: 2027)], []),
      ([Job(name: "a", command: Self.script, stopOnError: false)], []),
      ([Job(name: "a", command: Self.script)], ["SET stopOnError false", "REJECTED stopOnError"]),
      (
        [Job(name: "a", target: Target(mode: .all), command: "true")],
        ["SET sshHosts false", "REJECTED sshHosts"]
      ),
      (
        [Job(name: "a", labels: Self.byCode, target: Target(mode: .all), command: "true")],
        ["SET sshHosts false"]
      ),
      (
        [Job(name: "a", target: Target(count: 2), command: "true")],
        [#"SET target.mode "one""#, "REJECTED target.mode"]
      ),
      (
        [Job(name: "a", steps: [first], edition: 2027, repeatOnChange: false)],
        [
          "SET first repeatOnChange false", "REMOVE repeatOnChange false",
          "REJECTED repeatOnChange",
        ]
      ),
      (
        [Job(name: "a", steps: [first, cleanup], mayMove: true)],
        [
          "SET first repeatOnChange false",
          #"SET tidy undoes "all""#, "REJECTED tidy undoes",
        ]
      ),
      (
        [Job(name: "a", steps: [caller]), inner],
        [
          "SET mayMove true", "REMOVE call retries 2", "SET call spread true",
          "SET call repeatOnChange false", "REJECTED mayMove", "REJECTED spread",
        ]
      ),
      (
        [Job(name: "a", steps: [plainCall], workspace: true, mayMove: true), placed],
        [
          "SET call spread true", "SET call shareWorkspace true", "SET call repeatOnChange false",
          "REJECTED shareWorkspace", "REJECTED spread",
        ]
      ),
      ([Job(name: "a", command: "true", launcher: "docker")], []),
      (
        [Job(name: "a", retry: RetryPolicy(retries: 1), command: "true", launcher: "docker")],
        ["CHANGES interruptionUsesRetry"]
      ),
      (
        [Job(name: "a", steps: [first, FlowStep(name: "b", command: "x")], edition: 2027)],
        ["SET first needs []", "SET b needs []", "REJECTED needs"]
      ),
      ([Self.task(Deduplication(conflict: .keep))], ["SET deduplicationKey []"]),
      ([Self.task(Deduplication(keyPointer: "/kwargs/id"))], ["CHANGES deduplication"]),
      ([Self.task(Deduplication(keyPointer: "/keys/all"))], []),
    ]
    for (jobs, expected) in cases {
      #expect(Self.findings(Self.input(jobs)) == expected, "\(jobs[0].json)")
    }
  }

  @Test func aSubFlowThatAlsoRunsAloneDoesNotGainItsCallersRetries() {
    let inner = Job(name: "a", steps: [FlowStep(name: "first", command: "true")])
    let jobs = [inner, Job(name: "b", steps: [FlowStep(name: "call", job: "a", retries: 2)])]
    let listener = Module(name: "m", listeners: [Module.Listener(event: "x.y", job: "a")])
    let gain = "SET first retries 2"
    #expect(Self.findings(Self.input(jobs)).contains(gain))
    #expect(!Self.findings(Self.input(jobs) { $0.schedules["a"] = [Schedule()] }).contains(gain))
    #expect(!Self.findings(Self.input(jobs) { $0.modules = [listener] }).contains(gain))
  }

  @Test func aListenerFromBeforeItsJobHadAnEventNeedsIncludeParts() {
    for (event, expected) in [("execution.*", ["SET includeParts true"]), ("vm.*", [])] {
      let input = Self.input([Job(name: "a", module: "m", command: "true")]) {
        $0.modules = [Module(name: "m", listeners: [Module.Listener(event: event, job: "a")])]
      }
      #expect(Self.findings(input) == expected)
    }
  }

  @Test func aDjangoScheduleNeedsAZoneIfItFollowsTheClockAndItsCodeNamesNone() {
    let moves = [#"SET timezone "UTC""#, "REJECTED timezone"]
    let split = [Label("set-by-code", "cron,zo"), Label("set-by-code-2", "ne")]
    let cases: [(Schedule, [String])] = [
      (Schedule(timing: .cron("0 2 * * *"), labels: Self.byCode), moves),
      (Schedule(timing: .interval(Interval(every: 1, unit: .day)), labels: Self.byCode), moves),
      (Schedule(timing: .interval(Interval(every: 1, unit: .hour)), labels: Self.byCode), []),
      (Schedule(timing: .cron("0 2 * * *"), labels: split), []),
      (Schedule(timing: .cron("0 2 * * *")), []),
    ]
    for (schedule, expected) in cases {
      let input = Self.input([Self.task()]) { $0.schedules["a"] = [schedule] }
      #expect(Self.findings(input) == expected, "\(schedule.json)")
    }
  }

  @Test func onlySomeFindingsAboutTheClusterNeedAction() {
    let disabled = Module(name: "m", state: .disabled, handlers: [Module.Handler(job: "hidden")])
    let idle = Job(name: "a", concurrency: Concurrency(keyPointer: "/id"), command: "true")
    let cases: [(change: (inout UpgradeInput) -> Void, codes: [String], needsAction: Bool)] = [
      ({ $0.members = [ClusterMember(name: "n", version: "0.6.0")] }, [], false),
      ({ $0.members = [ClusterMember(name: "n", version: "0.5.0")] }, ["OLD_NODES"], true),
      ({ $0.machineVersion = 11 }, ["OLD_NODES"], true),
      ({ $0.workers = [Worker(name: "w", softwareVersion: "0.4.0")] }, ["OLD_WORKERS"], true),
      ({ $0.workers = [Worker(name: "w", softwareVersion: "0.6.0")] }, [], false),
      ({ $0.modules = [disabled] }, ["UNREAD_MODULES"], true),
      ({ $0.jobs["a"] = Self.task() }, ["DJANGO_OPTIONS", "DROPPED_RESULTS", "OPERATORS"], true),
      ({ $0.schedules["a"] = [Schedule(name: "s", zone: "Asia/Tokyo")] }, ["DUE_OFFSET"], false),
      ({ $0.hasSSHHosts = true }, ["SSH_HOSTS"], false),
      ({ $0.settings.idempotencyKeys = 8_000_000 }, ["IDEMPOTENCY_KEYS"], false),
      (
        {
          $0.schedules["a"] = [
            Schedule(name: "s", catchUp: .each), Schedule(name: "t", catchUp: .latest),
          ]
        }, ["CATCH_UP_EACH"], false
      ),
      (
        { $0.jobs["a"] = idle },
        ["FIELDS_WITHOUT_EFFECT", "STARTS_ONCE", "BACKGROUND_PROCESSES", "OPERATORS"],
        false
      ),
    ]
    for (change, codes, needsAction) in cases {
      let report = UpgradeReport(Self.input([], change))
      #expect(report.cluster.map(\.code) == codes)
      #expect(report.needsAction == needsAction, "\(codes)")
    }
  }

  @Test func eachChangedDefaultIsReportedIfAJobReliesOnIt() {
    let plain = ["STARTS_ONCE", "BACKGROUND_PROCESSES"]
    let cases: [((inout Job) -> Void, [String])] = [
      ({ _ in }, plain), ({ $0.retry = RetryPolicy(retries: 1) }, ["BACKGROUND_PROCESSES"]),
      ({ ($0.retry, $0.keepBackground) = (RetryPolicy(onLost: .repeat), true) }, []),
      ({ $0.command = "dump | gzip" }, ["PIPELINES"] + plain),
      ({ $0.command = "stop; dump | gzip" }, plain),
      ({ ($0.command, $0.stopOnError) = ("a; b", true) }, ["STATEMENTS"] + plain),
      ({ $0.command = "cd a && b\nc" }, ["FAILED_CD"] + plain),
      ({ $0.command = "a &" }, plain + ["BACKGROUND_COMMANDS"]),
      ({ $0.command = "a\r" }, plain + ["WINDOWS_LINE_ENDS"]),
      ({ $0.owner = "git" }, plain + ["FOLDED_COMMANDS"]),
      ({ $0.enabled = false }, plain + ["DISABLED_JOBS"]),
      ({ $0.secrets = [SecretReference(name: "s")] }, plain + ["DROPPED_RESULTS", "SECRET_BYTES"]),
      ({ ($0.command, $0.handler) = ("", "h.py") }, ["UNCALLED_FUNCTIONS", "DROPPED_RESULTS"]),
      ({ ($0.command, $0.handler) = ("", "h") }, ["DROPPED_RESULTS"]),
      ({ $0.target = Target(mode: .all, wave: 1) }, plain + ["WAVES"]),
      ({ $0.target = Target(mode: .all, wave: 1, stopAfter: 2) }, plain),
      ({ $0.deduplication = Deduplication(conflict: .keep) }, plain + ["DEDUPLICATION_KEYS"]),
      (
        { $0.resources = ResourceLimits(memoryBytes: 1 << 30) },
        ["STARTS_ONCE", "MEMORY_LIMITS", "BACKGROUND_PROCESSES", "RESOURCE_LIMITS"]
      ),
    ]
    for (change, codes) in cases {
      var job = Job(name: "a", command: "true", edition: 2027)
      change(&job)
      let found = ChangedDefault.findings(Self.input([job]))
      #expect(found.map(\.code) == codes + ["OPERATORS"])
      #expect(found.allSatisfy { $0.subjects == ($0.needsAction ? ["a"] : []) })
    }
    for (cron, isAmbiguous) in [("0 0 ? * 6", true), ("0 0 ? * FRI", false), ("0 0 * * 6", false)] {
      let input = Self.input([Self.task()]) { $0.schedules["a"] = [Schedule(timing: .cron(cron))] }
      #expect(
        ChangedDefault.findings(input).contains { $0.code == "AMBIGUOUS_WEEKDAYS" } == isAmbiguous)
    }
  }

  @Test func keysAreWrittenInTheSyntaxOfTheirSource() {
    let findings = [
      JobFinding(kind: .set, key: "mayMove", value: .bool(true), text: "t"),
      JobFinding(kind: .set, key: "retryDelay", step: "no", value: .string("1s"), text: "t"),
      JobFinding(kind: .set, key: "needs", step: "b", value: .array([.string("a")]), text: "t"),
      JobFinding(kind: .set, key: "spread", step: "no", value: .bool(false), text: "t"),
      JobFinding(kind: .set, key: "target.mode", value: .string("one"), text: "t"),
    ]
    let expected: [DefinitionSyntax: String] = [
      .yaml: """
      mayMove: true  # t
      target: {mode: one}  # t
      steps:
        - name: "no"
          retryDelay: "1s"  # t
          spread: false  # t
        - name: b
          needs: [a]  # t
      """,
      .python: """
      may_move=True,  # t
      target={"mode": "one"},  # t
      # in the step "no":
      "retry_delay": "1s",  # t
      "spread": False,  # t
      # in the step "b":
      "needs": ["a"],  # t
      """,
      .node: """
      mayMove: true,  // t
      target: {mode: "one"},  // t
      // in the step "no":
      retryDelay: "1s",  // t
      spread: false,  // t
      // in the step "b":
      needs: ["a"],  // t
      """,
    ]
    for (syntax, text) in expected {
      #expect(syntax.lines(findings).joined(separator: "\n") == text)
    }
  }

  @Test(
    arguments: [
      (.yaml, "inputs: {dryRun: x}  # t"), (.python, #""inputs": {"dryRun": "x"},  # t"#),
    ] as [(DefinitionSyntax, String)])
  func theNamesInAStepsInputsKeepTheirSpelling(syntax: DefinitionSyntax, line: String) {
    let value = JSON.object([JSON.Member("dryRun", .string("x"))])
    let finding = JobFinding(kind: .set, key: "inputs", step: "a", value: value, text: "t")
    #expect(syntax.lines([finding]).last?.hasSuffix(line) == true)
  }

  @Test func aLineThatManyStepsNeedIsShownOnce() {
    let findings = [("a", "spread"), ("b", "spread"), ("b", "undoes"), ("c", "spread")].map {
      JobFinding(kind: .set, key: $0.1, step: $0.0, value: .bool(true), text: "t")
    }
    let expected = [
      "steps:", "  # in each of the steps a, b, c:", "    spread: true  # t", "  - name: b",
      "    undoes: true  # t",
    ]
    #expect(DefinitionSyntax.yaml.lines(findings) == expected)
  }

  @Test func aConditionThatWasCopiedFromTheReportIsNotListedAgain() {
    let never = "backfill = true AND backfill = false"
    let cases = [
      ("", true), ("backfill = true", true), (never, false),
      ("(backfill = true) AND (\(never))", false),
      ("(backfill = true) OR (backfill = false) AND (\(never))", true),
    ]
    for (condition, isListed) in cases {
      let steps = [
        FlowStep(name: "work", command: "true"),
        FlowStep(name: "undo", needs: ["work"], command: "true", when: .failure),
        FlowStep(name: "last", needs: ["undo"], command: "true", condition: condition),
      ]
      let found = Self.findings(Self.input([Job(name: "a", steps: steps)]))
      #expect(found.contains { $0.hasPrefix("SET last condition") } == isListed, "\(condition)")
    }
  }

  @Test func theReportCountsQuietJobsAndListsEqualJobsTogether() {
    let quiet = (0..<300).map { Job(name: "quiet\($0)", command: "true") }
    let scripts = (0..<200).map { Job(name: "script\($0)", command: Self.script, owner: "git") }
    let lines = UpgradeReport(Self.input(quiet + scripts)).lines(wide: false)
    let words = Set(lines.flatMap { $0.split { $0 == " " || $0 == "," } }.map(String.init))
    #expect(lines.count < 60)
    #expect(lines.contains { $0.contains("need no action") && $0.hasSuffix(" 300") })
    #expect(lines.count { $0.contains("stopOnError: false") } == 1)
    #expect(words.isSuperset(of: scripts.map(\.name)))
    #expect(words.isDisjoint(with: quiet.map(\.name)))
  }

  @Test func namesCannotControlTheTerminalOrForgeLines() {
    let input = Self.input([Job(name: "a", command: Self.script, owner: "x\u{1B}[2J\ny")]) {
      $0.workers = [Worker(name: "w\r\u{9B}1A\nNothing to do", softwareVersion: "0.5.0")]
    }
    let scalars = UpgradeReport(input).lines(wide: true).flatMap(\.unicodeScalars)
    #expect(!scalars.contains { $0.properties.generalCategory == .control })
  }

  @Test func anUpgradedClusterOnlyPointsToTheJobsThatChanged() {
    var changed = Job(name: "a", command: Self.script)
    changed.codedWarnings = [Warning(.changedByUpgrade, message: "m")]
    let input = Self.input([changed, Job(name: "b", command: "true")]) { $0.machineVersion = 13 }
    let report = UpgradeReport(input)
    #expect(report.jobs.isEmpty && !report.needsAction && report.changedJobs == ["a"])
    #expect(report.lines(wide: false).last?.contains("changed_by_upgrade = true") == true)
  }
}
