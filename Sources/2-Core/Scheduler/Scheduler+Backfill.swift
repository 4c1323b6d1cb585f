import Leader
package import Queries
public import StateMachine
public import Units

extension Scheduler {
  /// Plans the next step of a backfill. Its result is an `OperationStepCommand`.
  /// - Parameter schedule: Nil if the schedule was deleted. Apply then ends the operation.
  package mutating func step(
    of operation: OperationRecord, _ schedule: ScheduleState?, maximum: Int,
    in machine: StateMachine
  ) -> QueryStep {
    var (step, backfill) = (OperationStepCommand(for: operation), operation.spec.backfill)
    guard let schedule else { return .answer(step.encoded()) }
    if machine.mutations.contains(.repeatsDoneTimes) { backfill.repeats = true }
    calendar.setZones(machine.zones)
    step.scheduleVersion = schedule.number
    let reached = calendar.walk(
      backfill, of: schedule, in: machine.schedules.times[schedule.id], after: operation.lastDue,
      owed: machine.owedTimes(of: schedule.id), maxWork: DueCalendar.maxWork
    ) { due in
      guard step.dueTimes.count < maximum else { return false }
      step.dueTimes.append(due)
      return true
    }
    if let reached { step.searchedThrough = reached } else { step.isFinal = true }
    return machine.addingFailedRun(to: step, of: backfill)
  }

  /// Counts the times that a backfill runs, but stops after `limit`. This is too slow for the event loop.
  package static func countRuns(
    of backfill: OperationSpec.Backfill, _ schedule: ScheduleState, in history: TimeHistory,
    owed: [StateRange], zones: ZoneState, limit: UInt64
  ) -> UInt64 {
    var (calendar, count) = (DueCalendar(), UInt64(0))
    calendar.setZones(zones)
    _ = calendar.walk(
      backfill, of: schedule, in: history, after: backfill.start - .microseconds(1), owed: owed,
      maxWork: .max
    ) { _ in
      count += 1
      return count <= limit
    }
    return count
  }

  /// Counts the scheduled times from `start` up to but not including `end`. The cost is roughly
  /// linear in the number of days, and the zone data may have to be decoded, so do not call this on
  /// the event loop.
  /// - Returns: Nil if the range contains too many exclusion windows.
  public static func countDueTimes(
    of schedule: ScheduleState, from start: Instant, before end: Instant, zones: ZoneState
  ) -> (runs: UInt64, excluded: UInt64)? {
    var calendar = DueCalendar()
    calendar.setZones(zones)
    let first = calendar.next(of: schedule, after: start - .microseconds(1))
    let survey = calendar.survey(
      schedule, from: first, before: end, maxWork: DueCalendar.maxWorkElsewhere)
    return survey.next < end ? nil : (survey.runs.count, survey.excluded.count)
  }

  /// Finds each schedule's times up to `end` that are neither decided nor excluded. This is too slow for
  /// the event loop.
  public mutating func undecided(
    of schedules: [ScheduleState], through end: Instant, zones: ZoneState
  )
    -> [(schedule: ScheduleState, count: UInt64, times: ClosedRange<Instant>)]
  {
    calendar.setZones(zones)
    defer { calendar.forgetSchedules() }
    return schedules.filter(\.isActive).compactMap { schedule in
      let first = calendar.next(of: schedule, after: schedule.decided)
      let runs = calendar.survey(
        schedule, from: first, before: end + .microseconds(1), maxWork: DueCalendar.maxWorkElsewhere
      ).runs
      return runs.times.map { (schedule, runs.count, $0) }
    }
  }
}
