public import GRPC
public import Messages
public import Units

/// Decides whether, where and when a failed call is retried. It has no state, so the result depends
/// only on the arguments.
///
/// A call that is known not to have been processed can be sent again to any node. If the outcome is
/// unknown, only a read or a write with an idempotency key is retried. Failures that `TLSRefusals`
/// considers final are never retried.
public struct CallRetryPolicy: Hashable, Sendable {
  /// The maximum number of attempts, including the first, for a call that may have been processed.
  public var attempts = 5
  /// A call that is known not to have been processed is retried for at least this long, regardless
  /// of `attempts`, because restarting nodes reject many attempts in a short time.
  public var unprocessedRetryTime = TimeSpan.seconds(2)
  /// The maximum delay between two attempts of an unprocessed call.
  public var unprocessedMaxBackoff = TimeSpan.milliseconds(200)
  /// The delay before the second attempt. Each further delay is 1.6 times as long.
  public var initialBackoff = TimeSpan.milliseconds(20)
  public var maxBackoff = TimeSpan.seconds(2)
  /// The hedging delay. If no response has arrived after this time plus one microsecond per request
  /// byte, a call that is safe to repeat is also sent to another address. Further attempts follow,
  /// each after twice the previous delay, until no addresses are left. If the method's last call
  /// was slow, the first delay is twice that call's duration, up to five seconds or a quarter of
  /// the timeout. Nil turns hedging off.
  public var hedge: TimeSpan? = .milliseconds(150)
  /// Whether to wait and try again after RESOURCE_EXHAUSTED. A proxy leaves that to its caller.
  public var waitsForQuota = true

  public init() {}

  /// Returns the delay before the first hedged attempt. A large request is slow even on a healthy
  /// node, and hedging it early would only triple the cluster's work.
  func hedgeDelay(requestBytes: Int) -> TimeSpan? {
    hedge.map { $0 + .microseconds(Int64(requestBytes)) }
  }

  /// How an attempt ended.
  public struct Outcome: Hashable, Sendable {
    public var code: Status.Code
    /// `ErrorInfo.reason`, if the server sent one.
    public var reason: Reason?
    /// `RetryInfo.retry_delay`.
    public var retryAfter: TimeSpan?
    /// As in `GRPC.Reply`.
    public var wasNotProcessed: Bool
    public var isFromServer: Bool
    /// Whether the server said that it does not know if the write took effect.
    public var isOutcomeUnknown: Bool

    public init(
      code: Status.Code, reason: Reason? = nil, retryAfter: TimeSpan? = nil,
      wasNotProcessed: Bool = false, isFromServer: Bool = true, isOutcomeUnknown: Bool = false
    ) {
      self.code = code
      self.reason = reason
      self.retryAfter = retryAfter
      self.wasNotProcessed = wasNotProcessed
      self.isFromServer = isFromServer
      self.isOutcomeUnknown = isOutcomeUnknown
    }
  }

  public enum Decision: Hashable, Sendable {
    case giveUp
    /// Retry at another address, if there is one.
    case nextAddress(after: TimeSpan)
    /// Retry at the same address.
    case sameAddress(after: TimeSpan)
  }

  /// Decides what to do after a failed attempt.
  ///
  /// - Parameter attempt: the number of attempts so far, including this one.
  /// - Parameter elapsed: the time since the first attempt began.
  /// - Parameter isRepeatable: whether the call is safe to repeat.
  /// - Parameter left: the time until the call's deadline.
  /// - Parameter jitter: a random number from 0 to 1,000, which varies the backoff by up to ±20%.
  public func decide(
    _ outcome: Outcome, attempt: Int, elapsed: TimeSpan, isRepeatable: Bool, left: TimeSpan,
    jitter: Int64
  ) -> Decision {
    if outcome.reason == .overloaded, let delay = outcome.retryAfter {
      // An overloaded cluster accepts a share of the calls, so only the deadline limits the attempts. The
      // jitter spreads out the clients that were rejected together.
      let wait = delay + .microseconds(delay.milliseconds * min(max(jitter, 0), 1_000) / 2)
      // A retry without time to complete would replace this error with an unknown outcome.
      return waitsForQuota && attempts > 1 && wait + delay < left
        ? .sameAddress(after: wait) : .giveUp
    }
    let mayRetryUnprocessed =
      elapsed < unprocessedRetryTime && attempts > 1 && isCertainlyUnprocessed(outcome)
    guard left > .zero, attempt < attempts || mayRetryUnprocessed else { return .giveUp }
    let limit = mayRetryUnprocessed ? min(maxBackoff, unprocessedMaxBackoff) : maxBackoff
    let wait = outcome.retryAfter ?? backoff(attempt, upTo: limit, jitter: jitter)
    guard wait < left else { return .giveUp }
    if outcome.wasNotProcessed { return .nextAddress(after: attempt == 1 ? .zero : wait) }
    switch outcome.code {
    case .unavailable:
      let mayRepeat = isRepeatable || outcome.isFromServer && wasRefusedBeforeProcessing(outcome)
      return mayRepeat ? .nextAddress(after: wait) : .giveUp
    case .resourceExhausted:
      // The server rejected the call, so it had no effect. Retry only if the server says when.
      let mayRetry = waitsForQuota && outcome.isFromServer && outcome.retryAfter != nil
      return mayRetry ? .sameAddress(after: wait) : .giveUp
    case .internal, .unknown, .cancelled:
      // If the client produced this status itself, the connection broke during the call.
      return !outcome.isFromServer && isRepeatable ? .nextAddress(after: wait) : .giveUp
    default:
      return .giveUp
    }
  }

  private func isCertainlyUnprocessed(_ outcome: Outcome) -> Bool {
    outcome.wasNotProcessed
      || outcome.isFromServer && outcome.code == .unavailable && wasRefusedBeforeProcessing(outcome)
  }

  private func wasRefusedBeforeProcessing(_ outcome: Outcome) -> Bool {
    guard !outcome.isOutcomeUnknown else { return false }
    switch outcome.reason {
    case .noLeader, .notReady, .shuttingDown: return true
    default: return false
    }
  }

  private func backoff(_ attempt: Int, upTo limit: TimeSpan, jitter: Int64) -> TimeSpan {
    var duration = initialBackoff.microseconds
    for _ in 1..<max(attempt, 1) where duration < limit.microseconds {
      duration = duration * 8 / 5
    }
    duration = min(duration, limit.microseconds)
    return TimeSpan(microseconds: duration * (800 + min(max(jitter, 0), 1_000) * 2 / 5) / 1_000)
  }
}
