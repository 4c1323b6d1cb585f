package import Units

/// Determines for how long a server limits new work after a sign of overload.
///
/// A limit that works removes those signs, so it continues for as long as it rejects a substantial share
/// of the calls. If any rejection prolonged it, many concurrent clients would keep it active for ever,
/// even though the server could serve them all.
package struct OverloadPeriod: Sendable {
  private static let duration = TimeSpan.seconds(3)

  private var end = Monotonic.zero
  private var calls = (since: Monotonic.zero, all: 0, rejected: 0)

  package init() {}

  package func isActive(at now: Monotonic) -> Bool { now < end }

  package mutating func noteOverload(at now: Monotonic) {
    (end, calls) = (now + Self.duration, (now, 0, 0))
  }

  /// Counts a call that arrived while the limit was active.
  package mutating func count(isRejected: Bool, at now: Monotonic) {
    calls.all += 1
    if isRejected { calls.rejected += 1 }
    if now - calls.since >= .seconds(1), calls.rejected * 8 >= calls.all { noteOverload(at: now) }
  }
}
