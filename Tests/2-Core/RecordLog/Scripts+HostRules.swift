import Definitions
import Messages
import StateMachine
import Units

/// Edge cases of hosts and fleet runs.
extension Scripts {
  static let hostRules: [Change<Leader>] = [
    omittedHosts, requeueByHost, forgottenHosts, yieldingFleetRuns, oneMachine, testsForWork,
    labelsOfRuns,
  ]

  private static func fleet(_ leader: inout Leader, rack: String) -> [RecordID] {
    leader.command(rack, on: "rack = \(rack)") { $0.target = Target(mode: .all) }
    return (1...3).map { number in
      leader.worker(on: "\(rack)\(number)", rack: rack, boot: "1") {
        $0.labels.append(Label("host", $0.host))
        $0.capabilities?.users = ["deploy"]
      }
    }
  }

  private static func omittedHosts(_ leader: inout Leader) {
    let sessions = fleet(&leader, rack: "web")
    leader.close(sessions[2])
    leader.pass(.hours(24 * 3))
    leader.worker(on: "web4", rack: "web", boot: "1") {
      $0.queues = ["other"]
      $0.capabilities?.users = []
    }
    let id = leader.enqueue("web")
    leader.finishRuns()
    leader.check(
      leader.execution(id).omittedHosts.map(\.reason), is: [.absent, .unsuitable])

    var request = RunCommandRequest(
      command: "id", placement: Placement(required: "rack = web"), target: Target(mode: .all))
    let answer = leader.expectAccepted(.runCommand, request)
    leader.finishRuns()
    leader.pass(.minutes(1))
    let command = Leader.id((try? Execution(decoding: answer))?.id)
    leader.check(leader.state(of: command), is: .failed)
    request.user = "root"
    leader.expect("host.userNotAllowed", .runCommand, request)
  }

  private static func requeueByHost(_ leader: inout Leader) {
    _ = fleet(&leader, rack: "app")
    leader.enqueue("app")
    leader.finishRuns { $0.worker != "app3" }
    leader.proceed(leader.start(.requeue) { $0.filter = "job = app AND host = app1" })
    leader.check(leader.runSteps().map(\.worker), is: ["app1"])
  }

  private static func forgottenHosts(_ leader: inout Leader) {
    leader.close(fleet(&leader, rack: "old")[2])
    let id = leader.enqueue("old")
    leader.finishRuns()
    leader.expectAccepted(.forgetHost, ForgetHostRequest(host: "old3"))
    leader.pass(.minutes(1))
    leader.check(leader.execution(id).endTime != nil, is: true)
  }

  private static func yieldingFleetRuns(_ leader: inout Leader) {
    leader.close(fleet(&leader, rack: "edge")[2])
    let schedule = everyMinute(&leader, "edge")
    leader.fire(schedule)
    let id = leader.machine.schedule(schedule)?.lastExecution ?? .none
    leader.finishRuns()
    for _ in 0..<5 { leader.pass(.seconds(11)) }
    leader.check(leader.execution(id).endTime != nil, is: true)
  }

  private static func oneMachine(_ leader: inout Leader) {
    leader.worker(on: "gate", boot: "1")
    for name in ["db", "db-alias"] {
      var request = sshHost(name)
      request.connection?.options = [Label("host", "10.0.0.5"), Label("user", "deploy")]
      leader.expectAccepted(.addHost, request)
    }
    leader.check(leader.passHostTests(reporting: "1 5 ssh-ed25519 AAAAC3Nz"), is: 2)
    leader.command("aliased", on: "host = db-alias")
    leader.expectAccepted(.drainHost, DrainHostRequest(host: "db"))
    leader.enqueue("aliased")
    leader.check(leader.runSteps().count, is: 0)
    leader.expectAccepted(.resumeHost, ResumeHostRequest(host: "db"))
    leader.passHostTests()
    leader.finishRuns()

    // The host keeps its label `rack = far` when it gets a worker.
    leader.worker(on: "db", boot: "1") { $0.labels = [] }
    leader.command("labelled", on: "rack = far AND host = db")
    leader.enqueue("labelled")
    leader.check(leader.runSteps().map(\.worker), is: ["db"])
    leader.expect(nil, .addHost, bytes: sshHost("gate").encoded())
  }

  private static func testsForWork(_ leader: inout Leader) {
    leader.worker(on: "relay", boot: "1")
    leader.expectAccepted(.addHost, sshHost("asleep"))
    // The pause between tests grows with the absence.
    for _ in 0..<2 {
      leader.pass(.hours(1))
      leader.startReady()
      leader.endAttempts { _ in true }
    }
    leader.command("wakes", on: "host = asleep")
    leader.enqueue("wakes")
    leader.pass(.seconds(11))
    leader.check(leader.passHostTests(), is: 1)
    leader.finishRuns()
  }

  private static func labelsOfRuns(_ leader: inout Leader) {
    leader.worker(on: "relay", boot: "1")
    var request = sshHost("blue")
    request.labels = [Label("color", "blue")]
    leader.expectAccepted(.addHost, request)
    leader.passHostTests()
    let steps = [
      FlowStep(name: "a", command: "a"), FlowStep(name: "b", needs: ["a"], command: "b"),
    ]
    flow(&leader, "painted", steps) { $0.placement = Placement(required: "color = blue") }
    leader.enqueue("painted")
    leader.startReady()
    (request.labels, request.replace) = ([Label("color", "green")], true)
    leader.expect("host.labelsInUse", .addHost, request)
    leader.finishRuns()
    leader.expectAccepted(.addHost, request)
  }
}
