/// A field of a cron expression. The cases are in the order in which the fields are written.
public enum CronField: Int, CaseIterable, Hashable, Sendable {
  case second, minute, hour, day, month, weekday

  /// The field's name in error messages.
  public var name: String {
    switch self {
    case .second: "second"
    case .minute: "minute"
    case .hour: "hour"
    case .day: "day of month"
    case .month: "month"
    case .weekday: "day of week"
    }
  }

  /// The numbers that the field accepts. Both 0 and 7 mean Sunday.
  public var range: ClosedRange<Int> {
    switch self {
    case .second, .minute: 0...59
    case .hour: 0...23
    case .day: 1...31
    case .month: 1...12
    case .weekday: 0...7
    }
  }

  /// The distinct values of the field. This equals `range`, except that Sunday appears only once.
  var values: ClosedRange<Int> { self == .weekday ? 0...6 : range }

  /// The names of the field's values, in ascending order of value. The parser ignores case.
  var shortNames: [String] {
    switch self {
    case .month:
      ["JAN", "FEB", "MAR", "APR", "MAY", "JUN", "JUL", "AUG", "SEP", "OCT", "NOV", "DEC"]
    case .weekday: ["SUN", "MON", "TUE", "WED", "THU", "FRI", "SAT"]
    default: []
    }
  }

  /// A summary of what the field accepts, for hints.
  var allowed: String {
    switch self {
    case .second, .minute, .hour:
      "\(rangeText), lists (1,2), ranges (1-5) and steps (*/5)"
    case .day: "\(rangeText), lists, ranges, steps, and the forms ?, L, L-3, LW and 15W"
    case .month: "\(rangeText) or JAN–DEC, lists, ranges and steps"
    case .weekday:
      """
      \(rangeText) (0 and 7 are Sunday) or SUN–SAT, lists, ranges, steps, and the forms ?, 5L \
      and 1#2
      """
    }
  }

  var rangeText: String { "\(range.lowerBound)–\(range.upperBound)" }
}

/// One item of a field's comma-separated list.
enum CronTerm: Hashable, Sendable {
  /// `*`, or `*/n` if the step is greater than 1.
  case every(step: Int)
  /// `?`, which only the two day fields accept.
  case unspecified
  /// `5`, `1-5` or `1-30/2`. Both ends are values of the field, and `through` is at least `from`.
  case range(from: Int, through: Int, step: Int)
  /// `L` or `L-n`: the last day of the month, or n days before it.
  case lastDay(before: Int)
  /// `LW`: the last workday (Monday to Friday) of the month.
  case lastWorkday
  /// `15W`: the workday (Monday to Friday) in the same month that is nearest to the given day.
  case nearestWorkday(Int)
  /// `5L`: the last Friday of the month.
  case lastOfMonth(weekday: Int)
  /// `1#2`: the second Monday of the month.
  case nth(weekday: Int, Int)
}
