public import Units

/// How one try ended. No text in it has a password, or more of a URL than its host and port.
public enum SendOutcome: Hashable, Sendable {
  /// The receiver took the message, for all recipients but these.
  case sent(refused: [RefusedRecipient])
  case failed(SendFailure)
}

public struct RefusedRecipient: Hashable, Sendable {
  public var address: String
  public var reply: String
}

public struct SendFailure: Error, Hashable, Sendable {
  /// What a failure is about.
  public enum Scope: Hashable, Sendable {
    /// The connection, the login or the address. Any other message would fail too.
    case receiver
    /// The content of this message, which must not be sent again as it is.
    case message
    /// The receiver saw the content and then failed, which may or may not have been its cause.
    case unclear
  }

  public var message: String
  public var scope: Scope
  /// How long the receiver asked to be left alone, at most an hour.
  public var retryAfter: TimeSpan?

  public init(message: String, scope: Scope = .receiver, retryAfter: TimeSpan? = nil) {
    self.scope = scope
    self.message = message
    self.retryAfter = retryAfter
  }

  static let cancelled = SendFailure(message: "the sending was cancelled")
}
