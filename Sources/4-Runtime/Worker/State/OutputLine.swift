import Units

/// One line of a handler's output, or a piece of a very long or unterminated line.
struct OutputLine: Hashable, Sendable {
  /// The position of the line's first byte in the attempt's output.
  var offset: UInt64
  /// The number of output bytes that the line represents, including any line ending. A line that
  /// begins directly after the previous line's text is a continuation of that line.
  var size: UInt64
  var time: Instant
  var stream: Stream
  var text: String
  /// The number of output bytes omitted directly before this line.
  var dropped: UInt64 = 0

  enum Stream: Hashable, Sendable { case output, error, system }

  /// The line's approximate size on the wire. For short lines, this is far more than the text.
  var wireSize: UInt64 { UInt64(text.utf8.count) + 32 }
}

/// Lines of one attempt that are sent to the server together.
struct LogPart: Hashable, Sendable {
  let execution: String
  let token: UInt64
  let attempt: UInt32
  /// The position of the part's first byte in the log that the server stores.
  var offset: UInt64
  let lines: [OutputLine]
  /// The number of output bytes that the lines represent.
  let size: UInt64
  /// The part's approximate size on the wire.
  let wireSize: UInt64
  /// The number of output bytes omitted before and within this part.
  let dropped: UInt64
  var isLast = false

  init(_ grant: Grant, offset: UInt64, lines: [OutputLine]) {
    execution = grant.execution
    token = grant.token
    attempt = grant.attempt
    self.offset = offset
    self.lines = lines
    size = lines.reduce(0) { $0 + $1.size }
    wireSize = lines.reduce(0) { $0 + $1.wireSize }
    dropped = lines.reduce(0) { $0 + $1.dropped }
  }
}
