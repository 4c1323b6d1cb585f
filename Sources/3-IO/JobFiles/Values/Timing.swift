package import Messages
internal import Units

/// Parses the times of a schedule.
package enum Timing {
  /// The members of the `oneof` for the timing. A schedule has exactly one of them.
  package static let fields = ["cron", "interval", "at_time"]

  package static func interval(every text: String) throws -> Interval {
    guard let interval = interval(text) else {
      throw Problem(
        "invalid interval '\(text)'",
        hint: "use a number and a unit, such as 90s, 1h30m, 6h, 1d, 2w, 1mo or 1y", status: .usage)
    }
    return interval
  }

  /// Removes the line breaks and special spaces that a copied expression may contain.
  package static func trimmed(_ cron: String) -> String {
    guard cron.contains(where: { $0.isWhitespace && $0 != " " && $0 != "\t" }) else { return cron }
    return cron.split(whereSeparator: \.isWhitespace).joined(separator: " ")
  }

  /// Parses an interval. `90s` and `1h30m` are fixed durations. `1d`, `2w`, `1mo` and `1y` follow
  /// the calendar in the schedule's time zone, where a day may have 23 or 25 hours, so they cannot
  /// be combined with hours.
  package static func interval(_ text: String) -> Interval? {
    let digits = text.prefix { $0.isASCII && $0.isNumber }
    let calendar: [String: Interval.Unit] = ["d": .day, "w": .week, "mo": .month, "y": .year]
    if let unit = calendar[String(text.dropFirst(digits.count))] {
      guard let count = UInt32(digits), count > 0 else { return nil }
      return Interval(every: count, unit: unit)
    }
    guard !text.contains("d"), !text.contains("w"), let duration = DurationText.parse(text),
      duration >= .seconds(1), duration.microseconds % 1_000_000 == 0,
      let seconds = UInt32(exactly: duration.microseconds / 1_000_000)
    else { return nil }
    return Interval(every: seconds, unit: .second)
  }
}
