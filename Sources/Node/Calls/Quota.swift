import Messages
import StateMachine
import Units

/// The step "within their quota": what one principal may use at this node.
struct Quota {
  let limits: QuotaLimits
  private let principal: String
  private var calls: Rate
  private var bytes: Rate

  /// A limit for each second, of which one second's worth may be used at once (the generic cell
  /// rate algorithm).
  private struct Rate {
    let perSecond: UInt64
    /// When all that was used will have been earned.
    private var paidAt = Monotonic.zero

    init(_ perSecond: UInt64) { self.perSecond = perSecond }

    func wait(now: Monotonic) -> TimeSpan? {
      guard perSecond > 0 else { return nil }
      // There has to be room for one more.
      let horizon = Monotonic(
        nanoseconds: now.nanoseconds + 1_000_000_000 - 1_000_000_000 / perSecond)
      return paidAt <= horizon ? nil : .milliseconds((paidAt - horizon).milliseconds + 1)
    }

    /// More than is left may be used, so that no request is too large for ever. The next one waits.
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

  /// Counts a call. Throws RATE_LIMITED, and counts nothing, if it is beyond a limit.
  ///
  /// - Parameters:
  ///   - size: nil if the call must not be refused for bytes.
  ///   - openStreams: nil unless the call is a stream itself.
  mutating func countCall(bytes size: Int?, openStreams: Int?, now: Monotonic) throws(Failure) {
    if let openStreams, limits.streams > 0, openStreams >= limits.streams {
      throw refusal("streams", limits.streams, "open streams", .seconds(1))
    }
    if let wait = calls.wait(now: now) {
      throw refusal(
        "calls_per_second", calls.perSecond, "calls a second", wait)
    }
    if let size { try countBytes(size, now: now) }
    calls.use(1, now: now)
  }

  mutating func countBytes(_ size: Int, now: Monotonic) throws(Failure) {
    if let wait = bytes.wait(now: now) {
      throw refusal(
        "bytes_per_second", bytes.perSecond, "bytes a second", wait)
    }
    bytes.use(size, now: now)
  }

  /// Counts a message of a stream, and returns how long the next one has to wait.
  mutating func countMessage(bytes size: Int, now: Monotonic) -> TimeSpan? {
    bytes.use(size, now: now)
    return bytes.wait(now: now)
  }

  private func refusal(_ quota: String, _ limit: UInt64, _ what: String, _ wait: TimeSpan)
    -> Failure
  {
    Failure(
      .resourceExhausted, .rateLimited,
      "\(principal) has reached its limit of \(what), \(limit) at each node: try again in \(wait)",
      metadata: [Failure.Entry("quota", quota), Failure.Entry("limit", "\(limit)")],
      retryAfter: wait)
  }
}
