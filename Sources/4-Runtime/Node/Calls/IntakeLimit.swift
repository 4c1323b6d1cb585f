import GRPC
import Units

/// Limits the new work that a node accepts in one turn of its event loop during an overload.
///
/// A turn reads everything that has arrived. If the loop cannot keep up, each turn is therefore longer
/// than the last, and workers' reports wait in their sockets, where the leader's queue cannot favor them.
struct IntakeLimit {
  /// The average number of calls that a turn accepts while the limit is active.
  static let callsPerTurn = 256
  /// A turn that is long anyway accepts more, or a flood would leave the loop time only for rejections.
  private static let callsPerLongTurn = 1_024

  private var period = OverloadPeriod()
  private var turnStart = Monotonic.zero
  /// The numbers of calls in the last three turns that had any.
  private var offered = (current: 0, last: 0, beforeLast: 0)
  private var credit = 0
  private var slowSince: Monotonic?

  mutating func noteOverload(at now: Monotonic) { period.noteOverload(at: now) }

  /// Slow responses to forwarded calls indicate an overload only if they continue. After a single stall,
  /// they arrive together.
  mutating func noteResponse(isSlow: Bool, at now: Monotonic) {
    slowSince = isSlow ? slowSince ?? now : nil
    if let slowSince, now - slowSince >= .milliseconds(100) { noteOverload(at: now) }
  }

  /// Counts a call, and returns whether to reject it. Rejections are spread evenly over a turn, so
  /// that the connections that are read first have no advantage.
  mutating func rejectsCall(inTurnAt now: Monotonic) -> Bool {
    if now != turnStart { (turnStart, offered) = (now, (0, offered.current, offered.last)) }
    offered.current += 1
    guard period.isActive(at: now) else { return false }
    // One large turn is only a burst.
    let expected = max(Self.callsPerTurn, min(offered.last, offered.beforeLast))
    credit =
      min(credit, expected) + max(Self.callsPerTurn, min(expected / 8, Self.callsPerLongTurn))
    let isRejected = credit < expected
    if !isRejected { credit -= expected }
    period.count(isRejected: isRejected, at: now)
    return isRejected
  }
}
