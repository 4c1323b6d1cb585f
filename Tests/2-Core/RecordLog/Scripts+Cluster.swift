import Messages
import StateMachine
import Units

extension Scripts {
  // MARK: Members, checks, versions

  static func cluster(_ leader: inout Leader) {
    leader.propose(.setZones, ZonesCommand(bundle: [0x43, 0x5A], replaces: .zero).encoded())
    func member(_ node: UInt64, _ change: (inout MemberRecord) -> Void = { _ in }) -> MemberRecord {
      var record = MemberRecord(
        node: NodeID(node), name: "n\(node)", address: "10.0.0.\(node):7601",
        incarnation: Incarnation(1_000 + node))
      change(&record)
      return record
    }
    func put(_ leader: inout Leader, _ record: MemberRecord, isRemoved: Bool = false) {
      leader.propose(.setMember, MemberCommand(record, isRemoved: isRemoved).encoded())
    }
    for node: UInt64 in [1, 2, 3, 3] { put(&leader, member(node)) }
    // One node is announced and then withdrawn. Another is announced as a replacement and then
    // joins.
    let announced = member(4) { $0.incarnation = Incarnation(0) }
    put(&leader, announced)
    put(&leader, announced, isRemoved: true)
    put(
      &leader,
      member(5) {
        $0.incarnation = Incarnation(0)
        $0.promotes = false
        $0.replaces = NodeID(2)
      })
    put(&leader, announced, isRemoved: true)
    put(&leader, member(5))
    put(&leader, member(5) { $0.address = "10.0.1.5:7601" })
    put(&leader, member(2) { $0.isGone = true })
    put(&leader, member(2), isRemoved: true)
    put(&leader, member(77), isRemoved: true)
    put(&leader, member(5), isRemoved: true)
    for isFull in [false, true] { leader.propose(.check, CheckCommand(isFull: isFull).encoded()) }
    leader.raiseVersion(to: leader.machine.version)
    leader.beginTerm()
    leader.apply([])
  }

  // MARK: Queues and settings

  private static let badQueues: [Change<Queue>] = [
    { $0.rate = RateLimit() }, { $0.weights = [Queue.FairnessWeight(key: "k", weight: 1)] },
    { $0.windows = [ExclusionWindow()] }, { $0.depthLimitPerKey = 1 },
    { $0.concurrencyPerKey = 1 }, { $0.description = long }, { $0.labels = tooManyLabels },
  ]

  private static let badSettings: [Change<Settings>] = [
    { $0.flowDepth = 1 }, { $0.flowWidth = 1 }, { $0.consumers = 1 },
    { $0.retention = Retention(completed: Retention.Rule(count: 1)) },
    { $0.retention = Retention(failed: Retention.Rule(count: 1)) },
    { $0.retention = Retention(cancelled: Retention.Rule()) },
    { $0.eventRetention = Retention.Rule(count: 1) },
    { $0.eventRetention = Retention.Rule(bytes: 1) },
    { $0.auditAge = .seconds(1) },
    { $0.redactionRules = ["a"] }, { $0.eventsMustBeDeclared = true },
  ]

  /// Each value is just outside its range.
  private static let wideSettings: [Change<Settings>] = [
    { $0.payloadBytes = 4 << 20 }, { $0.resultBytes = 4 << 20 }, { $0.eventBytes = 2 << 20 },
    { $0.logBytesPerAttempt = 1_023 }, { $0.queueDepth = 1_000_000_001 },
    { $0.sessions = 1_000_001 },
    { $0.schedules = 10_000_001 }, { $0.jobs = 10_000_001 }, { $0.idempotencyKeys = 100_000_001 },
    { $0.idempotencyAge = .seconds(119) }, { $0.sessionTtl = .milliseconds(999) },
    { $0.killGrace = .seconds(601) }, { $0.lateness = .hours(25) },
    { $0.catchUpWindow = .hours(24 * 367) }, { $0.chainDepth = 1_001 },
    { $0.chainBudget = 1_000_001 },
    { $0.retention = Retention(completed: Retention.Rule(age: .hours(24 * 3_661))) },
    { $0.retention = Retention(failed: Retention.Rule(age: .hours(24 * 3_661))) },
    { $0.eventRetention = Retention.Rule(age: .hours(24 * 3_661)) },
  ]

  static func queuesAndSettings(_ leader: inout Leader) {
    for change in badQueues {
      var queue = Queue(name: "reports")
      change(&queue)
      leader.expectRefused(.updateQueue, UpdateQueueRequest(queue: queue))
    }
    for name in badNames {
      leader.expectRefused(.updateQueue, UpdateQueueRequest(queue: Queue(name: name)))
      leader.expectRefused(.pauseQueue, PauseQueueRequest(queue: name))
    }
    var full = Queue(name: "reports-2", description: "später", concurrency: 1, depthLimit: 50)
    full.labels = [Label("team", "Büro")]
    leader.expectRefused(.updateQueue, UpdateQueueRequest(queue: full, expectedVersion: 1))
    leader.expectAccepted(.updateQueue, UpdateQueueRequest(queue: full, validateOnly: true))
    leader.expectAccepted(.updateQueue, UpdateQueueRequest(queue: full))
    leader.expectRefused(.updateQueue, UpdateQueueRequest(queue: full, expectedVersion: 99))
    leader.expectRefused(.updateQueue, UpdateQueueRequest(queue: full, updateMask: ["rate"]))
    for path in ["description", "labels", "concurrency", "depth_limit", "name"] {
      let plain = Queue(name: "reports-2")
      leader.expectAccepted(.updateQueue, UpdateQueueRequest(queue: plain, updateMask: [path]))
    }
    leader.expectRefused(
      .pauseQueue, PauseQueueRequest(queue: "q", untilTime: Instant(seconds: 1_900_000_000)))
    leader.expectRefused(.pauseQueue, PauseQueueRequest(queue: "q", note: long))
    leader.expectRefused(.resumeQueue, ResumeQueueRequest(queue: "no-queue"))
    for _ in 0..<2 {
      leader.expectAccepted(.pauseQueue, PauseQueueRequest(queue: "q", note: "later"))
    }
    for _ in 0..<2 { leader.expectAccepted(.resumeQueue, ResumeQueueRequest(queue: "q")) }

    for change in badSettings + wideSettings {
      var settings = Settings()
      change(&settings)
      leader.expectRefused(.updateSettings, UpdateSettingsRequest(settings: settings))
    }
    var all = Settings()
    for change in badSettings { change(&all) }
    leader.expectRefused(.updateSettings, UpdateSettingsRequest(settings: all))
    leader.expectRefused(
      .updateSettings, UpdateSettingsRequest(settings: Settings(), expectedVersion: 999))
    leader.expectRefused(
      .updateSettings, UpdateSettingsRequest(settings: Settings(), updateMask: ["labels"]))
    var some = Settings(queueDepth: 5_000_000, sessionTtl: .seconds(5), killGrace: .seconds(2))
    some.retention = Retention(
      completed: Retention.Rule(age: .hours(1_000)), failed: Retention.Rule(age: .hours(2_000)))
    leader.expectAccepted(
      .updateSettings, UpdateSettingsRequest(settings: some, validateOnly: true))
    leader.expectAccepted(
      .updateSettings, UpdateSettingsRequest(settings: some, updateMask: ["retention"]))
    leader.expectAccepted(.updateSettings, UpdateSettingsRequest(settings: some))
    leader.expectAccepted(.updateSettings, UpdateSettingsRequest(settings: Settings()))
  }

  // MARK: Settings that are reached

  static func quotas(_ leader: inout Leader) {
    leader.job("quota")
    leader.expectAccepted(
      .createSchedule,
      CreateScheduleRequest(schedule: Schedule(name: "q", job: "quota", timing: .cron("@daily"))))
    let session = leader.session("quota")
    // Creates the queue first. A request for a queue that does not exist yet is checked against the
    // depth limit of its job's own queue.
    leader.expectAccepted(.updateQueue, UpdateQueueRequest(queue: Queue(name: "quota")))
    var low = Settings()
    low.jobs = 1
    low.schedules = 1
    low.sessions = 1
    low.payloadBytes = 3
    low.resultBytes = 3
    low.eventBytes = 3
    low.queueDepth = 1
    leader.expectAccepted(.updateSettings, UpdateSettingsRequest(settings: low))
    leader.expectRefused(.createJob, CreateJobRequest(job: Job(name: "more", handler: "h")))
    leader.expectRefused(.applyJobs, ApplyJobsRequest(jobs: [Job(name: "more", handler: "h")]))
    leader.expectRefused(
      .applyModule, apply(manifest("more", handlers: #"{"name":"more","handler":"a"}"#)))
    leader.expectRefused(
      .createSchedule,
      CreateScheduleRequest(schedule: Schedule(name: "r", job: "quota", timing: .cron("@daily"))))
    leader.expectRefused(
      .openSession, OpenSessionRequest(hello: Hello(name: "x", capacity: 1, anyHandler: true)))
    leader.expectRefused(.enqueue, EnqueueRequest(job: "quota", payload: bytes(4)))
    leader.expectRefused(
      .triggerSchedule, TriggerScheduleRequest(schedule: "quota/q", payload: bytes(4)))
    leader.expectRefused(
      .publishEvents, PublishEventsRequest(events: [EventDraft(name: "a", payload: bytes(4))]))
    let one = EnqueueRequest(job: "quota", queue: "quota")
    leader.expectRefused(.enqueueBatch, EnqueueBatchRequest(requests: [one, one]))
    leader.expectAccepted(.enqueue, one)
    leader.expectRefused(.enqueue, one)
    leader.expectRefused(.executeJob, ExecuteJobRequest(job: "quota", queue: "quota"))
    leader.completeAll()
    leader.enqueue("quota") {
      $0.payload = []
      $0.queue = "quota"
    }
    if let grant = leader.dispatch().first {
      leader.complete(grant) { $0.enqueues = [EnqueueRequest(job: "quota")] }
      leader.complete(grant) { $0.result = bytes(4) }
    }
    leader.expectAccepted(.updateSettings, UpdateSettingsRequest(settings: Settings()))
    leader.completeAll()
    leader.expectAccepted(
      .closeSession, CloseSessionRequest(session: session.text), session: session)
  }
}
