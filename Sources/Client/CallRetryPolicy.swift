public import GRPC
public import Messages
public import Units

/// Decides whether, where and when a failed call is retried. It has no state of its own: the result
/// depends only on the arguments.
///
/// A call that was certainly not processed can be sent again anywhere. If the outcome is unknown,
/// only a read or a write with an idempotency key is repeated. What `TLSRefusals` calls final is not
/// retried at all.
public struct CallRetryPolicy: Hashable, Sendable {
  /// The most attempts, including the first one, for a call that may have been processed.
  public var attempts = 5
  /// A call that was certainly not processed is retried for at least this long, however many
  /// attempts it takes: while nodes restart, they refuse many attempts in a short time.
  public var unprocessedRetryTime = TimeSpan.seconds(2)
  /// The longest wait between two of those attempts.
  public var unprocessedMaxBackoff = TimeSpan.milliseconds(200)
  /// The wait before the second attempt. Each further wait is 1.6 times as long.
  public var initialBackoff = TimeSpan.milliseconds(20)
  public var maxBackoff = TimeSpan.seconds(2)
  /// Hedging: after this much silence, and a microsecond for each byte of the request, a call that
  /// can be repeated safely is also sent to another address. Further attempts follow, each after twice
  /// the time, while there are addresses. If the last call of the method was slow, the first wait is
  /// twice as long as that took, up to five seconds or a quarter of the timeout. Nil turns it off.
  public var hedge: TimeSpan? = .milliseconds(150)
  /// Whether to wait and try again after RESOURCE_EXHAUSTED. A proxy leaves that to its caller.
  public var waitsForQuota = true

  public init() {}

  /// When the first hedged attempt of a request begins. A large request takes long at a healthy node
  /// too, and its copies would only triple the cluster's work.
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
    /// Retry at another address if there is one.
    case nextAddress(after: TimeSpan)
    /// Retry at the same address.
    case sameAddress(after: TimeSpan)
  }

  /// - Parameters:
  ///   - attempt: the number of attempts so far, including this one.
  ///   - elapsed: the time since the first attempt began.
  ///   - isRepeatable: whether the call can be repeated safely.
  ///   - left: the time until the call's deadline.
  ///   - jitter: 0 to 1,000, drawn by the caller. It changes the back-off by up to ±20 %.
  public func decide(
    _ outcome: Outcome, attempt: Int, elapsed: TimeSpan, isRepeatable: Bool, left: TimeSpan,
    jitter: Int64
  ) -> Decision {
    let mayRetryUnprocessed =
      elapsed < unprocessedRetryTime && attempts > 1 && isCertainlyUnprocessed(outcome)
    guard left > .zero, attempt < attempts || mayRetryUnprocessed else { return .giveUp }
    let longest = mayRetryUnprocessed ? min(maxBackoff, unprocessedMaxBackoff) : maxBackoff
    let wait = outcome.retryAfter ?? backoff(attempt, upTo: longest, jitter: jitter)
    guard wait < left else { return .giveUp }
    if outcome.wasNotProcessed { return .nextAddress(after: attempt == 1 ? .zero : wait) }
    switch outcome.code {
    case .unavailable:
      let mayRepeat = isRepeatable || outcome.isFromServer && wasRefusedBeforeProcessing(outcome)
      return mayRepeat ? .nextAddress(after: wait) : .giveUp
    case .resourceExhausted:
      // The server refused, so nothing was done. Retry only if it says when.
      let mayRetry = waitsForQuota && outcome.isFromServer && outcome.retryAfter != nil
      return mayRetry ? .sameAddress(after: wait) : .giveUp
    case .internal, .unknown, .cancelled:
      // From this side it looks as if the connection broke during the call.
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

  private func backoff(_ attempt: Int, upTo longest: TimeSpan, jitter: Int64) -> TimeSpan {
    var duration = initialBackoff.microseconds
    for _ in 1..<max(attempt, 1) where duration < longest.microseconds {
      duration = duration * 8 / 5
    }
    duration = min(duration, longest.microseconds)
    return TimeSpan(microseconds: duration * (800 + min(max(jitter, 0), 1_000) * 2 / 5) / 1_000)
  }
}
