public import Messages

/// A position in the stream of `FollowExecution`: `state.attempt.skip.logs`. It is valid at every node.
///
/// A log only grows at its end, so a page that is read again begins with the same lines. Once an
/// attempt has ended and its log was read to the end, the position moves to the next attempt.
public struct FollowPosition: Sendable {
  /// The last state of the execution that was sent.
  public var lastState = ""
  public var attempt: UInt32 = 1
  /// How many lines were sent from the beginning of the page `logs` on.
  public var skip: UInt32 = 0
  /// The token of a page of the attempt's log, read forwards and with all streams.
  public var logs = ""

  init(attempt: UInt32, logs: String) {
    self.attempt = attempt
    self.logs = logs
  }

  /// The empty text is the beginning.
  public init(_ text: String) throws(Failure) {
    if text.isEmpty { return }
    let parts = text.split(separator: ".", maxSplits: 3, omittingEmptySubsequences: false)
    guard parts.count == 4, parts[0].utf8.count <= 64, let attempt = UInt32(parts[1]),
      attempt > 0, let skip = UInt32(parts[2])
    else {
      throw Failure.field(
        "position", .pageTokenInvalid, "'\(text.prefix(40))' is no position of a follow stream")
    }
    lastState = String(parts[0])
    self.attempt = attempt
    self.skip = skip
    logs = String(parts[3])
  }

  public var text: String { "\(lastState).\(attempt).\(skip).\(logs)" }
}
