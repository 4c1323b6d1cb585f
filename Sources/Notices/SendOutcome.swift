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
  public var message: String
  /// How long the receiver asked to be left alone, at most an hour.
  public var retryAfter: Timeout?

  public init(message: String, retryAfter: Timeout? = nil) {
    self.message = message
    self.retryAfter = retryAfter
  }

  static let cancelled = SendFailure(message: "the sending was cancelled")
}
