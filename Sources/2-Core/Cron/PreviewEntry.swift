public import Units

/// A scheduled time, with the details needed to show it to a user.
public struct PreviewEntry: Hashable, Sendable {
  /// How a clock change affects the scheduled time.
  public enum ClockChange: Hashable, Sendable {
    case none
    /// The matching wall times fall in a gap that the clock skips, so the schedule fires right
    /// after the gap. `wall` is the first skipped time, in seconds since 1970-01-01T00:00 local
    /// time, and `count` is the number of skipped times.
    case gap(wall: Int64, count: Int64)
    /// The wall time occurs twice that day. `second` is true for the second occurrence.
    case repeated(second: Bool)
    /// The expression keeps a cadence, and the clock skipped `count` of its wall times before this
    /// entry, starting at `wall`. They do not fire.
    case leftOut(wall: Int64, count: Int64)
  }

  public let due: Instant
  /// The wall time at `due`, in seconds since 1970-01-01T00:00 local time.
  public let wall: Int64
  /// The number of seconds to add to UTC to get the wall time.
  public let offset: Int64
  /// The zone's abbreviation at this time, such as `CEST`.
  public let abbreviation: String
  public let clockChange: ClockChange

  init(due: Instant, after last: Instant, of recurrence: Recurrence, in zone: Zone) {
    let segment = zone.segment(at: due)
    self.due = due
    self.offset = segment.offset
    self.abbreviation = segment.abbreviation
    self.wall = due.seconds + segment.offset
    guard case .cron(let expression) = recurrence else {
      clockChange = .none
      return
    }
    clockChange =
      expression.keepsCadence
      ? PreviewEntry.cadence(expression, due.seconds, last.seconds, segment, zone)
      : PreviewEntry.list(expression, due.seconds, segment, zone)
  }

  private static func list(
    _ expression: CronExpression, _ due: Int64, _ segment: Zone.Segment, _ zone: Zone
  ) -> ClockChange {
    let wall = due + segment.offset
    if due == segment.start {
      let before = zone.furthestWall(by: due - 1)
      let count = expression.countWalls(from: before + 1, to: wall)
      if count > 0, let first = expression.nextWall(from: before + 1) {
        return .gap(wall: first, count: count)
      }
    }
    return occursAgain(due, segment, zone) ? .repeated(second: false) : .none
  }

  private static func cadence(
    _ expression: CronExpression, _ due: Int64, _ last: Int64, _ segment: Zone.Segment, _ zone: Zone
  ) -> ClockChange {
    let wall = due + segment.offset
    if segment.start > last {
      let before = zone.segment(at: segment.start - 1)
      let shown = segment.start - 1 + before.offset
      let skippedTo = segment.start + segment.offset
      let count = expression.countWalls(from: shown + 1, to: skippedTo)
      if count > 0, let first = expression.nextWall(from: shown + 1) {
        return .leftOut(wall: first, count: count)
      }
    }
    if occursAgain(due, segment, zone) { return .repeated(second: false) }
    return zone.firstSecond(reaching: wall) < due ? .repeated(second: true) : .none
  }

  /// Whether the same wall time occurs again in the next segment.
  private static func occursAgain(_ due: Int64, _ segment: Zone.Segment, _ zone: Zone) -> Bool {
    guard segment.end < due + 2 * Zone.maxOffset else { return false }
    let following = zone.segment(at: segment.end)
    return due + segment.offset - following.offset >= segment.end
  }

  /// The local date and time, such as `Sun 2027-03-28 03:00 CEST`.
  public var wallText: String {
    "\(PreviewEntry.date(wall)) \(PreviewEntry.clock(wall)) \(abbreviation)"
  }

  /// Explains to the user how a clock change affects this entry. Empty if there is no effect.
  public var note: String {
    switch clockChange {
    case .none: ""
    case .gap(let wall, let count):
      count == 1
        ? "\(PreviewEntry.clock(wall)) does not exist that day; runs right after the clock change"
        : """
        \(count) scheduled times starting at \(PreviewEntry.clock(wall)) do not exist that \
        day; runs once, right after the clock change
        """
    case .repeated(let second):
      """
      \(PreviewEntry.clock(wall)) occurs twice that day; this is the \
      \(second ? "second" : "first") occurrence
      """
    case .leftOut(let wall, let count):
      count == 1
        ? "the preceding run at \(PreviewEntry.clock(wall)) is skipped because of the clock change"
        : """
        the \(count) preceding runs starting at \(PreviewEntry.clock(wall)) are skipped \
        because of the clock change
        """
    }
  }

  static func date(_ wall: Int64) -> String {
    let date = CivilDate(daysSinceEpoch: wall.flooredQuotient(dividingBy: 86_400))
    let weekday = ["Sun", "Mon", "Tue", "Wed", "Thu", "Fri", "Sat"][date.weekday]
    return "\(weekday) \(padded(Int(date.year), 4))-\(padded(date.month))-\(padded(date.day))"
  }

  static func clock(_ wall: Int64) -> String {
    let second = Int(wall - wall.flooredQuotient(dividingBy: 86_400) * 86_400)
    let minutes = "\(padded(second / 3_600)):\(padded(second / 60 % 60))"
    return second % 60 == 0 ? minutes : "\(minutes):\(padded(second % 60))"
  }
}

/// Formats `value` with leading zeros, to at least `width` digits.
func padded(_ value: Int, _ width: Int = 2) -> String {
  let digits = String(value)
  return String(repeating: "0", count: max(0, width - digits.count)) + digits
}
