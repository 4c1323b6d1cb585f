import Definitions
import Leader
import Messages
import Queries
import StateMachine
import Units

/// Edge cases of jobs, schedules and attempts.
extension Scripts {
  static let changedWork: [Change<Leader>] = [
    flowJobs, changedReports, changedLaunchers, changedJobs, changedRequeues, changedHooks,
    changedSchedules, manualRuns, omittedApprovals,
  ]

  private static func changedReports(_ leader: inout Leader) {
    leader.job("reports") {
      $0.retry = RetryPolicy(retries: 3, backoff: .fixed, delay: .seconds(1))
    }
    let session = leader.session("plain")
    for ending in 0..<4 {
      guard let grant = leader.begin("reports", on: session) else { return }
      let (id, token) = (grant.execution.text, grant.token.rawValue)
      if ending == 3 {
        let fail = Fail(
          execution: id, token: token, outcome: .failed, next: .final(true), events: [EventDraft()])
        leader.report(.fail, fail, of: grant)
      } else {
        leader.report(
          .complete, Complete(execution: id, token: token, events: [EventDraft()]), of: grant)
      }
      switch ending {
      case 1: leader.pass(.hours(2))
      case 2: leader.cancel(grant.execution)
      default: break
      }
      leader.fail(grant)
    }
    guard let large = leader.begin("reports", on: session) else { return }
    leader.fail(large) { $0.reason = "RESULT_TOO_LARGE" }
    let dropped = leader.enqueue("reports")
    for _ in 0..<2 {
      guard let grant = leader.offer(dropped, to: session) else { return leader.check(false) }
      leader.propose(
        .returnLeases,
        ReturnCommand(leases: [LeaseID(execution: dropped, token: grant.token)]).encoded())
    }
    // The worker has received only the first of two leases when it says goodbye.
    let received = (0..<2).compactMap { _ in leader.begin("reports", on: session) }.first?.number
    leader.expectAccepted(
      .closeSession, CloseSessionRequest(session: session.text, lastGrant: received ?? 0),
      session: session)
    var hello = Hello(name: "bare", capacity: 1, anyHandler: true)
    hello.host = "bare"
    let bare = leader.open(hello)
    if let grant = leader.begin("reports", on: bare) { leader.complete(grant) }
    leader.close(bare)
    leader.finishRuns()

    for job in ["", "b"] {
      var consumer = Consumer(name: "c\(job)", filter: EventFilter(names: ["disk.*"]), job: job)
      if job.isEmpty { consumer.acknowledgeTimeout = .seconds(5) }
      leader.expectAccepted(.createConsumer, CreateConsumerRequest(consumer: consumer))
    }
    leader.expectAccepted(.publishEvents, events("disk.full", 1))
    leader.leadConsumers()
    for grant in leader.dispatch() { leader.fail(grant) { $0.reason = "RESULT_TOO_LARGE" } }
    let marks = leader.fetch("c")
    leader.apply(
      [Command(CommandHeader(.tick))], after: .minutes(1), endsOutage: leader.machine.mayEndOutage)
    leader.send(
      .extendDeliveries, ExtendDeliveriesRequest(consumer: "c", marks: marks, duration: .minutes(1))
    )

    // Follow-ups may exceed the depth limit of the queue that their completion frees.
    leader.enqueue("reports")
    let grants = leader.dispatch()
    leader.expectAccepted(
      .updateQueue, UpdateQueueRequest(queue: Queue(name: "default", depthLimit: 1)))
    for grant in grants {
      leader.complete(grant) { $0.enqueues = ["a", "b"].map { EnqueueRequest(job: $0) } }
    }
    leader.expectAccepted(.updateQueue, UpdateQueueRequest(queue: Queue(name: "default")))
    leader.finishRuns()
  }

  private static func changedLaunchers(_ leader: inout Leader) {
    let session = leader.machine.allSessions[0].id
    var job = Job(name: "boxed", command: "true", launcher: "box")
    job.retry = RetryPolicy(retries: 2, backoff: .fixed, delay: .seconds(1), finalExitCodes: [255])
    leader.expectAccepted(.createJob, CreateJobRequest(job: job))
    guard let unreachable = leader.begin("boxed", on: session),
      let lost = leader.begin("boxed", on: session)
    else { return }
    leader.fail(unreachable) { ($0.reason, $0.exitCode) = ("NOT_STARTED", 255) }
    leader.propose(
      .timeoutAttempts,
      TimeoutCommand(leases: [LeaseID(execution: lost.execution, token: lost.token)]).encoded())
    leader.fail(lost, .memory)
    (job.name, job.keepBackground) = ("daemon", true)
    if !leader.send(.createJob, CreateJobRequest(job: job)).isRefusal {
      let id = leader.enqueue("daemon")
      leader.offer(id, to: session)
      leader.cancel(id)
    }
    // A worker of release 0.4.0 cannot collect outputs.
    flow(&leader, "writes", [FlowStep(name: "s", command: "echo a=b > $CARILLON_OUTPUT")])
    let features = leader.workerFeatures
    leader.workerFeatures = []
    let earlier = leader.worker(on: "earlier")
    leader.workerFeatures = features
    leader.enqueue("writes")
    leader.finishSteps()
    let ready = leader.machine.readyWork(for: [FreeSession(session: session, credits: 9)])
    for pair in ready { leader.offer(pair.execution, to: earlier) }
    leader.close(earlier)
    leader.finishRuns()
  }

  private static func changedJobs(_ leader: inout Leader) {
    let set = [
      Job(name: "outer", steps: [FlowStep(name: "inner")]), Job(name: "inner", handler: "run"),
    ]
    leader.expectAccepted(.applyJobs, ApplyJobsRequest(jobs: set))
    leader.enqueue("inner")
    leader.edit("inner", "concurrency", "rate") {
      ($0.concurrency, $0.rate) = (
        Concurrency(limitPerKey: 1, keyPointer: "/k"), RateLimit(permits: 9, keyPointer: "/k")
      )
    }
    leader.expectAccepted(.createPool, CreatePoolRequest(pool: Pool(name: "p", units: 1)))
    leader.enqueue("chain") { ($0.concurrencyKey, $0.pools) = ("k", [PoolClaim(pool: "p")]) }
    let schedule = Schedule(name: "extra", job: "chain", timing: .cron("@daily"))
    leader.expectAccepted(.createSchedule, CreateScheduleRequest(schedule: schedule))
    leader.edit("chain", "description") { $0.description = "edited" }
    leader.rollBack(job: "chain", to: 1)
    for _ in 0..<2 {
      leader.apply([
        Leader.command(.enqueue, EnqueueRequest(job: "missing").encoded(), key: "refused")
      ])
    }

    let schema = #""payloadSchema":\#(parameterSchema)"#
    let listener =
      #"{"event":"vm.up","name":"lists","steps":[{"name":"a","forEach":"/payload/all"}],\#(schema)}"#
    leader.expectAccepted(.applyModule, apply(manifest("lists", listeners: listener)))
    leader.expectAccepted(
      .publishEvents,
      PublishEventsRequest(events: [EventDraft(name: "vm.up", payload: json(#"{"all":[1,2]}"#))]))
    let reordered =
      #"{"payload":{"all":[1]},"event":"vm.up","id":"1","offset":1,"time":"t","source":"s"}"#
    leader.send(.enqueue, EnqueueRequest(job: "lists", payload: json(reordered)))
    leader.finishRuns()

    // The flow starts between the leader's selection and the step that cancels waiting work.
    leader.enqueue("chain")
    leader.finishSteps()
    leader.enqueue("gated")
    leader.finishSteps()
    let operation = leader.start(.cancel) { $0.filter = "state = BLOCKED" }
    let step = leader.nextStep(of: operation)
    leader.dispatch()
    leader.check(step != nil)
    leader.propose(.operationStep, step ?? [])
    leader.proceed(operation)
    leader.finishRuns()
  }

  /// The failure of a manual run is not repeated daily, and its output is sent with its alert.
  private static func manualRuns(_ leader: inout Leader) {
    leader.job("manual") {
      ($0.retry, $0.notify) = (
        RetryPolicy(retries: 0), NotifyPolicy(to: ["a@example.org"], on: [.failed, .output])
      )
    }
    for _ in 0..<2 {
      leader.expectAccepted(.executeJob, ExecuteJobRequest(job: "manual"))
      for grant in leader.dispatch() {
        leader.log(grant)
        leader.fail(grant)
      }
      leader.pass(.hours(25))
    }
  }

  private static func changedRequeues(_ leader: inout Leader) {
    let own = leader.enqueue("a") { $0.queue = "own" }
    leader.fire(job: "chain")
    let scheduled = leader.machine.schedule(named: "chain/default")?.lastExecution ?? .none
    leader.work(failing: ["a"])
    for id in [own, scheduled] { leader.expect(nil, .requeue, bytes: leader.requeue(id) ?? []) }
    leader.fire(job: "chain")
    for queue in ["own", ""] {
      leader.enqueue("b") {
        ($0.queue, $0.dedupKey, $0.deduplication) = (queue, "k", Deduplication(conflict: .replace))
      }
    }
    leader.finishRuns()
  }

  private static func changedHooks(_ leader: inout Leader) {
    leader.expectAccepted(.createSecret, CreateSecretRequest(secret: sealed("hook")))
    let schemes = ["standard-webhooks", "stripe", "slack", "svix"]
    let routes =
      [#""dedup":{"by":["/id"]}"#, #""dedup":{"by":["headers.X-Id"]}"#]
      + schemes.map { #""secret":"hook","signatureScheme":"\#($0)","dedup":{}"# }
    for (index, keys) in routes.enumerated() {
      let text =
        #"{"name":"hooks","capabilities":{"routes":[{"name":"r","event":"hook.called",\#(keys)}]}}"#
      if leader.send(.applyModule, apply(json(text))).isRefusal { continue }
      if index > 1 { leader.principal = BuiltInPrincipal.signer("hook") }
      for number in 0..<2 {
        let payload = #"{"id":null,"event_id":"e","n":\#(number)}"#
        let headers = ["x-id", "webhook-id", "svix-id"].map { Label($0, "1") }
        leader.expectAccepted(
          .callHook,
          CallHookRequest(module: "hooks", route: "r", payload: json(payload), headers: headers))
      }
      leader.principal = "ann"
    }
  }

  private static func changedSchedules(_ leader: inout Leader) {
    leader.job("timed") {
      ($0.retry, $0.queue) = (RetryPolicy(retries: 0), "timed")
      $0.notify = NotifyPolicy(to: ["a@example.org"], startWithin: .seconds(5))
      $0.notify?.afterFailures = 2
    }
    for catchUp: Schedule.CatchUp in [.each, .latest] {
      let schedule = Schedule(
        name: "\(catchUp)", job: "timed", timing: .cron("* * * * *"), overlap: .skip,
        catchUp: catchUp)
      leader.expectAccepted(.createSchedule, CreateScheduleRequest(schedule: schedule))
      let id = leader.machine.schedule(named: "timed/\(catchUp)")?.id ?? .none
      for isRestored in [false, true] {
        let due = leader.nextDue(id)
        if isRestored { leader.restoreBackup() }
        leader.pass(due - leader.clock + .minutes(10))
        if isRestored {
          let loss = due + .minutes(3)
          leader.expectAccepted(.release, ReleaseRequest(rerunRunning: true, lossTime: loss))
        }
        let times = (0..<3).map { due + .minutes($0) }
        var fire = leader.fireCommand(
          id, due: due, through: times[2], count: 3, madeUp: catchUp == .each ? times : [])
        fire.next = leader.clock + .seconds(30)
        leader.propose(.fire, fire.encoded())
        leader.work(failing: ["timed"])
      }
    }
    let id = leader.machine.schedule(named: "timed/latest")?.id ?? .none
    leader.send(
      .updateSettings,
      UpdateSettingsRequest(settings: Settings(), updateMask: ["scheduled_dead_letters"]))
    set(&leader, Settings(scheduledDeadLetters: 1), "scheduled_dead_letters")
    // One run is created late, and a later one is held back by a pause.
    leader.pass(leader.nextDue(id) - leader.clock + .seconds(8))
    leader.fire(id)
    leader.work(failing: ["timed"])
    leader.fire(id)
    leader.work()
    leader.fire(id)
    leader.expectAccepted(.pauseQueue, PauseQueueRequest(queue: "timed"))
    leader.pass(.hours(30))
    let due = leader.nextDue(id)
    var missed = leader.fireCommand(id, due: due, through: due, count: 1)
    missed.next = leader.clock + .seconds(30)
    leader.propose(.fire, missed.encoded())
    leader.expectAccepted(.resumeQueue, PauseQueueRequest(queue: "timed"))
    leader.fire(id)
    leader.work()
  }

  /// A module keeps only the 100 jobs that it omitted last.
  private static func omittedApprovals(_ leader: inout Leader) {
    let asks = #"{"name":"omitted","command":"true","approval":{"by":"admin"}}"#
    let many = (0..<100).map { #"{"name":"o\#($0)","command":"x"}"# }.joined(separator: ",")
    for handlers in [asks, many, ""] {
      leader.expectAccepted(.applyModule, apply(manifest("omits", handlers: handlers)))
    }
  }
}
