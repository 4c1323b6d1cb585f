internal import Checkers
internal import Units

/// The measurements of a run.
public struct Statistics: Hashable, Sendable {
  public var tries = 0
  public var operations = 0
  public var acknowledged = 0
  /// For each try, the longest time in which no write was acknowledged, in milliseconds.
  public var gaps: [Double] = []
  /// When each gap began, in milliseconds after the try's first fault.
  public var gapStarts: [Double] = []
  /// The longest time in any try for which one scheduled command did not start, in milliseconds.
  public var startGap: Double?
  public var clientErrors = 0
  /// The number of acknowledged executions that are missing. This statistic and the following ones
  /// are nil if the cluster could not be read at the end.
  public var lost: Int?
  /// The number of executions that exist more than once, plus scheduled times that fired more than
  /// once.
  public var doubled: Int?
  /// The number of leases that the load's workers held. `leasesLost` counts those that were lost
  /// before the worker's report, and is also nil if no lease was held.
  public var leases = 0
  public var leasesLost: Int?
  /// The time from a scheduled time until a worker received its execution. Without workers, it is
  /// measured until the timestamp of the log entry that decided the run.
  public var lateP99: Double?
  public var lateMax: Double?
  /// The time from a scheduled time until the timestamp of the log entry that decided the run.
  public var decidedLateP99: Double?
  /// The number of missed runs. Also nil if the load has no schedule.
  public var missed: Int?
  public var due: Int?
  /// The longest time from a try's first fault to its last leader change. Nil if a try ended
  /// without a leader.
  public var leaderMax: Double?
  /// The number of unexpected leader changes. Nil if no leader was ever seen.
  public var leaderChanges: Int?
  public var slowest: Double = 0
  public var latencyP50: Double?
  public var latencyP99: Double?

  /// Returns the value of a statistic, or nil if there was nothing to measure.
  public func value(_ statistic: Scenario.Statistic) -> Double? {
    switch statistic {
    case .gapP50: Statistics.percentile(gaps, 50)
    case .gapP99: Statistics.percentile(gaps, 99)
    case .gapMax: gaps.max()
    case .startGap: startGap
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

  /// Returns a percentile, using the nearest-rank method.
  static func percentile(_ values: [Double], _ percent: Int) -> Double? {
    guard !values.isEmpty else { return nil }
    let sorted = values.sorted()
    let rank = (sorted.count * percent + 99) / 100
    return sorted[max(0, min(sorted.count, rank) - 1)]
  }
}

/// Finds gaps between acknowledged writes.
enum Gaps {
  struct Gap: Hashable, Sendable {
    var began: Monotonic
    var duration: TimeSpan
  }

  /// Returns the longest gap between two acknowledgements in a period. A gap that extends beyond
  /// the try is clipped at the try's ends, so that each try counts only its own part.
  ///
  /// - Parameters:
  ///   - first: the time of the fault. A gap counts from the preceding acknowledgement, but not
  ///     from before `start`.
  ///   - start: the start of the try.
  ///   - times: the times of the acknowledgements, in ascending order. Of those before `first`,
  ///     only the last matters.
  /// - Returns: nil if nothing was written.
  static func longest(
    from first: Monotonic, since start: Monotonic, to last: Monotonic,
    _ times: some Sequence<Monotonic>
  ) -> Gap? {
    var before: Monotonic?
    var longest = Gap(began: first, duration: .zero)
    func measure(until time: Monotonic) {
      let began = before.map { max($0, start) } ?? first
      if time - began > longest.duration { longest = Gap(began: began, duration: time - began) }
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
