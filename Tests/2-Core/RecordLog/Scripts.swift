import Messages
import ReleasedLog
import StateMachine
import Units

/// A log written by hand. Its commands reach every refusal and every branch of the state machine,
/// which one client, worker or leader alone hardly ever does.
struct Script {
  var name: String
  var run: @Sendable (inout Leader) -> Void
}

enum Scripts {
  /// Changes a valid request into another one.
  typealias Change<Message> = @Sendable (inout Message) -> Void

  static func everything(_ leader: inout Leader) {
    unreadable(&leader)
    cluster(&leader)
    jobs(&leader)
    jobSets(&leader)
    schedules(&leader)
    dueTimes(&leader)
    executions(&leader)
    sessions(&leader)
    work(&leader, "work")
    reports(&leader)
    manifests(&leader)
    modules(&leader)
    listeners(&leader)
    queuesAndSettings(&leader)
    quotas(&leader)
    keys(&leader)
    recovery(&leader)
  }

  // MARK: Values that are too much

  static func text(_ count: Int) -> String { String(repeating: "x", count: count) }
  static func bytes(_ count: Int) -> Bytes { Bytes(repeating: 0x78, count: count) }
  static let long = text(4_097)
  static let tooManyLabels = (0..<65).map { Label("l\($0)", "") }
  static let badLabels = [
    tooManyLabels, [Label("", "v")], [Label(text(64), "v")], [Label("k", text(257))],
  ]
  static let badNames = ["", text(129), "Upper", "-first", "in side", "über"]

  // MARK: Requests that cannot be read

  private static func unreadable(_ leader: inout Leader) {
    for kind in ReleasedKinds.version12 where ![.tick, .claimSession, .endSilence].contains(kind) {
      leader.expectRefused(kind, bytes: [0xFF])
    }
    // A string with a NUL, one that is not UTF-8, and one that ends too early.
    for body: Bytes in [[0x0A, 1, 0], [0x0A, 1, 0xFF], [0x0A, 9, 0x61]] {
      leader.expectRefused(.enqueue, bytes: body)
      leader.expectRefused(.pauseSchedule, bytes: body)
      leader.expectRefused(.createJob, bytes: [0x0A, UInt8(body.count)] + body)
    }
    leader.expectRefused(.createJob, CreateJobRequest())
    leader.expectRefused(.updateJob, UpdateJobRequest())
    leader.expectRefused(.createSchedule, CreateScheduleRequest())
    leader.expectRefused(.updateSchedule, UpdateScheduleRequest())
    leader.expectRefused(.updateQueue, UpdateQueueRequest())
    leader.expectRefused(.updateSettings, UpdateSettingsRequest())
    leader.expectRefused(.openSession, OpenSessionRequest())
    leader.expectRefused(.complete, CompleteExecutionRequest())
    leader.expectRefused(.fail, FailExecutionRequest())
    leader.expectRefused(.appendLogs, AppendLogsRequest())
    leader.expectRefused(.reportProgress, ReportProgressRequest())
    leader.expectRefused(.extendLease, ExtendLeaseRequest())
    leader.expectRefused(.publishEvents, PublishEventsRequest())
  }

  // MARK: Idempotency keys

  private static func keys(_ leader: inout Leader) {
    leader.job("keyed")
    let body = EnqueueRequest(job: "keyed").encoded()
    let other = EnqueueRequest(job: "keyed", priority: 2).encoded()
    let first = Leader.command(.enqueue, body, key: "one", trace: "00-0af7-b7ad-01")
    leader.apply([first, first, Leader.command(.enqueue, other, key: "one")])
    // The same key counts as another one for another principal, and for another method.
    leader.apply([
      Leader.command(.enqueue, body, principal: "bob", key: "one"),
      Leader.command(.executeJob, ExecuteJobRequest(job: "keyed").encoded(), key: "one"),
      Leader.command(.enqueue, body),
    ])
    var settings = Settings()
    settings.idempotencyKeys = 1
    settings.idempotencyAge = .minutes(2)
    leader.expectAccepted(
      .updateSettings,
      UpdateSettingsRequest(
        settings: settings, updateMask: ["idempotency_keys", "idempotency_age"]))
    leader.expectRefused(.enqueue, bytes: body)
    leader.apply([first, Leader.command(.enqueue, body)])
    // One entry cannot forget all expired keys. After several, there is room for new keys.
    for _ in 0..<4 { leader.tick(after: .minutes(3)) }
    leader.apply([first, Leader.command(.enqueue, body, key: "two")])
    let plain = Leader.command(
      .updateSettings,
      UpdateSettingsRequest(settings: Settings(), updateMask: ["idempotency_keys"]).encoded())
    leader.apply([plain])
  }

  // MARK: After a restore

  private static func recovery(_ leader: inout Leader) {
    leader.job("held")
    leader.beginTerm()
    let session = leader.session("before")
    leader.enqueue("held")
    for (cause, holds, note) in [
      (RecoverCommand.Cause.quorumLoss, false, ""), (.restore, true, "the array burned"),
    ] {
      let member = MemberRecord(node: NodeID(40), name: "n40", address: "10.0.0.40:7601")
      let command = RecoverCommand(
        cause, from: ClusterID(high: 4, low: 5), index: LogIndex(77), term: Term(3),
        member: member, done: Instant(seconds: 1_700_000_000), note: note, holds: holds)
      leader.propose(.recover, command.encoded())
    }
    leader.enqueue("held")
    // After a restore nothing is granted and nothing fires, whoever proposes it.
    let waiting = leader.enqueue("held")
    leader.propose(
      .grant, GrantCommand(pairs: [.init(execution: waiting, session: session)]).encoded())
    leader.expectAccepted(
      .createSchedule,
      CreateScheduleRequest(schedule: Schedule(name: "s", job: "held", timing: .cron("* * * * *"))))
    if let id = leader.machine.allSchedules.last?.id { leader.fire(id) }
    leader.expectRefused(.release, ReleaseRequest())
    for makeUp: ReleaseRequest.MakeUp in [.nothing, .latest, .each, .unrecognized(9)] {
      leader.expectRefused(.release, ReleaseRequest(makeUp: makeUp, rerunRunning: true))
    }
    leader.expectRefused(.release, ReleaseRequest(validateOnly: true, makeUp: .each))
    leader.expectAccepted(.release, ReleaseRequest(rerunRunning: true))
    leader.expectAccepted(.release, ReleaseRequest(rerunRunning: true))
    leader.completeAll()
  }
}
