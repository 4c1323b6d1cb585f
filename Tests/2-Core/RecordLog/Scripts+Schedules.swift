import Messages
import StateMachine
import Units

extension Scripts {
  private static let badSchedules: [Change<Schedule>] = [
    { $0.timing = nil }, { $0.timing = .cron("") }, { $0.timing = .cron(text(257)) },
    { $0.timing = .interval(Interval()) }, { $0.timing = .interval(Interval(every: 1)) },
    { $0.timing = .interval(Interval(every: 1, unit: .unrecognized(9))) },
    { $0.zone = text(256) }, { $0.description = long },
    {
      $0.startTime = Instant(seconds: 2_000_000_000)
      $0.endTime = Instant(seconds: 1_900_000_000)
    },
    { $0.overlap = .unrecognized(9) }, { $0.catchUp = .unrecognized(9) }, { $0.catchUpLimit = 201 },
    { $0.catchUpWindow = .hours(24 * 367) }, { $0.lateness = .hours(25) },
    { $0.bufferLimit = 1_001 }, { $0.payload = bytes(1 << 20 | 1) }, { $0.contentType = text(256) },
    { $0.jitter = .hours(25) }, { $0.spread = .seconds(-1) },
    { $0.exclusions = [ExclusionWindow()] }, { $0.calendars = ["c"] }, { $0.pauseOnFailure = true },
    { $0.queue = "q" }, { $0.priority = 1 },
  ]

  private static let masks = [
    "cron", "interval", "at_time", "zone", "enabled", "overlap", "catch_up", "catch_up_window",
    "catch_up_limit", "buffer_limit", "lateness", "payload", "content_type", "description",
    "labels",
    "start_time", "end_time", "max_runs", "jitter", "spread", "name", "job",
  ]

  private static func fullSchedule() -> Schedule {
    var schedule = Schedule(name: "full", job: "timed", timing: .cron("15 3 L * ?"))
    schedule.zone = "Australia/Lord_Howe"
    schedule.enabled = true
    schedule.overlap = .bufferAll
    schedule.catchUp = .each
    schedule.catchUpLimit = 7
    schedule.catchUpWindow = .hours(2)
    schedule.lateness = .seconds(10)
    schedule.bufferLimit = 5
    schedule.payload = Bytes(#"{"für":"alle"}"#.utf8)
    schedule.contentType = "application/json"
    schedule.description = "am Monatsletzten"
    schedule.labels = [Label("a", "1")]
    schedule.startTime = Instant(seconds: 1_800_000_000)
    schedule.endTime = Instant(seconds: 4_000_000_000)
    schedule.maxRuns = 12
    schedule.jitter = .seconds(30)
    schedule.spread = .seconds(60)
    return schedule
  }

  static func schedules(_ leader: inout Leader) {
    leader.job("timed")
    let plain = Schedule(name: "s", job: "timed", timing: .cron("* * * * *"))
    func create(_ change: (inout Schedule) -> Void = { _ in }) -> CreateScheduleRequest {
      var schedule = plain
      change(&schedule)
      return CreateScheduleRequest(schedule: schedule)
    }
    for change in badSchedules { leader.expectRefused(.createSchedule, create(change)) }
    for name in badNames.dropFirst() {
      leader.expectRefused(.createSchedule, create { $0.name = name })
    }
    for labels in badLabels { leader.expectRefused(.createSchedule, create { $0.labels = labels }) }
    leader.expectRefused(.createSchedule, create { $0.job = "" })
    leader.expectRefused(.createSchedule, create { $0.job = "nobody" })
    var validated = create()
    validated.validateOnly = true
    leader.expectAccepted(.createSchedule, validated)
    leader.expectAccepted(.createSchedule, create())
    leader.expectRefused(.createSchedule, create())
    leader.expectAccepted(.createSchedule, create { $0.name = "" })
    leader.expectRefused(.createSchedule, create { $0.name = "" })
    leader.expectAccepted(.createSchedule, CreateScheduleRequest(schedule: fullSchedule()))
    let units: [Interval.Unit] = [.second, .minute, .hour, .day, .week, .month, .year]
    for (index, unit) in units.enumerated() {
      leader.expectAccepted(
        .createSchedule,
        create {
          $0.name = "every-\(index)"
          $0.timing = .interval(
            Interval(every: 2, unit: unit, anchorTime: index == 0 ? nil : Instant(seconds: 77)))
        })
    }
    leader.job("second") { $0.schedule = "@daily" }
    leader.expectAccepted(.createSchedule, create { $0.job = "second" })

    // Names that match no schedule.
    for name in ["", "nobody", "nobody/s", "timed/nobody", "s", "0000000000001"] {
      leader.expectRefused(.pauseSchedule, PauseScheduleRequest(schedule: name))
      leader.expectRefused(.deleteSchedule, DeleteScheduleRequest(schedule: name))
      leader.expectRefused(.resumeSchedule, ResumeScheduleRequest(schedule: name))
      leader.expectRefused(.triggerSchedule, TriggerScheduleRequest(schedule: name))
    }
    leader.expectRefused(.updateSchedule, UpdateScheduleRequest(schedule: Schedule(name: "s")))
    leader.expectRefused(
      .updateSchedule, UpdateScheduleRequest(schedule: Schedule(name: "x", job: "y")))
    leader.expectRefused(
      .updateSchedule, UpdateScheduleRequest(schedule: plain, expectedVersion: 9))
    leader.expectRefused(
      .updateSchedule, UpdateScheduleRequest(schedule: plain, updateMask: ["creator"]))
    for mask in masks {
      var schedule = fullSchedule()
      schedule.name = "s"
      leader.expectAccepted(
        .updateSchedule, UpdateScheduleRequest(schedule: schedule, updateMask: [mask]))
    }
    leader.expectAccepted(
      .updateSchedule, UpdateScheduleRequest(schedule: plain, validateOnly: true))
    leader.expectAccepted(.updateSchedule, UpdateScheduleRequest(schedule: plain))

    // Pauses and triggers.
    let until = PauseScheduleRequest(
      schedule: "timed/s", untilTime: Instant(seconds: 1_900_000_000))
    leader.expectRefused(.pauseSchedule, until)
    leader.expectRefused(.pauseSchedule, PauseScheduleRequest(schedule: "timed/s", note: long))
    leader.expectAccepted(
      .pauseSchedule, PauseScheduleRequest(schedule: "timed/s", note: "Inventur"))
    leader.expectAccepted(.pauseSchedule, PauseScheduleRequest(schedule: "timed/s"))
    leader.expectAccepted(.triggerSchedule, TriggerScheduleRequest(schedule: "timed/s"))
    leader.expectAccepted(.resumeSchedule, ResumeScheduleRequest(schedule: "timed/s"))
    leader.expectAccepted(.resumeSchedule, ResumeScheduleRequest(schedule: "timed/s"))
    leader.expectRefused(
      .triggerSchedule, TriggerScheduleRequest(schedule: "timed/s", overlap: .unrecognized(9)))
    leader.expectRefused(
      .triggerSchedule, TriggerScheduleRequest(schedule: "timed/s", payload: bytes(1 << 20 | 1)))
    leader.expectRefused(
      .triggerSchedule, TriggerScheduleRequest(schedule: "timed/s", contentType: text(256)))
    for overlap: Schedule.Overlap in [.skip, .bufferOne, .bufferOne, .allow] {
      leader.expectAccepted(
        .triggerSchedule,
        TriggerScheduleRequest(schedule: "timed/s", overlap: overlap, payload: [0x31]))
    }
    leader.expectRefused(
      .deleteSchedule, DeleteScheduleRequest(schedule: "timed/s", expectedVersion: 99))
    leader.expectAccepted(
      .deleteSchedule, DeleteScheduleRequest(schedule: "timed/s", validateOnly: true))
    leader.expectAccepted(.deleteSchedule, DeleteScheduleRequest(schedule: "timed/s"))
    leader.completeAll()
  }

  // MARK: Due times

  /// A schedule of the job `due`, which a worker serves.
  private static func schedule(
    _ leader: inout Leader, _ name: String, _ change: (inout Schedule) -> Void = { _ in }
  ) -> RecordID {
    var schedule = Schedule(name: name, job: "due", timing: .cron("* * * * *"))
    change(&schedule)
    leader.expectAccepted(.createSchedule, CreateScheduleRequest(schedule: schedule))
    return leader.machine.allSchedules.last?.id ?? .none
  }

  static func dueTimes(_ leader: inout Leader) {
    leader.job("due")
    let session = leader.session("due")
    overlaps(&leader)
    catchUp(&leader)
    // Schedules with an end, with jitter and a payload, or with a problem to report.
    let few = schedule(&leader, "few") {
      $0.overlap = .allow
      $0.maxRuns = 2
      $0.jitter = .seconds(30)
      $0.payload = Bytes(#"{"n":1}"#.utf8)
    }
    for _ in 0..<3 { leader.fire(few) }
    let ends = leader.clock + .seconds(90)
    let short = schedule(&leader, "short") {
      $0.endTime = ends
      $0.overlap = .allow
    }
    for _ in 0..<2 { leader.fire(short) }
    let once = schedule(&leader, "once") { $0.timing = .atTime(ends) }
    leader.fire(once)
    let unread = schedule(&leader, "unread")
    if let state = leader.machine.schedule(unread) {
      let item = NextDue(
        schedule: unread, number: state.number, decided: state.decided, next: .distantFuture,
        problem: "the zone 'X' is not in the zone data in force")
      // Ignored, since it was computed with other zone data.
      leader.propose(
        .setNextDue, NextDueCommand(zones: Hash128(high: 1, low: 2), items: [item]).encoded())
      leader.propose(
        .setNextDue,
        NextDueCommand(zones: leader.machine.zones.hash, items: [item, item]).encoded())
    }
    // A disabled job, and a full queue.
    let off = schedule(&leader, "off")
    leader.expectAccepted(.disableJob, DisableJobRequest(job: "due"))
    leader.fire(off)
    leader.expectAccepted(.enableJob, EnableJobRequest(job: "due"))
    leader.expectAccepted(
      .updateQueue, UpdateQueueRequest(queue: Queue(name: "narrow", depthLimit: 1)))
    leader.job("narrow") { $0.queue = "narrow" }
    leader.enqueue("narrow")
    let full = schedule(&leader, "full") { $0.job = "narrow" }
    leader.fire(full)
    leader.expectAccepted(.triggerSchedule, TriggerScheduleRequest(schedule: "narrow/full"))
    zones(&leader, off)
    leader.completeAll()
    leader.expectAccepted(
      .closeSession, CloseSessionRequest(session: session.text), session: session)
  }

  private static func overlaps(_ leader: inout Leader) {
    let policies: [Schedule.Overlap] = [
      .allow, .skip, .bufferOne, .bufferAll, .cancelOther, .terminateOther,
    ]
    for (index, policy) in policies.enumerated() {
      let id = schedule(&leader, "overlap-\(index)") {
        $0.overlap = policy
        $0.bufferLimit = 2
      }
      leader.fire(id)
      let first = leader.dispatch().first
      for _ in 0..<4 { leader.fire(id) }
      if let first { leader.fail(first, .cancelled) }
      leader.completeAll()
      leader.expectAccepted(.deleteSchedule, DeleteScheduleRequest(schedule: id.text))
    }
  }

  /// Due times that passed without a leader. The entry's timestamp decides what happens to them.
  private static func catchUp(_ leader: inout Leader) {
    let policies: [Schedule.CatchUp] = [.latest, .each, .nothing]
    for (index, policy) in policies.enumerated() {
      for window: TimeSpan in [.hours(24), .seconds(1)] {
        let id = schedule(&leader, "missed-\(index)") {
          $0.overlap = .allow
          $0.catchUp = policy
          $0.catchUpLimit = 2
          $0.catchUpWindow = window
        }
        let due = leader.nextDue(id)
        leader.tick(after: .seconds(600))
        let last = due + .seconds(240)
        let made = policy == .each ? [due, due + .seconds(60)] : []
        for madeUp in [[due - .seconds(1)], [due, due, due], made] {
          leader.propose(
            .fire,
            leader.fireCommand(id, due: due, through: last, count: 5, madeUp: madeUp).encoded())
        }
        // The same range again is ignored, and so is one that would end in the future.
        leader.propose(
          .fire, leader.fireCommand(id, due: due, through: last, count: 5, madeUp: made).encoded())
        let next = leader.nextDue(id)
        leader.propose(
          .fire, leader.fireCommand(id, due: next, through: next + .hours(1), count: 60).encoded())
        leader.expectAccepted(.deleteSchedule, DeleteScheduleRequest(schedule: id.text))
      }
    }
    // More due times than one entry has room for.
    let id = schedule(&leader, "long")
    let due = leader.nextDue(id)
    leader.tick(after: .hours(24))
    let all = (0..<970).map { due + .seconds(60 * Int64($0)) }
    leader.propose(
      .fire,
      leader.fireCommand(id, due: due, through: all.last ?? due, count: 970, madeUp: all).encoded())
    leader.expectAccepted(.deleteSchedule, DeleteScheduleRequest(schedule: id.text))
  }

  private static func zones(_ leader: inout Leader, _ id: RecordID) {
    let due = leader.nextDue(id)
    let old = leader.machine.zones.hash
    guard let state = leader.machine.schedule(id) else { return }
    let move = NextDue(
      schedule: id, number: state.number, decided: state.decided, next: due + .hours(1))
    let bundle = Bytes("another bundle".utf8)
    leader.propose(.setZones, ZonesCommand(bundle: bundle, replaces: old, moves: [move]).encoded())
    leader.propose(.setZones, ZonesCommand(bundle: bundle, replaces: old).encoded())
    leader.propose(
      .setZones, ZonesCommand(bundle: bundle, replaces: leader.machine.zones.hash).encoded())
    leader.tick(after: .seconds(90))
    let stale = FireCommand(
      schedule: id, number: state.number, zones: old, due: due, through: due, count: 1,
      next: due + .seconds(60))
    leader.propose(.fire, stale.encoded())
    leader.fire(id)
  }
}
