import Messages
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import Queries
@testable import StateMachine

@Suite struct LauncherTests {
  private static let capabilities = Capabilities(features: ["commands", "launcher:ssh"])

  @discardableResult
  private func define(_ node: inout SingleNode, _ change: (inout Job) -> Void = { _ in })
    -> CommandOutcome
  {
    node.job("a") {
      ($0.handler, $0.command, $0.launcher) = ("", "true", "ssh")
      $0.timeouts = Timeouts(attempt: .minutes(1))
      change(&$0)
    }
  }

  private func started() throws -> (SingleNode, Grant) {
    var node = SingleNode()
    define(&node)
    let session = node.worker(on: "h") { ($0.capabilities, $0.process) = (Self.capabilities, 7) }
    _ = node.enqueue("a")
    let grant = try #require(node.dispatch([session]).first)
    return (node, grant)
  }

  private func problems(_ node: SingleNode) -> [JobHealth.Reason] {
    node.machine.health(at: node.clock).unhealthy.map(\.health.reason)
  }

  @Test func jobWaitsForAWorkerWithItsLauncher() throws {
    var node = SingleNode()
    let session = node.worker(on: "h") { $0.capabilities = Capabilities(features: ["commands"]) }
    define(&node)
    let id = try node.newExecution("a")
    #expect(node.placeAll().isEmpty)
    #expect(node.machine.liveExecution(id)?.waiting?.detail.contains("launcher 'ssh'") == true)
    node.send(.setCapabilities, Self.capabilities, session: session)
    #expect(node.placeAll() == ["a@h"])
  }

  @Test(arguments: [true, false])
  func backgroundSettingsNeedALauncherThatHonoursThem(keeps: Bool) throws {
    var node = SingleNode()
    var able = Capabilities(features: ["commands", "launch", "keep-background", "launcher:ssh"])
    let session = node.worker(on: "h") { $0.capabilities = able }
    define(&node) { ($0.keepBackground, $0.waitForBackground) = (keeps, !keeps) }
    let id = try node.newExecution("a")
    #expect(node.placeAll().isEmpty)
    #expect(node.machine.liveExecution(id)?.waiting?.detail.contains("does not support") == true)
    able.features.append("ssh/background")
    node.send(.setCapabilities, able, session: session)
    #expect(node.placeAll() == ["a@h"])
  }

  @Test func invalidDefinitionsAreRefused() {
    let changes: [(inout Job) -> Void] = [
      { $0.launcher = "../sh" }, { ($0.command, $0.handler) = ("", "h") },
      { $0.isolation = .sandbox },
      { $0.environment = [Label("a.b", "")] }, { $0.launcherOptions = [Label("a=b", "")] },
      { ($0.launcher, $0.launcherOptions) = ("", [Label("a", "b")]) },
    ]
    var node = SingleNode()
    for change in changes { #expect(!define(&node, change).isSuccess) }
    #expect(define(&node).isSuccess)
  }

  @Test func aDeployNeverMixesOneLauncherWithTheOptionsOfAnother() {
    func definition(_ launcher: String, _ option: String) -> JobDefinition {
      var job = Job()
      (job.name, job.command) = ("a", "true")
      (job.launcher, job.launcherOptions) = (launcher, [Label(option, "x")])
      return JobDefinition(job, at: StateMachine.newestVersion)
    }
    for (deployed, expected) in [("ssh", ["podman", "image"]), ("own", ["own", "port"])] {
      let job = definition(deployed, "port").deployed(
        over: definition("podman", "image"), since: definition("ssh", "host"),
        at: StateMachine.newestVersion
      ).message
      #expect([job.launcher] + job.launcherOptions.map(\.key) == expected)
    }
  }

  @Test func neitherSilenceNorATimeoutEndsTheAttempt() throws {
    var (node, grant) = try started()
    for _ in 0..<4 {
      let loss = SessionLostCommand(session: grant.session, term: node.term, overdue: .hours(900))
      node.propose(.sessionLost, loss.encoded())
      _ = node.tick(after: .hours(30))
      try node.continueReloaded()
    }
    #expect(node.machine.holder(of: grant.execution) == grant.session)
    #expect(problems(node) == [.workerLost])
    #expect(node.fail(grant, .lost).isSuccess && node.machine.holder(of: grant.execution) == nil)
  }

  @Test(arguments: [true, false])
  func crashReportKeepsOnlyUnstoppedAttempts(isUnstopped: Bool) throws {
    var (node, grant) = try started()
    var request = CloseSessionRequest(session: grant.session.text)
    request.crash = CrashReport(evidence: .processesGone, name: "on-h", host: "h", process: 7)
    request.crash?.unstoppedTokens = [isUnstopped ? grant.token.rawValue : 1]
    #expect(node.send(.closeSession, request).isSuccess)
    #expect((node.machine.holder(of: grant.execution) != nil) == isUnstopped)
    try node.expectSameAfterRestart()
  }

  @Test func failedStopIsShownUntilTheAttemptIsAbandoned() throws {
    var (node, grant) = try started()
    let abandon = AbandonExecutionRequest(execution: grant.execution.text)
    #expect(!node.send(.abandonExecution, abandon).isSuccess)
    var report = ProgressReport(execution: grant.execution.text, token: grant.token.rawValue)
    report.stopError = "no route"
    node.send(.reportProgress, ReportProgressRequest(progress: report), session: grant.session)
    try node.continueReloaded()
    #expect(node.machine.liveExecution(grant.execution)?.stopError == "no route")
    #expect(problems(node) == [.stopFailed])
    var afterLoss = node
    afterLoss.declareLost(grant.session)
    #expect(problems(afterLoss) == [.workerLost])
    #expect(node.send(.abandonExecution, abandon).isSuccess)
    try node.expectSameAfterRestart()
    #expect(node.dispatch([grant.session]).count == 1 && problems(node).isEmpty)
  }

  @Test(arguments: [Attempt.Outcome.completed, .failed])
  func slowStopDoesNotTurnAnOutcomeIntoATimeout(outcome: Attempt.Outcome) throws {
    var (node, grant) = try started()
    _ = node.tick(after: .hours(1))
    _ = outcome == .completed ? node.complete(grant) : node.fail(grant)
    #expect(node.storedExecution(grant.execution.text).attempts.first?.outcome == outcome)
  }
}
