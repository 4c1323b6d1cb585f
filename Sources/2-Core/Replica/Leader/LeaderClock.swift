import Raft
import Units

/// The cluster's time as the leader determines it. The *confirmed time* is the latest time that the
/// clocks of a majority of all voters have reached. The leader uses its own clock if that is close
/// to the confirmed time, and otherwise the confirmed time.
struct LeaderClock: Sendable {
  /// How long a new leader waits for missing clocks that could change the confirmed time.
  static var settlingTime: TimeSpan { .milliseconds(500) }

  private struct Sample: Sendable {
    var node: NodeID
    var clock: Instant
    /// Nil if the voter's release does not report its system clock.
    var system: Instant?
    var taken: Monotonic
    /// The length of the period within which the voter read its clock.
    var uncertainty: TimeSpan
  }

  private var samples: [Sample] = []
  /// The time since which this node's clock has been continuously wrong.
  private(set) var offSince: Monotonic?
  /// A forward jump that a majority of the system clocks has made, but that their guards still
  /// ignore. `end` is the time that those clocks showed when this leader noticed the jump.
  private(set) var jump: (size: TimeSpan, end: Instant)?
  /// Used only by an injected bug (`ReplicaMutations.ignoresMissingClocks`).
  var ignoresMissing = false

  /// Records a voter's clock. It was read between `sentAt` and `now`, and is assumed to have been
  /// read halfway between them.
  mutating func record(_ response: HeartbeatResponse, of node: NodeID, now: Monotonic) {
    let roundTrip = max(.zero, now - response.sentAt)
    let delay = TimeSpan(microseconds: roundTrip.microseconds / 2)
    let sample = Sample(
      node: node, clock: response.clock + delay,
      system: response.systemClock == .epoch ? nil : response.systemClock + delay, taken: now,
      uncertainty: max(roundTrip, response.sentAt - now))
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
    /// This node's clock minus the confirmed time.
    var offset: TimeSpan
    /// Whether this node's clock can be trusted.
    var isRight: Bool
  }

  /// Compares the clocks. Returns nil unless there are recent samples from a majority of the
  /// voters, including this node.
  ///
  /// - Parameter isSettling: Whether to return nil as well if the missing clocks could matter.
  mutating func read(
    own: (node: NodeID, clock: Instant, system: Instant), configuration: Configuration,
    now: Monotonic, isSettling: Bool, tolerance: TimeSpan, age: TimeSpan
  ) -> Reading? {
    let maxSpread = isSettling ? tolerance : nil
    let confirmed = confirmedTime(configuration, maxSpread) {
      $0 == own.node ? own.clock : time(of: $0, now: now, age: age)
    }
    guard let confirmed else { return nil }
    var unguarded = confirmed
    if own.system > own.clock || samples.contains(where: { $0.system ?? .epoch > $0.clock }) {
      // A voter that does not report its system clock cannot refute this node's jump.
      let system = confirmedTime(configuration, maxSpread) { voter in
        if voter == own.node { return own.system }
        return sample(of: voter, now: now, age: age).map {
          ($0.system ?? $0.clock + (own.system - own.clock)) + (now - $0.taken)
        }
      }
      guard let system else { return nil }
      unguarded = system
    }
    let size = unguarded - confirmed
    if size <= tolerance {
      jump = nil
    } else if jump.map({ max(size, $0.size) - min(size, $0.size) > ClockGuard.maxJump }) ?? true {
      jump = (size, unguarded)
    }
    let offset = own.clock - confirmed
    let isRight = offset <= tolerance && TimeSpan.zero - offset <= tolerance
    offSince = isRight ? nil : offSince ?? now
    return Reading(time: isRight ? own.clock : confirmed, offset: offset, isRight: isRight)
  }

  /// Returns the latest time that a majority of the voters has reached, and of the outgoing voters
  /// too. A missing clock counts as the earliest one, so a minority can never advance the time.
  ///
  /// - Parameter maxSpread: Returns nil if the missing clocks could add more than this.
  private func confirmedTime(
    _ configuration: Configuration, _ maxSpread: TimeSpan?, clock: (NodeID) -> Instant?
  ) -> Instant? {
    func confirmed(by voters: [Member]) -> Instant? {
      var clocks: [Instant] = []
      clocks.reserveCapacity(voters.count)
      for voter in voters { if let time = clock(voter.id) { clocks.append(time) } }
      let majority = voters.count / 2 + 1
      guard clocks.count >= majority else { return nil }
      clocks.sort()
      if ignoresMissing { return clocks[(clocks.count - 1) / 2] }
      let (earliest, latest) = (clocks[clocks.count - majority], clocks[voters.count - majority])
      if let maxSpread, latest - earliest > maxSpread { return nil }
      return earliest
    }
    guard let time = confirmed(by: configuration.voters) else { return nil }
    return configuration.isJoint
      ? confirmed(by: configuration.outgoing).map { min($0, time) } : time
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
    sample(of: voter, now: now, age: age).map { $0.clock + (now - $0.taken) }
  }

  private func sample(of voter: NodeID, now: Monotonic, age: TimeSpan) -> Sample? {
    samples.first { $0.node == voter && now < $0.taken + age }
  }
}
