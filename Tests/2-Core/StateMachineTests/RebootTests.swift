import Messages
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import StateMachine

/// The same reboots on the host `web1`, with a worker and over SSH.
@Suite struct RebootTests {
  enum Route: CaseIterable { case worker, ssh }
  enum End: CaseIterable { case exit, signal, lostContact }

  private var fleet: AddedHostTests
  private var own = RecordID.none
  private var route = Route.ssh
  /// The host's boot ID, and when it booted.
  private var boot = ("first", Instant.epoch)

  init() throws { fleet = try AddedHostTests() }

  /// Starts the step `reboot`, which `check` follows.
  private mutating func begin(
    _ route: Route, _ change: (inout Job) -> Void = { _ in }
  ) throws -> (run: RecordID, grant: Grant) {
    (self.route, boot.1) = (route, fleet.node.clock - TimeSpan.hours(1))
    if route == .worker { own = fleet.install(on: "web1", boot: boot.0) } else { fleet.add("web1") }
    _ = try pass(.seconds(10))
    let steps = try ["reboot expect-reboot -- reboot", "check:reboot -- check"].map {
      try FlowStep(parsing: $0)
    }
    let id = try fleet.run {
      ($0.command, $0.steps, $0.edition) = ("", steps, 2027)
      $0.retry = RetryPolicy(retries: 0)
      change(&$0)
    }
    return (id, try fleet.node.startPart())
  }

  private mutating func end(_ grant: Grant, _ end: End) {
    switch end {
    case .exit: fleet.node.complete(grant, result: "7")
    case .signal:
      var fail = Fail(
        execution: grant.execution.text, token: grant.token.rawValue, outcome: .failed)
      fail.signal = 15
      fleet.node.send(.fail, FailExecutionRequest(fail: fail), session: grant.session)
    case .lostContact where route == .worker: fleet.node.declareLost(own)
    case .lostContact: fleet.end(grant, .lost, reason: "DISCONNECTED", by: grant.session)
    }
  }

  private mutating func start(as id: String) {
    boot = (id, fleet.node.clock)
    guard route == .worker else { return }
    fleet.node.disconnect(own)
    own = fleet.install(on: "web1", boot: id)
  }

  /// Lets time pass and answers the connection tests. Returns the other work that starts.
  private mutating func pass(_ duration: TimeSpan, step: TimeSpan = .seconds(5)) throws -> [Grant] {
    let end = fleet.node.clock + duration
    var started: [Grant] = []
    while fleet.node.clock < end {
      fleet.node.tick(after: step)
      try fleet.node.settleFlows()
      for grant in fleet.node.startAll() {
        guard grant.handler == "host-tests" else {
          started.append(grant)
          continue
        }
        let uptime = (fleet.node.clock - boot.1).milliseconds / 1_000
        fleet.node.complete(grant, result: "\"\(boot.0) \(uptime)\"")
      }
    }
    return started
  }

  @Test(arguments: Route.allCases, End.allCases)
  mutating func nextStepStartsOnlyOnTheNewBoot(route: Route, how: End) throws {
    let (run, grant) = try begin(route)
    end(grant, how)
    #expect(try pass(.seconds(20)).isEmpty)
    // Neither a restarted worker nor a connection that works again is a reboot.
    if route == .worker { start(as: "first") }
    #expect(try pass(.seconds(20)).isEmpty)
    let waiting = fleet.shown(grant.execution)
    #expect(waiting.state == .running && waiting.awaitingReboot && waiting.workerHost == "web1")
    start(as: "second")
    let next = try pass(.seconds(20))
    #expect(next.map(fleet.place) == ["web1"])
    let ended = try #require(fleet.node.finished(grant.execution))
    #expect(ended.last.outcome == .completed && ended.last.number == 1)
    #expect(ended.result == (how == .exit ? Bytes("7".utf8) : nil))
    for grant in next { fleet.node.complete(grant) }
    try fleet.node.settleFlows()
    #expect(fleet.shown(run).state == .completed && fleet.node.machine.counts.running == 0)
  }

  @Test(arguments: Route.allCases, [nil, TimeSpan.minutes(50)])
  mutating func hostThatDoesNotBootFailsTheStep(route: Route, timeout: TimeSpan?) throws {
    let (run, grant) = try begin(route) { $0.steps[0].timeout = timeout }
    end(grant, .lostContact)
    #expect(try pass((timeout ?? .minutes(30)) - .minutes(5), step: .minutes(5)).isEmpty)
    #expect(fleet.shown(grant.execution).awaitingReboot)
    #expect(try pass(.minutes(10), step: .minutes(5)).isEmpty)
    #expect(fleet.shown(run).failedPart?.endReason == "NO_REBOOT")
  }

  /// The launcher reports no end while it cannot reach the host to stop the command.
  @Test mutating func hostThatStaysUnreachableFailsTheStepWithoutARetry() throws {
    let (run, grant) = try begin(.ssh) { $0.steps[0].retries = 2 }
    let report = ProgressReport(
      execution: grant.execution.text, token: grant.token.rawValue, stopError: "no route")
    fleet.node.send(
      .reportProgress, ReportProgressRequest(progress: report), session: grant.session)
    #expect(try pass(.minutes(25), step: .minutes(5)).isEmpty)
    #expect(fleet.shown(grant.execution).awaitingReboot)
    #expect(try pass(.minutes(10), step: .minutes(5)).isEmpty)
    #expect(fleet.shown(run).failedPart?.endReason == "NO_REBOOT")
  }

  @Test(arguments: Route.allCases)
  mutating func failedCommandFailsAtOnce(route: Route) throws {
    let (_, grant) = try begin(route)
    #expect(try fleet.node.flowLease(grant).launch?.waitForBackground == true)
    fleet.node.fail(grant)
    #expect(fleet.shown(grant.execution).state == .failed)
  }

  @Test(arguments: Route.allCases)
  mutating func cancellationDoesNotWaitForTheHost(route: Route) throws {
    let (run, grant) = try begin(route)
    end(grant, .exit)
    fleet.node.send(.cancelExecution, CancelExecutionRequest(execution: run.text))
    #expect(try pass(.seconds(10)).isEmpty)
    #expect([run, grant.execution].map { fleet.shown($0).state } == [.cancelled, .cancelled])
    #expect(fleet.node.machine.sessions.rebooting.isEmpty)
  }

  @Test(arguments: Route.allCases)
  mutating func waitKeepsTheJobsLimitAndIgnoresLateReports(route: Route) throws {
    let (_, grant) = try begin(route) {
      ($0.steps, $0.command, $0.expectReboot) = ([], "reboot", true)
      $0.concurrency = Concurrency(limit: 1)
    }
    end(grant, .exit)
    _ = try fleet.node.newExecution("a")
    fleet.node.fail(grant)
    #expect(try pass(.seconds(20)).isEmpty && fleet.shown(grant.execution).awaitingReboot)
    start(as: "second")
    #expect(try pass(.seconds(20)).count == 1)
  }

  @Test mutating func workerMayReturnBeforeItsOldSessionIsLost() throws {
    _ = try begin(.worker)
    fleet.node.tick(after: .seconds(1))
    fleet.install(on: "web1", boot: "second")
    fleet.node.declareLost(own)
    #expect(try pass(.seconds(10)).count == 1)
  }

  @Test mutating func bootBeforeTheAttemptDoesNotCount() throws {
    let (_, grant) = try begin(.ssh)
    boot = ("unnoticed", fleet.node.clock - TimeSpan.minutes(1))
    end(grant, .exit)
    #expect(try pass(.seconds(20)).isEmpty)
  }

  @Test mutating func rebootDoesNotCutTheRunsOwnConnections() throws {
    fleet.node.disconnect(fleet.gate)
    own = fleet.install(on: "relay", ["role": "web"])
    try fleet.run(on: "host = relay OR host = web2") {
      ($0.command, $0.target) = ("", Target(mode: .all))
      $0.steps = [
        FlowStep(name: "patch", command: "patch"), FlowStep(name: "reboot", command: "reboot"),
      ]
      ($0.steps[1].needs, $0.steps[1].expectReboot) = (["patch"], true)
    }
    let patches = try pass(.seconds(5)).sorted { fleet.place($0) < fleet.place($1) }
    try #require(patches.map(fleet.place) == ["relay", "web2"])
    fleet.node.complete(patches[0])
    #expect(try pass(.seconds(10)).isEmpty)
    fleet.node.complete(patches[1])
    // Whichever reboot starts first, the other has to wait.
    #expect(try pass(.seconds(10)).count == 1)
  }

  @Test(arguments: ["handler", "flow", "launcher", "step with a launcher", "step that runs a job"])
  mutating func rebootThatCannotBeSeenIsRefused(kind: String) {
    var job = Job(name: "a")
    var step = FlowStep(name: "s", command: kind == "step that runs a job" ? "" : "reboot")
    step.expectReboot = kind.hasPrefix("step")
    job.expectReboot = !step.expectReboot
    if kind == "handler" { job.handler = "run" }
    if kind == "launcher" {
      job.command = "reboot"
    } else if kind != "handler" {
      job.steps = [step]
    }
    if kind.hasSuffix("launcher") { job.launcher = "ssh" }
    let failure = fleet.node.send(.createJob, CreateJobRequest(job: job)).failure
    #expect("\(String(describing: failure))".contains("expect_reboot"))
  }

  @Test(arguments: Route.allCases)
  mutating func onlyTheStepThatAsksKeepsItsBackgroundProcesses(route: Route) throws {
    if route == .ssh {
      fleet.node.disconnect(fleet.gate)
      fleet.server("gate", features: AddedHostTests.features + ["ssh/background"])
    }
    let (_, first) = try begin(route) {
      ($0.steps[0].expectReboot, $0.steps[0].keepBackground, $0.waitForBackground) = (
        false, true, true
      )
    }
    let kept = try fleet.node.flowLease(first).launch
    fleet.node.complete(first)
    let other = try fleet.node.flowLease(try fleet.node.startPart()).launch
    #expect(kept?.keepBackground == true && kept?.waitForBackground == false)
    #expect(other?.keepBackground == false && other?.waitForBackground == true)
  }
}
