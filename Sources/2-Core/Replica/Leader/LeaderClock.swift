import Units

/// The cluster's time as the leader determines it. This is the leader's own clock if that is close
/// to the lower median of the voters' clocks, and otherwise that median.
struct LeaderClock: Sendable {
  private struct Sample: Sendable {
    var node: NodeID
    var clock: Instant
    var taken: Monotonic
    /// The length of the period within which the voter read its clock.
    var uncertainty: TimeSpan
  }

  private var samples: [Sample] = []
  /// The time since which this node's clock has been continuously wrong.
  private(set) var offSince: Monotonic?

  init() {}

  /// Records a voter's clock. It was read between `sentAt` and `now`, and is assumed to have been
  /// read halfway between them.
  mutating func record(_ clock: Instant, of node: NodeID, sentAt: Monotonic, now: Monotonic) {
    let roundTrip = max(.zero, now - sentAt)
    let sample = Sample(
      node: node, clock: clock + TimeSpan(microseconds: roundTrip.microseconds / 2), taken: now,
      uncertainty: max(roundTrip, sentAt - now))
    if let index = samples.firstIndex(where: { $0.node == node }) {
      samples[index] = sample
    } else {
      samples.append(sample)
    }
  }

  /// All inputs of a turn get the time at which it began, so the samples and comparisons of a long turn
  /// may be off by its duration.
  mutating func stalled(for duration: TimeSpan, tolerance: TimeSpan) {
    for index in samples.indices {
      samples[index].uncertainty = max(samples[index].uncertainty, duration * 2)
    }
    if duration > tolerance { offSince = nil }
  }

  /// Whether the voter's sample is off by at most half the tolerance. A busy voter responds late, which
  /// makes its clock seem to differ from this node's.
  func hasPreciseSample(of voter: NodeID, tolerance: TimeSpan) -> Bool {
    samples.contains { $0.node == voter && $0.uncertainty <= tolerance }
  }

  /// The result of comparing the clocks.
  struct Reading: Hashable, Sendable {
    /// The time to stamp entries with.
    var time: Instant
    /// This node's clock minus the median.
    var offset: TimeSpan
    /// Whether this node's clock can be trusted.
    var isRight: Bool
  }

  /// Compares the clocks. Returns nil unless there are recent samples from a majority of the
  /// voters, including this node.
  mutating func read(
    own: NodeID, clock: Instant, voters: [NodeID], now: Monotonic, tolerance: TimeSpan,
    age: TimeSpan
  ) -> Reading? {
    var clocks: [Instant] = []
    clocks.reserveCapacity(voters.count)
    for voter in voters {
      if voter == own {
        clocks.append(clock)
      } else if let clock = time(of: voter, now: now, age: age) {
        clocks.append(clock)
      }
    }
    guard clocks.count > voters.count / 2 else { return nil }
    clocks.sort()
    let median = clocks[(clocks.count - 1) / 2]
    let offset = clock - median
    let isRight = offset <= tolerance && TimeSpan.zero - offset <= tolerance
    if isRight {
      offSince = nil
    } else if offSince == nil {
      offSince = now
    }
    return Reading(time: isRight ? clock : median, offset: offset, isRight: isRight)
  }

  /// Returns the absolute difference between a voter's clock and `time`, or nil if there is no
  /// recent sample.
  func distance(
    of voter: NodeID, from time: Instant, now: Monotonic, age: TimeSpan
  ) -> TimeSpan? {
    self.time(of: voter, now: now, age: age).map { max($0, time) - min($0, time) }
  }

  /// Estimates the voter's clock at `now`. Returns nil if there is no recent sample.
  func time(of voter: NodeID, now: Monotonic, age: TimeSpan) -> Instant? {
    guard let sample = samples.first(where: { $0.node == voter }), now < sample.taken + age else {
      return nil
    }
    return sample.clock + (now - sample.taken)
  }
}
