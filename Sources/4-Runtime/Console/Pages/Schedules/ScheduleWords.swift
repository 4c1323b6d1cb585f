import Cron
import Messages
import Units

/// Describes cron expressions without asking the node. Actual run times come from the node, which
/// has the time zone data.
enum ScheduleWords {
  static let units: [Messages.Interval.Unit: String] = [
    .second: "s", .minute: "m", .hour: "h", .day: "d", .week: "w", .month: "mo", .year: "y",
  ]

  /// Returns a description such as "at 02:00 every day", or the text itself if it cannot be parsed.
  ///
  /// - Parameter id: the schedule's ID, which determines the value of `H`.
  static func of(cron text: String, id: String = "") -> String {
    if text.hasPrefix("@every") { return (try? Cron.Interval(parsing: text))?.words ?? text }
    let spread = RecordID(text: id)?.rawValue
    if spread == nil, text.uppercased().split(whereSeparator: { !$0.isLetter }).contains("H") {
      return text
    }
    return (try? CronExpression(parsing: text, spread: spread ?? 0))?.words ?? text
  }

  /// Returns the number of runs on a day on which the expression runs at all.
  static func timesPerDay(_ text: String, from now: Instant) -> Int {
    guard let recurrence = try? Recurrence(parsing: text, anchor: .epoch),
      let next = recurrence.next(after: now, in: .utc)
    else { return 1 }
    let eve = Instant(seconds: next.seconds / 86_400 * 86_400 - 1)
    return Int(recurrence.count(after: eve, through: eve + .hours(24), in: .utc))
  }
}

extension Schedule {
  /// The text that the filter field `expression` matches. It is empty for a one-time schedule.
  var expression: String {
    switch timing {
    case .cron(let text): text
    case .interval(let interval):
      "@every \(interval.every)\(ScheduleWords.units[interval.unit] ?? "")"
    case .atTime, nil: ""
    }
  }

  var inWords: String { expression.isEmpty ? "once" : ScheduleWords.of(cron: expression, id: id) }

  /// Returns the description to show above a preview. The node's description of an interval
  /// includes a timestamp, which the listed runs make redundant.
  func words(in preview: PreviewScheduleResponse) -> String {
    expression.hasPrefix("@every") ? inWords : preview.words
  }

  /// The description with its time zone. The zone is omitted if it makes no difference.
  var when: HTML {
    if case .atTime(let time) = timing { return "once, \(HTML.time(time))" }
    let words = inWords
    let isPlainRate = words.hasPrefix("every") && words.split(separator: " ").count <= 3
    let name = zone.isEmpty ? "UTC" : zone
    let suffix: HTML = isPlainRate ? "" : " \(HTML.muted("(\(name))"))"
    return #"<span title="\#(expression)">\#(words)</span>\#(suffix)"#
  }
}
