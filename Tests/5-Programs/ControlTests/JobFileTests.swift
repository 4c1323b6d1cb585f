import Messages
import Testing
import Units

@testable import Control

/// The files of `job export` and `job apply`, and the changes that follow from them.
@Suite struct JobFileTests {
  private func read(_ bytes: Bytes) throws -> [WantedJob] {
    try FileTests.with([("jobs.json", bytes)]) { try JobFile.read([$0]) }
  }

  private func plan(_ text: String, _ stored: StoredJobs) throws -> JobPlan {
    try JobPlan(try #require(try read(Bytes(text.utf8)).first), in: stored)
  }

  private func cluster(_ job: Job, _ schedules: [Schedule] = []) -> StoredJobs {
    StoredJobs(jobs: [job.name: job], schedules: [job.name: schedules])
  }

  /// A message with a value in every field but those that `skips` names.
  private func full<Message: WireMessage>(_: Message.Type, skips: [String]) throws -> Message {
    var values = FieldValues()
    for leaf in MessageType(Message.self).leaves where !skips.contains(leaf.path) {
      let text = leaf.path.hasSuffix("_permille") ? "7500" : EveryField.sample(for: leaf).text
      values[leaf.path] =
        switch leaf.field.kind {
        case .json: .bytes(Bytes("{ \"a\": [1.50, \"é\\n\", {}] }".utf8))
        case .labels: .labels([Label("a", "\"b\"")])
        case .texts, .choices, .numbers: .texts([text])
        case .list(SecretReference.typeName):
          .list([["name": .text("a"), "descriptor": .number(5)]])
        case .list: .list([["key": .text("a"), "pointer": .text("/b")]])
        default: try FieldValue(text, as: leaf.field.kind, for: leaf.path)
        }
    }
    return try values.message()
  }

  @Test func exportKeepsEveryFieldAndApplyThenChangesNothing() throws {
    let job = try full(Job.self, skips: ["schedule", "retry.jitter_percent", "edition"])
    let binary = try full(Schedule.self, skips: ["cron", "at_time"])
    var plain = try full(Schedule.self, skips: ["content_type", "zone"])
    (plain.name, plain.timing, plain.enabled, plain.zone) = ("a", .cron("@daily"), false, "UTC")
    let stored = cluster(job, [binary, plain])
    let file = JobSpec.file(of: [stored.spec(of: job)])
    let wanted = try #require(try read(file).first)

    var expected = job
    (expected.config, expected.enabled) = (Bytes("{\"a\":[1.50,\"é\\n\",{}]}".utf8), nil)
    expected.payloadSchema = expected.config
    #expect(wanted.job == expected)
    var schedules = [plain, binary]
    (schedules[0].payload, schedules[1].enabled) = (expected.config, nil)
    #expect(wanted.schedules.map(\.schedule) == schedules)

    let plan = try JobPlan(wanted, in: stored)
    #expect(plan.changes.map(\.action) == [.unchanged, .unchanged, .unchanged])
    #expect(plan.job.config == job.config)

    let yaml = try JobSpec.yaml(of: [stored.spec(of: job)])
    let again = try FileObject.documents(file: "j.yaml", text: yaml).flatMap(JobFile.jobs)
    #expect(again.map(\.job) == [expected] && again.first?.schedules.map(\.schedule) == schedules)
  }

  @Test(arguments: [
    ("concurrency: 1, concurrencyPerKey: 2", "concurrency: {limit: 1, limitPerKey: 2}"),
    ("retries: 0, retry: {delay: 2s}", "retry: {retries: 0, delay: 2s}"),
    ("target: all, on: db1", #"target: {mode: all}, placement: {required: 'host = "db1"'}"#),
    ("target: 3, timeout: 1h", "target: {mode: count, count: 3}, timeouts: {attempt: 1h}"),
    ("steps: [{name: a, undoes: none}]", "steps: [{name: a, undoesNothing: true}]"),
    ("resources: {cpuMilliseconds: 2000}", "resources: {cpuTime: 2s}"),
    ("schedules: [{every: 2w}]", "schedules: [{interval: {every: 2, unit: week}}]"),
  ])
  func shortFormMeansTheSameAsTheLongForm(short: String, long: String) throws {
    let jobs = try [short, long].flatMap {
      try FileObject.documents(file: "j.yaml", text: Bytes("- {name: j, command: x, \($0)}".utf8))
    }.flatMap(JobFile.jobs)
    #expect(jobs[0].job == jobs[1].job)
    #expect(jobs[0].schedules.map(\.schedule) == jobs[1].schedules.map(\.schedule))
  }

  @Test(arguments: [0, 1]) func pruningWarnsAboutConsumersAndWaitingRuns(waiting: Int) {
    let job = Job(name: "a", counts: [Count(name: "WAITING", count: UInt64(waiting))])
    let consumers = [Consumer(name: "feed", job: "a"), Consumer(name: "other", job: "b")]
    let warnings = JobApply.warnings(aboutPruning: job, consumers: consumers)
    #expect(warnings.count == 1 + waiting && warnings[0].contains("consumer update feed"))
  }

  @Test(arguments: ["{}", #"{"notSelf": false}"#])
  func approvalWithOnlyDefaultsRequiresAnOperator(rule: String) throws {
    let jobs = try read(Bytes(#"{"name": "a", "command": "x", "approval": \#(rule)}"#.utf8))
    #expect(jobs.map(\.job.approval) == [Approval(by: .operator)])
  }

  @Test func commandHasItsOwnDefaults() throws {
    let stored = cluster(Job(name: "j", retry: RetryPolicy(retries: 0), command: "x", atBoot: true))
    let start = #"{"name":"j","command":"x","schedule":"@reboot""#
    #expect(try plan(start + "}", stored).changes.map(\.action) == [.unchanged])
    let limited = try plan(start + #","retry":{"retries":3},"timeouts":{"attempt":"5m"}}"#, stored)
      .job
    #expect(limited.retry?.retries == 3 && limited.timeouts?.attempt == .minutes(5))
  }

  @Test func defaultsThatTheClusterFillsInAreNoDifference() throws {
    var job = Job(name: "j", handler: "h", enabled: false, queue: "default", priority: 5)
    (job.retry, job.timeouts) = (RetryPolicy(retries: 3), Timeouts(attempt: .minutes(5)))
    #expect(try plan(#"{"name":"j","handler":"h"}"#, cluster(job)).change.action == .unchanged)
    let changed = try plan(
      #"{"name":"j","handler":"h","enabled":true,"retry":{"delay":"2s"}}"#, cluster(job))
    #expect(
      changed.change.lines(isDryRun: true) == [
        "job j would be updated", "  - enabled: false", "  + retry.delay: 2s",
      ])
    #expect(changed.job.enabled == true && changed.job.retry?.jitterPercent == 20)
  }

  @Test func schedulesAreCreatedChangedAndDeleted() throws {
    var own = Schedule(name: "default", job: "j", zone: "UTC")
    own.timing = .cron("@daily")
    var other = own
    other.name = "old"
    let stored = cluster(Job(name: "j", handler: "h", schedule: "@daily"), [own, other])
    let text =
      #"{"name":"j","handler":"h","schedule":"@hourly","schedules":[{"name":"n","cron":"@daily"}]}"#
    let changed = try plan(text, stored)
    #expect(
      changed.changes.flatMap { $0.lines(isDryRun: false) } == [
        "job j unchanged", "schedule j/old deleted", "schedule j/default updated: cron",
        "schedule j/n created",
      ])
    for one in [changed, try plan(text, StoredJobs())] {
      #expect(Set(one.statedSchedules.map(\.name)) == ["default", "n"])
    }
  }

  @Test func filesAreReadAsPeopleSaveThem() throws {
    let text = """
      // Größe\r
      { "jobs": [ /* one */\r
        { "name": "j", "handler": "h", "description": null, "priority": "2",\r
          "retry": { "max_delay": "1h 30m", "retries": 2.0, "backoff": "FIXED", }, },\r
      ] }\r

      """
    let utf16: Bytes = [0xFF, 0xFE] + text.utf16.flatMap { [UInt8($0 & 255), UInt8($0 >> 8)] }
    let retry = RetryPolicy(retries: 2, backoff: .fixed, maxDelay: .minutes(90), jitterPercent: 20)
    for bytes in [Bytes(text.utf8), [0xEF, 0xBB, 0xBF] + text.utf8, utf16] {
      #expect(
        try read(bytes).map(\.job) == [Job(name: "j", handler: "h", priority: 2, retry: retry)])
    }
  }

  @Test(arguments: [
    (
      #""retry": {"dealy": "1s"}"#,
      "line 3: jobs[0].retry.dealy: unknown field\nhint: did you mean delay?"
    ),
    (#""maxDelay": "3s""#, "inside the object retry"),
    (
      #""retries": 3, "retry": {"retries": 2}"#, "retries: the field is also given as retry.retries"
    ),
    (#""target": "web1""#, "line 3: jobs[0].target: invalid value 'web1'"),
    (#""on": null"#, "jobs[0].on: invalid value ''"),
    (#""via": "ssh""#, "did you mean launcher?"),
    (#""with": {}"#, "did you mean launcherOptions?"),
    (#""params": []"#, "define each parameter in payloadSchema"),
    (#""timeouts": {"attempt": 300}"#, "line 3: jobs[0].timeouts.attempt: invalid duration '300'"),
    (#""id": "1""#, "the field is read-only"),
    (#""schedules": [{"name": "a"}]"#, "jobs[0].schedules[0]: a schedule needs exactly one"),
    (
      #""schedule": "@daily", "schedules": [{"cron": "@daily"}]"#,
      "already has a schedule named default"
    ),
    (
      #""queue": "a"}, {"name": "j", "handler": "h""#,
      "line 3: jobs[1]: job j is already defined at"
    ),
    (#""queue" "a""#, "line 3, column 9"),
  ])
  func mistakeNamesFileLineAndField(_ line: String, _ expected: String) {
    let text = "{\"jobs\": [\n{\"name\": \"j\", \"handler\": \"h\",\n\(line)\n}]}"
    let problem = #expect(throws: Problem.self) { try read(Bytes(text.utf8)) }
    #expect(problem?.status == .data && problem?.text.contains("jobs.json, line") == true)
    #expect(problem?.text.contains(expected) == true, "\(problem?.text ?? "")")
  }

  @Test(arguments: ["", " \n", "// nothing\n"])
  func emptyFileIsRefused(_ text: String) {
    let problem = #expect(throws: Problem.self) { try read(Bytes(text.utf8)) }
    #expect(problem?.message.hasSuffix("is empty") == true)
  }

  @Test func refusalOfTheClusterGetsItsLine() throws {
    let text = "[{\"name\": \"j\", \"handler\": \"h\", \"retry\": {\n\"maxDelay\": \"99d\"}}]"
    var refusal = Problem("jobs[7].retry.max_delay: too long", status: .data)
    refusal.field = "jobs[7].retry.max_delay"
    let located = try read(Bytes(text.utf8))[0].source.locating(refusal, under: "jobs[7]")
    #expect(located.message.hasSuffix("jobs.json, line 2: [0].retry.maxDelay: too long"))
  }

  @Test func largeSetsAreSplit() throws {
    let jobs = (0..<501).map { #"{"name":"j\#($0)","handler":"h"}"# }.joined(separator: ",")
    let plans = try read(Bytes("[\(jobs)]".utf8)).map { try JobPlan($0, in: StoredJobs()) }
    #expect(try JobSetApplier.batches(plans + plans).map(\.count) == [1_000, 2])
  }

  @Test func jobThatExceedsOneRequestIsRejected() throws {
    let schedules = (0...5_000).map { #"{"name":"s\#($0)","cron":"@daily"}"# }.joined(
      separator: ",")
    let large = try plan(#"{"name":"j","handler":"h","schedules":[\#(schedules)]}"#, StoredJobs())
    let problem = #expect(throws: Problem.self) { try JobSetApplier.batches([large]) }
    #expect(problem?.message.contains("job j is too large to apply") == true)
  }

  @Test func exportNamesWhatItLeavesOut() throws {
    var stored = cluster(Job(name: "own"))
    (stored.jobs["theirs"], stored.declared) = (Job(name: "theirs", module: "m"), ["theirs"])
    let (all, notes) = try JobExport.choose([], from: stored)
    #expect(all.map(\.name) == ["own"])
    #expect(notes == ["skipped 1 job defined by the manifest of module m"])
    #expect(try JobExport.choose(["theirs"], from: stored).0.map(\.name) == ["theirs"])
    #expect(throws: Problem.self) { try JobExport.choose(["none"], from: stored) }
  }
}
