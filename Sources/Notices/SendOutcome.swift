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
  public var isPermanent: Bool

  public init(address: String, reply: String, isPermanent: Bool) {
    self.address = address
    self.reply = reply
    self.isPermanent = isPermanent
  }
}

public struct SendFailure: Error, Hashable, Sendable {
  public var message: String
  /// Another try is unlikely to succeed before somebody changes the settings or the receiver.
  public var isPermanent: Bool
  /// How long the receiver asked to be left alone, at most an hour.
  public var retryAfter: Timeout?

  public init(message: String, isPermanent: Bool = false, retryAfter: Timeout? = nil) {
    self.message = message
    self.isPermanent = isPermanent
    self.retryAfter = retryAfter
  }

  static let cancelled = SendFailure(message: "the sending was cancelled")

  static func permanent(_ message: String) -> SendFailure {
    SendFailure(message: message, isPermanent: true)
  }
}
