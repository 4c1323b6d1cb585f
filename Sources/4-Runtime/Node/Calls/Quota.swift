import Messages
import StateMachine
import Units

/// The quota step: limits the calls, streams and bytes of one principal on this node.
struct Quota {
  let limits: QuotaLimits
  private let principal: String
  private var calls: Rate
  private var bytes: Rate

  /// A per-second rate limit that allows bursts of one second's worth (the generic cell rate
  /// algorithm).
  private struct Rate {
    let perSecond: UInt64
    /// The time at which the allowance is full again.
    private var paidAt = Monotonic.zero

    init(_ perSecond: UInt64) { self.perSecond = perSecond }

    func wait(now: Monotonic) -> TimeSpan? {
      guard perSecond > 0 else { return nil }
      // At least one unit of the allowance must be left.
      let horizon = Monotonic(
        nanoseconds: now.nanoseconds + 1_000_000_000 - 1_000_000_000 / perSecond)
      return paidAt <= horizon ? nil : .milliseconds((paidAt - horizon).milliseconds + 1)
    }

    /// Consumes `amount`, even if less is left, so that no request is ever too large to pass. The
    /// next request then waits.
    mutating func use(_ amount: Int, now: Monotonic) {
      guard perSecond > 0 else { return }
      paidAt.nanoseconds = max(paidAt, now).nanoseconds + UInt64(amount) * 1_000_000_000 / perSecond
    }
  }

  init(_ limits: QuotaLimits, of principal: String) {
    self.limits = limits
    self.principal = principal
    calls = Rate(limits.callsPerSecond)
    bytes = Rate(limits.bytesPerSecond)
  }

  /// Counts a call. If the call exceeds a limit, throws RATE_LIMITED and counts nothing.
  ///
  /// - Parameter size: nil if the call is exempt from the byte limit.
  /// - Parameter openStreams: nil unless the call is itself a stream.
  mutating func countCall(bytes size: Int?, openStreams: Int?, now: Monotonic) throws(Failure) {
    if let openStreams, limits.streams > 0, openStreams >= limits.streams {
      throw refusal("streams", limits.streams, "open streams", .seconds(1))
    }
    if let wait = calls.wait(now: now) {
      throw refusal(
        "calls_per_second", calls.perSecond, "calls per second", wait)
    }
    if let size { try countBytes(size, now: now) }
    calls.use(1, now: now)
  }

  mutating func countBytes(_ size: Int, now: Monotonic) throws(Failure) {
    if let wait = bytes.wait(now: now) {
      throw refusal(
        "bytes_per_second", bytes.perSecond, "bytes per second", wait)
    }
    bytes.use(size, now: now)
  }

  /// Counts a stream message, and returns how long the next message has to wait.
  mutating func countMessage(bytes size: Int, now: Monotonic) -> TimeSpan? {
    bytes.use(size, now: now)
    return bytes.wait(now: now)
  }

  private func refusal(_ quota: String, _ limit: UInt64, _ what: String, _ wait: TimeSpan)
    -> Failure
  {
    Failure(
      .resourceExhausted, .rateLimited,
      "\(principal) has reached its limit of \(limit) \(what) on this node: try again in \(wait)",
      metadata: [Failure.Entry("quota", quota), Failure.Entry("limit", "\(limit)")],
      retryAfter: wait)
  }
}
