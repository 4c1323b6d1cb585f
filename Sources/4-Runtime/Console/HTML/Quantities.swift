import Messages
import SystemClock
import Units

extension Instant {
  static var now: Instant { WallClock.now }

  /// Parses the format of `stamp`. The seconds and the `Z` may be omitted.
  init?(stamp: String) {
    let text = stamp.hasSuffix("Z") ? stamp.dropLast() : stamp[...]
    let parts =
      text.split(whereSeparator: "-T:.".contains).map { Int64($0.prefix(6)) ?? 0 } + [0, 0]
    guard parts.count >= 7, (1...9_999).contains(parts[0]), (1...12).contains(parts[1]) else {
      return nil
    }
    let date = CivilDate(year: parts[0], month: Int(parts[1]), day: Int(parts[2]))
    let seconds = date.daysSinceEpoch * 86_400 + parts[3] * 3_600 + parts[4] * 60 + parts[5]
    self.init(microseconds: seconds * 1_000_000 + parts[6])
    // A component that was out of range has produced a different time.
    guard [16, 19, 26].contains(text.count), description.hasPrefix(text) else { return nil }
  }

  /// The time in RFC 3339 format, with fractional seconds only if they are not zero.
  var stamp: String {
    microseconds % 1_000_000 == 0 ? description.dropLast(8) + "Z" : description
  }

  /// `2027-03-28 01:30:00 UTC`.
  var utc: String {
    let text = description
    return "\(text.prefix(10)) \(text.dropFirst(11).prefix(8)) UTC"
  }
}

extension TimeSpan {
  private static let units: [(name: String, size: Int64)] = [
    ("d", 86_400_000_000), ("h", 3_600_000_000), ("m", 60_000_000), ("s", 1_000_000),
    ("ms", 1_000), ("us", 1),
  ]

  /// The duration, rounded for display: `12 ms`, `1.5 s`, `14 min`, `3 h 20 min`.
  var brief: String {
    let seconds = max(0, milliseconds) / 1_000
    switch seconds {
    case 0: return microseconds < 1_000 ? "<1 ms" : "\(milliseconds) ms"
    case ..<10: return "\(seconds).\(milliseconds / 100 % 10) s"
    case ..<120: return "\(seconds) s"
    case ..<600 where seconds % 60 > 0: return "\(seconds / 60) min \(seconds % 60) s"
    case ..<3_600: return "\(seconds / 60) min"
    case ..<172_800:
      return "\(seconds / 3_600) h" + (seconds % 3_600 < 60 ? "" : " \(seconds / 60 % 60) min")
    default: return "\(seconds / 86_400) d"
    }
  }

  /// The exact duration, in the format that `init(text:)` parses: `1h30m`.
  var exact: String {
    var (text, rest) = ("", microseconds)
    for unit in TimeSpan.units where rest >= unit.size {
      text += "\(rest / unit.size)\(unit.name)"
      rest %= unit.size
    }
    return text.isEmpty ? "0s" : text
  }
}

extension BinaryInteger {
  /// `12,345`.
  var grouped: String {
    var digits = Array(String(self))
    for index in stride(from: digits.count - 3, to: self < 0 ? 1 : 0, by: -3) {
      digits.insert(",", at: index)
    }
    return String(digits)
  }

  /// `1 job`, `12 jobs`.
  func of(_ noun: String) -> String { "\(grouped) \(noun)\(self == 1 ? "" : "s")" }
}

extension HTML {
  /// Renders a time in UTC. `time.js` converts it to `zone` or to the page's zone, without seconds.
  static func time(_ time: Instant?, zone: String = "") -> HTML {
    self.time(time, attributes: zone.isEmpty ? "" : #" data-zone="\#(zone)""#)
  }

  /// Renders a time with seconds.
  static func exactTime(_ time: Instant?) -> HTML {
    self.time(time, attributes: #" data-format="exact""#)
  }

  private static func time(_ time: Instant?, attributes: HTML) -> HTML {
    guard let time else { return "" }
    let stamp = String(time.description.dropLast(4)) + "Z"
    return #"<time datetime="\#(stamp)"\#(attributes)>\#(time.utc)</time>"#
  }

  /// Renders the next scheduled time, with a badge if that run will be skipped.
  static func nextRun(_ due: Instant?, isSkipped: Bool) -> HTML {
    isSkipped ? "\(time(due)) \(Badge.html("SKIPPED", .warning))" : time(due)
  }

  /// Returns nothing for zero, so that a list of facts omits the entry.
  static func nonzero(_ number: some BinaryInteger) -> HTML {
    text(number == 0 ? "" : number.grouped)
  }

  /// Joins the first names with commas, and counts the rest.
  static func list(_ names: [String], maximum: Int = 200, as html: (String) -> HTML) -> HTML {
    let rest: HTML = names.count > maximum ? " and \((names.count - maximum).grouped) more" : ""
    return HTML(names.prefix(maximum).map(html), separator: ", ") + rest
  }

  static func duration(_ duration: TimeSpan?) -> HTML { text(duration?.brief ?? "") }

  /// Renders a count as a link to the counted records. Zero is muted and has no link.
  static func count(_ count: some BinaryInteger, _ target: Link) -> HTML {
    count == 0 ? muted("0") : link(count.grouped, target)
  }

  /// Renders the last characters of an ID, because that is where IDs differ.
  static func id(_ id: String, _ target: Link) -> HTML {
    id.isEmpty
      ? "" : #"<a class="id" href="\#(target)" title="\#(id)">…\#(String(id.suffix(7)))</a>"#
  }

  static func execution(_ id: String) -> HTML { self.id(id, .execution(id)) }

  /// Renders a job's name as a link to the job. In tables, only an execution's ID opens the execution.
  /// The job of a one-off command has no page.
  static func job(_ name: String) -> HTML {
    OneOffJob.isName(name) ? "One-off command" : link(name, .job(name))
  }
}
