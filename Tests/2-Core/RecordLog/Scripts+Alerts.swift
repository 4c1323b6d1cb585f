import Leader
import Messages
import Queries
import StateMachine
import Units

/// Alerts and their notifications.
extension Scripts {
  private static let pager = NoticeChannel(name: "pager", url: "https://example.org", allJobs: true)

  static func watchedJobs(_ leader: inout Leader) {
    leader.worker(on: "h0", boot: "1")
    leader.expectAccepted(.updateNoticeSettings, UpdateNoticeSettingsRequest(settings: mailServer))
    let subscriptions: [[NotifyPolicy.Kind]] = [[.recovered], [.didNotStart, .recovered]]
    for (index, kinds) in subscriptions.enumerated() {
      var channel = pager
      (channel.name, channel.on) = ("narrow\(index)", kinds)
      leader.expectAccepted(.createNoticeChannel, CreateNoticeChannelRequest(channel: channel))
    }
    var policy = NotifyPolicy(to: ["pager"], longerThan: .seconds(30), startWithin: .minutes(1))
    (policy.on, policy.remindEvery) = ([.output], .hours(1))
    let jobs: KeyValuePairs<String, Change<Job>> = [
      "failing": { $0.queue = "small" },
      "slow": { $0.timeouts = Timeouts(finishWithin: .minutes(2), withoutContact: .hours(1)) },
      "stuck": { $0.placement = Placement(required: "rack = none") },
      "stale": { $0.notify?.successWithin = .minutes(10) },
    ]
    for (name, change) in jobs {
      leader.job(name) {
        ($0.notify, $0.retry, $0.schedule) = (policy, RetryPolicy(retries: 0), "* * * * *")
        change(&$0)
      }
    }
  }

  static func alerts(_ leader: inout Leader) {
    watchedJobs(&leader)
    slowAndLateRuns(&leader)
    missedRuns(&leader)
    excuses(&leader)
  }

  private static func slowAndLateRuns(_ leader: inout Leader) {
    for (round, seconds) in [40, 150, 1, 40, 40, 1].enumerated() {
      let id = leader.enqueue("slow")
      leader.enqueue("failing")
      let grants = leader.dispatch()
      leader.pass(.seconds(Int64(seconds)))
      if round == 3 { leader.cancel(id) }
      for grant in grants {
        leader.log(grant)
        if round % 3 == 2 || round == 1 { leader.complete(grant) } else { leader.fail(grant) }
      }
    }
    // A backlog is worked off late, and one of its runs expires.
    leader.enqueueBatch(Array(repeating: EnqueueRequest(job: "failing"), count: 3))
    let deadline = leader.clock + .seconds(90)
    leader.enqueue("stuck") { $0.startByTime = deadline }
    for _ in 0..<3 {
      leader.pass(.seconds(70))
      for grant in leader.dispatch(1) { leader.complete(grant) }
    }
    // Another run starts to wait between two checks.
    leader.pass(.seconds(1))
    let first = leader.enqueue("failing")
    leader.pass(.seconds(40))
    leader.enqueue("failing")
    leader.cancel(first)
    leader.pass(.seconds(30))
    leader.work()

    let session = leader.worker(on: "silent", boot: "1")
    _ = leader.begin("slow", on: session)
    leader.lose(session)
    leader.pass(.minutes(1))
    leader.close(session)
    leader.work()
  }

  private static func missedRuns(_ leader: inout Leader) {
    let id = leader.machine.schedule(named: "failing/default")?.id ?? .none
    for overlap: Schedule.Overlap in [.skip, .allow, .cancelOther, .bufferOne] {
      let schedule = Schedule(id: id.text, overlap: overlap)
      leader.expectAccepted(
        .updateSchedule, UpdateScheduleRequest(schedule: schedule, updateMask: ["overlap"]))
      for round in 0..<(overlap == .skip ? 10 : 5) {
        leader.fire(id)
        if overlap != .allow { leader.dispatch() }
        for grant in leader.running where round == 4 {
          leader.cancel(grant.execution)
          leader.fail(grant)
        }
      }
      leader.drain()
    }
    let full = Queue(name: "small", depthLimit: 1)
    leader.expectAccepted(.updateQueue, UpdateQueueRequest(queue: full))
    leader.enqueue("failing")
    leader.fire(id)
    leader.expectAccepted(.pauseQueue, PauseQueueRequest(queue: "small"))
    leader.fire(id)
    leader.expectAccepted(.resumeQueue, PauseQueueRequest(queue: "small"))
    leader.work()
    leader.pass(.hours(30))
    leader.fire(id)
  }

  /// A job that a user has stopped raises no alert.
  private static func excuses(_ leader: inout Leader) {
    let stops: [(CommandKind, CommandKind, Bytes)] = [
      (.pauseQueue, .resumeQueue, PauseQueueRequest(queue: "default").encoded()),
      (.disableJob, .enableJob, EnableJobRequest(job: "stale").encoded()),
      (.pauseSchedule, .resumeSchedule, PauseScheduleRequest(schedule: "stale/default").encoded()),
    ]
    for (stop, resume, body) in stops + stops.prefix(1) {
      let deadline = leader.clock + .minutes(5)
      leader.enqueue("stale") { $0.startByTime = deadline }
      leader.enqueue("stale")
      leader.expect(nil, stop, bytes: body)
      leader.pass(.minutes(11))
      leader.expect(nil, resume, bytes: body)
      for _ in 0..<2 { leader.pass(.minutes(6)) }
      leader.work()
    }
    leader.expectAccepted(.skipDueTimes, SkipDueTimesRequest(schedule: "stale/default", count: 1))
    leader.fire(job: "stale")
    for filter in ["", "name = default"] {
      let until = leader.clock + .minutes(15)
      leader.expectAccepted(
        .freeze, FreezeRequest(scope: .schedules, filter: filter, untilTime: until))
      for _ in 0..<4 { leader.pass(.minutes(6)) }
    }
    // An attempt from before a restore does not run too long.
    leader.enqueue("slow")
    leader.dispatch()
    leader.job("timed")
    restore(&leader)
    leader.drain()
  }

  static func outboxes(_ leader: inout Leader) {
    var channel = pager
    func update() {
      leader.expectAccepted(.updateNoticeChannel, UpdateNoticeChannelRequest(channel: channel))
    }
    leader.expectAccepted(.createNoticeChannel, CreateNoticeChannelRequest(channel: channel))
    channel.on = [.failed]
    update()
    for name in ["narrow0", "narrow1"] {
      leader.expectAccepted(.deleteNoticeChannel, DeleteNoticeChannelRequest(channel: name))
      leader.expectAccepted(.discardNotices, DiscardNoticesRequest(recipient: name))
    }
    for round in 0..<6 {
      leader.enqueue("failing")
      leader.work(failing: round % 2 == 0 ? ["failing"] : [])
      for _ in 0..<(round == 4 ? 1 : 2) {
        leader.pass(.minutes(3))
        leader.notify(error: round == 2 ? nil : "too large", isRejected: true)
      }
      if round == 3 {
        channel.description = "repaired"
        update()
      } else if round == 4 {
        (channel.headers, channel.headerSecrets) = ([Label("A", "b")], [Label("Key", "key")])
        (channel.bodyTemplate, channel.separate) = ("{{action}}", true)
        update()
      }
    }
    leader.expectAccepted(
      .discardNotices, DiscardNoticesRequest(recipient: "pager", rejectedOnly: true))
    heartbeats(&leader)
    channel = NoticeChannel(name: "pager", addresses: ["a@example.org"])
    update()
    leader.enqueue("stuck")
    leader.edit("stuck", "notify") { _ in }
    for kind: CommandKind in [.disableJob, .enableJob] {
      leader.expectAccepted(kind, EnableJobRequest(job: "stuck"))
    }
    leader.pass(.hours(2))
    leader.notify()
  }

  private static func heartbeats(_ leader: inout Leader) {
    var settings = mailServer
    (settings.mailDomain, settings.heartbeatUrl) = ("example.org", "https://example.org/alive")
    settings.heartbeatInterval = .minutes(1)
    leader.expectAccepted(.updateNoticeSettings, UpdateNoticeSettingsRequest(settings: settings))
    for version: UInt64 in 1...3 {
      for error in ["timed out", ""] {
        leader.propose(
          .recordHeartbeat, RecordHeartbeatCommand(settingsVersion: version, error: error).encoded()
        )
      }
    }
    settings.heartbeatUrlSecret = "alive"
    leader.expect(
      "exclusive", .updateNoticeSettings, UpdateNoticeSettingsRequest(settings: settings))
  }
}
