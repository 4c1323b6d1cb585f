import Units

/// Reads the days of a calendar from a list of holidays: lines, CSV, or iCalendar (RFC 5545).
public enum HolidayList {
  public struct Mistake: Error, Hashable, Sendable, CustomStringConvertible {
    public let line: Int
    let what: String

    public var description: String { "line \(line): \(what)" }
  }

  private typealias Line = (number: Int, text: Substring)

  /// A name of this length, preceded by a date range, fits the cluster's limit of 128 bytes.
  private static let maxNameBytes = 100

  /// Returns the days in the list. The cluster checks that the dates are valid.
  public static func days(in text: String) throws(Mistake) -> [String] {
    let lines: [Line] = text.drop { $0 == "\u{FEFF}" }
      .split(omittingEmptySubsequences: false, whereSeparator: \.isNewline).enumerated()
      .map { ($0.offset + 1, $0.element) }.filter { !trimmed($0.text).isEmpty }
    guard let first = lines.first else { return [] }
    return trimmed(first.text).uppercased() == "BEGIN:VCALENDAR"
      ? try events(lines) : try rows(lines)
  }

  // MARK: Lines and CSV

  private static func rows(_ lines: [Line]) throws(Mistake) -> [String] {
    let rows = lines.filter { !trimmed($0.text).hasPrefix("#") }
    var days: [String] = []
    for (number, text) in rows {
      let line = trimmed(text)
      if isDay(line.prefix { $0 != " " }) {
        days.append(String(line))
        continue
      }
      let cells = cells(of: line)
      let dates = cells.filter(isDay)
      let isHeader = number == rows[0].number && rows.count > 1 && !line.contains(where: \.isNumber)
      if isHeader { continue }
      guard dates.count == 1 else {
        throw Mistake(
          line: number,
          what: """
            '\(line.prefix(60))' must contain exactly one date or range, such as 2027-12-24, \
            12-24 or 12-24..01-02
            """)
      }
      days.append(day(String(dates[0]), named: cells.first { !isDay($0) && !$0.isEmpty } ?? ""))
    }
    return days
  }

  private static func cells(of line: Substring) -> [Substring] {
    var cells: [Substring] = [""]
    var isQuoted = false
    for character in line {
      if character == "\"" {
        isQuoted.toggle()
      } else if !isQuoted, ",;\t".contains(character) {
        cells.append("")
      } else {
        cells[cells.count - 1].append(character)
      }
    }
    return cells.map(trimmed)
  }

  private static func isDay(_ text: Substring) -> Bool {
    let shape = String(text.prefix(32).map { $0.isASCII && $0.isNumber ? "0" : $0 })
    return ["0000-00-00", "00-00"].contains { shape == $0 || shape == "\($0)..\($0)" }
  }

  // MARK: iCalendar

  private static func events(_ lines: [Line]) throws(Mistake) -> [String] {
    var unfolded: [Line] = []
    for line in lines {
      if !unfolded.isEmpty, line.text.first?.isWhitespace == true {
        unfolded[unfolded.count - 1].text += line.text.dropFirst()
      } else {
        unfolded.append(line)
      }
    }
    var days: [String] = []
    var components: [Line] = []
    var event: [String: Substring] = [:]
    for (number, text) in unfolded {
      let name = text.prefix { $0 != ":" && $0 != ";" }.uppercased()
      let value = trimmed(text.drop { $0 != ":" }.dropFirst())
      let isInEvent = components.last?.text.uppercased() == "VEVENT"
      if name == "BEGIN" {
        components.append((number, value))
      } else if name == "END" {
        guard let begin = components.popLast(), isInEvent else { continue }
        if event["STATUS"] != "CANCELLED" { days.append(try day(of: event, at: begin.number)) }
        event = [:]
      } else if isInEvent {
        event[name] = value
      }
    }
    if let open = components.last {
      throw Mistake(line: open.number, what: "this BEGIN has no matching END")
    }
    return days
  }

  private static func day(of event: [String: Substring], at line: Int) throws(Mistake) -> String {
    guard let start = event["DTSTART"].flatMap(dayNumber),
      let length = length(of: event, from: start)
    else {
      throw Mistake(
        line: line, what: "the event is not an all-day event: add it as a window instead")
    }
    let date = CivilDate(daysSinceEpoch: start)
    let rule = Set(event["RRULE"]?.split(separator: ";") ?? [])
      .subtracting(["INTERVAL=1", "BYMONTH=\(date.month)"])
    let monthDay: Substring = "BYMONTHDAY=\(date.day)"
    let isYearly =
      rule == ["FREQ=YEARLY"]
      || rule == ["FREQ=YEARLY", monthDay] && event["RRULE"]?.contains("BYMONTH=") == true
    guard rule.isEmpty || isYearly && length < 365, event["RDATE"] == nil, event["EXDATE"] == nil
    else {
      throw Mistake(
        line: line,
        what: """
          only events that repeat on the same date every year are supported: list this event's \
          dates instead
          """)
    }
    let ends = (length > 1 ? [start, start + length - 1] : [start]).map {
      Instant(seconds: $0 * 86_400).description.prefix(10).suffix(isYearly ? 5 : 10)
    }
    let name = (event["SUMMARY"] ?? "").replacing("\\n", with: " ").replacing("\\", with: "")
    return day(ends.joined(separator: ".."), named: name)
  }

  /// Returns the event's length in days. The end of an event is exclusive.
  private static func length(of event: [String: Substring], from start: Int64) -> Int64? {
    if let end = event["DTEND"] { return dayNumber(end).flatMap { $0 < start ? nil : $0 - start } }
    guard let duration = event["DURATION"] else { return 1 }
    guard duration.hasPrefix("P"), let count = UInt16(duration.dropFirst().dropLast()) else {
      return nil
    }
    return duration.hasSuffix("D") ? Int64(count) : duration.hasSuffix("W") ? 7 * Int64(count) : nil
  }

  private static func dayNumber(_ text: Substring) -> Int64? {
    guard text.count == 8 || text.dropFirst(8) == "T000000" else { return nil }
    let date = "\(text.prefix(4))-\(text.dropFirst(4).prefix(2))-\(text.dropFirst(6).prefix(2))"
    return Instant(rfc3339: date + "T00:00:00Z").map { $0.seconds / 86_400 }
  }

  private static func day(_ dates: String, named name: Substring) -> String {
    name.isEmpty ? dates : "\(dates) \(String(name).prefix(bytes: maxNameBytes))"
  }

  private static func trimmed(_ text: Substring) -> Substring {
    var text = text.drop(while: \.isWhitespace)
    while text.last?.isWhitespace == true { text.removeLast() }
    return text
  }
}
