import Messages
import Queries
import StateMachine
import Units

/// Due times that are left out, by a freeze or on request.
extension Scripts {
  private static func everyMinute(_ leader: inout Leader, _ name: String) -> RecordID {
    leader.job(name)
    let schedule = Schedule(name: "s", job: name, timing: .cron("* * * * *"), overlap: .allow)
    leader.expectAccepted(.createSchedule, CreateScheduleRequest(schedule: schedule))
    return leader.machine.schedule(named: "\(name)/s")?.id ?? .none
  }

  static func freezes(_ leader: inout Leader) {
    let schedule = everyMinute(&leader, "cold")
    let session = leader.session("cold")
    for until in [leader.clock, leader.clock + .hours(24 * 367)] {
      leader.expect("timeOutOfRange", .freeze, FreezeRequest(untilTime: until))
    }
    leader.expect("textTooLong", .freeze, FreezeRequest(note: text(1_025)))
    leader.expect("notFound", .unfreeze, UnfreezeRequest(freeze: "0000000000001"))
    leader.expectAccepted(.freeze, FreezeRequest(validateOnly: true))
    for scope: FreezeRequest.Scope in [.unspecified, .schedules, .queues, .everything] {
      let answer = leader.expectAccepted(.freeze, FreezeRequest(scope: scope, note: "Umzug"))
      let id = (try? FreezeRecord(decoding: answer))?.id ?? ""
      leader.fire(schedule)
      leader.expectAccepted(.triggerSchedule, TriggerScheduleRequest(schedule: "cold/s"))
      let grant = leader.offer(leader.enqueue("cold"), to: session)
      leader.check((grant != nil) == (scope == .schedules))
      for _ in 0..<2 { leader.expectAccepted(.unfreeze, UnfreezeRequest(freeze: id)) }
      leader.completeAll()
    }

    // A missed range that crosses the end of a freeze is void. Its two parts are decided.
    let due = leader.nextDue(schedule)
    leader.expectAccepted(.freeze, FreezeRequest(untilTime: due + .seconds(90)))
    leader.tick(after: .minutes(20))
    for (first, last): (Int64, Int64) in [(0, 4), (0, 1), (2, 4)] {
      let command = leader.fireCommand(
        schedule, due: due + .minutes(first), through: due + .minutes(last),
        count: UInt64(last - first + 1))
      leader.propose(.fire, command.encoded())
    }

    // Sixteen freezes may be in force, and a hundred ended ones are kept.
    for _ in 0..<7 {
      let request = FreezeRequest(untilTime: leader.clock + .seconds(1))
      leader.apply(Array(repeating: Leader.command(.freeze, request.encoded()), count: 16))
      leader.expect("quota.freeze", .freeze, request)
      leader.tick(after: .seconds(1))
    }
    leader.close(session)
  }

  static func skips(_ leader: inout Leader) {
    let schedule = everyMinute(&leader, "skips")
    func skip(_ count: UInt32 = 0, at times: [Instant] = [], undo: Bool = false)
      -> SkipDueTimesRequest
    {
      SkipDueTimesRequest(schedule: "skips/s", count: count, dueTimes: times, undo: undo)
    }
    let first = leader.nextDue(schedule)
    leader.expect("required", .skipDueTimes, skip())
    leader.expect("exclusive", .skipDueTimes, skip(1, at: [first]))
    leader.expect("outOfRange", .skipDueTimes, skip(1_001))
    leader.expect(
      "tooMany", .skipDueTimes, skip(at: Array(repeating: Instant(seconds: 1), count: 1_001)))
    for request in [skip(3), skip(3), skip(1, undo: true), skip(at: [first, first + .hours(1)])] {
      leader.expectAccepted(.skipDueTimes, request)
    }
    for _ in 0..<4 { leader.fire(schedule) }
    leader.expect("dueTimeDecided", .skipDueTimes, skip(at: [first]))
    leader.expectAccepted(.skipDueTimes, skip(at: [first + .hours(1)], undo: true))

    // A missed range of which one due time is skipped by name and one by count.
    let due = leader.nextDue(schedule)
    leader.expectAccepted(.skipDueTimes, skip(at: [due + .minutes(2)]))
    leader.expectAccepted(.skipDueTimes, skip(1))
    leader.tick(after: .minutes(20))
    var command = leader.fireCommand(schedule, due: due, through: due + .minutes(2), count: 3)
    command.requested = .init(times: [due, due + .minutes(2)], newestOther: due + .minutes(1))
    leader.propose(.fire, command.encoded())
    leader.check(leader.machine.schedule(schedule)?.skipped == 5)
    for request in [skip(2), skip(undo: true)] { leader.expectAccepted(.skipDueTimes, request) }

    // The history of skipped due times also has pauses, and goes with its schedule.
    leader.expectAccepted(.pauseSchedule, PauseScheduleRequest(schedule: "skips/s", note: "später"))
    leader.tick(after: .minutes(5))
    leader.expectAccepted(.resumeSchedule, ResumeScheduleRequest(schedule: "skips/s"))
    leader.fire(schedule)
    leader.expectAccepted(.deleteSchedule, DeleteScheduleRequest(schedule: "skips/s"))
  }
}
