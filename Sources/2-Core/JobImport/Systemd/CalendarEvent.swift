import Cron

/// Converts an `OnCalendar=` value (systemd.time(7)) to a cron expression.
struct CalendarEvent {
  private static let shorthands = [
    "minutely": "*:*", "hourly": "*:0", "daily": "0:0", "weekly": "Mon", "monthly": "*-1",
    "quarterly": "1/3-1", "semiannually": "1,7-1", "semi-annually": "1,7-1", "yearly": "1-1",
    "annually": "1-1",
  ]
  private static let maxBytes = 256

  let expression: String
  private(set) var zone: String?
  /// The hours, the minutes and the seconds at which the event occurs.
  let clock: [Set<Int>]

  init(_ text: String, isZone: (String) -> Bool) throws(Unimportable) {
    var words = text.words[...]
    if words.count > 1, let last = words.last, last.unicodeScalars.first?.isLetter == true {
      guard last.uppercased() == "UTC" || isZone(last) else {
        throw Unimportable("unknown time zone \(last.cited); use a name such as Europe/Berlin")
      }
      zone = last.uppercased() == "UTC" ? "UTC" : last
      words.removeLast()
    }
    if words.count == 1, let long = Self.shorthands[words[0].lowercased()] { words = [long] }
    var weekdays = Array(0...6)
    if words.first?.unicodeScalars.first?.isLetter == true {
      weekdays = try Self.weekdays(words.removeFirst())
    }
    let date = words.first?.contains(":") == false ? words.removeFirst() : "*-*"
    let time = (words.popFirst() ?? "0:0").parts(":")
    let fromEnd = date.cut(at: "~")
    let parts = fromEnd.map { $0.parts("-") + [$1] } ?? date.parts("-")
    guard words.isEmpty, (2...3).contains(time.count), (2...3).contains(parts.count) else {
      throw Unimportable("expected the form 'Mon..Fri *-MONTH-DAY HOUR:MINUTE:SECOND ZONE'")
    }
    guard parts.count == 2 || parts[0] == "*" else {
      throw Unimportable(
        """
        cron expressions cannot specify a year; use --at or --end with 'clusterctl schedule \
        create'
        """)
    }
    let days = try Self.values(parts[parts.count - 1], 1...31, descends: fromEnd != nil)
    let (day, weekday) = try Self.dayFields(
      days, fromEnd: fromEnd != nil && days.count < 31, weekdays)
    func field(_ text: String, _ range: ClosedRange<Int>) throws(Unimportable) -> String {
      Self.field(try Self.values(text, range), range)
    }
    let fields = [
      try field(time.count == 3 ? time[2] : "0", 0...59), try field(time[1], 0...59),
      try field(time[0], 0...23), day, try field(parts[parts.count - 2], 1...12), weekday,
    ]
    clock = [
      Set(try Self.values(time[0], 0...23)), Set(try Self.values(time[1], 0...59)),
      Set(try Self.values(time.count == 3 ? time[2] : "0", 0...59)),
    ]
    expression = fields.dropFirst(fields[0] == "0" ? 1 : 0).joined(separator: " ")
    guard expression.utf8.count <= Self.maxBytes else {
      throw Unimportable(
        """
        the equivalent cron expression is longer than \(Self.maxBytes) bytes; split it into \
        several OnCalendar= lines
        """)
    }
    do { _ = try CronExpression(parsing: expression) } catch { throw Unimportable(error.message) }
  }

  /// Returns the two day fields. systemd requires both to match, whereas cron does so only if one
  /// of them begins with `*`.
  private static func dayFields(
    _ days: [Int], fromEnd: Bool, _ weekdays: [Int]
  ) throws(Unimportable) -> (String, String) {
    let day =
      fromEnd
      ? days.map { $0 == 1 ? "L" : "L-\($0 - 1)" }.joined(separator: ",") : field(days, 1...31)
    let weekday = field(weekdays, 0...6)
    if day.hasPrefix("*") || weekday.hasPrefix("*") { return (day, weekday) }
    let weeks = Set(days.map { ($0 + 6) / 7 }).sorted()
    if days == (1...31).filter({ weeks.contains(($0 + 6) / 7) }), !fromEnd || weeks == [1] {
      let items = weekdays.flatMap { one in weeks.map { fromEnd ? "\(one)L" : "\(one)#\($0)" } }
      return ("*", items.joined(separator: ","))
    }
    // A step as large as its field matches only the first value.
    if !fromEnd, days.contains(1) { return ("*/31," + day, weekday) }
    if weekdays.contains(0) { return (day, "*/7," + weekday) }
    throw Unimportable(
      """
      no cron expression can combine these weekdays with these days of the month; test the \
      weekday in ExecCondition= instead
      """
    )
  }

  /// Returns the weekday numbers, where Sunday is 0.
  private static func weekdays(_ text: String) throws(Unimportable) -> [Int] {
    var days: Set<Int> = []
    for item in text.lowercased().parts(",") where !item.isEmpty {
      let ends = item.split { $0 == "." || $0 == "-" }.map { name in
        (1...7).first {
          [CrontabTimes.weekdays[$0 % 7][...], CrontabTimes.weekdays[$0 % 7].prefix(3)].contains(
            name)
        }
      }
      guard ends.count <= 2, case let from?? = ends.first, case let through?? = ends.last,
        from <= through
      else { throw Unimportable("\(item.cited) is not a weekday or a range within Mon..Sun") }
      days.formUnion((from...through).map { $0 % 7 })
    }
    return days.sorted()
  }

  /// - Parameter descends: whether a repetition counts down, as it does for days before the end of
  ///   the month.
  private static func values(
    _ text: String, _ range: ClosedRange<Int>, descends: Bool = false
  ) throws(Unimportable) -> [Int] {
    if text == "*" { return Array(range) }
    var values: Set<Int> = []
    for item in text.parts(",") {
      let repeated = item.cut(at: "/")
      let ends = (repeated?.0 ?? item).split(separator: "..", omittingEmptySubsequences: false)
        .map { String($0).number ?? -1 }
      guard (1...2).contains(ends.count), ends.allSatisfy({ range.contains($0) }),
        ends == ends.sorted(),
        let step = (repeated?.1 ?? "1").number, step > 0
      else {
        throw Unimportable(
          """
          invalid value \(item.cited): use A, A..B or A/STEP with whole numbers from \
          \(range.lowerBound) to \(range.upperBound)
          """)
      }
      let isOpen = repeated != nil && ends.count == 1
      let last = !isOpen ? ends[ends.count - 1] : descends ? range.lowerBound : range.upperBound
      values.formUnion(stride(from: ends[0], through: last, by: last < ends[0] ? -step : step))
    }
    return values.sorted()
  }

  private static func field(_ values: [Int], _ range: ClosedRange<Int>) -> String {
    if values.count == range.count { return "*" }
    if values.count > 2, let last = values.last {
      let (first, step) = (values[0], values[1] - values[0])
      if values == Array(stride(from: first, through: last, by: step)) {
        let isWhole = first == range.lowerBound && last + step > range.upperBound
        return (isWhole ? "*" : "\(first)-\(last)") + (step == 1 ? "" : "/\(step)")
      }
    }
    return values.map { String($0) }.joined(separator: ",")
  }
}
