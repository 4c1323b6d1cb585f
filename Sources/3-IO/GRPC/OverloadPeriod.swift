package import Units

/// Determines for how long a server limits new work after a sign of overload.
///
/// Rejecting calls hides the symptoms of an overload, so the limit stays active while it rejects at least
/// one call in eight. If every rejection prolonged it, many concurrent clients would keep it active for
/// ever, even though the server could serve them all.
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
