public import StateMachine
public import Units

extension DueCalendar {
  /// Returns the scheduled times in `range` that a user asked to skip, oldest first: the explicitly
  /// named times, and the first `skipNext` of the others. The range must begin with the first
  /// undecided time. Excluded times do not use up a skip request.
  mutating func requestedSkips(
    of schedule: ScheduleState, in range: ClosedRange<Instant>
  ) -> [Instant] {
    guard schedule.skipNext > 0 || !schedule.skipTimes.isEmpty else { return [] }
    // After an edit or a zone data update, a named time may no longer be a scheduled time.
    var skipped = Set(
      schedule.skipTimes.filter {
        range.contains($0) && isDue(schedule, at: $0)
          && stretch(of: schedule, from: $0).cause == nil
      })
    var left = schedule.skipNext
    var due = range.lowerBound
    if due != .distantFuture, stretch(of: schedule, from: due).cause != nil {
      due = nextRun(of: schedule, after: due)
    }
    let limit = work + DueCalendar.maxWorkElsewhere
    while left > 0, due <= range.upperBound, due != .distantFuture, work < limit {
      if skipped.insert(due).inserted { left -= 1 }
      due = nextRun(of: schedule, after: due)
    }
    return skipped.sorted()
  }

  mutating func isDue(_ schedule: ScheduleState, at time: Instant) -> Bool {
    next(of: schedule, after: time - .microseconds(1)) == time
  }
}

/// A time that a user asked to skip, but at which the schedule does not fire.
public struct StrayTime: Hashable, Sendable {
  /// The index of this time among the requested times.
  public var place: Int
  /// The nearest undecided scheduled times before and after this time, where they exist.
  public var nearest: [Instant]

  /// Finds the first stray time among `times`. Times that are already decided are ignored here,
  /// because apply rejects them.
  public init?(among times: [Instant], of schedule: ScheduleState, zones: ZoneState) {
    var calendar = DueCalendar()
    calendar.setZones(zones)
    guard
      let index = times.firstIndex(where: {
        $0 > schedule.decided && !calendar.isDue(schedule, at: $0)
      })
    else { return nil }
    self.place = index
    let before = calendar.last(of: schedule, before: times[index]) ?? .epoch
    nearest = [before, calendar.next(of: schedule, after: times[index])].filter {
      $0 > schedule.decided && $0 >= schedule.start && $0 != .distantFuture
    }
  }
}
