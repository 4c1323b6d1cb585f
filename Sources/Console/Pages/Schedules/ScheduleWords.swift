import Cron
import Messages
import Units

/// What an expression says by itself. Due times come from the node, which has the zones.
enum ScheduleWords {
  static let units: [Messages.Interval.Unit: String] = [
    .second: "s", .minute: "m", .hour: "h", .day: "d", .week: "w", .month: "mo", .year: "y",
  ]

  /// "at 02:00 every day"; the text itself if it cannot be read.
  ///
  /// - Parameter id: of the schedule, which decides what `H` stands for.
  static func of(cron text: String, id: String = "") -> String {
    if text.hasPrefix("@every") { return (try? Cron.Interval(parsing: text))?.words ?? text }
    let spread = RecordID(text: id)?.rawValue
    if spread == nil, text.uppercased().split(whereSeparator: { !$0.isLetter }).contains("H") {
      return text
    }
    return (try? CronExpression(parsing: text, spread: spread ?? 0))?.words ?? text
  }

  /// How often it is due on a day on which it is due at all.
  static func timesPerDay(_ text: String, from now: Instant) -> Int {
    guard let recurrence = try? Recurrence(parsing: text, anchor: .epoch),
      let next = recurrence.next(after: now, in: .utc)
    else { return 1 }
    let eve = Instant(seconds: next.seconds / 86_400 * 86_400 - 1)
    return Int(recurrence.count(after: eve, through: eve + .hours(24), in: .utc))
  }
}

extension Schedule {
  /// As the filter `expression` compares it; empty for a single time.
  var expression: String {
    switch timing {
    case .cron(let text): text
    case .interval(let interval):
      "@every \(interval.every)\(ScheduleWords.units[interval.unit] ?? "")"
    case .atTime, nil: ""
    }
  }

  var inWords: String { expression.isEmpty ? "once" : ScheduleWords.of(cron: expression, id: id) }

  /// The node's words for an interval have a timestamp, which the due times beside them make needless.
  func words(in preview: PreviewScheduleResponse) -> String {
    expression.hasPrefix("@every") ? inWords : preview.words
  }

  /// With its zone, unless the words hold in any zone.
  var when: HTML {
    if case .atTime(let time) = timing { return "once, \(HTML.time(time))" }
    let words = inWords
    let isPlainRate = words.hasPrefix("every") && words.split(separator: " ").count <= 3
    let place: HTML = isPlainRate ? "" : " \(HTML.muted(.text(zone.isEmpty ? "UTC" : zone)))"
    return #"<span title="\#(expression)">\#(words)</span>\#(place)"#
  }
}
