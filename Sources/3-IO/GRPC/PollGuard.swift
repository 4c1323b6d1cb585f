import Units

/// Makes sure that an event loop polls its sockets while tasks keep arriving.
///
/// NIO's loop runs every task that is due, including those submitted meanwhile, before it polls
/// again (`SelectableEventLoop.runOneLoopTick`). When the disk threads report something during
/// every turn, a leader would never read its followers' responses, although no single turn is long.
struct PollGuard {
  /// The maximum time without a poll, which is well below a heartbeat interval.
  static let interval = TimeSpan.milliseconds(20)
  static let minDelay = TimeSpan.microseconds(100)
  static let maxDelay = TimeSpan.microseconds(3_200)

  /// Requires a poll before the next turn ends, however recent the last one is.
  var requiresPoll = false
  /// The number of the last poll, and when the first turn after it began.
  private var lastPoll: UInt64 = 0
  private var since = Monotonic.zero
  private var nextDelay = PollGuard.minDelay

  /// Returns how long to delay the end of a turn so that the loop runs out of tasks and polls, or
  /// nil if the turn may end.
  ///
  /// - Parameter polls: the number of polls so far, or nil if they are not counted.
  /// - Parameter began: when the turn began.
  mutating func delay(polls: UInt64?, began: Monotonic, now: () -> Monotonic) -> TimeSpan? {
    guard let polls else {
      defer { requiresPoll = false }
      return requiresPoll ? PollGuard.minDelay * 2 : nil
    }
    if polls != lastPoll {
      lastPoll = polls
      since = began
      requiresPoll = false
      nextDelay = PollGuard.minDelay
      return nil
    }
    guard requiresPoll || now() - since > PollGuard.interval else { return nil }
    // If other tasks take longer than the delay, the loop has not polled, and the next delay is
    // longer.
    defer { nextDelay = min(nextDelay * 2, PollGuard.maxDelay) }
    return nextDelay
  }
}
