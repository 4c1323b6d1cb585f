public import Units

/// Computes scheduled times: the instants at which a zone's clock shows a wall time that the
/// expression matches. Clock changes are handled in one of two ways.
///
/// *Cadence* (the minute or hour field begins with `*`): the expression fires at every second at
/// which the wall clock shows a matching time. It does not fire in an hour that the clock skips,
/// and it fires in both occurrences of a repeated hour.
///
/// *List* (any other expression): each matching wall time fires at the first second at which the
/// clock has reached it. A skipped time therefore fires right after the gap, and several times in
/// the same gap fire together, once. A repeated time fires only at its first occurrence.
///
/// Scheduled times are whole seconds and strictly increasing. A search stops after 400 years.
extension CronExpression {
  /// Returns the first scheduled time after `instant`, or nil if there is none within 400 years.
  public func next(after instant: Instant, in zone: Zone) -> Instant? {
    next(after: instant.seconds, in: zone).map { Instant(seconds: $0) }
  }

  /// Returns the last scheduled time before `instant`, or nil if there is none within 400 years.
  public func previous(before instant: Instant, in zone: Zone) -> Instant? {
    // The last whole second before `instant`.
    let last = (instant - .microseconds(1)).seconds
    return previous(through: last, in: zone).map { Instant(seconds: $0) }
  }

  /// Returns the number of scheduled times after `lower`, up to and including `upper`. The cost is
  /// linear in the number of days, so all runs missed in a long outage can be recorded as one range
  /// with a count.
  public func count(after lower: Instant, through upper: Instant, in zone: Zone) -> Int64 {
    guard lower < upper else { return 0 }
    return keepsCadence
      ? countCadence(lower.seconds, upper.seconds, zone)
      : countList(lower.seconds, upper.seconds, zone)
  }

  func next(after second: Int64, in zone: Zone) -> Int64? {
    guard keepsCadence else {
      return nextWall(from: zone.furthestWall(by: second) + 1).map(zone.firstSecond(reaching:))
    }
    let horizon = second + CronExpression.calendarDays * 86_400
    var current = zone.segment(at: second + 1)
    var from = second + 1
    while from < horizon {
      guard let wall = nextWall(from: from + current.offset) else { return nil }
      if wall - current.offset < current.end { return wall - current.offset }
      from = current.end
      current = zone.segment(at: from)
    }
    return nil
  }

  func previous(through second: Int64, in zone: Zone) -> Int64? {
    guard keepsCadence else {
      return previousWall(from: zone.furthestWall(by: second)).map(zone.firstSecond(reaching:))
    }
    let horizon = second - CronExpression.calendarDays * 86_400
    var current = zone.segment(at: second)
    var through = second
    while through > horizon {
      guard let wall = previousWall(from: through + current.offset) else { return nil }
      if wall - current.offset >= current.start { return wall - current.offset }
      through = current.start - 1
      current = zone.segment(at: through)
    }
    return nil
  }

  private func countCadence(_ lower: Int64, _ upper: Int64, _ zone: Zone) -> Int64 {
    var count: Int64 = 0
    var from = lower + 1
    while from <= upper {
      let current = zone.segment(at: from)
      let end = min(upper + 1, current.end)
      count += countWalls(from: from + current.offset, to: end + current.offset)
      from = end
    }
    return count
  }

  private func countList(_ lower: Int64, _ upper: Int64, _ zone: Zone) -> Int64 {
    let start = zone.furthestWall(by: lower)
    var count = countWalls(from: start + 1, to: zone.furthestWall(by: upper) + 1)
    // All times in one gap fire together at the end of the gap, so they count as one.
    var current = zone.segment(at: lower)
    while current.end <= upper {
      let end = current.end
      current = zone.segment(at: end)
      let together = countWalls(
        from: zone.furthestWall(by: end - 1) + 1, to: zone.furthestWall(by: end) + 1)
      if together > 1 { count -= together - 1 }
    }
    return count
  }
}
