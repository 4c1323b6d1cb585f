import Messages
import Queries
import StateMachine
import Units

/// Edge cases of scheduled runs.
extension Scripts {
  static let scheduleRules: [Change<Leader>] = [
    backfillReports, scheduledTimes, overtakenRuns, skipsBehindRuns, skipsWithoutWorker,
    skipsDuringDrain, deadLettersOfSchedules, requeuesOfDates, strayValues,
  ]

  /// Gives a job a schedule that is due every minute, and that skips a run while another is live.
  @discardableResult
  static func everyMinute(
    _ leader: inout Leader, _ job: String, named name: String = "s",
    _ change: (inout Schedule) -> Void = { _ in }
  ) -> RecordID {
    var schedule = Schedule(name: name, job: job, timing: .cron("* * * * *"), overlap: .skip)
    change(&schedule)
    leader.expectAccepted(.createSchedule, CreateScheduleRequest(schedule: schedule))
    return leader.machine.schedule(named: "\(job)/\(name)")?.id ?? .none
  }

  private static func backfillReports(_ leader: inout Leader) {
    leader.worker(on: "h1")
    leader.command("fill") { $0.notify = NotifyPolicy(to: ["a@example.org"]) }
    var range = OperationSpec.Backfill()
    (range.schedule, range.start) = (everyMinute(&leader, "fill"), Instant(seconds: 1_700_000_040))
    range.end = range.start + .minutes(3)
    func backfill() -> RecordID {
      let id = leader.start(.backfill) { ($0.subject, $0.backfill) = ("fill/s", range) }
      for round in 0..<4 {
        leader.proceed(id)
        leader.work(failing: round == 0 ? ["fill"] : [], rounds: 1)
      }
      leader.proceed(id)
      return id
    }
    let id = backfill()
    leader.check(leader.operation(id).failed, is: 1)
    leader.check(leader.health(of: "fill").reason == .lastRunFailed, is: true)
    leader.runAgain(Leader.id(leader.executions(of: "fill").first { $0.state == .failed }?.id))
    leader.work()
    leader.check(leader.operation(id).failedRuns.map(\.completedAs.isEmpty), is: [false])
    range.stopsOnFailure = true
    let stopped = backfill()
    leader.check(leader.operation(stopped).remainingRange != nil)
  }

  private static func scheduledTimes(_ leader: inout Leader) {
    leader.worker(on: "h1")
    let listener = #"{"event":"export.done","name":"loads","command":"true"}"#
    leader.expectAccepted(.applyModule, apply(manifest("loads", listeners: listener)))
    for name in ["exports", "follows"] { leader.command(name) }
    leader.fire(everyMinute(&leader, "exports"))
    guard let grant = leader.startOne() else { return }
    let event = EventDraft(name: "export.done", causation: grant.execution.text)
    leader.expectAccepted(.publishEvents, PublishEventsRequest(events: [event]))
    leader.complete(grant) {
      ($0.events, $0.enqueues) = ([.init(name: "export.done")], [.init(job: "follows")])
    }
    leader.work(failing: ["follows"])
    let caused = leader.executions(of: "loads") + leader.executions(of: "follows")
    leader.check(caused.count { $0.due?.dueTime != nil }, is: 3)
    leader.runAgain(Leader.id(caused.last?.id))
    leader.work()
  }

  private static func overtakenRuns(_ leader: inout Leader) {
    leader.command("late")
    for catchUp: Schedule.CatchUp in [.latest, .each] {
      let id = everyMinute(&leader, "late", named: "\(catchUp)") {
        ($0.catchUp, $0.lateness) = (catchUp, .minutes(5))
      }
      let due = leader.nextDue(id)
      leader.pass(due - leader.clock + .seconds(70))
      var fire = leader.fireCommand(id, due: due, through: due, count: 1)
      fire.isOvertaken = true
      leader.propose(.fire, fire.encoded())
      leader.fire(id)
    }
    leader.worker(on: "h1")
    leader.work()
    leader.check(leader.executions(of: "late").count, is: 3)
  }

  private static func skipsBehindRuns(_ leader: inout Leader) {
    leader.worker(on: "h1")
    for (name, limit) in [("allowed", TimeSpan.hours(1)), ("hangs", nil)] {
      leader.command(name) { $0.notify = NotifyPolicy(to: ["a@example.org"], longerThan: limit) }
      let id = everyMinute(&leader, name)
      for _ in 0..<7 {
        leader.fire(id)
        leader.dispatch()
      }
      leader.notify()
    }
    leader.check(leader.health(of: "allowed").reason == .runsSkipped, is: false)
    leader.check(leader.health(of: "hangs").reason, is: .runsSkipped)
    leader.check(leader.health(of: "hangs").subject, is: "s")
  }

  private static func skipsWithoutWorker(_ leader: inout Leader) {
    leader.command("unserved") { $0.notify = NotifyPolicy(to: ["a@example.org"]) }
    let id = everyMinute(&leader, "unserved")
    for _ in 0..<7 { leader.fire(id) }
    leader.worker(on: "h1")
    leader.work()
    leader.check(leader.health(of: "unserved").reason == .runsSkipped, is: false)
    leader.notify()
  }

  private static func skipsDuringDrain(_ leader: inout Leader) {
    leader.worker(on: "serviced", boot: "1")
    leader.command("held", on: "host = serviced") {
      $0.notify = NotifyPolicy(to: ["a@example.org"])
    }
    let id = everyMinute(&leader, "held")
    leader.expectAccepted(.drainHost, DrainHostRequest(host: "serviced"))
    for _ in 0..<7 { leader.fire(id) }
    leader.expectAccepted(.resumeHost, ResumeHostRequest(host: "serviced"))
    leader.check(leader.health(of: "held").state == .healthy, is: true)
    leader.work()
  }

  private static func deadLettersOfSchedules(_ leader: inout Leader) {
    leader.worker(on: "h1")
    set(&leader, Settings(scheduledDeadLetters: 1), "scheduled_dead_letters")
    for (name, command, kept) in [("syncs", "sync", 2), ("dated", "load $CARILLON_DUE", 4)] {
      leader.command(name) { $0.command = command }
      for schedule in ["east", "west"] {
        let id = everyMinute(&leader, name, named: schedule)
        for _ in 0..<2 {
          leader.fire(id)
          leader.work(failing: [name])
        }
      }
      leader.check(leader.executions(of: name).count(where: \.deadLetter), is: kept)
    }
    leader.proceed(leader.start(.discard) { $0.filter = "job = syncs" })
    leader.check(leader.executions(of: "syncs").count(where: \.dismissed), is: 2)
    leader.proceed(leader.start(.requeue) { $0.filter = "job = syncs" })
    leader.work()
  }

  private static func requeuesOfDates(_ leader: inout Leader) {
    leader.worker(on: "h1")
    leader.command("repaired") { $0.command = "load $CARILLON_DUE" }
    let id = everyMinute(&leader, "repaired")
    leader.fire(id)
    leader.work(failing: ["repaired"])
    leader.proceed(leader.start(.requeue) { $0.filter = "job = repaired" })
    for _ in 0..<2 { leader.fire(id) }
    for _ in 0..<3 { leader.work() }
    leader.check(leader.executions(of: "repaired").count, is: 4)
  }

  private static func strayValues(_ leader: inout Leader) {
    leader.command("stray") { $0.payloadSchema = json(parameterSchema) }
    everyMinute(&leader, "stray") { $0.payload = json(#"{"k":"misspelled"}"#) }
    leader.edit("stray", "description") { $0.description = "edited" }
    let warnings = leader.storedJob("stray").warningDetails
    leader.check(warnings.contains { $0.code == .fieldWithoutEffect }, is: true)
  }
}
