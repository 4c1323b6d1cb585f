import Messages
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import Queries
@testable import StateMachine

/// Workers in containers: ephemeral ones, and those that run only the jobs of one launcher.
@Suite struct DisposableWorkerTests {
  private var node = SingleNode()

  @discardableResult
  private mutating func ephemeral(_ host: String) -> RecordID {
    node.worker(on: host, ["ephemeral": "true"]) { $0.capabilities?.bootId = "first" }
  }

  @discardableResult
  private mutating func launcherWorker(_ host: String, stops: String = "stop-anywhere") -> RecordID
  {
    node.worker(on: host, ["ephemeral": "true", "only-via": "pod"]) {
      $0.handlers = [HandlerName(name: "pod", module: "(launcher)")]
      $0.capabilities?.features = ["launch", "launchers-only", "launcher:pod", "pod/" + stops]
    }
  }

  private mutating func announceDeparture(of session: RecordID) throws {
    var capabilities = try #require(node.machine.session(session)).capabilities
    capabilities.features.append(WorkerFeature.leaving)
    #expect(node.send(.setCapabilities, capabilities, session: session).isSuccess)
  }

  /// Completes what one worker is granted, and returns the names of the steps or jobs.
  @discardableResult
  private mutating func run(on session: RecordID) throws -> [String] {
    try node.settleFlows()
    let grants = node.dispatch([session])
    let leases = try grants.map(node.flowLease)
    for grant in grants { node.complete(grant) }
    try node.settleFlows()
    return leases.map { $0.step.isEmpty ? $0.job : $0.step }.sorted()
  }

  @Test(arguments: ["stopped", "lost", "leaving"])
  mutating func runOnAllHostsDoesNotWaitForAnEphemeralWorker(fate: String) throws {
    let old = ephemeral("old")
    ephemeral("new")
    node.singleTryJobs("patch") { $0.target = Target(mode: .all) }
    switch fate {
    case "stopped": node.disconnect(old)
    case "lost": node.declareLost(old)
    default: try announceDeparture(of: old)
    }
    let id = node.enqueue("patch")
    #expect(try node.runRound() == ["new"])
    try node.settleFlows()
    #expect(node.flowTop(id).state == .completed && node.flowTop(id).omittedHosts.isEmpty)
    #expect(node.machine.knows(host: "old") == (fate == "leaving"))
  }

  @Test mutating func leavingWorkerFinishesItsRunsAndStartsNothingElse() throws {
    let old = ephemeral("old")
    node.stepJob("f", ["x", "y:x", "z:y always"])
    node.singleTryJobs("plain")
    let begun = node.enqueue("f")
    #expect(try run(on: old) == ["x"])
    #expect(!node.machine.mayLeave(old))
    try announceDeparture(of: old)
    try node.continueReloaded()
    _ = (node.enqueue("f"), node.enqueue("plain"))
    for step in ["y", "z"] {
      #expect(!node.machine.mayLeave(old))
      #expect(try run(on: old) == [step])
    }
    #expect(try run(on: old) == [] && node.machine.mayLeave(old))
    #expect(node.flowTop(begun).state == .completed)
    let new = ephemeral("new")
    #expect(try run(on: new) == ["plain", "x"])
  }

  enum Departure: CaseIterable { case never, beforeCleanup, duringCleanup }

  @Test(arguments: Departure.allCases, [true, false])
  mutating func cleanupLeavesItsHostOnlyOnceThatHasGone(departure: Departure, mayMove: Bool) throws
  {
    let (old, new) = (ephemeral("old"), ephemeral("new"))
    node.stepJob("f", ["lock", "work:lock on=host=new", "unlock always"]) {
      ($0.edition, $0.mayMove, $0.steps[2].undoes) = (2027, mayMove, ["lock"])
    }
    let id = node.enqueue("f")
    #expect(try run(on: old) == ["lock"])
    try node.continueReloaded()
    if departure == .beforeCleanup { node.disconnect(old) }
    #expect(try run(on: new) == ["work"])
    if departure == .duringCleanup { node.disconnect(old) }
    for _ in 0..<3 { node.tick(after: .seconds(10)) }
    #expect(try run(on: new) == (departure == .never ? [] : ["unlock"]))
    if departure == .never { #expect(try run(on: old) == ["unlock"]) }
    #expect(node.flowTop(id).state == .completed)
  }

  @Test(arguments: ["lock", "far", "none", "all"], [FlowStep.When.always, .failure])
  mutating func runThatMayNotMoveFailsSoonAndStillCleansUp(undoes: String, when: FlowStep.When)
    throws
  {
    let (old, new) = (ephemeral("old"), ephemeral("new"))
    node.stepJob("f", ["lock", "far:lock on=host=new", "work:far", "tidy always"]) {
      ($0.edition, $0.steps[3].when) = (2027, when)
      ($0.steps[3].undoesNothing, $0.steps[3].undoesAll) = (undoes == "none", undoes == "all")
      if ["lock", "far"].contains(undoes) { $0.steps[3].undoes = [undoes] }
      $0.steps[3].needs = ["work"]
    }
    let id = node.enqueue("f")
    #expect(try run(on: old) + run(on: new) == ["lock", "far"])
    node.disconnect(old)
    for _ in 0..<4 { node.tick(after: .seconds(10)) }
    #expect(try run(on: new) == ["tidy"])
    #expect(node.flowNodes(id).first { $0.step == "work" }?.execution?.endReason == "HOST_AWAY")
  }

  @Test mutating func cleanupOfALastingHostWaitsForItAlthoughEarlierWorkWasEphemeral() throws {
    let (old, lasting, other) = (ephemeral("old"), node.join("lasting"), ephemeral("other"))
    node.stepJob("f", ["a", "b:a", "c:b", "tidy always"]) {
      ($0.mayMove, $0.steps[3].undoes) = (true, ["a", "b"])
    }
    _ = node.enqueue("f")
    for (session, step) in [(old, "a"), (lasting, "b")] {
      #expect(try run(on: session) == [step])
      node.disconnect(session)
      for _ in 0..<3 { node.tick(after: .seconds(10)) }
    }
    #expect(try run(on: other) + run(on: other) == ["c"])
    let returned = node.join("lasting")
    #expect(try run(on: returned) == ["tidy"])
  }

  @Test mutating func cleanupJobWithoutAWorkspaceOutlivesTheFlowsWorkspace() throws {
    let workers = ["old", "new"].map { host in
      node.worker(on: host, ["ephemeral": "true"]) { $0.capabilities?.features.append("workspace") }
    }
    node.singleTryJobs("unlock") { ($0.handler, $0.command) = ("", "id") }
    node.stepJob("f", ["lock", "work:lock", "unlock job always"]) {
      ($0.edition, $0.workspace, $0.steps[2].undoes) = (2027, true, ["lock"])
    }
    _ = node.enqueue("f")
    #expect(try run(on: workers[0]) == ["lock"])
    node.disconnect(workers[0])
    for _ in 0..<4 { node.tick(after: .seconds(10)) }
    #expect(try run(on: workers[1]) == ["unlock"])
  }

  @Test mutating func stepThatRunsAJobAsAPodLeavesTheRunsHost() throws {
    let ordinary = ephemeral("ordinary")
    let gate = node.worker(on: "gate") {
      $0.capabilities?.features = ["launchers-only", "launcher:kubernetes"]
    }
    node.singleTryJobs("pod") { ($0.handler, $0.command, $0.launcher) = ("", "id", "kubernetes") }
    node.stepJob("f", ["before", "pod:before job", "after:pod"]) { $0.edition = 2027 }
    _ = node.enqueue("f")
    #expect(
      try run(on: ordinary) + run(on: gate) + run(on: ordinary) == ["before", "pod", "after"])
  }

  @Test mutating func launcherWorkerGetsOnlyTheCommandsOfItsLauncher() throws {
    let worker = launcherWorker("gate")
    node.deploy(files: "1", jobs: ["function": "run"])
    node.singleTryJobs("handler")
    for (name, launcher) in [("local", ""), ("other", "ssh"), ("pod", "pod")] {
      node.singleTryJobs(name) { ($0.handler, $0.command, $0.launcher) = ("", "id", launcher) }
    }
    node.stepJob("mixed", ["outside", "inside"]) { $0.steps[1].launcher = "pod" }
    node.stepJob("placed", ["here", "there on=only-via=pod"]) { $0.steps[1].launcher = "pod" }
    for job in ["function", "handler", "local", "other", "pod", "mixed", "placed"] {
      #expect(node.enqueue(job) != nil, "\(job)")
    }
    #expect(try run(on: worker) == ["pod", "there"])
    let ordinary = ephemeral("ordinary")
    #expect(try run(on: ordinary) == ["function", "handler", "here", "local"])
  }

  @Test(arguments: ["stop-anywhere", "stop-on-host"])
  mutating func runStaysWithALauncherWorkerOnlyIfItsWorkIsOnThatHost(stops: String) throws {
    let (old, new) = (launcherWorker("old", stops: stops), launcherWorker("new", stops: stops))
    node.stepJob("f", ["x", "y:x", "z:y always"]) { $0.launcher = "pod" }
    _ = node.enqueue("f")
    #expect(try run(on: old) == ["x"])
    node.disconnect(old)
    let rest = try run(on: new) + run(on: new)
    #expect(rest == (stops == "stop-anywhere" ? ["y", "z"] : []))
  }
}
