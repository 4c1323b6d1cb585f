public import StateMachine
public import Units

extension DueCalendar {
  /// The due times in `range` that are left out on request, oldest first: those that are named, and
  /// the first `skipNext` of the others. The range begins with the first undecided due time. Excluded
  /// ones use up no request.
  mutating func requestedSkips(
    of schedule: ScheduleState, in range: ClosedRange<Instant>
  ) -> [Instant] {
    guard schedule.skipNext > 0 || !schedule.skipTimes.isEmpty else { return [] }
    // After an edit or with new zone data, a named time may be no due time any more.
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

/// A time that somebody wants to skip, and at which the schedule is not due.
public struct StrayTime: Hashable, Sendable {
  /// Its index among the times that were given.
  public var place: Int
  /// The nearest due times that are not decided yet: the one before it and the one after it, where
  /// they exist.
  public var nearest: [Instant]

  /// Finds the first one. Times that are decided are left to apply, which refuses them.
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
