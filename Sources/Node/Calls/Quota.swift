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

    func wait(now: Monotonic) -> Timeout? {
      let horizon = now + .seconds(1)
      return paidAt < horizon ? nil : .milliseconds((paidAt - horizon).milliseconds + 1)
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
  /// - Parameter openStreams: nil unless the call is a stream itself.
  mutating func countCall(bytes size: Int, openStreams: Int?, now: Monotonic) throws(Failure) {
    if let openStreams, limits.streams > 0, openStreams >= limits.streams {
      throw refusal("streams", limits.streams, "have \(limits.streams) streams open", .seconds(1))
    }
    if let wait = calls.wait(now: now) {
      throw refusal(
        "calls_per_second", calls.perSecond, "make \(calls.perSecond) calls a second", wait)
    }
    if let wait = bytes.wait(now: now) {
      throw refusal(
        "bytes_per_second", bytes.perSecond, "send \(ByteCount(bytes.perSecond)) a second", wait)
    }
    calls.use(1, now: now)
    bytes.use(size, now: now)
  }

  /// Counts a message of a stream, and returns how long the next one has to wait.
  mutating func countMessage(bytes size: Int, now: Monotonic) -> Timeout? {
    bytes.use(size, now: now)
    return bytes.wait(now: now)
  }

  private func refusal(_ quota: String, _ limit: UInt64, _ what: String, _ wait: Timeout) -> Failure
  {
    Failure(
      .resourceExhausted, .rateLimited,
      "\(principal) may \(what) at each node, and has reached that: try again in \(wait)",
      metadata: [Failure.Entry("quota", quota), Failure.Entry("limit", "\(limit)")],
      retryAfter: wait)
  }
}
