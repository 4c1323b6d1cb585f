import Units

/// The period that a chart covers, in equal steps. The last step contains the current time.
struct ChartRange {
  /// The values of the query parameter `range`.
  enum Kind: String, CaseIterable {
    case hour, day, month, months

    var isDaily: Bool { self == .month || self == .months }

    var title: String {
      switch self {
      case .hour: "Hour"
      case .day: "Day"
      case .month: "30 days"
      case .months: "60 days"
      }
    }
  }

  private static let monthNames = "Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec".split(
    separator: " ")

  let kind: Kind
  let count: Int
  let stepName: String
  private let step: TimeSpan
  private let first: Instant

  init(_ kind: Kind, now: Instant) {
    self.kind = kind
    switch kind {
    case .hour: (step, count, stepName) = (.minutes(1), 60, "minute")
    case .day: (step, count, stepName) = (.minutes(30), 48, "half hour")
    case .month: (step, count, stepName) = (.hours(24), 30, "day")
    case .months: (step, count, stepName) = (.hours(24), 60, "day")
    }
    let last = now.microseconds / step.microseconds
    first = Instant(microseconds: (last - Int64(count) + 1) * step.microseconds)
  }

  func start(of index: Int) -> Instant { first + step * Int64(index) }

  /// Returns nil for a time before the range. Later times count toward the last step, because the
  /// leader's clock may be ahead.
  func index(of time: Instant?) -> Int? {
    guard let time, time >= first else { return nil }
    return min(count - 1, Int((time - first).microseconds / step.microseconds))
  }

  /// Returns the filter for the executions that ended during a step.
  func term(_ index: Int) -> String {
    FilterText.all([
      FilterText.term("end_time", start(of: index).stamp, ">="),
      FilterText.term("end_time", start(of: index + 1).stamp, "<"),
    ])
  }

  /// `28 Dec` or `09:30 UTC`.
  func name(_ index: Int) -> String {
    let parts = start(of: index).stamp.split(whereSeparator: "-T:".contains)
    guard kind.isDaily else { return "\(parts[3]):\(parts[4]) UTC" }
    return "\(Int(parts[2]) ?? 1) \(ChartRange.monthNames[(Int(parts[1]) ?? 1) - 1])"
  }

  /// Days are counted in UTC, so only times of day follow the page's zone.
  func label(_ index: Int) -> HTML {
    if kind.isDaily { return .text(name(index)) }
    return
      #"<time datetime="\#(start(of: index).stamp)" data-format="clock">\#(name(index))</time>"#
  }
}
