import Leader
import Messages
import Queries
import StateMachine
import Units

/// Edge cases of workers.
extension Scripts {
  static let workerRules: [Change<Leader>] = [
    interruptedLaunchers, overruns, unreceivedPolls, leavingWorkers, ephemeralHosts,
    launcherWorkers,
    libraryDeploys,
  ]

  private static func interruptedLaunchers(_ leader: inout Leader) {
    let session = leader.worker(on: "h1", boot: "1")
    let jobs: [((inout Job) -> Void, Execution.State)] = [
      ({ _ in }, .failed), ({ $0.retry?.onLost = .repeat }, .completed),
      ({ $0.retry = RetryPolicy(retries: 1, finalExitCodes: [137]) }, .failed),
      ({ $0.retry = RetryPolicy(retries: 1) }, .completed),
    ]
    for (index, (change, state)) in jobs.enumerated() {
      leader.command("boxed\(index)") {
        $0.launcher = "box"
        change(&$0)
      }
      guard let grant = leader.begin("boxed\(index)", on: session) else { return }
      leader.fail(grant, .lost) { ($0.reason, $0.exitCode) = ("INTERRUPTED", 137) }
      leader.pass(.minutes(1))
      leader.work()
      leader.check(leader.state(of: grant.execution), is: state)
    }
  }

  private static func overruns(_ leader: inout Leader) {
    let session = leader.session("library")
    leader.job("slow") {
      ($0.timeouts, $0.retry) = (Timeouts(attempt: .minutes(1)), RetryPolicy(retries: 0))
      $0.notify = NotifyPolicy(to: ["a@example.org"])
    }
    for limit in [nil, TimeSpan.minutes(2), .zero] {
      guard
        let grant = leader.begin(
          "slow", on: session, { $0.timeouts = limit.map { Timeouts(maxOverrun: $0) } })
      else { return }
      leader.pass(.seconds(61))
      leader.failToStop(grant)
      for _ in 0..<3 { leader.pass(.minutes(2)) }
      leader.notify()
      leader.complete(grant)
      leader.check(
        leader.state(of: grant.execution), is: limit == nil ? .completed : .timeout)
    }
  }

  /// A polling worker names its session in the request, and has received one of its two leases.
  private static func unreceivedPolls(_ leader: inout Leader) {
    let session = leader.session("polls")
    leader.job("polled")
    let grants = (0..<2).compactMap { _ in leader.begin("polled", on: session) }
    guard grants.count == 2 else { return }
    leader.expectAccepted(
      .closeSession, CloseSessionRequest(session: session.text, lastGrant: grants[0].number))
    let reasons = grants.map { leader.execution($0.execution).attempts.first?.reason }
    leader.check(reasons, is: ["", "NOT_STARTED"])
  }

  private static let provisioning = [
    FlowStep(name: "create", command: "create"),
    FlowStep(name: "use", needs: ["create"], command: "use"),
    FlowStep(name: "destroy", command: "destroy", when: .always, undoes: ["create"]),
  ]

  private static func leavingWorkers(_ leader: inout Leader) {
    let session = leader.worker(on: "spot", boot: "1") { $0.labels = [Label("ephemeral", "true")] }
    flow(&leader, "provisions", provisioning)
    leader.command("new")
    let id = leader.enqueue("provisions")
    leader.startReady()
    var capabilities = Leader.capabilities
    capabilities.features += leader.workerFeatures + [WorkerFeature.leaving]
    capabilities.bootId = "1"
    leader.expectAccepted(.setCapabilities, capabilities, session: session)
    leader.check(leader.offer(leader.enqueue("new"), to: session) != nil, is: false)
    leader.finishRuns()
    leader.check(leader.state(of: id), is: .completed)
  }

  private static func ephemeralHosts(_ leader: inout Leader) {
    let session = leader.worker(on: "pod", boot: "1") {
      $0.labels = [Label("rack", "pods"), Label("ephemeral", "true")]
    }
    let placement = Placement(required: "rack = pods")
    flow(&leader, "tests", provisioning) { $0.placement = placement }
    leader.command("all", on: placement.required) { $0.target = Target(mode: .all) }
    leader.enqueue("tests")
    leader.startReady()
    leader.endAttempts()
    leader.close(session)
    leader.worker(on: "node", rack: "pods", boot: "1")
    let id = leader.enqueue("all")
    leader.finishRuns()
    leader.check(leader.state(of: id) == .completed, is: true)
    for _ in 0..<2 {
      leader.pass(.minutes(6))
      leader.finishRuns()
    }
  }

  private static func launcherWorkers(_ leader: inout Leader) {
    let session = leader.worker(on: "gateway", boot: "1") {
      $0.capabilities?.features.removeAll { $0 == "commands" }
      $0.capabilities?.features += [WorkerFeature.launchersOnly, "box/stop-anywhere"]
    }
    leader.command("local")
    leader.check(leader.offer(leader.enqueue("local"), to: session) == nil)
    flow(&leader, "launched", provisioning) { $0.launcher = "box" }
    leader.enqueue("launched")
    leader.check(leader.runSteps().count, is: 3)
  }

  private static func libraryDeploys(_ leader: inout Leader) {
    var job = Job(name: "remind", handler: "remind", labels: [Label("set-by-code", "name")])
    func deploy(_ jobs: [Job]) -> ApplyJobsRequest {
      ApplyJobsRequest(jobs: jobs, prune: true, owner: "shop", withSchedules: true)
    }
    leader.expectAccepted(.applyJobs, deploy([job]))
    let ids = (0..<2).map { _ in leader.enqueue("remind") }
    (job.handler, job.timeouts) = ("send", Timeouts(attempt: .hours(1)))
    leader.expectAccepted(.applyJobs, deploy([job]))
    let session = leader.session("shop")
    leader.check(leader.offer(ids[0], to: session)?.handler, is: "send")
    var request = deploy([Job(name: "other", handler: "run")])
    request.jobs[0].edition = 2027
    leader.expect("jobHasLiveExecutions", .applyJobs, request)
    request.orphan = true
    leader.expectAccepted(.applyJobs, request)
    leader.drain()
    leader.check(leader.state(of: ids[1]), is: .completed)
  }
}
