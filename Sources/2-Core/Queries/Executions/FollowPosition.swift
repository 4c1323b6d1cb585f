public import Messages

/// A position in the `FollowExecution` stream, written as `state.attempt.skip.logs`. It is valid on
/// every node.
///
/// A log grows only at its end, so a page that is read again begins with the same lines. Once an
/// attempt has ended and its log has been read to the end, the position moves to the next attempt.
public struct FollowPosition: Sendable {
  /// The execution state that was sent most recently.
  public var lastState = ""
  public var attempt: UInt32 = 1
  /// The number of lines already sent, counted from the start of the page `logs`.
  public var skip: UInt32 = 0
  /// A page token for reading the attempt's log forwards, with all streams.
  public var logs = ""

  init(attempt: UInt32, logs: String) {
    self.attempt = attempt
    self.logs = logs
  }

  /// Parses a position. The empty string is the start of the stream.
  public init(_ text: String) throws(Failure) {
    if text.isEmpty { return }
    let parts = text.split(separator: ".", maxSplits: 3, omittingEmptySubsequences: false)
    guard parts.count == 4, parts[0].utf8.count <= 64, let attempt = UInt32(parts[1]),
      attempt > 0, let skip = UInt32(parts[2])
    else {
      throw Failure.field(
        "position", .pageTokenInvalid,
        """
        invalid position '\(text.prefix(40))': use a position from an earlier response, or \
        omit it
        """)
    }
    lastState = String(parts[0])
    self.attempt = attempt
    self.skip = skip
    logs = String(parts[3])
  }

  public var text: String { "\(lastState).\(attempt).\(skip).\(logs)" }
}
