import Definitions
import Leader
import Messages
import Queries
import StateMachine
import Units

/// Hosts without a worker, the maintenance of hosts, and launchers whose attempts outlive a worker.
extension Scripts {
  static func sshHost(_ name: String, secret: String = "", port: String = "22") -> AddHostRequest {
    AddHostRequest(
      host: name, labels: [Label("rack", "far")],
      connection: HostConnection(launcher: "ssh", options: [Label("port", port)], secret: secret))
  }

  /// Answers the connection tests that are due.
  private static func testHosts(_ leader: inout Leader, boot: String = "1", fails: Bool = false) {
    for grant in leader.startReady() where grant.handler == "host-tests" {
      if fails {
        leader.fail(grant)
      } else {
        leader.complete(grant) { $0.result = json(#""\#(boot) 5""#) }
      }
    }
  }

  static func addedHosts(_ leader: inout Leader) {
    let session = leader.worker(on: "h1", boot: "1")
    var reserved = sealed("reserved")
    (reserved.adminOnly, reserved.modules) = (true, ["ops"])
    for secret in [sealed("key"), reserved] {
      leader.expectAccepted(.createSecret, CreateSecretRequest(secret: secret))
    }
    let notify = NotifyPolicy(to: ["a@example.org"], startWithin: .minutes(1))
    let jobs: KeyValuePairs<String, Change<Job>> = [
      "remote": { $0.retry?.finalExitCodes = [255] }, "booted": { $0.atBoot = true },
      "everywhere": {
        $0.target = Target(mode: .all, waitForHost: .seconds(30), seenWithin: .minutes(5))
      },
      "handled": { ($0.command, $0.handler, $0.target) = ("", "run", Target(mode: .all)) },
      "stepped": { ($0.command, $0.steps) = ("", conditionalSteps) },
    ]
    for (name, change) in jobs {
      leader.job(name) {
        ($0.handler, $0.command, $0.notify) = ("", "true", notify)
        $0.placement = Placement(required: "rack = far")
        change(&$0)
      }
    }
    let refused: KeyValuePairs<String, Change<AddHostRequest>> = [
      "required": { $0.connection = nil }, "badName": { $0.host = "in side" },
      "exclusive": { $0.labels = [Label("host", "other")] },
      "exclusive": { $0.connection?.options = [Label("key", "k")] },
      "unknownReference": { $0.connection?.secret = "none" },
      "host.adminOnlyKey": { $0.connection?.secret = "reserved" },
    ]
    for (rule, change) in refused {
      var request = sshHost("db")
      change(&request)
      leader.expect(rule, .addHost, request)
    }
    var request = sshHost("db", secret: "key")
    for isDryRun in [true, false, false] {
      request.validateOnly = isDryRun
      leader.expectAccepted(.addHost, request)
    }
    leader.expectAccepted(.addHost, sshHost("web"))
    leader.expect("host.keyInUse", .deleteSecret, DeleteSecretRequest(secret: "key"))
    testHosts(&leader, fails: true)
    leader.enqueue("remote")
    leader.pass(.minutes(2))
    testHosts(&leader)
    for name in ["everywhere", "handled"] { leader.enqueue(name) }
    leader.finishRuns()

    let onDatabase = Placement(required: "host = db")
    request = sshHost("db", secret: "key", port: "2222")
    leader.expect("host.alreadyAdded", .addHost, request)
    request.replace = true
    leader.enqueue("stepped") { $0.placement = onDatabase }
    for grant in leader.startReady() { leader.expectAccepted(.resolveSecrets, resolve(grant)) }
    leader.expect("host.destinationInUse", .addHost, request)
    leader.endAttempts()
    leader.expect("host.runInProgress", .addHost, request)
    leader.expectAccepted(.drainHost, DrainHostRequest(host: "db"))
    leader.finishRuns()
    leader.expectAccepted(.resumeHost, ResumeHostRequest(host: "db"))
    leader.expectAccepted(.addHost, request)
    testHosts(&leader, boot: "2")
    leader.finishRuns()

    for reason in ["NOT_STARTED", "DISCONNECTED"] {
      guard let grant = leader.begin("remote", on: session, { $0.placement = onDatabase }) else {
        return
      }
      leader.fail(grant, reason == "NOT_STARTED" ? .failed : .lost) {
        ($0.reason, $0.exitCode) = (reason, 255)
      }
      testHosts(&leader, fails: true)
      leader.pass(.minutes(6))
      leader.enqueue("everywhere")
      leader.finishRuns { $0.handler == "host-tests" }
      leader.notify()
      leader.pass(.minutes(20))
      testHosts(&leader, boot: "3")
      leader.finishRuns()
    }
    leader.expectAccepted(.forgetHost, ForgetHostRequest(host: "web"))
    leader.expectAccepted(.deleteJob, DeleteJobRequest(job: "booted", liveExecutions: .cancel))
  }

  static func maintenance(_ leader: inout Leader) {
    var session = leader.worker(on: "h2", boot: "1")
    let (notify, placement) = (
      NotifyPolicy(to: ["a@example.org"], startWithin: .minutes(1)),
      Placement(required: "host = h2")
    )
    leader.job("local") { ($0.notify, $0.placement, $0.atBoot) = (notify, placement, true) }
    leader.job("connects") {
      ($0.handler, $0.command, $0.notify) = ("", "true", notify)
      ($0.launcher, $0.launcherOptions) = ("ssh", [Label("host", "h2")])
    }
    leader.expect("required", .drainHost, DrainHostRequest())
    leader.expect("notFound", .resumeHost, ResumeHostRequest(host: "none"))
    leader.expect(
      "exclusive", .drainHost,
      DrainHostRequest(host: "h2", untilTime: leader.clock + .hours(1), permanent: true))
    for round in 0..<3 {
      let until = round == 0 ? leader.clock + .minutes(10) : nil
      leader.enqueue("connects")
      leader.startReady()
      leader.expectAccepted(
        .drainHost,
        DrainHostRequest(host: "h2", note: "kernel", untilTime: until, permanent: round == 2))
      for name in ["local", "connects"] { leader.enqueue(name) }
      leader.finishRuns()
      leader.close(session)
      leader.pass(.minutes(5))
      session = leader.worker(on: "h2", boot: "boot \(round)")
      leader.pass(.minutes(6))
      leader.notify()
      leader.expectAccepted(.resumeHost, ResumeHostRequest(host: "h2"))
      leader.finishRuns()
    }
    leader.expectAccepted(
      .drainHost, DrainHostRequest(host: "h2", untilTime: leader.clock + .hours(1)))
    leader.close(session)
    leader.expectAccepted(.forgetHost, ForgetHostRequest(host: "h2"))
  }

  static func orphanedLaunches(_ leader: inout Leader) {
    let helper = leader.worker(on: "helper", boot: "1")
    let features = leader.workerFeatures
    leader.job("boxed") { ($0.handler, $0.command, $0.launcher) = ("", "true", "box") }
    for trait in ["box/stop-on-host", "box/ends-30"] {
      leader.workerFeatures = features + [trait]
      let session = leader.worker(on: "owner", boot: "1")
      let grants = ["connects", "boxed"].compactMap { leader.begin($0, on: session) }
      leader.lose(session)
      leader.pass(.minutes(1))
      let successor = leader.worker(on: "owner", boot: "1")
      for (var grant, stopper) in zip(grants, [helper, successor]) {
        grant.session = stopper
        leader.failToStop(grant)
        leader.fail(grant, .lost) { $0.reason = "STOP_CONFIRMED" }
      }
      leader.pass(.minutes(1))
      leader.finishRuns()
      leader.close(successor)
    }
  }
}
