import Messages
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import Queries
@testable import StateMachine

/// The raise to machine version 13 keeps what each job runs, where and when, or says what has changed.
/// The tests compare runs before and after it.
@Suite struct MigrationTests {
  private var bench = FlowBench()
  private var node: SingleNode {
    get { bench.node }
    set { bench.node = newValue }
  }

  init() { bench.edition = nil }

  private mutating func raise() throws {
    #expect(node.propose(.raiseVersion, RaiseVersionCommand(13).encoded()).isSuccess)
    try node.expectSameAfterRestart()
  }

  /// What each attempt of a new run gets, and how the run ends.
  private mutating func trace() throws -> [String] {
    let id = try bench.start(#"{"list":[1,2,3]}"#)
    var lines: [String] = []
    for _ in 0..<8 {
      try bench.run()
      lines += bench.attempts.map { "\($1.step) \($0) \($1.launch?.command ?? "")" }
      node.tick(after: .seconds(20))
    }
    return lines + [bench.end(id)]
  }

  private func warnings(_ job: String = "f") -> [String] {
    (node.shownJob(job)?.codedWarnings ?? []).filter { $0.code == .changedByUpgrade }
      .flatMap(\.subjects)
  }

  private mutating func apply(_ job: Job, isComparison: Bool = false) -> CommandOutcome {
    var request = ApplyJobsRequest(jobs: [job], withSchedules: true)
    (request.validateOnly, request.compareOnly) = (isComparison, isComparison)
    return node.send(.applyJobs, request)
  }

  private mutating func deploy(_ job: String, release: Int) -> CommandOutcome {
    let text =
      #"{"name":"m","version":"\#(release)","capabilities":{"jobs":{"handlers":[\#(job)]}}}"#
    return node.send(.applyModule, ApplyModuleRequest(manifest: Bytes(text.utf8), enable: true))
  }

  /// The keys that a rejected definition omits.
  private func omitted(_ outcome: CommandOutcome) -> [String]? {
    guard case .refused(.badLaunch(_, .omitsKeptKeys, let text)) = outcome else { return nil }
    return text.split(separator: "\n").dropFirst().map {
      $0.split(separator: "\t").joined(separator: " ")
    }
  }

  @Test(
    arguments: [
      ["a -- false\ntrue"], ["a", "b:a for-each=/payload/list"], ["a", "b=other:a"],
      ["a", "b:a", "c when=always"], ["x=sub retries=2"], ["x=sub retries=1", "y=sub:x retries=1"],
      ["a", "b:a when=failure undoes=none", "c:b", "d:c"],
      ["a allow-failure", "b:a when=failure undoes=none", "c:b", "d:c"],
      ["a", "b", "c:b when=failure"], ["a", "b", "c:a when=failure"],
      ["a", #"b:a when=always undoes=none condition="backfill = true""#, "c:b"],
    ], [[], ["a"], ["one"], ["two"]])
  mutating func aMigratedFlowRunsAsBefore(steps: [String], failing: Set<String>) throws {
    try bench.define("other")
    try bench.define("sub", ["one", "two:one retries=0"])
    try #require(try bench.define("f", steps).isSuccess)
    bench.failing = failing
    let before = try trace()
    try raise()
    #expect(try trace() == before)
    #expect(node.rollBack("f", to: 1).isSuccess)
    #expect(try trace() == before)
    #expect(node.shownJob("f")?.version == 2)
  }

  @Test mutating func eachJobGetsOneVersionAndKeepsItsHistory() throws {
    try bench.define("f") { $0.command = "a\nb" }
    try bench.define("current") { $0.edition = 2027 }
    let before = try #require(node.shownJob("f"))
    node.tick(after: .seconds(5))
    try raise()
    let after = try #require(node.shownJob("f"))
    #expect(after.version == 2 && after.stopOnError == false && after.edition == 2027)
    #expect(after.updateTime == before.updateTime && warnings() == [])
    #expect(node.shownJob("current")?.version == 1)
    let history = node.query(.listJobVersions, ListJobVersionsRequest(job: "f"))
      .message(ListJobVersionsResponse.self)?.versions
    #expect(history?.map(\.cause) == [.upgraded, .created])
    #expect(history?.first?.changes == [FieldChange(field: "stop_on_error", after: "false")])
    let first = node.query(.getJobVersion, GetJobVersionRequest(job: "f", version: 1))
      .message(JobRevision.self)
    #expect(first?.job?.stopOnError == nil && first?.rollbackChanges == [])
  }

  /// Each row has an edition, the commands, and the keys that the job and its steps get.
  @Test(
    arguments: [
      (2027, ["stop; copy; start"], [false]), (2027, ["stop\ncopy"], [nil]),
      (nil, ["a\nb"], [false]),
      (2027, ["dump | gzip"], [nil]), (nil, ["#!/bin/sh\na\nb"], [nil]),
      (2027, ["a; b", "c"], [false, nil, nil]), (2027, ["a; b", "c\nd"], [nil, false, nil]),
      (nil, ["a\nb", "dump | gzip"], [nil, false, nil]),
    ] as [(UInt32?, [String], [Bool?])])
  mutating func onlyCommandsThatCouldStopHalfwayKeepContinuing(
    edition: UInt32?, commands: [String], keys: [Bool?]
  ) throws {
    var job = Job(name: "j", command: commands.count == 1 ? commands[0] : "")
    job.edition = edition
    job.steps =
      commands.count == 1
      ? []
      : commands.indices.map {
        FlowStep(name: "s\($0)", needs: $0 == 0 ? [] : ["s0"], command: commands[$0])
      }
    job.mayMove = job.steps.isEmpty ? nil : true
    #expect(apply(job).isSuccess)
    try raise()
    let stored = try #require(node.shownJob("j"))
    #expect([stored.stopOnError] + stored.steps.map(\.stopOnError) == keys)
    #expect(apply(job).isSuccess == !keys.contains(false))
    job.stopOnError = true
    #expect(apply(job).isSuccess)
  }

  @Test mutating func aStepKeepsContinuingInARunUnderWay() throws {
    try bench.define("f", ["a", "b:a -- stop; start"]) { $0.edition = 2027 }
    bench.hanging = ["a"]
    _ = try bench.start()
    try bench.run()
    try raise()
    bench.release()
    try bench.run()
    #expect(try bench.lease("b").launch?.command == "stop; start")
  }

  @Test mutating func aStepCanOverrideItsJobsWayOfStopping() throws {
    try raise()
    try bench.define("f", ["a stop-on-error=false -- x; y", "b -- x; y"])
    _ = try bench.start()
    try bench.run()
    #expect(bench.attempts.map { $0.lease.launch?.command == "x; y" } == [true, false])
  }

  @Test mutating func aRunUnderWayFinishesByItsOwnRules() throws {
    try bench.define("sub", ["one"])
    try bench.define("f", ["a", "x=sub:a retries=1", "c when=always"])
    (bench.hanging, bench.failing) = (["a"], ["one"])
    let id = try bench.start()
    #expect(try bench.run() == "a")
    try raise()
    bench.release()
    #expect(try bench.run() == "one")
    node.tick(after: .seconds(20))
    #expect(try bench.run() == "one c")
    #expect(node.flowTop(id).state == .failed)
  }

  @Test mutating func aRequeueWithTheKeptDefinitionRunsTheOldCommandAsItWas() throws {
    try bench.define("f") { $0.command = "a\nb" }
    bench.failing = [""]
    let id = try bench.start()
    try bench.run()
    try raise()
    node.revise("f", "command", "stop_on_error") { $0.command = "c\nd" }
    #expect(try bench.request(requeue: id, keepsDefinition: true).isSuccess)
    try bench.run()
    #expect(bench.attempts.map(\.lease.launch?.command) == ["a\nb"])
    try node.expectSameAfterRestart()
  }

  @Test(arguments: ["alone", "scheduled", "another count", "another caller"])
  mutating func retriesMoveOnlyToASubFlowThatNothingElseRunsDifferently(use: String) throws {
    try bench.define("sub", ["one"]) { $0.schedule = use == "scheduled" ? "@daily" : "" }
    try bench.define("f", ["x=sub retries=2"])
    if use == "another count" { try bench.define("g", ["x=sub retries=1"]) }
    if use == "another caller" { try bench.define("g", ["x=sub"]) }
    try raise()
    let retries = ["f", "sub"].map { node.shownJob($0)?.steps.first?.retries }
    #expect(retries == (use == "alone" ? [nil, 2] : [2, nil]))
    #expect(warnings(use == "alone" ? "sub" : "f") == ["retryScope"])
    #expect(warnings(use == "alone" ? "f" : "sub") == [])
  }

  @Test mutating func removedKeysAreDroppedAndWarnedAboutUntilTheNextEdit() throws {
    try bench.define("f", ["a -- x > $CARILLON_OUTPUT", "b:a repeat-on-change"], params: ["p"]) {
      ($0.edition, $0.repeatOnChange, $0.inheritValues, $0.strictOutputs) = (
        2027, false, false, false
      )
    }
    try raise()
    let job = try #require(node.shownJob("f"))
    #expect([job.repeatOnChange, job.inheritValues, job.strictOutputs] == [nil, nil, nil])
    #expect(job.steps.map(\.repeatOnChange) == [false, true])
    func changed() -> [String]? {
      node.query(.listJobs, ListJobsRequest(filter: "changed_by_upgrade = true"))
        .message(ListJobsResponse.self)?.jobs.map(\.name)
    }
    node.send(.disableJob, DisableJobRequest(job: "f"))
    #expect(warnings() == ["inheritValues", "strictOutputs"] && changed() == ["f"])
    node.revise("f", "description") { $0.description = "reviewed" }
    #expect(warnings() == [] && changed() == [])
    try node.expectSameAfterRestart()
  }

  @Test(arguments: [
    (Job(target: Target(mode: .all)), true),
    (Job(placement: Placement(required: "role != db")), true),
    (Job(placement: Placement(required: "role = web AND rack != 2")), false), (Job(), false),
  ])
  mutating func aJobReachesSSHHostsOnlyOnceItsDefinitionSaysSo(keys: Job, isGuarded: Bool) throws {
    var job = keys
    (job.name, job.command) = ("j", "x")
    #expect(apply(job).isSuccess)
    try raise()
    // An unrelated edit does not speak for the file.
    node.revise("j", "priority") { $0.priority = 1 }
    #expect(apply(job, isComparison: true).isSuccess)
    for outcome in [apply(job), node.send(.updateJob, UpdateJobRequest(job: job))] {
      #expect(isGuarded ? omitted(outcome) == ["sshHosts false"] : outcome.isSuccess)
    }
    for stated: Bool? in [false, true, nil] {
      job.sshHosts = stated
      #expect(apply(job).isSuccess && node.shownJob("j")?.sshHosts == stated)
    }
  }

  @Test(
    arguments: [("a\nb", nil, true), ("a\nb", true, false), ("a", nil, false)]
      as [(String, Bool?, Bool)])
  mutating func aFileMustStateAKeptKeyThatStillMatters(
    command: String, stated: Bool?, isRejected: Bool
  ) throws {
    var job = Job(name: "j", command: "a\nb")
    #expect(apply(job).isSuccess)
    try raise()
    (job.command, job.stopOnError) = (command, stated)
    #expect(omitted(apply(job)) == (isRejected ? ["stopOnError false"] : nil))
    #expect(node.shownJob("j")?.stopOnError == (isRejected ? false : stated))
    try node.expectSameAfterRestart()
  }

  @Test mutating func aParameterStillHidesAnOutputOfTheSameName() throws {
    try bench.define(
      "f", ["a -- echo version=1 >> $CARILLON_OUTPUT", "b:a -- echo $version"],
      params: ["version=2"])
    bench.outputs = ["a": "version=1"]
    for isRaised in [false, true] {
      if isRaised { try raise() }
      _ = try bench.start()
      try bench.run()
      #expect(bench.values("b") == "version=2")
    }
  }

  @Test(arguments: ["", " undoes=a"])
  mutating func aFailureStepThatNeedsOnlySomeStepsIsNamed(undoes: String) throws {
    try bench.define("f", ["a", "b", "undo:a when=failure" + undoes])
    try raise()
    let named = node.shownJob("f")?.codedWarnings.filter { $0.message.contains("step 'undo'") }
    #expect(named?.map(\.subjects) == [["cleanupScope"]])
    #expect(node.shownJob("f")?.steps[2].undoesNothing == undoes.isEmpty)
  }

  @Test mutating func aSubFlowsRollbackKeepsTheRetriesOfItsCaller() throws {
    try bench.define("sub", ["one"])
    try bench.define("f", ["x=sub retries=2"])
    bench.failing = ["one"]
    let before = try trace()
    try raise()
    node.revise("sub", "description") { $0.description = "later" }
    #expect(node.rollBack("sub", to: 1).isSuccess)
    #expect(try trace() == before)
  }

  @Test mutating func theJobOfAStepIsGuardedIfItsFlowOnlyExcludesHosts() throws {
    try bench.define("part")
    try bench.define("f", ["x=part"]) { $0.placement = Placement(required: "role != db") }
    try raise()
    #expect(node.shownJob("part")?.sshHosts == false)
    #expect(omitted(apply(Job(name: "part", command: "true"))) == ["sshHosts false"])
  }

  @Test mutating func aStepLeavesTheWorkspaceOnlyOnceItsDefinitionSaysSo() throws {
    try bench.define("far") { ($0.workspace, $0.placement) = (true, Placement(required: "a = b")) }
    var flow = Job(name: "f", steps: [FlowStep(name: "far")], workspace: true)
    #expect(apply(flow).isSuccess)
    try raise()
    #expect(omitted(apply(flow)) == ["mayMove true", "far spread true", "far shareWorkspace true"])
    (flow.mayMove, flow.steps[0].spread) = (true, true)
    #expect(omitted(apply(flow)) == ["far shareWorkspace true"])
    for stated: Bool? in [true, false, nil] {
      flow.steps[0].shareWorkspace = stated
      #expect(apply(flow).isSuccess)
    }
  }

  @Test mutating func aManifestDecidesTheKeysOfItsMigratedJobs() throws {
    let job = #"{"name":"j","command":"a\nb","target":{"mode":"all"}KEYS}"#
    #expect(deploy(job.replacing("KEYS", with: ""), release: 1).isSuccess)
    node.send(.disableModule, DisableModuleRequest(module: "m"))
    try raise()
    #expect(node.send(.enableModule, EnableModuleRequest(module: "m")).isSuccess)
    #expect(node.shownJob("j")?.stopOnError == false && node.shownJob("j")?.version == 2)
    let unchanged = deploy(job.replacing("KEYS", with: ""), release: 2)
    #expect(omitted(unchanged) == ["stopOnError false", "sshHosts false"])
    let stated = #","sshHosts":false,"stopOnError":false"#
    #expect(deploy(job.replacing("KEYS", with: stated), release: 3).isSuccess)
    #expect(deploy(job.replacing("KEYS", with: #","sshHosts":false"#), release: 4).isSuccess)
    #expect(node.shownJob("j")?.stopOnError == nil && node.shownJob("j")?.sshHosts == false)
    try node.expectSameAfterRestart()
  }

  @Test mutating func aModulesRollbackRestoresWhatItsOldManifestMeant() throws {
    let jobs = #"""
      {"name":"sub","steps":[{"name":"one","command":"a\nb"}],"inheritValues":false},
      {"name":"f","edition":"none","target":{"mode":"all"},"steps":[
        {"name":"sub","retries":2,"retryDelay":"3s"},
        {"name":"tell","command":"x","needs":["sub"],"when":"failure","undoesAll":true},
        {"name":"more","command":"x","needs":["tell"]},{"name":"tidy","command":"x","when":"always"}]}
      """#
    #expect(deploy(jobs, release: 1).isSuccess)
    try raise()
    func definitions() -> [JobDefinition?] {
      ["sub", "f"].map { name in
        node.machine.jobs.slot(named: name).map { node.machine.snapshot(ofJob: $0).definition }
      }
    }
    func rollBack() throws {
      let read = node.query(.rollback, RollbackModuleRequest(module: "m"))
      #expect(
        node.send(.applyModule, try #require(read.message(ApplyModuleRequest.self))).isSuccess)
    }
    let migrated = definitions()
    let newer =
      #"{"name":"new","command":"a\nb"},{"name":"sub","command":"a"},{"name":"f","command":"x"}"#
    #expect(deploy(newer, release: 2).isSuccess)
    try rollBack()
    #expect(definitions().map(\.?.effectiveMessage) == migrated.map(\.?.effectiveMessage))
    try rollBack()
    #expect(node.shownJob("new")?.command == "a\nb" && node.shownJob("new")?.stopOnError == nil)
  }

  @Test(arguments: [(8_000_000, 64_000_000), (500, 500)] as [(UInt64, UInt64)])
  mutating func onlyTheOldDefaultOfIdempotencyKeysIsRaised(before: UInt64, after: UInt64) throws {
    node.machine.settings.idempotencyKeys = before
    node.propose(.raiseVersion, RaiseVersionCommand(13).encoded())
    #expect(node.machine.settings.idempotencyKeys == after)
  }
}
