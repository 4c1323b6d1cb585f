import Units

/// A cron expression, which matches a set of wall times.
///
/// An expression has five fields (minute, hour, day of month, month, day of week), or six with
/// seconds first, or it is a shorthand such as `@hourly`. The grammar and the rule for matching
/// days follow Vixie cron, extended with Quartz's `?`, `L`, `W` and `#` and Jenkins's `H`.
/// `CronExpression+Due.swift` handles clock changes.
public struct CronExpression: Hashable, Sendable, CustomStringConvertible {
  /// The maximum length of an expression, in characters.
  public static let maxText = 512

  /// The expression as it was written.
  public let text: String
  /// Whether the expression has a seconds field.
  public let hasSeconds: Bool
  /// Whether the minute or the hour field begins with `*`. Such an expression keeps firing at
  /// regular intervals of real time when the clocks change. Any other expression is treated as a
  /// list of wall times.
  public let keepsCadence: Bool

  /// The terms of each field.
  let terms: [[CronTerm]]
  /// For each field, a bit set of the values that its plain terms match.
  let sets: [UInt64]
  /// Whether the day-of-month field (and, below, the day-of-week field) begins with `*` or is `?`.
  /// As in Vixie cron, a day must match both fields if either is unrestricted. Otherwise it only
  /// has to match one of them.
  let dayIsUnrestricted: Bool
  let weekdayIsUnrestricted: Bool

  public var description: String { text }

  /// Parses an expression.
  ///
  /// `spread` determines the value of `H`. It is a hash of the schedule's owner, so a thousand
  /// schedules with `H * * * *` are spread over the hour, while each one always fires in the same
  /// minute.
  public init(
    parsing text: String, spread: UInt64 = 0
  ) throws(CronError) {
    let parser = CronParser(
      text: text, spread: spread, suggests: true)
    self = try parser.expression()
  }

  init(text: String, terms: [[CronTerm]], hasSeconds: Bool) {
    precondition(
      terms.count == CronField.allCases.count, "there must be one list of terms for each field")
    self.text = text
    self.hasSeconds = hasSeconds
    self.terms = terms
    self.sets = CronField.allCases.map { field in
      terms[field.rawValue].reduce(0) { $0 | CronExpression.bits(of: $1, in: field) }
    }
    func isUnrestricted(_ field: CronField) -> Bool {
      switch terms[field.rawValue].first {
      case .every, .unspecified: true
      default: false
      }
    }
    self.keepsCadence = isUnrestricted(.minute) || isUnrestricted(.hour)
    self.dayIsUnrestricted = isUnrestricted(.day)
    self.weekdayIsUnrestricted = isUnrestricted(.weekday)
  }

  func set(_ field: CronField) -> UInt64 { sets[field.rawValue] }

  private static func bits(of term: CronTerm, in field: CronField) -> UInt64 {
    let values = field.values
    func stride(_ from: Int, _ through: Int, _ step: Int) -> UInt64 {
      var bits: UInt64 = 0
      for value in Swift.stride(from: from, through: through, by: step) {
        // A range of weekdays may end in 7.
        bits |= 1 << UInt64(value > values.upperBound ? values.lowerBound : value)
      }
      return bits
    }
    switch term {
    case .every(let step): return stride(values.lowerBound, values.upperBound, step)
    case .unspecified: return stride(values.lowerBound, values.upperBound, 1)
    case .range(let from, let through, let step): return stride(from, through, step)
    case .lastDay, .lastWorkday, .nearestWorkday, .lastOfMonth, .nth: return 0
    }
  }

  // MARK: Days

  /// Whether the expression fires on `date`.
  func matches(_ date: CivilDate) -> Bool {
    guard set(.month) & (1 << UInt64(date.month)) != 0 else { return false }
    let byDay = matchesDay(date)
    let byWeekday = matchesWeekday(date)
    return dayIsUnrestricted || weekdayIsUnrestricted ? byDay && byWeekday : byDay || byWeekday
  }

  private func matchesDay(_ date: CivilDate) -> Bool {
    if set(.day) & (1 << UInt64(date.day)) != 0 { return true }
    return terms[CronField.day.rawValue].contains { term in
      switch term {
      case .lastDay(let before): date.day == date.daysInMonth - before
      case .lastWorkday: date.day == date.nearestWorkday(to: date.daysInMonth)
      case .nearestWorkday(let day):
        day <= date.daysInMonth && date.day == date.nearestWorkday(to: day)
      case .every, .unspecified, .range, .lastOfMonth, .nth: false
      }
    }
  }

  private func matchesWeekday(_ date: CivilDate) -> Bool {
    let weekday = date.weekday
    if set(.weekday) & (1 << UInt64(weekday)) != 0 { return true }
    return terms[CronField.weekday.rawValue].contains { term in
      switch term {
      case .lastOfMonth(let wanted): weekday == wanted && date.day > date.daysInMonth - 7
      case .nth(let wanted, let number): weekday == wanted && (date.day + 6) / 7 == number
      case .every, .unspecified, .range, .lastDay, .lastWorkday, .nearestWorkday: false
      }
    }
  }
}

extension CivilDate {
  /// The number of days in this date's month, from 28 to 31.
  var daysInMonth: Int {
    switch month {
    case 2: (year % 4 == 0 && year % 100 != 0) || year % 400 == 0 ? 29 : 28
    case 4, 6, 9, 11: 30
    default: 31
    }
  }

  /// Returns the workday (Monday to Friday) in this month that is nearest to `day`.
  func nearestWorkday(to day: Int) -> Int {
    let last = daysInMonth
    switch CivilDate(year: year, month: month, day: day).weekday {
    case 6: return day > 1 ? day - 1 : day + 2
    case 0: return day < last ? day + 1 : day - 2
    default: return day
    }
  }
}
