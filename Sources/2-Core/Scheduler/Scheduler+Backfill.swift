public import StateMachine
public import Units

extension Scheduler {
  /// Returns the next step of a backfill, with scheduled times from the schedule's current
  /// definition.
  /// - Parameter schedule: Nil if the schedule was deleted. Apply then ends the operation.
  public mutating func step(
    of operation: OperationRecord, _ schedule: ScheduleState?, maximum: Int, zones: ZoneState
  ) -> OperationStepCommand {
    var step = OperationStepCommand(for: operation)
    guard let schedule else { return step }
    calendar.setZones(zones)
    step.scheduleVersion = schedule.number
    let end = operation.spec.backfill.end
    var due = calendar.next(of: schedule, after: operation.lastDue)
    let limit = calendar.work + DueCalendar.maxWork
    while due < end, calendar.work < limit {
      let stretch = calendar.stretch(of: schedule, from: due)
      if (stretch.cause != nil) == operation.spec.backfill.runsExcluded {
        guard step.dueTimes.count < maximum else { break }
        step.dueTimes.append(due)
        due = calendar.next(of: schedule, after: due)
      } else {
        step.searchedThrough = min(stretch.end, end) - .microseconds(1)
        due = calendar.next(of: schedule, after: step.searchedThrough)
      }
    }
    step.isFinal = due >= end
    return step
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
