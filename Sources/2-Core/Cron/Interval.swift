public import Units

/// The period of an interval schedule, such as `90m`, `36h` or `1mo`.
///
/// Seconds, minutes and hours are elapsed real time. Days, weeks, months and years are counted from
/// the anchor on the wall clock of the schedule's zone: one month after January 31 is the last day
/// of February, and two months after it is March 31. As with a cron list, a wall time that the
/// clock skips fires right after the gap, and a repeated wall time fires at its first occurrence.
public struct Interval: Hashable, Sendable, CustomStringConvertible {
  enum Step: Hashable, Sendable {
    case seconds(Int64)
    case days(Int64)
    case months(Int64)
  }

  let step: Step
  /// The interval as it was written.
  public let text: String

  public var description: String { text }

  /// The maximum interval in seconds, which is 100 years.
  static let maxSeconds: Int64 = 100 * 366 * 86_400

  private static let units: [(names: [String], step: Step, word: String)] = [
    (["s", "sec", "second", "seconds"], .seconds(1), "second"),
    (["m", "min", "minute", "minutes"], .seconds(60), "minute"),
    (["h", "hour", "hours"], .seconds(3_600), "hour"),
    (["d", "day", "days"], .days(1), "day"), (["w", "week", "weeks"], .days(7), "week"),
    (["mo", "month", "months"], .months(1), "month"),
    (["y", "year", "years"], .months(12), "year"),
  ]

  /// Creates a fixed interval. Returns nil unless `duration` is a whole number of seconds from 1 to
  /// `maxSeconds`.
  public init?(every duration: TimeSpan) {
    guard duration.microseconds > 0, duration.microseconds % 1_000_000 == 0,
      duration.microseconds / 1_000_000 <= Interval.maxSeconds
    else { return nil }
    step = .seconds(duration.microseconds / 1_000_000)
    text = "\(duration.microseconds / 1_000_000)s"
  }

  /// Like `init(parsing:)`, but rejects `1M`. The parser ignores case and would read it as a
  /// minute, whereas other tools read it as a month.
  public init(checking text: String) throws(CronError) {
    try self.init(parsing: text)
    let characters = Array(text)
    for (index, letter) in characters.enumerated() where letter == "M" {
      let isAlone =
        !(index > 0 && characters[index - 1].isLetter)
        && !(index + 1 < characters.count && characters[index + 1].isLetter)
      guard isAlone else { continue }
      throw CronError(
        reason: .syntax, message: "the unit 'M' is ambiguous", expression: text,
        columns: index..<(index + 1), field: nil, hint: "use m for minutes or mo for months")
    }
  }

  /// Parses text such as `90m`, `1h30m`, `36 hours`, `2w` or `1mo`, optionally preceded by
  /// `@every`.
  public init(parsing text: String) throws(CronError) {
    let characters = Array(text.prefix(CronExpression.maxText))
    func refuse(
      _ reason: CronError.Reason, _ message: String, _ columns: Range<Int>, _ hint: String
    ) -> CronError {
      CronError(
        reason: reason, message: message, expression: String(characters),
        columns: columns.isEmpty ? columns.lowerBound..<(columns.lowerBound + 1) : columns,
        field: nil, hint: hint)
    }
    let hint = "use a number and a unit (s, m, h, d, w, mo or y), such as 90m or 1mo"
    var position = String(characters.prefix(6)) == "@every" ? 6 : 0
    var total: Step?
    while true {
      while position < characters.count, characters[position] == " " { position += 1 }
      guard position < characters.count else { break }
      let start = position
      while position < characters.count, characters[position].isASCII,
        characters[position].isNumber
      { position += 1 }
      guard (1...9).contains(position - start),
        let number = Int64(String(characters[start..<position])), number > 0
      else {
        throw refuse(
          .syntax, "expected a positive number in the interval", start..<max(position, start + 1),
          hint)
      }
      while position < characters.count, characters[position] == " " { position += 1 }
      let unitStart = position
      while position < characters.count, characters[position].isLetter { position += 1 }
      let name = String(characters[unitStart..<position]).lowercased()
      guard let unit = Interval.units.first(where: { $0.names.contains(name) }) else {
        throw refuse(
          .syntax, "invalid time unit '\(name)'", unitStart..<max(position, unitStart), hint)
      }
      guard let sum = Interval.add(total, number, unit.step) else {
        throw refuse(
          .syntax, "an interval cannot mix units from different groups (s, m, h; d, w; mo, y)",
          start..<position,
          "days and months vary in length, so use one group, such as 36h instead of 1d12h")
      }
      total = sum
    }
    guard let total else { throw refuse(.syntax, "the interval is empty", 0..<1, hint) }
    guard Interval.approximateSeconds(total) <= Interval.maxSeconds else {
      throw refuse(
        .outOfRange, "the interval is longer than 100 years", 0..<characters.count, hint)
    }
    self.step = total
    self.text = text
  }

  /// This cannot overflow: `number` is below 10^9, and a unit has at most 366 days.
  private static func add(_ total: Step?, _ number: Int64, _ unit: Step) -> Step? {
    switch (total, unit) {
    case (nil, .seconds(let one)): .seconds(number * one)
    case (nil, .days(let one)): .days(number * one)
    case (nil, .months(let one)): .months(number * one)
    case (.seconds(let sum), .seconds(let one)): .seconds(sum + number * one)
    case (.days(let sum), .days(let one)): .days(sum + number * one)
    case (.months(let sum), .months(let one)): .months(sum + number * one)
    default: nil
    }
  }

  private static func approximateSeconds(_ step: Step) -> Int64 {
    switch step {
    case .seconds(let count): count
    case .days(let count): count * 86_400
    case .months(let count): count * 30 * 86_400
    }
  }

  /// The interval in plain English, such as "every 90 minutes".
  public var words: String {
    let (count, unit): (Int64, String) =
      switch step {
      case .seconds(let count):
        count % 3_600 == 0
          ? (count / 3_600, "hour") : count % 60 == 0 ? (count / 60, "minute") : (count, "second")
      case .days(let count): count % 7 == 0 ? (count / 7, "week") : (count, "day")
      case .months(let count): count % 12 == 0 ? (count / 12, "year") : (count, "month")
      }
    return count == 1 ? "every \(unit)" : "every \(count) \(unit)s"
  }

  // MARK: Scheduled times

  /// Returns the scheduled time with the given number, in seconds. The anchor has number 0. The
  /// result never decreases as `number` grows.
  private func second(_ number: Int64, from anchor: Int64, _ zone: Zone) -> Int64 {
    switch step {
    case .seconds(let count): return anchor + number * count
    case .days(let count):
      if number == 0 { return anchor }
      return zone.firstSecond(reaching: zone.wall(at: anchor) + number * count * 86_400)
    case .months(let count):
      if number == 0 { return anchor }
      let wall = zone.wall(at: anchor)
      let day = wall.flooredQuotient(dividingBy: 86_400)
      let date = CivilDate(daysSinceEpoch: day)
      let month = date.year * 12 + Int64(date.month - 1) + number * count
      let year = month.flooredQuotient(dividingBy: 12)
      var moved = CivilDate(year: year, month: Int(month - year * 12) + 1, day: 1)
      moved.day = min(date.day, moved.daysInMonth)
      return zone.firstSecond(reaching: moved.daysSinceEpoch * 86_400 + wall - day * 86_400)
    }
  }

  /// Returns the number of the last scheduled time at or before `second`, or -1 if `second` is
  /// before the anchor.
  private func number(through second: Int64, from anchor: Int64, _ zone: Zone) -> Int64 {
    guard second >= anchor else { return -1 }
    if case .seconds(let count) = step { return (second - anchor) / count }
    // A month has at most 31 days and a zone shifts by at most two days, so `low` cannot be too
    // high.
    let duration: Int64 =
      if case .months(let count) = step { count * 31 * 86_400 } else {
        Interval.approximateSeconds(step)
      }
    var low = max(0, (second - anchor) / duration - 3)
    var high = low + (second - anchor) / (duration * 8) + 8
    // The first number that is scheduled after `second` lies in low+1...high. The search takes at
    // most log(years) steps.
    while self.second(high, from: anchor, zone) <= second { high += high - low }
    while low + 1 < high {
      let middle = (low + high) / 2
      if self.second(middle, from: anchor, zone) <= second { low = middle } else { high = middle }
    }
    return low
  }

  /// Returns the first scheduled time after `instant`. The earliest scheduled time is the anchor
  /// itself, rounded down to a whole second.
  public func next(after instant: Instant, anchor: Instant, in zone: Zone) -> Instant {
    let start = anchor.seconds
    var number = number(through: instant.seconds, from: start, zone) + 1
    // If a zone skips a whole day, two consecutive scheduled times coincide.
    while second(number, from: start, zone) <= instant.seconds { number += 1 }
    return Instant(seconds: second(number, from: start, zone))
  }

  /// Returns the last scheduled time before `instant`, or nil if the anchor is not before
  /// `instant`.
  public func previous(before instant: Instant, anchor: Instant, in zone: Zone) -> Instant? {
    let last = (instant - .microseconds(1)).seconds
    let number = number(through: last, from: anchor.seconds, zone)
    return number < 0 ? nil : Instant(seconds: second(number, from: anchor.seconds, zone))
  }

  /// Returns the number of scheduled times after `lower`, up to and including `upper`. Two times
  /// that coincide because the zone skipped a day count as two.
  public func count(
    after lower: Instant, through upper: Instant, anchor: Instant, in zone: Zone
  ) -> Int64 {
    guard lower < upper else { return 0 }
    return number(through: upper.seconds, from: anchor.seconds, zone)
      - number(through: lower.seconds, from: anchor.seconds, zone)
  }
}
