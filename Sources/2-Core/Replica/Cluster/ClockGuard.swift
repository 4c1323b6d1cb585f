public import Units

/// A disagreement between the cluster's time and one node's system clock.
public enum ClockProblem: Hashable, Sendable {
  /// The system clock has jumped by this much, and the node does not follow it yet.
  case jumped(TimeSpan)
  /// The last entry's timestamp is this far ahead of the node's time.
  case clusterAhead(TimeSpan)
}

/// Derives a node's time from its system clock, but ignores a large jump until it has lasted for
/// `holdTime`. Meanwhile the time advances with the monotonic clock (decision 0062).
struct ClockGuard: Sendable {
  static var maxJump: TimeSpan { .seconds(30) }
  static var holdTime: TimeSpan { .minutes(11) }

  /// The node's time minus the monotonic time. Nil if the next reading is trusted.
  private var base: Instant?
  /// The jump that is being ignored, and the last entry's timestamp at the previous reading.
  private var held: (jump: TimeSpan, since: Monotonic, stamp: Instant)?

  /// Returns the node's time, without changing the guard.
  func time(_ system: Instant, now: Monotonic) -> Instant {
    guard let expected = base.map({ $0 + (now - .zero) }) else { return system }
    return ClockGuard.isWithin(ClockGuard.maxJump, system - expected) ? system : expected
  }

  /// Follows the system clock if it can be trusted.
  ///
  /// - Parameter stamp: The timestamp of the last applied entry.
  mutating func observe(_ system: Instant, now: Monotonic, stamp: Instant) {
    let own = time(system, now: now)
    if own != system {
      let jump = system - own
      let earlier = held.flatMap {
        ClockGuard.isWithin(ClockGuard.maxJump, $0.jump - jump) ? $0 : nil
      }
      let since = earlier?.since ?? now
      // The log shows that the jump is a correction, for example after a start with a wrong clock.
      let wasBehind = jump > .zero && stamp - own > ClockGuard.maxJump
      let agreesWithNewEntry =
        stamp != earlier?.stamp ?? stamp && ClockGuard.isWithin(.seconds(5), system - stamp)
      held = (jump, since, stamp)
      guard wasBehind || agreesWithNewEntry || now - since >= ClockGuard.holdTime else { return }
    }
    (base, held) = (system - (now - .zero), nil)
  }

  private static func isWithin(_ limit: TimeSpan, _ difference: TimeSpan) -> Bool {
    difference.microseconds.magnitude <= limit.microseconds.magnitude
  }
}
