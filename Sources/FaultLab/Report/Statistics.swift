internal import Checkers
internal import Units

/// What a run measured.
public struct Statistics: Hashable, Sendable {
  public var tries = 0
  public var operations = 0
  public var acknowledged = 0
  /// Of each try, the longest time in which no write was acknowledged, in milliseconds.
  public var gaps: [Double] = []
  /// When each of them began, in milliseconds from the try's first fault.
  public var gapStarts: [Double] = []
  public var clientErrors = 0
  /// Acknowledged executions that are missing. This figure and those after it are nil if the
  /// cluster could not be read at the end, because then nothing is known.
  public var lost: Int?
  /// Executions that are there more than once, and due times that fired more than once.
  public var doubled: Int?
  /// Leases that the load's workers held, and how many of them were lost before the worker's
  /// report; nil also if none was held.
  public var leases = 0
  public var leasesLost: Int?
  /// From a due time until a worker got its execution; without workers, until the timestamp of the
  /// log entry that decided it.
  public var lateP99: Double?
  public var lateMax: Double?
  /// Always until that timestamp.
  public var decidedLateP99: Double?
  /// Nil also if the load has no schedule.
  public var missed: Int?
  public var due: Int?
  /// From a try's first fault to the last change of its leader; nil where nobody led at its end.
  public var leaderMax: Double?
  /// Nil where no leader was ever seen.
  public var leaderChanges: Int?
  public var slowest: Double = 0
  public var latencyP50: Double?
  public var latencyP99: Double?

  /// Nil where there is nothing to measure.
  public func value(_ statistic: Scenario.Statistic) -> Double? {
    switch statistic {
    case .gapP50: Statistics.percentile(gaps, 50)
    case .gapP99: Statistics.percentile(gaps, 99)
    case .gapMax: gaps.max()
    case .errors: Double(clientErrors)
    case .lost: lost.map(Double.init)
    case .doubled: doubled.map(Double.init)
    case .leasesLost: leasesLost.map(Double.init)
    case .lateP99: lateP99
    case .missed: missed.map(Double.init)
    case .leaderMax: leaderMax
    case .leaderChanges: leaderChanges.map(Double.init)
    case .slowest: slowest
    }
  }

  /// By nearest rank.
  static func percentile(_ values: [Double], _ percent: Int) -> Double? {
    guard !values.isEmpty else { return nil }
    let sorted = values.sorted()
    let rank = (sorted.count * percent + 99) / 100
    return sorted[max(0, min(sorted.count, rank) - 1)]
  }
}

/// Gaps between acknowledged writes.
enum Gaps {
  struct Gap: Hashable, Sendable {
    var began: Monotonic
    var span: TimeSpan
  }

  /// The longest gap between two acknowledgements in a span of time. A gap that reaches beyond the
  /// try is cut off at its ends, so that each try counts only its own part.
  ///
  /// - Parameters:
  ///   - first: the fault. A gap counts from the acknowledgement before it, but not from before
  ///     `start`.
  ///   - start: of the try.
  ///   - times: of acknowledgements, rising. Of those before `first` only the last matters.
  /// - Returns: nil where nothing was written.
  static func longest(
    from first: Monotonic, since start: Monotonic, to last: Monotonic,
    _ times: some Sequence<Monotonic>
  ) -> Gap? {
    var before: Monotonic?
    var longest = Gap(began: first, span: .zero)
    func measure(until time: Monotonic) {
      let began = before.map { max($0, start) } ?? first
      if time - began > longest.span { longest = Gap(began: began, span: time - began) }
    }
    for time in times {
      guard time < last else { break }
      if time > first { measure(until: time) }
      before = time
    }
    guard before != nil else { return nil }
    measure(until: last)
    return longest
  }
}
