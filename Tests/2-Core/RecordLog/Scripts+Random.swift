import Leader
import Messages
import Queries
import StateMachine
import Units

extension Scripts {
  static func pick<Item>(_ items: [Item], _ random: inout SeededGenerator) -> Item? {
    items.isEmpty ? nil : items[Int(random.below(UInt64(items.count)))]
  }

  private static func step(_ leader: inout Leader, _ random: inout SeededGenerator) {
    let name = "job\(random.below(4))"
    func plain(_ kind: CommandKind, _ message: some WireMessage, session: RecordID = .none) {
      leader.apply([Leader.command(kind, message.encoded(), session: session)])
    }
    let sessions = leader.machine.allSessions.map(\.id)
    let schedule = pick(leader.machine.allSchedules, &random)
    let leases = sessions.flatMap { leader.machine.leases(of: $0) }
    let grant = pick(leases, &random).flatMap { leader.machine.grant(of: $0.execution) }
    switch random.below(30) {
    case 0:
      var job = Job(name: name, handler: "run", priority: UInt32(random.below(10)))
      job.concurrency = Concurrency(limit: UInt32(random.below(4)))
      job.queue = random.below(2) == 0 ? "" : "slow"
      job.retry = RetryPolicy(retries: UInt32(random.below(3)), delay: .seconds(1))
      leader.send(.createJob, CreateJobRequest(job: job))
    case 1:
      var job = Job(name: name, handler: "run\(random.below(2))")
      job.timeouts = Timeouts(attempt: .seconds(Int64(1 + random.below(5))))
      plain(.updateJob, UpdateJobRequest(job: job, updateMask: ["handler", "timeouts"]))
    case 2: plain(random.below(3) == 0 ? .disableJob : .enableJob, EnableJobRequest(job: name))
    case 3 where random.below(4) == 0:
      let how: [DeleteJobRequest.LiveExecutions] = [.refuse, .cancel, .orphan]
      plain(
        .deleteJob, DeleteJobRequest(job: name, liveExecutions: pick(how, &random) ?? .refuse))
    case 4, 5, 6, 7, 8:
      var request = EnqueueRequest(job: name, payload: Bytes("{}".utf8))
      if random.below(3) == 0 { request.delay = .milliseconds(Int64(random.below(3_000))) }
      if random.below(3) == 0 { request.dedupKey = "k\(random.below(5))" }
      if random.below(5) == 0 {
        request.startByTime = leader.clock + .milliseconds(Int64(random.below(4_000)))
      }
      request.priority = UInt32(random.below(10))
      leader.send(.enqueue, request)
    case 9:
      plain(
        .enqueueBatch,
        EnqueueBatchRequest(requests: Array(repeating: EnqueueRequest(job: name), count: 5)))
    case 10 where sessions.count < 4:
      let hello = Hello(
        name: "w\(random.below(3))", capacity: UInt32(1 + random.below(5)), anyHandler: true)
      plain(.openSession, OpenSessionRequest(hello: hello))
    case 11 where random.below(3) == 0:
      guard let session = pick(sessions, &random) else { return }
      if random.below(2) == 0 {
        plain(.closeSession, CloseSessionRequest(session: session.text))
      } else {
        leader.propose(
          .sessionLost, SessionLostCommand(session: session, term: leader.term).encoded())
      }
    case 12, 13, 14, 15: leader.dispatch(3)
    case 16, 17, 18:
      guard let grant else { return }
      let outcomes: [Attempt.Outcome] = [.failed, .memory, .interrupted, .snoozed, .lost, .timeout]
      if random.below(3) > 0 {
        leader.complete(grant) {
          if random.below(3) == 0 { $0.events = [EventDraft(name: "vm.seen")] }
          if random.below(4) == 0 { $0.enqueues = [EnqueueRequest(job: name)] }
        }
      } else {
        leader.fail(grant, pick(outcomes, &random) ?? .failed)
      }
    case 19:
      guard let grant else { return }
      plain(.cancelExecution, CancelExecutionRequest(execution: grant.execution.text))
    case 20, 21: leader.tick(after: .milliseconds(Int64(random.below(4_000))))
    case 22:
      plain(random.below(2) == 0 ? .pauseQueue : .resumeQueue, PauseQueueRequest(queue: "slow"))
    case 23:
      guard let grant else { return }
      let lease = LeaseID(execution: grant.execution, token: grant.token)
      leader.propose(.returnLeases, ReturnCommand(leases: [lease]).encoded())
    case 24:
      var new = Schedule(name: "s\(random.below(4))", job: name, timing: .cron("* * * * *"))
      new.overlap = pick(Schedule.Overlap.allCases, &random) ?? .allow
      new.catchUp = pick(Schedule.CatchUp.allCases, &random) ?? .latest
      plain(.createSchedule, CreateScheduleRequest(schedule: new))
    case 25, 26: if let schedule { leader.fire(schedule.id) }
    case 27:
      guard let schedule else { return }
      let isPause = random.below(3) == 0
      plain(
        isPause ? .pauseSchedule : .resumeSchedule, PauseScheduleRequest(schedule: schedule.id.text)
      )
    case 28:
      let events =
        #"{"event":"vm.*","handler":"on.sh"},{"event":"execution.**","handler":"end.sh"}"#
      let release = "\(random.below(3))"
      plain(
        .applyModule,
        apply(manifest("m", release: release, listeners: random.below(2) == 0 ? events : "")))
    default:
      guard let schedule else { return }
      plain(.triggerSchedule, TriggerScheduleRequest(schedule: schedule.id.text))
    }
  }
}

extension Scripts {
  /// A few jobs, schedules and workers, with random operations in any order.
  static func mixedRandom(_ leader: inout Leader, seed: UInt64, steps: Int) {
    var random = SeededGenerator(seed: seed)
    for _ in 0..<steps {
      if random.below(5) == 0 {
        laterStep(&leader, &random)
      } else {
        step(&leader, &random)
      }
    }
  }

  private static func laterStep(_ leader: inout Leader, _ random: inout SeededGenerator) {
    let name = "job\(random.below(4))"
    let schedule = pick(leader.machine.allSchedules, &random)
    switch random.below(10) {
    case 0:
      let kind = pick([OperationSpec.Kind.cancel, .discard, .requeue], &random) ?? .cancel
      leader.start(kind, isCounted: random.below(2) == 0) { $0.filter = "priority = 5" }
    case 1, 2, 3:
      if let id = pick(leader.machine.operations.running, &random) { leader.proceed(id, steps: 1) }
    case 4:
      guard let schedule else { return }
      leader.send(.skipDueTimes, SkipDueTimesRequest(schedule: schedule.id.text, count: 1))
    case 5:
      let scope = pick([FreezeRequest.Scope.schedules, .queues, .everything], &random) ?? .queues
      let until = leader.clock + .seconds(Int64(1 + random.below(30)))
      leader.send(.freeze, FreezeRequest(scope: scope, untilTime: until))
    case 6:
      let job = Job(name: name, module: random.below(2) == 0 ? "m" : "", handler: "on.sh")
      leader.send(.updateJob, UpdateJobRequest(job: job, updateMask: ["module", "handler"]))
    case 7:
      leader.send(
        random.below(2) == 0 ? .disableModule : .enableModule, EnableModuleRequest(module: "m"))
    case 8:
      let item = EnqueueRequest(job: name, dedupKey: "k\(random.below(5))")
      leader.send(.enqueueItems, bytes: Leader.items([item, EnqueueRequest(job: name), item]))
    default: leader.send(.publishEvents, PublishEventsRequest(events: [EventDraft(name: "vm.up")]))
    }
  }
}
