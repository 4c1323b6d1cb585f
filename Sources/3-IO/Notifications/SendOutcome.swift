public import Units

/// The outcome of one delivery attempt. Its texts contain no password, and no part of a URL except
/// the host and port.
public enum SendOutcome: Hashable, Sendable {
  /// The receiver accepted the message for all recipients except these.
  case sent(refused: [RefusedRecipient])
  case failed(SendFailure)
}

public struct RefusedRecipient: Hashable, Sendable {
  public var address: String
  public var reply: String
}

public struct SendFailure: Error, Hashable, Sendable {
  /// The cause of a failure, which determines what can be retried.
  public enum Scope: Hashable, Sendable {
    /// The connection, the login or the address failed, so any other message would fail too.
    case receiver
    /// The message's content was rejected, so it must not be resent unchanged.
    case message
    /// The receiver failed after it saw the content, which may or may not have been the cause.
    case unclear
  }

  public var message: String
  public var scope: Scope
  /// The delay that the receiver requested before the next attempt, at most one hour.
  public var retryAfter: TimeSpan?

  public init(message: String, scope: Scope = .receiver, retryAfter: TimeSpan? = nil) {
    self.scope = scope
    self.message = message
    self.retryAfter = retryAfter
  }

  static let cancelled = SendFailure(message: "the delivery was cancelled")
}
