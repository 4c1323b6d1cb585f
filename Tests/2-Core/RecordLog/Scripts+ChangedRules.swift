import Leader
import Messages
import StateMachine
import Units

/// Edge cases of flows, definitions, events and access.
extension Scripts {
  static let changedRules: [Change<Leader>] = [
    flowJobs, waitingFlows, endingFlows, waitingHosts, repeatedRuns, changedDefinitions,
    changedEvents,
    roles, changedAccess, keptKeys,
  ]

  static let parameterSchema =
    #"{"properties":{"K":{"type":"string","default":"v","x-variable":true}}}"#

  static func flowJobs(_ leader: inout Leader) {
    for host in ["h1", "h2"] { leader.worker(on: host, boot: "1") }
    for name in ["a", "b"] {
      leader.job(name) { ($0.retry, $0.priority) = (RetryPolicy(retries: 0), 3) }
    }
    leader.job("asks") {
      ($0.approval, $0.notify) = (Approval(by: .operator), NotifyPolicy(to: ["a@example.org"]))
    }
    let notify = NotifyPolicy(to: ["a@example.org", "b@example.org"])
    flow(&leader, "chain", [FlowStep(name: "a"), FlowStep(name: "b", needs: ["a"])]) {
      ($0.concurrency, $0.notify, $0.schedule) = (Concurrency(limit: 1), notify, "* * * * *")
    }
    flow(&leader, "gated", [FlowStep(name: "a"), FlowStep(name: "asks", needs: ["a"])]) {
      $0.notify = notify
    }
    leader.job("fleet") {
      $0.target = Target(mode: .all, wave: 1, waitForHost: .seconds(30), seenWithin: .hours(1))
      ($0.retry, $0.notify) = (RetryPolicy(retries: 0), notify)
      $0.timeouts = Timeouts(startWithin: .minutes(20))
    }
  }

  private static func waitingFlows(_ leader: inout Leader) {
    for priority: UInt32 in [0, 7, 1] { leader.enqueue("chain") { $0.priority = priority } }
    leader.startReady()
    leader.proceed(leader.start(.reprioritize) { ($0.subject, $0.priority) = ("default", 2) })
    leader.edit("b", "handler") { $0.handler = "second" }
    for kind: CommandKind in [.disableJob, .enableJob] {
      leader.expectAccepted(kind, EnableJobRequest(job: "chain"))
      leader.drain()
      leader.pass(.seconds(10))
    }
    leader.work()
    // A parent's deadline passes while its child runs.
    let deadline = leader.clock + .seconds(5)
    leader.enqueue("a") { ($0.children, $0.startByTime) = ([EnqueueRequest(job: "b")], deadline) }
    leader.startReady()
    leader.pass(.seconds(6))
    // A waiting flow is replaced by another user, and then by a request for other hosts.
    for (principal, wave) in [("ann", 1), ("bob", 1), ("ann", 2)] {
      leader.principal = principal
      var request = EnqueueRequest(job: "fleet", dedupKey: "k")
      (request.delay, request.target) = (.seconds(5), Target(wave: UInt32(wave)))
      request.deduplication = Deduplication(conflict: .replace)
      leader.send(.enqueue, request)
    }
    leader.send(.enqueue, EnqueueRequest(job: "chain", target: Target(mode: .all, stopAfter: 1)))
    leader.enqueue("chain") { $0.retry = RetryPolicy(retries: 2) }
    leader.pass(.seconds(6))
    leader.drain()
  }

  private static func endingFlows(_ leader: inout Leader) {
    for kind: OperationSpec.Kind in [.purge, .cancel] {
      leader.fire(job: "chain")
      for name in ["chain", "fleet"] { leader.enqueue(name) { $0.dedupKey = "k" } }
      for grant in leader.startReady() { leader.log(grant) }
      leader.proceed(
        leader.start(kind) {
          if kind == .purge { $0.subject = "default" } else { $0.filter = "queue = default" }
        })
      leader.enqueue("fleet") { $0.dedupKey = "k" }
      leader.fire(job: "chain")
      leader.edit("fleet", "description") { $0.description = "\(kind)" }
      leader.drain()
    }
    // A flow that ignores failures meets an approval that is not reached, refused or given.
    flow(&leader, "lenient", [FlowStep(name: "gated"), FlowStep(name: "b", needs: ["gated"])]) {
      ($0.childPolicy, $0.notify) = (.ignore, NotifyPolicy(to: ["a@example.org", "b@example.org"]))
    }
    for round in 0..<3 {
      leader.enqueue("lenient")
      leader.work(failing: round == 0 ? ["a"] : [])
      for id in leader.blocked.sorted() {
        leader.send(
          round == 1 ? .refuseExecution : .approveExecution,
          ApproveExecutionRequest(execution: id.text))
      }
      leader.work()
    }
    leader.enqueue("fleet") { $0.childPolicy = .ignore }
    leader.work(failing: ["fleet"])
    leader.enqueue("lenient") { $0.delay = .seconds(5) }
    leader.expectAccepted(.deleteJob, DeleteJobRequest(job: "gated"))
    leader.pass(.seconds(5))
    leader.send(.enqueue, EnqueueRequest(job: "lenient"))
    leader.work()
  }

  private static func waitingHosts(_ leader: inout Leader) {
    leader.close(leader.worker(on: "away", boot: "1"))
    leader.enqueue("fleet")
    leader.work()
    for kind: CommandKind in [.pauseQueue, .resumeQueue] {
      leader.expectAccepted(kind, PauseQueueRequest(queue: "default"))
      for _ in 0..<2 { leader.pass(.seconds(40)) }
    }
    leader.approve([leader.enqueue("asks") { $0.target = Target(mode: .all) }])
    leader.enqueue("a")
    leader.enqueue("a") { $0.placement = Placement(required: "rack = a") }
    for name in ["a", "asks"] {
      leader.edit(name, "placement") { $0.placement = Placement(required: "host = h1") }
    }
    leader.work()
  }

  private static func repeatedRuns(_ leader: inout Leader) {
    // Two attempts lose their worker together, again and again, after the time to start has passed.
    leader.job("crashes") {
      ($0.retry, $0.timeouts) = (RetryPolicy(lostLimit: 3), Timeouts(startWithin: .seconds(5)))
    }
    let pair = [leader.enqueue("crashes"), leader.enqueue("crashes")]
    for _ in 0..<5 {
      let session = leader.session()
      for id in pair { leader.offer(id, to: session) }
      leader.lose(session)
      leader.pass(.seconds(2))
    }
    for name in ["b", "chain"] {
      let id = leader.enqueue(name) { $0.dedupKey = "again" }
      leader.work(failing: ["b"])
      leader.expect(nil, .requeue, bytes: leader.requeueAsItRan(id) ?? [])
      leader.send(.requeue, bytes: leader.requeue(id, restartsFlow: true) ?? [])
      leader.enqueue(name) { $0.dedupKey = "again" }
      leader.work(failing: ["b"])
    }
    leader.edit("b", "handler") { $0.handler = "third" }
    leader.proceed(
      leader.start(.requeue) {
        ($0.filter, $0.failedOnly, $0.keepsDefinition) = ("job = b", true, true)
      })
    leader.work()
    leader.job("reviewed") { ($0.approval, $0.schedule) = (Approval(notSelf: true), "@daily") }
    for overlap: Schedule.Overlap in [.bufferAll, .bufferAll, .terminateOther] {
      leader.send(
        .triggerSchedule, TriggerScheduleRequest(schedule: "reviewed/default", overlap: overlap))
    }
    for id in leader.blocked { leader.cancel(id) }
    leader.approve(leader.blocked)
    leader.pass(.hours(24 * 100))
    leader.edit("chain", "retention") {
      $0.retention = Retention(completed: .init(count: 1), keepLast: 0)
    }
    leader.clean()
  }

  private static func changedDefinitions(_ leader: inout Leader) {
    let jobs: [Change<Job>] = [
      { $0.name = "Capital" }, { $0.name = RecordID(0xABCDEF).text },
      { $0.notify = NotifyPolicy(on: [.failed]) }, { $0.notify = NotifyPolicy(to: ["Root"]) },
      { $0.notify = NotifyPolicy(to: ["root"], on: [.workerLost]) },
      { ($0.handler, $0.steps, $0.target) = ("", [FlowStep(name: "b")], Target(mode: .all)) },
      { $0.payloadSchema = json(parameterSchema) },
      { ($0.handler, $0.command, $0.payloadSchema) = ("", "true", json(parameterSchema)) },
    ]
    let earlier = leader.session("earlier")
    for (index, change) in jobs.enumerated() {
      var job = Job(name: "changed\(index)", handler: "run")
      change(&job)
      if leader.send(.createJob, CreateJobRequest(job: job)).isRefusal { continue }
      leader.offer(leader.enqueue(job.name), to: earlier)
    }
    leader.close(earlier)
    leader.work()
    leader.send(
      .createSchedule,
      CreateScheduleRequest(schedule: Schedule(job: "chain", timing: .cron("0 3 * * *"))))
    leader.send(
      .createCalendar,
      CreateCalendarRequest(calendar: Calendar(name: "c", days: ["12-24 .. 12-26"])))
    for keys in [
      #""command":"true","target":{"wave":1}"#, #""command":"true","target":{"wave":"50%"}"#,
      #""steps":[{"name":"b"}]"#, #""command":"true","notify":{"to":["root"],"on":["output"]}"#,
      #""steps":[{"name":"s","command":"true","when":"always","retries":1,"timeout":"1m"}]"#,
    ] {
      leader.send(.applyModule, apply(manifest("waves", handlers: #"{"name":"waved",\#(keys)}"#)))
      let edited = Job(name: "waved", target: Target(mode: .all, wave: 3))
      leader.send(.updateJob, UpdateJobRequest(job: edited, updateMask: ["target"]))
    }
    set(&leader, Settings(), "idempotency_keys")
    leader.propose(.recordAudit, AuditCommand([.backupSent]).encoded())
  }

  private static func changedEvents(_ leader: inout Leader) {
    for (route, listener) in [
      ("", #""event":"vm.*","coalesce":true,"approval":{"notSelf":true}"#),
      ("", #""event":"vm:*""#),
      (#","headers":["X-Id"]"#, #""event":"vm.*","payloadSchema":\#(parameterSchema)"#),
      ("", #""event":"vm.*","payloadSchema":{"type":"object"}"#),
      (#","secret":"s","signatureScheme":"hmac","timestampHeader":"X-Time""#, #""event":"vm.*""#),
    ] {
      let text = """
        {"name":"hooked","capabilities":{"routes":[{"name":"r","event":"vm.up"\(route)}],\
        "events":{"listeners":[{"handler":"on.sh",\(listener)}]}}}
        """
      if leader.send(.applyModule, apply(json(text))).isRefusal { continue }
      var call = CallHookRequest(module: "hooked", route: "r", payload: json("{}"))
      call.headers = [Label("x-id", "1"), Label("X-Id", "1")]
      leader.send(.callHook, call)
      for name in ["vm.up", "vm:up"] { leader.send(.publishEvents, events(name, 4)) }
      for id in leader.blocked { leader.cancel(id) }
    }
    var consumer = Consumer(name: "c", filter: EventFilter(names: ["disk.*"]), maxDeliveries: 5)
    consumer.acknowledgeTimeout = .seconds(5)
    leader.expectAccepted(.createConsumer, CreateConsumerRequest(consumer: consumer))
    consumer.laggingAfter = .minutes(1)
    leader.send(
      .updateConsumer, UpdateConsumerRequest(consumer: consumer, updateMask: ["lagging_after"]))
    leader.expectAccepted(.publishEvents, events("disk.full", 3))
    for round in 0..<6 {
      let marks = leader.fetch("c")
      for _ in 0..<2 where round == 0 {
        leader.expectAccepted(
          .extendDeliveries,
          ExtendDeliveriesRequest(consumer: "c", marks: marks, duration: .minutes(1)))
        leader.expectAccepted(
          .releaseDeliveries, ReleaseDeliveriesRequest(consumer: "c", marks: marks))
      }
      leader.pass(.seconds(6))
    }
  }

  private static func keptKeys(_ leader: inout Leader) {
    // A flow whose key comes from its payload is requeued while another run holds that key.
    leader.edit("chain", "deduplication") { $0.deduplication = Deduplication(keyPointer: "/k") }
    for key in ["", "given"] {
      let id = leader.enqueue("chain") { ($0.payload, $0.dedupKey) = (json(#"{"k":1}"#), key) }
      leader.work(failing: ["b"])
      for restarts in [true, false] {
        leader.send(.requeue, bytes: leader.requeue(id, restartsFlow: restarts) ?? [])
      }
      leader.work()
    }
    // The log ends, and its state is loaded, while the parts of two cancelled flows still run.
    let fleet = leader.enqueue("fleet") { $0.dedupKey = "kept" }
    leader.send(.triggerSchedule, TriggerScheduleRequest(schedule: "chain/default"))
    leader.startReady()
    leader.cancel(fleet)
    leader.proceed(leader.start(.cancel) { $0.filter = "job = chain" })
    // A full table of idempotency keys still admits an operator's request.
    set(&leader, Settings(idempotencyKeys: 1), "idempotency_keys")
    leader.expectAccepted(.disableJob, EnableJobRequest(job: "a"))
  }

  private static func changedAccess(_ leader: inout Leader) {
    for binding in [
      Binding(principal: "group:sso/Ops", role: .operator),
      Binding(principal: "x:y", role: .operator),
      Binding(principal: "ci", role: .runner), Binding(principal: "ci", role: .backup),
      Binding(principal: "ci", role: .publisher, names: ["vm:*"]),
    ] {
      leader.send(.createBinding, CreateBindingRequest(binding: binding))
    }
    leader.send(.createIssuer, CreateIssuerRequest())
    leader.propose(
      .renewToken, RenewTokenCommand(secretHash: ContentHash(of: json("ann"))).encoded())
    leader.job("fixed") { ($0.handler, $0.command) = ("", "true") }
    leader.principal = "by-name"
    let job = Job(name: "fixed", payloadSchema: json(parameterSchema))
    leader.send(.updateJob, UpdateJobRequest(job: job, updateMask: ["payload_schema"]))
    leader.principal = "ann"
  }
}
