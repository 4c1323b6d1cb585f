package import Units

/// A point in time as the user typed it.
package enum Moment: Hashable, Sendable {
  case instant(Instant)
  /// A wall clock time, stored as if it were UTC. The actual instant depends on a time zone.
  case wall(Instant)
}

/// Parses the durations and times that users type.
package enum DurationText {
  /// Parses `250ms`, `10s`, `5m`, `24h`, `7d`, and sums such as `1h30m`. Returns nil for anything
  /// else.
  package static func parse(_ text: String) -> TimeSpan? { TimeSpan(text: text) }

  /// - Parameter flag: the flag or field to name in an error.
  package static func read(_ text: String, _ flag: String) throws(Problem) -> TimeSpan {
    guard let duration = text == "0" ? .zero : parse(text.filter { $0 != " " }) else {
      throw Problem(
        "\(flag): invalid duration '\(PrintableText.cut(text, to: 80))'",
        hint: "use a whole number and a unit, such as 90s, 5m, 1h30m or 7d", status: .usage)
    }
    return duration
  }

  /// Formats a duration without rounding, such as `1h30m`, so that `parse` can read it back.
  package static func exact(_ duration: TimeSpan) -> String { duration.exactText }

  /// Parses `2027-03-27`, `2027-03-27T02:30`, `2027-03-27T02:30:00[.123456][Z|±hh:mm]`, or a
  /// duration before `now` such as `24h`. Returns nil for anything else.
  package static func moment(_ text: String, now: Instant) -> Moment? {
    if let duration = parse(text) { return .instant(now - duration) }
    var rest = Substring(text)
    func number(_ width: Int) -> Int64? {
      let digits = rest.prefix(width)
      guard digits.count == width, digits.allSatisfy({ $0.isASCII && $0.isNumber }) else {
        return nil
      }
      rest = rest.dropFirst(width)
      return Int64(digits)
    }
    func skip(_ letters: String) -> Bool {
      guard let first = rest.first, letters.contains(first) else { return false }
      rest = rest.dropFirst()
      return true
    }
    guard let year = number(4), skip("-"), let month = number(2), skip("-"), let day = number(2),
      (1...12).contains(month), (1...31).contains(day)
    else { return nil }
    let date = CivilDate(year: year, month: Int(month), day: Int(day))
    guard CivilDate(daysSinceEpoch: date.daysSinceEpoch) == date else { return nil }
    var microseconds: Int64 = 0
    var seconds = date.daysSinceEpoch * 86_400
    var hasOffset = false
    if skip("Tt ") {
      guard let hour = number(2), skip(":"), let minute = number(2), hour < 24, minute < 60 else {
        return nil
      }
      seconds += hour * 3_600 + minute * 60
      if skip(":") {
        guard let second = number(2), second < 60 else { return nil }
        seconds += second
        if skip(".") {
          let digits = rest.prefix { $0.isASCII && $0.isNumber }
          guard (1...9).contains(digits.count) else { return nil }
          rest = rest.dropFirst(digits.count)
          let padded = String((digits + "000000").prefix(6))
          microseconds = Int64(padded) ?? 0
        }
      }
      if skip("Zz") {
        hasOffset = true
      } else if let sign = rest.first, sign == "+" || sign == "-" {
        rest = rest.dropFirst()
        guard let hours = number(2), skip(":"), let minutes = number(2) else { return nil }
        hasOffset = true
        seconds -= (sign == "-" ? -1 : 1) * (hours * 3_600 + minutes * 60)
      }
    }
    guard rest.isEmpty else { return nil }
    let time = Instant(microseconds: seconds * 1_000_000 + microseconds)
    return hasOffset ? .instant(time) : .wall(time)
  }
}
