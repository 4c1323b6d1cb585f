public import StateMachine
public import Units

extension Scheduler {
  /// The next due times of a backfill, by the schedule as it is defined at present.
  /// - Parameter schedule: nil if it is gone. Apply then ends the operation.
  public mutating func step(
    of operation: OperationRecord, _ schedule: ScheduleState?, most: Int, zones: ZoneState
  ) -> OperationStepCommand {
    var step = OperationStepCommand(for: operation)
    guard let schedule else { return step }
    calendar.setZones(zones)
    step.scheduleVersion = schedule.number
    let end = operation.spec.backfill.end
    var due = calendar.next(of: schedule, after: operation.lastDue)
    while due < end, step.dueTimes.count < most {
      step.dueTimes.append(due)
      due = calendar.next(of: schedule, after: due)
    }
    step.isFinal = due >= end
    return step
  }

  /// The number of due times from `start` up to but without `end`. It costs about as much as the range
  /// has days, and may decode the zone data, so it is not for the event loop.
  public static func countDueTimes(
    of schedule: ScheduleState, from start: Instant, before end: Instant, zones: ZoneState
  ) -> UInt64 {
    var calendar = DueCalendar()
    calendar.setZones(zones)
    let first = calendar.next(of: schedule, after: start - .microseconds(1))
    guard first < end, let last = calendar.last(of: schedule, before: end) else { return 0 }
    return 1 + calendar.count(of: schedule, after: first, through: last)
  }
}
