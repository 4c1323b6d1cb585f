import Definitions
import Leader
import Messages
import Queries
import StateMachine
import Units

/// Launchers, one-off commands, and hosts that stop responding.
extension Scripts {
  static func launchers(_ leader: inout Leader) {
    flowJobs(&leader)
    let step = FlowStep(name: "s", payload: json("[]"), command: "true")
    let descriptor = SecretReference(name: "s", delivery: .descriptor(5))
    let refused: KeyValuePairs<LaunchRule, Change<Job>> = [
      .keepsAndWaitsForBackground: { ($0.keepBackground, $0.waitForBackground) = (true, true) },
      .keepsBackgroundInSandbox: { ($0.keepBackground, $0.isolation) = (true, .sandbox) },
      .keepsBackgroundWithoutCommand: {
        ($0.command, $0.handler, $0.keepBackground) = ("", "run", true)
      },
      .successCodeIsFinal: {
        ($0.successExitCodes, $0.retry) = ([3], RetryPolicy(finalExitCodes: [3]))
      },
      .parameterIsVariable: {
        ($0.payloadSchema, $0.environment) = (json(parameterSchema), [Label("K", "v")])
      },
      .stepPayloadHidesParameters: {
        ($0.command, $0.payloadSchema, $0.steps) = ("", json(parameterSchema), [step])
      },
      .launcherName: { $0.launcher = "../box" },
      .launcherWithoutCommand: { ($0.command, $0.handler, $0.launcher) = ("", "run", "box") },
      .launcherConflict: { ($0.launcher, $0.isolation) = ("box", .sandbox) },
      .launcherVariable: { ($0.launcher, $0.environment) = ("box", [Label("A-B", "v")]) },
      .launcherOptionName: { ($0.launcher, $0.launcherOptions) = ("box", [Label("A", "v")]) },
      .optionsWithoutLauncher: { $0.launcherOptions = [Label("a", "v")] },
      .reuseWithoutFunction: { $0.reuse = true },
      .reuseWithSteps: { ($0.command, $0.steps, $0.reuse) = ("", [step], true) },
      .reuseWithDescriptor: {
        ($0.command, $0.handler, $0.reuse, $0.secrets) = ("", "h.py#main", true, [descriptor])
      },
    ]
    for (rule, change) in refused {
      var job = Job(name: "refused", command: "true")
      change(&job)
      leader.expect("badLaunch.\(rule)", .createJob, CreateJobRequest(job: job))
    }
    let handlers = """
      {"name":"boxed","command":"true","launcher":"box","launcherOptions":{"image":"i"}},
      {"name":"daemon","command":"true","keepBackground":true,"successExitCodes":[3]},
      {"name":"warm","handler":"h.py#main","reuse":true}
      """
    leader.deploy(manifest("launched", handlers: handlers), bundle: 1)
    leader.edit("a", "import_record") { $0.importRecord = "* * * * * true" }
    for name in ["boxed", "daemon", "warm"] { leader.enqueue(name) }
    for grant in leader.dispatch() { leader.complete(grant) { $0.exitCode = 3 } }
  }

  static func oneOffCommands(_ leader: inout Leader) {
    leader.expect("required", .runCommand, RunCommandRequest())
    let channel = NoticeChannel(name: "all", url: "https://example.org", allJobs: true)
    leader.expectAccepted(.createNoticeChannel, CreateNoticeChannelRequest(channel: channel))
    for request in [
      RunCommandRequest(command: "id", validateOnly: true),
      RunCommandRequest(
        command: "id", user: "root", directory: "/", environment: [Label("A", "b")]),
      RunCommandRequest(
        command: "id", placement: Placement(required: "rack = a"), target: Target(mode: .all)),
    ] {
      leader.expectAccepted(.runCommand, request)
      if let grant = leader.startReady().first { leader.fail(grant) }
      leader.drain()
    }
  }

  static func absentHosts(_ leader: inout Leader) {
    leader.job("patient") { $0.timeouts = Timeouts(withoutContact: .hours(1)) }
    var session = leader.worker(on: "gone", boot: "1")
    let (forget, id) = (ForgetHostRequest(host: "gone"), leader.enqueue("patient"))
    let abandon = AbandonExecutionRequest(execution: id.text, reason: "the host burned")
    leader.expect("host.notRunning", .abandonExecution, abandon)
    leader.offer(id, to: session)
    leader.expect("host.hostOnline", .forgetHost, forget)
    leader.expect("host.workerInContact", .abandonExecution, abandon)
    leader.expect(
      "host.otherAttempt", .abandonExecution,
      AbandonExecutionRequest(execution: id.text, attempt: 9))
    for _ in 0..<2 {
      leader.endSilence(of: session)
      leader.lose(session)
    }
    leader.expect("host.hostHasAttempts", .forgetHost, forget)
    leader.expectAccepted(.abandonExecution, abandon)
    leader.expectAccepted(.forgetHost, forget)
    leader.expect("notFound", .forgetHost, forget)

    // A worker cannot stop a launched command, and then crashes.
    session = leader.worker(on: "gone", boot: "2")
    leader.offer(id, to: session)
    guard let grant = leader.begin("boxed", on: session) else { return }
    leader.cancel(grant.execution)
    leader.failToStop(grant)
    leader.pass(.minutes(1))
    leader.expect(
      "required", .closeSession, CloseSessionRequest(session: session.text, crash: CrashReport()))
    for name in ["another", "gone"] {
      let crash = CrashReport(
        evidence: .processesGone, name: name, host: "gone", unstoppedTokens: [grant.token.rawValue])
      leader.expectAccepted(.closeSession, CloseSessionRequest(session: session.text, crash: crash))
    }
    leader.expectAccepted(
      .abandonExecution, AbandonExecutionRequest(execution: grant.execution.text, cancel: true))
    leader.work()
    leader.pass(.hours(24 * 100))
    leader.clean()
  }
}
