/// Describes an expression in plain English. The description says when the expression fires,
/// regardless of how it was written.
extension CronExpression {
  /// The description, such as "at 02:30 every day" or "every 5 minutes on Monday to Friday".
  public var words: String {
    let time = timeWords
    let date = dateWords
    return time.hasPrefix("every") && date == "every day" ? time : "\(time) \(date)"
  }

  /// The description in the word order that a hint needs after "to run", such as "every day at
  /// 02:30".
  var wordsForHint: String {
    let time = timeWords
    return time.hasPrefix("every") ? words : "\(dateWords) \(time)"
  }

  // MARK: Time

  private var timeWords: String {
    let seconds = values(.second)
    let clock = clockWords
    if seconds == [0] { return clock.text }
    if clock.isTimes, seconds.count == 1 {
      return "at " + joined(clock.times.map { "\($0):\(padded(seconds[0]))" })
    }
    let everyMinute = clock.text == "every minute"
    if let step = plainStep(.second) {
      let frequency = step == 1 ? "every second" : "every \(step) seconds"
      return everyMinute ? frequency : "\(frequency) of the minute, \(clock.text)"
    }
    let text = "at second \(numbers(.second))"
    return everyMinute ? "every minute \(text)" : "\(text), \(clock.text)"
  }

  private var clockWords: (text: String, isTimes: Bool, times: [String]) {
    let minutes = values(.minute)
    let hours = values(.hour)
    if minutes.count * hours.count <= 6 {
      let times = hours.flatMap { hour in minutes.map { "\(padded(hour)):\(padded($0))" } }
      return ("at " + joined(times), true, times)
    }
    let everyHour = hours.count == 24
    if let step = plainStep(.minute) {
      let frequency = step == 1 ? "every minute" : "every \(step) minutes"
      return (
        everyHour ? frequency : frequency + " " + within(hours, through: minutes.last ?? 59), false,
        []
      )
    }
    let minute = numbers(.minute)
    if everyHour {
      return (minutes == [0] ? "every hour" : "every hour at minute \(minute)", false, [])
    }
    if let step = plainStep(.hour) {
      let start = minutes == [0] ? "" : " at minute \(minute)"
      return ("every \(step) hours\(start)", false, [])
    }
    if minutes.count == 1, let range = contiguousRange(hours) {
      return (
        "every hour from \(padded(range.lowerBound)):\(padded(minutes[0])) to "
          + "\(padded(range.upperBound)):\(padded(minutes[0]))", false, []
      )
    }
    return ("at minute \(minute) of hour \(numbers(.hour))", false, [])
  }

  private func within(_ hours: [Int], through minute: Int) -> String {
    guard let range = contiguousRange(hours) else { return "of hour \(numbers(.hour))" }
    return "from \(padded(range.lowerBound)):00 to \(padded(range.upperBound)):\(padded(minute))"
  }

  // MARK: Days

  var dateWords: String {
    let anyMonth = values(.month).count == 12
    let month = anyMonth ? "" : " in \(named(.month))"
    let anyDay = values(.day).count == 31
    let anyWeekday = values(.weekday).count == 7
    switch (anyDay, anyWeekday) {
    case (true, true): return "every day" + month
    case (true, false) where dayIsUnrestricted: return "on " + weekdays + month
    case (false, true) where weekdayIsUnrestricted: return "on " + days + month
    case (true, _), (_, true): return "every day" + month
    case (false, false):
      let joint = dayIsUnrestricted || weekdayIsUnrestricted ? "if that day is" : "or on"
      return "on \(days) \(joint) \(weekdays)\(month)"
    }
  }

  private var days: String {
    let special = terms[CronField.day.rawValue].compactMap { term -> String? in
      switch term {
      case .lastDay(0): "the last day of the month"
      case .lastDay(let before):
        "the day \(before == 1 ? "" : "\(before) days ")before the last day of the month"
      case .lastWorkday: "the last weekday of the month"
      case .nearestWorkday(let day): "the weekday nearest to day \(day)"
      default: nil
      }
    }
    let plain = set(.day) == 0 ? [] : ["day \(numbers(.day)) of the month"]
    return joined(plain + special)
  }

  var weekdays: String {
    func name(_ weekday: Int) -> String { CronExpression.weekdayNames[weekday] }
    let special = terms[CronField.weekday.rawValue].compactMap { term -> String? in
      switch term {
      case .lastOfMonth(let weekday): "the last \(name(weekday)) of the month"
      case .nth(let weekday, let number):
        "the \(["first", "second", "third", "fourth", "fifth"][number - 1]) "
          + "\(name(weekday)) of the month"
      default: nil
      }
    }
    return joined((set(.weekday) == 0 ? [] : [named(.weekday)]) + special)
  }

  // MARK: Lists

  private static let weekdayNames = [
    "Sunday", "Monday", "Tuesday", "Wednesday", "Thursday", "Friday", "Saturday",
  ]
  private static let monthNames = [
    "January", "February", "March", "April", "May", "June", "July", "August", "September",
    "October", "November", "December",
  ]

  private func values(_ field: CronField) -> [Int] {
    field.values.filter { set(field) & (1 << UInt64($0)) != 0 }
  }

  /// Returns the step of a field that consists only of `*`, or of `*/n` where n divides the field's
  /// range evenly. Returns nil for any other field.
  private func plainStep(_ field: CronField) -> Int? {
    let list = terms[field.rawValue]
    guard list.count == 1, case .every(let step) = list[0],
      field.values.count % step == 0, step < field.values.count
    else { return nil }
    return step
  }

  private func contiguousRange(_ values: [Int]) -> ClosedRange<Int>? {
    guard let first = values.first, let last = values.last, last - first == values.count - 1,
      values.count > 2
    else { return nil }
    return first...last
  }

  private func numbers(_ field: CronField) -> String {
    let values = values(field)
    if let range = contiguousRange(values) { return "\(range.lowerBound) to \(range.upperBound)" }
    return joined(values.map(String.init))
  }

  private func named(_ field: CronField) -> String {
    let names = field == .month ? CronExpression.monthNames : CronExpression.weekdayNames
    let values = values(field)
    func name(_ value: Int) -> String { names[value - field.values.lowerBound] }
    if let range = contiguousRange(values) {
      return "\(name(range.lowerBound)) to \(name(range.upperBound))"
    }
    // A range that wraps around the end of the field omits one contiguous run of values in the
    // middle.
    let others = field.values.filter { !values.contains($0) }
    if values.count > 2, let first = others.first, let last = others.last,
      first > field.values.lowerBound, last < field.values.upperBound,
      last - first == others.count - 1
    {
      return "\(name(last + 1)) to \(name(first - 1))"
    }
    // People list the weekend as Saturday first, although Sunday has the lower number.
    if field == .weekday, values == [0, 6] { return "Saturday and Sunday" }
    return joined(values.map(name))
  }

  private func joined(_ items: [String]) -> String {
    guard let last = items.last else { return "" }
    return items.count == 1 ? last : items.dropLast().joined(separator: ", ") + " and " + last
  }
}

extension String {
  /// The string without a leading "on ".
  var withoutLeadingOn: String { hasPrefix("on ") ? String(dropFirst(3)) : self }
}
