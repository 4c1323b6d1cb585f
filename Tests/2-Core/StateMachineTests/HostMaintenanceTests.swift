import Messages
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import Queries
@testable import StateMachine

extension SingleNode {
  @discardableResult
  fileprivate mutating func drainA(for duration: TimeSpan? = .hours(1), holds: Bool = false)
    -> CommandOutcome
  {
    send(
      .drainHost,
      DrainHostRequest(host: "a", untilTime: duration.map { clock + $0 }, holdSteps: holds))
  }

  fileprivate mutating func resumeA() { send(.resumeHost, ResumeHostRequest(host: "a")) }

  fileprivate var hostA: Host {
    query(.getHost, GetHostRequest(host: "a")).message(Host.self) ?? Host()
  }

  fileprivate var missed: [String] { machine.alerts(at: clock).hosts.map(\.name) }

  /// Completes whatever may start, and returns the names of those steps.
  @discardableResult
  fileprivate mutating func finishSteps() throws -> String {
    try settleFlows()
    let grants = dispatch(machine.allSessions.map(\.id))
    let steps = try grants.map { try flowLease($0).step }
    for grant in grants { complete(grant) }
    try settleFlows()
    tick(after: .seconds(20))
    return steps.sorted().joined(separator: " ")
  }
}

@Suite struct HostMaintenanceTests {
  private var node = SingleNode()

  @Test(arguments: [true, false])
  mutating func nothingStartsAcrossRebootsUntilTheEnd(isResumed: Bool) throws {
    var session = node.join("a")
    _ = (node.job("boot") { $0.atBoot = true }, node.job("j"), node.enqueue("j"))
    let running = try #require(node.dispatch([session]).first)
    _ = node.enqueue("j")
    let planned = node.machine.readyWork(for: [FreeSession(session: session, credits: 1)])
    node.drainA()
    node.propose(.grant, GrantCommand(pairs: planned).encoded())
    #expect(planned.count == 1 && node.hostA.work.map(\.execution) == [running.execution.text])
    #expect(!node.hostA.drained)
    node.complete(running)
    for boot in ["second", "third"] {
      node.disconnect(session)
      session = node.join("a", boot: boot)
    }
    node.worker(on: "a") { $0.name = "another" }
    node.send(.drainWorker, DrainWorkerRequest(worker: session.text, undo: true))
    try node.continueReloaded()
    #expect(node.placeAll() == [] && node.hostA.drained)
    if isResumed { node.resumeA() } else { node.tick(after: .hours(1)) }
    #expect(node.placeAll() == ["boot@a", "j@a"])
  }

  @Test mutating func bootJobThatIsEditedBeforeTheResumeStillRunsOnce() throws {
    let session = node.join("a")
    _ = node.job("boot") { $0.atBoot = true }
    node.drainA()
    node.disconnect(session)
    node.join("a", boot: "second")
    node.tick(after: .seconds(1))
    let edit = UpdateJobRequest(job: Job(name: "boot", priority: 2), updateMask: ["priority"])
    let edited = node.send(.updateJob, edit)
    _ = node.job("later") { $0.atBoot = true }
    try node.continueReloaded()
    node.resumeA()
    node.join("a", boot: "second")
    #expect(edited.isSuccess)
    #expect(node.placeAll() == ["boot@a"])
  }

  @Test mutating func leadersIndexFollowsTheMaintenance() {
    var free = FreeSessions()
    free[credits: node.join("a")] = 5
    _ = (node.job("any"), node.job("own") { $0.placement = Placement(required: "host = a") })
    _ = (node.enqueue("any"), node.enqueue("own"))
    for isDrained in [false, true, false] {
      if isDrained { node.drainA() } else { node.resumeA() }
      #expect(node.machine.readyWork(for: &free, limit: 9).count == (isDrained ? 0 : 2))
    }
  }

  @Test(arguments: ["y:x", "y:x job", "y:x on=host=a"], [true, false])
  mutating func begunRunFinishesButNoOtherBegins(step: String, isFleet: Bool) throws {
    node.join("a")
    node.singleTryJobs("y")
    node.stepJob("f", ["x", step, "z always"]) { $0.target = isFleet ? Target(mode: .all) : nil }
    _ = node.enqueue("f")
    try node.finishSteps()
    node.drainA()
    _ = node.enqueue("f")
    for next in ["y", "z", ""] {
      #expect(node.hostA.drained == next.isEmpty)
      #expect(try node.finishSteps() == next)
    }
  }

  @Test mutating func stepThatRanAtTheDrainIsRetried() throws {
    let session = node.join("a")
    node.stepJob("f", ["x"]) { ($0.steps[0].retries, $0.steps[0].retryDelay) = (1, .seconds(1)) }
    _ = node.enqueue("f")
    try node.settleFlows()
    let grant = try #require(node.dispatch([session]).first)
    node.drainA()
    node.fail(grant)
    node.tick(after: .minutes(5))
    #expect(!node.hostA.drained)
    #expect(try node.finishSteps() == "x")
    #expect(node.hostA.drained)
  }

  @Test mutating func heldStepsWaitForTheirWorkspace() throws {
    node.worker(on: "a") { $0.capabilities?.features += ["workspace"] }
    node.stepJob("f", ["x", "y:x", "z always"]) { $0.workspace = true }
    _ = node.enqueue("f")
    try node.finishSteps()
    node.drainA(holds: true)
    node.drainA()
    for _ in 0..<3 { node.tick(after: .minutes(10)) }
    #expect(node.placeAll() == [] && node.hostA.drained)
    node.resumeA()
    #expect(try [node.finishSteps(), node.finishSteps()] == ["y", "z"])
  }

  @Test(arguments: [true, false])
  mutating func runCountsOnlyWhileItHasStepsForTheHost(cleansUp: Bool) throws {
    node.join("a")
    node.stepJob("f", ["x", "y:x on=host=b"] + (cleansUp ? ["z always"] : []))
    _ = node.enqueue("f")
    try node.finishSteps()
    node.drainA()
    #expect(node.hostA.work.map(\.obstacle) == (cleansUp ? ["a step has no worker"] : []))
    #expect(node.hostA.drained != cleansUp)
  }

  @Test(arguments: [true, false])
  mutating func maintenanceKeepsItsDurationWhenTheClockIsSetBack(beganAhead: Bool) throws {
    node.join("a")
    if !beganAhead { node.drainA(for: .hours(48)) }
    node.tick(after: .hours(25))
    if beganAhead { node.drainA(for: .hours(47)) }
    try node.rewind(by: .hours(24))
    node.tick(after: .hours(46))
    #expect(node.hostA.drained)
    node.tick(after: .hours(2))
    #expect(node.hostA.maintenance == nil)
  }

  @Test mutating func previewFindsWaitingExecutionsAndLaterWaves() throws {
    for host in ["a", "b"] { node.join(host) }
    _ = (node.job("any"), node.job("own") { $0.placement = Placement(required: "host = b") })
    _ = node.job("fleet") { $0.target = Target(mode: .all, wave: 1) }
    _ = (node.enqueue("any"), node.enqueue("fleet"), node.enqueue("own") { $0.delay = .hours(1) })
    try node.settleFlows()
    let runs = node.machine.waitingRuns(needing: "b", at: node.clock, for: nil)
    #expect(runs.map(\.job).sorted() == ["fleet", "own"])
    #expect(runs.filter { $0.dueTime != node.clock }.map(\.job) == ["own"])
  }

  @Test mutating func fleetRunTakesTheHostLast() throws {
    for host in ["a", "b"] { node.join(host) }
    _ = node.job("j") { $0.target = Target(mode: .all, wave: 1) }
    node.drainA()
    _ = node.enqueue("j")
    #expect(try [node.runRound(), node.runRound()] == [["b"], []])
    node.resumeA()
    #expect(try node.runRound() == ["a"])
  }

  @Test(arguments: [true, false]) func alertsWaitForTheExtendedEnd(returns: Bool) {
    var inbox = Inbox()
    let session = inbox.node.join("a", isNamed: false)
    inbox.node.drainA()
    inbox.node.disconnect(session)
    inbox.strand("j", on: "a")
    inbox.wait(.minutes(50))
    inbox.node.drainA(for: .hours(5))
    inbox.wait(.minutes(299))
    #expect(inbox.received.isEmpty && inbox.node.missed == [])
    let sessions = returns ? [inbox.node.join("a")] : []
    inbox.node.tick(after: .seconds(61))
    inbox.wait(.seconds(5))
    for grant in inbox.node.dispatch(sessions) { inbox.node.complete(grant) }
    inbox.wait(.minutes(10))
    #expect(inbox.received.isEmpty == returns && inbox.node.missed == (returns ? [] : ["a"]))
  }

  /// The run that waited is slow, so two more runs are skipped after the maintenance.
  @Test(arguments: [("a", false), ("b", true)])
  func runsThatAMaintenanceHoldsUpAreNotMissed(drained: String, alerts: Bool) {
    var inbox = Inbox()
    let sessions = ["a", "b"].map { inbox.node.join($0) }
    _ = inbox.node.job("j") {
      ($0.placement, $0.schedule) = (Placement(required: "host = a"), "*/10 * * * *")
      $0.notify = NotifyPolicy(to: [SingleNode.ops])
    }
    let end = inbox.node.clock + .minutes(125)
    inbox.node.send(.drainHost, DrainHostRequest(host: drained, untilTime: end))
    var grants: [Grant] = []
    for round in 1...14 {
      inbox.node.fireSchedule(after: .minutes(10))
      inbox.wait(.minutes(6))
      guard round == 12 else { continue }
      inbox.node.tick(after: .seconds(1))
      grants = inbox.node.dispatch(sessions)
    }
    for grant in grants { inbox.node.complete(grant) }
    inbox.wait(.minutes(3))
    #expect(grants.count == 1 && inbox.received.isEmpty != alerts, "\(inbox.received)")
  }

  @Test(arguments: [true, false]) func runsThatADrainedWorkerHoldsUpAreNotMissed(isDrained: Bool) {
    var inbox = Inbox()
    let session = inbox.node.join("a")
    _ = inbox.node.job("j") {
      ($0.placement, $0.schedule) = (Placement(required: "host = a"), "* * * * *")
      $0.notify = NotifyPolicy(to: [SingleNode.ops])
    }
    inbox.node.send(.drainWorker, DrainWorkerRequest(worker: session.text, undo: !isDrained))
    for _ in 0..<10 {
      inbox.node.fireSchedule()
      inbox.wait(.seconds(50))
    }
    #expect(inbox.received.isEmpty == isDrained)
    // A forgotten drain is still reported, because the first run keeps waiting.
    inbox.wait(.minutes(20))
    #expect(!inbox.received.isEmpty)
  }

  @Test(arguments: [true, false])
  mutating func drainWithoutAnEndIsAStop(isPermanent: Bool) throws {
    node.join("a")
    _ = node.job("j") { $0.schedule = "@yearly" }
    node.send(.drainHost, DrainHostRequest(host: "a", permanent: isPermanent))
    #expect(node.missed == [] && node.machine.silenceEnd(host: "a") == nil)
    node.tick(after: .hours(7 * 24))
    #expect(node.missed == (isPermanent ? [] : ["a"]))
    let id = try #require(node.machine.jobID(after: .none))
    let stops = node.machine.watchedJob(id, at: node.clock)?.duties.first?.stops ?? []
    #expect(stops.map(\.kind) == [.hostDrained] && stops.map(\.isPermanent) == [isPermanent])
    node.join("b")
    #expect(node.machine.watchedJob(id, at: node.clock)?.duties.first?.stops == [])
  }

  @Test mutating func hostStaysListedUntilForgettingEndsItsMaintenance() {
    let session = node.worker(on: "a")
    node.drainA()
    node.disconnect(session)
    #expect(node.listedHosts(where: "maintenance = true") == ["a AWAY DISCONNECTED"])
    node.forget("a")
    #expect(!node.drainA().isSuccess)
    node.join("a")
    #expect(node.hostA.state == .online && node.hostA.maintenance == nil)
  }

  @Test func narrowedOperatorNeitherDrainsNorSeesOtherWork() {
    var node = SingleNode.withTwoTeams()
    node.join("a")
    node.grant("vic", .operator, Binding(modules: ["ours"]))
    _ = (node.enqueue("theirs"), node.placeAll(), node.drainA())
    for kind in [CommandKind.drainHost, .resumeHost] {
      #expect(
        node.send(kind, ResumeHostRequest(host: "a"), principal: "vic").reason == .permissionDenied)
    }
    let seen = node.query(.getHost, GetHostRequest(host: "a"), by: "vic").message(Host.self)
    #expect(seen?.work == [] && seen?.drained == false && node.hostA.work.count == 1)
  }

  @Test mutating func jobsAreFoundByTheHostsThatCanRunThem() throws {
    node.worker(on: "a", ["role": "db"])
    node.worker(on: "b")
    for (name, on) in [("any", ""), ("db", "role = db"), ("all", ""), ("far", "host = c")] {
      _ = node.job(name) {
        ($0.placement, $0.schedule) = (Placement(required: on), "@daily")
        if name == "all" { $0.target = Target(mode: .all) }
      }
    }
    node.stepJob("flow", ["db job"]) { $0.schedule = "@daily" }
    let cases: [(String, String?)] = [
      ("= a", "all any db flow"), ("= 'role=db'", "all any db flow"), ("= 'b, c'", "all any far"),
      ("!= a", "far"), ("= d", ""), ("= 'role >'", nil), ("> a", nil),
    ]
    for (term, expected) in cases {
      let jobs = node.query(.listJobs, ListJobsRequest(filter: "host \(term)"))
        .message(ListJobsResponse.self)?.jobs.map(\.name).sorted()
      let scheduled = node.query(.listSchedules, ListSchedulesRequest(filter: "host \(term)"))
        .message(ListSchedulesResponse.self)?.schedules.map(\.job).sorted()
      #expect(jobs?.joined(separator: " ") == expected && scheduled == jobs, "\(term)")
    }
    #expect(node.hostA.jobs == ["all", "db", "flow"])
    var scan = try ScheduleScan(filter: "", needing: "a")
    let needing = scan.part(of: node.machine, dueBy: .distantFuture, for: nil)
    #expect(needing.map { node.machine.outlook(ofSchedule: $0.id)?.name } == ["db", "all", "flow"])
  }

  @Test mutating func attemptOfALibraryWorkerIsFoundByItsHost() throws {
    let session = node.worker(on: "a")
    _ = (node.job("j"), node.enqueue("j"))
    let grant = try #require(node.dispatch([session]).first)
    #expect(node.executionIDs(where: "host = a") == [grant.execution.text])
    node.complete(grant)
    #expect(node.executionIDs(where: "host = a") == [grant.execution.text])
  }
}
