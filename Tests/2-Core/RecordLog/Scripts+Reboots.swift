import Messages
import StateMachine
import Units

/// Commands that reboot their host, and end only when the host is back.
extension Scripts {
  static func reboots(_ leader: inout Leader) {
    let steps = [
      FlowStep(name: "reboot", command: "reboot", expectReboot: true),
      FlowStep(name: "check", needs: ["reboot"], command: "check", keepBackground: true),
    ]
    flow(&leader, "patches", steps) { ($0.edition, $0.retry) = (2027, RetryPolicy(retries: 0)) }
    rebootsWithWorker(&leader)
    rebootOverSSH(&leader)
  }

  private static func rebootsWithWorker(_ leader: inout Leader) {
    let states: [Execution.State] = [.completed, .completed, .completed, .failed, .cancelled]
    var session = leader.worker(on: "web", boot: "first")
    for (round, state) in states.enumerated() {
      let id = leader.enqueue("patches")
      guard let grant = leader.startOne() else { return }
      switch round {
      case 1: leader.fail(grant) { $0.signal = 15 }
      case 2: break
      default: leader.complete(grant)
      }
      leader.lose(session)
      leader.pass(.minutes(1))
      leader.check(leader.execution(grant.execution).awaitingReboot)
      if state == .cancelled { leader.cancel(id) }
      if state == .failed { leader.pass(.minutes(31)) }
      session = leader.worker(on: "web", boot: "boot \(round)")
      leader.finishRuns()
      leader.check(leader.state(of: id), is: state)
    }
  }

  private static func rebootOverSSH(_ leader: inout Leader) {
    leader.expectAccepted(.addHost, sshHost("db"))
    leader.passHostTests(reporting: "first 3600")
    let request = RunCommandRequest(
      command: "reboot", placement: Placement(required: "host = db"), expectReboot: true)
    leader.expectAccepted(.runCommand, request)
    guard let grant = leader.startOne() else { return }
    leader.fail(grant, .lost) { ($0.reason, $0.exitCode) = ("DISCONNECTED", 255) }
    for (result, state) in [("first 3610", Execution.State.running), ("second 2", .completed)] {
      leader.pass(.seconds(10))
      leader.check(leader.passHostTests(reporting: result), is: 1)
      leader.finishSteps()
      leader.check(leader.state(of: grant.execution), is: state)
    }
  }
}
