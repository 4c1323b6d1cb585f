import Definitions
import Leader
import Messages
import Queries
import StateMachine
import Units

/// Calendars, windows, pauses and freezes with an end, retention, and the release after a restore.
extension Scripts {
  static let window = ExclusionWindow(cron: "0 2 * * *", span: .hours(1), zone: "UTC", note: "n")

  private static func schedule(
    _ leader: inout Leader, _ name: String, _ change: (inout Schedule) -> Void
  ) -> RecordID {
    var schedule = Schedule(name: name, job: "timed", timing: .cron("* * * * *"), overlap: .allow)
    change(&schedule)
    leader.expectAccepted(.createSchedule, CreateScheduleRequest(schedule: schedule))
    return leader.machine.schedule(named: "timed/\(name)")?.id ?? .none
  }

  static func calendars(_ leader: inout Leader) {
    leader.worker(on: "h1")
    var calendar = Calendar(name: "holidays", description: "d", zone: "UTC", windows: [window])
    calendar.days = ["2027-12-24 Christmas Eve", "12-24..01-02"]
    calendar.labels = [Label("a", "b")]
    lifeCycle(
      &leader, "holidays", [.createCalendar, .updateCalendar, .deleteCalendar],
      Calendar(name: "holidays"), calendar, paths: "description zone days windows labels",
      create: CreateCalendarRequest.init, update: UpdateCalendarRequest.init,
      delete: DeleteCalendarRequest.init)
    for (rule, bad) in [
      ("calendar.badDay", Calendar(name: "c", days: ["02-30"])),
      ("calendar.shortWindow", Calendar(name: "c", windows: [.init(cron: "@daily", span: .zero)])),
    ] {
      leader.expect(rule, .createCalendar, CreateCalendarRequest(calendar: bad))
    }
    let answer = leader.expectAccepted(.createCalendar, CreateCalendarRequest(calendar: calendar))
    let calendarID = Leader.id((try? Calendar(decoding: answer))?.id)
    leader.job("timed") { $0.retry = RetryPolicy(retries: 0) }
    let id = schedule(&leader, "s") { ($0.calendars, $0.exclusions) = (["holidays"], [window]) }
    leader.expect("calendar.inUse", .deleteCalendar, DeleteCalendarRequest(calendar: "holidays"))

    // One scheduled run is excluded by the calendar, and two of four missed ones by the window.
    for count: Int64 in [1, 4] {
      let due = leader.nextDue(id)
      let last = due + .minutes(count - 1)
      leader.tick(after: last - leader.clock)
      var fire = leader.fireCommand(id, due: due, through: last, count: UInt64(count))
      fire.excluded =
        count == 1
        ? .init(due...due, count: 1, calendar: calendarID)
        : .init(
          due...due + .minutes(1), count: 2, calendar: .none, others: due + .minutes(2)...last)
      if count == 1 { fire.excludedUntil = due + .minutes(3) }
      leader.propose(.fire, fire.encoded())
    }
    leader.proceed(
      leader.start(.backfill) {
        ($0.subject, $0.backfill.schedule, $0.backfill.runsExcluded) = ("timed/s", id, true)
        $0.backfill.start = Instant(seconds: 1_700_000_040)
        ($0.backfill.end, $0.backfill.overlap) = ($0.backfill.start + .minutes(2), .allow)
      })
    calendar.days = []
    leader.expectAccepted(.updateCalendar, UpdateCalendarRequest(calendar: calendar))
    leader.fire(id)
    leader.work()
    let plain = Schedule(
      name: "timed/s", id: id.text, pauseOnFailure: true, queue: "q", priority: 2)
    for path in ["calendars", "exclusions", "pause_on_failure", "queue", "priority"] {
      leader.expectAccepted(
        .updateSchedule, UpdateScheduleRequest(schedule: plain, updateMask: [path]))
    }
    leader.fire(id)
    leader.work(failing: ["timed"])

    // A queue is closed until it has a plan, and during its window.
    leader.expectAccepted(
      .updateQueue, UpdateQueueRequest(queue: Queue(name: "q", windows: [window])))
    let session = leader.machine.allSessions[0].id
    for stage in 0..<4 {
      let grant = leader.offer(leader.enqueue("timed") { $0.queue = "q" }, to: session)
      leader.check((grant != nil) == (stage % 2 == 1))
      if let grant { leader.complete(grant) }
      leader.pass(.seconds(11))
      leader.planWindows()
    }
    leader.expectAccepted(.updateQueue, UpdateQueueRequest(queue: Queue(name: "q")))
    leader.work()
  }

  static func pauses(_ leader: inout Leader) {
    let id = schedule(&leader, "p") { $0.catchUp = .each }
    let until = leader.clock + .seconds(90)
    leader.expectAccepted(.pauseSchedule, PauseScheduleRequest(schedule: id.text, untilTime: until))
    leader.expectAccepted(.pauseQueue, PauseQueueRequest(queue: "default", untilTime: until))
    leader.pass(.minutes(2))
    leader.fire(id)
    leader.expect("badFilter", .freeze, FreezeRequest(filter: "name ="))
    let handler = #"{"name":"cold","handler":"h.sh","schedule":"* * * * *"}"#
    leader.expectAccepted(.applyModule, apply(manifest("cold", handlers: handler)))
    let cold = leader.machine.schedule(named: "cold/default")?.id ?? .none
    let freezes: [(FreezeRequest.Scope, String)] = [
      (.schedules, "name = p"), (.queues, "name = default"), (.modules, "name = cold"),
      (.everything, "name = timed"),
    ]
    for (scope, filter) in freezes {
      let answer = leader.expectAccepted(.freeze, FreezeRequest(scope: scope, filter: filter))
      for schedule in [id, id, cold] { leader.fire(schedule) }
      leader.offer(leader.enqueue("cold"), to: leader.machine.allSessions[0].id)
      let freeze = (try? FreezeRecord(decoding: answer))?.id ?? ""
      leader.expectAccepted(.unfreeze, UnfreezeRequest(freeze: freeze, makeUp: true))
      leader.work()
    }
  }

  static func retention(_ leader: inout Leader) {
    let one = Retention.Rule(count: 1)
    let rules = [
      Retention(completed: one, failed: one, cancelled: one, keepLast: 0),
      Retention(completed: .init(bytes: 8_000), cancelled: .init(age: .minutes(1))), nil,
    ]
    for (index, rule) in rules.enumerated() {
      let name = "kept\(index)"
      leader.job(name) { ($0.retention, $0.retry) = (rule, RetryPolicy(retries: 0)) }
      leader.enqueueBatch(Array(repeating: .init(job: name, payload: bytes(5_000)), count: 6))
      for (index, grant) in leader.dispatch(4).enumerated() {
        if index % 2 == 0 { leader.complete(grant) } else { leader.fail(grant) }
      }
      leader.proceed(leader.start(.cancel) { $0.filter = "job = \(name)" })
      leader.proceed(leader.start(.discard) { $0.filter = "job = \(name)" })
      leader.pass(.minutes(2))
      leader.clean()
    }
    var settings = Settings(retention: rules[0], eventRetention: .init(count: 20, bytes: 1 << 20))
    (settings.redactionRules, settings.noDefaultMasking) = (["a+"], true)
    set(&leader, settings, "retention", "event_retention", "redaction_rules", "no_default_masking")
    leader.expectAccepted(.deleteJob, DeleteJobRequest(job: "kept1"))
    leader.pass(.minutes(2))
    leader.clean()
  }

  static func restore(_ leader: inout Leader) {
    let id = schedule(&leader, "r") { _ in }
    for makeUp: ReleaseRequest.MakeUp in [.nothing, .each] {
      _ = leader.begin("timed", on: leader.worker(on: "restored"))
      let due = leader.nextDue(id)
      let member = MemberRecord(node: NodeID(4), name: "n4", address: "10.0.0.4:7601")
      let command = RecoverCommand(
        .restore, from: ClusterID(high: 4, low: 5), index: LogIndex(77), term: Term(3),
        member: member, done: leader.clock, note: "", holds: true)
      leader.propose(.recover, command.encoded())
      leader.pass(.minutes(5))
      leader.expectAccepted(.release, ReleaseRequest(validateOnly: true))
      leader.expectAccepted(.release, ReleaseRequest(makeUp: makeUp, rerunRunning: true))
      let last = due + .minutes(1)
      let madeUp = makeUp == .each ? [due, last] : []
      leader.propose(
        .fire, leader.fireCommand(id, due: due, through: last, count: 2, madeUp: madeUp).encoded())
    }
  }
}
