public import Units

/// The rule that determines when a schedule fires. The scheduler treats all three kinds alike.
public enum Recurrence: Hashable, Sendable {
  case cron(CronExpression)
  /// The anchor is the first scheduled time.
  case interval(Interval, anchor: Instant)
  case once(Instant)

  /// Parses a cron expression, or an interval such as `@every 90m`.
  public init(parsing text: String, spread: UInt64 = 0, anchor: Instant) throws(CronError) {
    if text.hasPrefix("@every") {
      self = .interval(try Interval(parsing: text), anchor: anchor)
    } else {
      self = .cron(try CronExpression(parsing: text, spread: spread))
    }
  }

  /// Parses the expression of a new or changed schedule. Rejects ambiguous text, which
  /// `init(parsing:)` must still accept because stored schedules may contain it.
  public init(checking text: String, anchor: Instant) throws(CronError) {
    if text.hasPrefix("@every") {
      self = .interval(try Interval(checking: text), anchor: anchor)
    } else {
      let expression = try CronExpression(parsing: text)
      if let error = expression.ambiguousDays { throw error }
      self = .cron(expression)
    }
  }

  /// Returns the first scheduled time after `instant`, or nil if there is none. A cron expression
  /// is searched for 400 years.
  public func next(after instant: Instant, in zone: Zone) -> Instant? {
    switch self {
    case .cron(let expression): expression.next(after: instant, in: zone)
    case .interval(let interval, let anchor):
      interval.next(after: instant, anchor: anchor, in: zone)
    case .once(let due): instant < due ? due : nil
    }
  }

  /// Returns the last scheduled time before `instant`, or nil if there is none.
  public func previous(before instant: Instant, in zone: Zone) -> Instant? {
    switch self {
    case .cron(let expression): expression.previous(before: instant, in: zone)
    case .interval(let interval, let anchor):
      interval.previous(before: instant, anchor: anchor, in: zone)
    case .once(let due): due < instant ? due : nil
    }
  }

  /// Returns the number of scheduled times after `lower`, up to and including `upper`, without
  /// enumerating them.
  public func count(after lower: Instant, through upper: Instant, in zone: Zone) -> Int64 {
    switch self {
    case .cron(let expression): expression.count(after: lower, through: upper, in: zone)
    case .interval(let interval, let anchor):
      interval.count(after: lower, through: upper, anchor: anchor, in: zone)
    case .once(let due): lower < due && due <= upper ? 1 : 0
    }
  }

  /// The rule in plain English, such as "at 02:30 every day".
  public var words: String {
    switch self {
    case .cron(let expression): expression.words
    case .interval(let interval, let anchor): "\(interval.words) from \(anchor)"
    case .once(let due): "once at \(due)"
    }
  }

  /// Returns up to `count` scheduled times after `instant`, each with its wall time.
  public func preview(after instant: Instant, count: Int, in zone: Zone) -> [PreviewEntry] {
    var entries: [PreviewEntry] = []
    var last = instant
    while entries.count < count, let due = next(after: last, in: zone) {
      entries.append(PreviewEntry(due: due, after: last, of: self, in: zone))
      last = due
    }
    return entries
  }
}
