import Definitions
import Leader
import Messages
import StateMachine
import Units

/// What each role may do while access control is on.
extension Scripts {
  /// A module with a job, a schedule and a queue of its own name.
  private static func team(_ name: String, release: String = "1") -> ApplyModuleRequest {
    let job = #"{"name":"\#(name)","handler":"\#(name).sh","schedule":"@daily","queue":"\#(name)"}"#
    return apply(manifest(name, release: release, handlers: job))
  }

  static func permissions(_ leader: inout Leader) {
    for name in ["ours", "theirs"] { leader.expectAccepted(.applyModule, team(name)) }
    let principals = [
      ("by-module", Binding(role: .operator, modules: ["ours"])),
      ("by-queue", Binding(role: .operator, queues: ["ours"])),
      ("by-name", Binding(role: .admin, names: ["ou*"])), ("operator", Binding(role: .operator)),
      ("viewer", Binding(role: .viewer)),
      ("publisher", Binding(role: .publisher, names: ["ours.*"])),
    ]
    for (name, binding) in principals { addPrincipal(&leader, name, binding) }
    for principal in principals.map(\.0) + [BuiltInPrincipal.anonymous] {
      for name in ["ours", "theirs"] {
        let waiting = leader.enqueue(name)
        leader.principal = principal
        requests(&leader, about: name, waiting)
        leader.principal = "ann"
        leader.expectAccepted(.applyModule, team(name))
      }
    }

    // A narrowed principal has ten operations at most, and they fail once its role is gone.
    leader.enqueue("ours")
    leader.principal = "by-module"
    let running = leader.machine.operations.running
    leader.check(running.isEmpty)
    let started = (0..<10).map { _ in leader.start(.cancel) { $0.filter = "job = ours" } }
    leader.start(.cancel, expecting: "quota.operation") { $0.filter = "job = ours" }
    leader.expectAccepted(.cancelOperation, CancelOperationRequest(operation: started[0].text))
    leader.principal = "by-queue"
    leader.expect("notFound", .cancelOperation, CancelOperationRequest(operation: started[1].text))
    leader.principal = "ann"
    leader.expectAccepted(.revokeToken, RevokeTokenRequest(principal: "by-module"))
    for id in started { leader.proceed(id) }
  }

  /// The outcomes differ by principal, and the log keeps each of them.
  private static func requests(_ leader: inout Leader, about name: String, _ waiting: RecordID) {
    let extra = Job(name: "\(name)-extra", module: name, handler: "x.sh", queue: name)
    leader.send(.createJob, CreateJobRequest(job: extra))
    leader.send(.applyJobs, ApplyJobsRequest(jobs: [extra], owner: name))
    let moved = Job(name: extra.name, module: "theirs")
    leader.send(.updateJob, UpdateJobRequest(job: moved, updateMask: ["module"]))
    leader.send(.applyJobs, ApplyJobsRequest(prune: true, owner: name))
    leader.send(.deleteJob, DeleteJobRequest(job: extra.name))
    leader.send(.disableJob, DisableJobRequest(job: name))
    leader.send(.enableJob, EnableJobRequest(job: name))
    leader.send(.executeJob, ExecuteJobRequest(job: name))
    leader.send(.enqueue, EnqueueRequest(job: name, queue: "theirs"))
    leader.send(
      .enqueueItems, bytes: Leader.items([EnqueueRequest(job: "ours"), EnqueueRequest(job: name)]))
    leader.send(.cancelExecution, CancelExecutionRequest(execution: waiting.text))
    let schedule = Schedule(name: "more", job: name, timing: .cron("@hourly"))
    leader.send(.createSchedule, CreateScheduleRequest(schedule: schedule))
    leader.send(.skipDueTimes, SkipDueTimesRequest(schedule: "\(name)/default", count: 1))
    leader.send(.triggerSchedule, TriggerScheduleRequest(schedule: "\(name)/default"))
    leader.send(.deleteSchedule, DeleteScheduleRequest(schedule: "\(name)/more"))
    leader.send(.pauseQueue, PauseQueueRequest(queue: name))
    leader.send(.resumeQueue, ResumeQueueRequest(queue: name))
    leader.send(.publishEvents, PublishEventsRequest(events: [EventDraft(name: "\(name).seen")]))
    leader.send(.applyModule, team(name, release: "2"))
    leader.send(.disableModule, DisableModuleRequest(module: name))
    leader.send(.deleteModule, DeleteModuleRequest(module: name, validateOnly: true))
    leader.send(.enableModule, EnableModuleRequest(module: name))
    leader.send(.freeze, FreezeRequest(untilTime: leader.clock + .milliseconds(3)))
    leader.send(.updateSettings, UpdateSettingsRequest(settings: Settings()))
    var purge = OperationSpec(.purge)
    purge.subject = name
    leader.send(.startPurge, bytes: StartOperationCommand(purge).encoded())
    for id in leader.machine.operations.running { leader.proceed(id) }
  }

  static func sessionOwners(_ leader: inout Leader) {
    addPrincipal(&leader, "w-ours", Binding(role: .worker, queues: ["ours"]))
    addPrincipal(&leader, "w-all", Binding(role: .worker))
    let (ours, theirs) = (leader.enqueue("ours"), leader.enqueue("theirs"))
    leader.principal = "w-ours"
    var hello = Hello(name: "w", queues: ["theirs"], capacity: 5, anyHandler: true)
    leader.expect("denied", .openSession, OpenSessionRequest(hello: hello))
    hello.queues = []
    let session = leader.open(hello)
    let (forbidden, granted) = (leader.offer(theirs, to: session), leader.offer(ours, to: session))
    guard forbidden == nil, let granted else { return leader.check(false) }

    var report = Complete(execution: ours.text, token: granted.token.rawValue)
    report.enqueues = [EnqueueRequest(job: "theirs")]
    leader.expect("denied", .complete, CompleteExecutionRequest(complete: report), session: session)
    leader.principal = "w-all"
    leader.expect(
      "foreignSession", .complete, CompleteExecutionRequest(complete: report), session: session)
    leader.expect("foreignSession", .closeSession, CloseSessionRequest(session: session.text))
    leader.expect("foreignSession", .claimSession, bytes: [], session: session)
    leader.principal = "w-ours"
    leader.complete(granted) {
      $0.enqueues = [EnqueueRequest(job: "ours")]
      $0.events = [EventDraft(name: "theirs.seen")]
    }
    leader.close(session)

    // A session that was opened without credentials goes to a worker that may hold its leases.
    leader.principal = "ann"
    leader.expectAccepted(.disableAccess, DisableAccessRequest())
    leader.principal = BuiltInPrincipal.anonymous
    let early = leader.open(hello)
    leader.offer(theirs, to: early)
    leader.expectAccepted(
      .enableAccess, EnableAccessRequest(principal: "ann", secretHash: secret("ann")))
    leader.principal = "w-ours"
    leader.expect("foreignSession", .claimSession, bytes: [], session: early)
    leader.principal = "w-all"
    for _ in 0..<2 { leader.expect(nil, .claimSession, bytes: [], session: early) }
    leader.close(early)
    leader.principal = BuiltInPrincipal.node("n1")
    let own = leader.open(hello)
    leader.completeAll()
    leader.close(own)
    leader.principal = "ann"
  }
}
