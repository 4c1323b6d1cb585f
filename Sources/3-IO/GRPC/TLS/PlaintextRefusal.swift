internal import HTTP2
internal import Units

/// The response of a TLS-only server to a plaintext client, in the client's own protocol.
struct PlaintextRefusal {
  static let sentence =
    """
    this node only accepts TLS connections: use --tls-authority FILE for a client, or \
    --tls-directory for a node
    """

  /// The reason for the server's log.
  let reason: String
  /// The bytes to send. Empty if the client could not understand any response.
  let answer: Bytes

  /// - Parameter first: the client's first bytes, at least three.
  init(toClientThatSent first: Bytes) {
    if first.starts(with: "PRI".utf8) {
      reason = "the client connected without TLS, but this node only accepts TLS"
      answer = PlaintextRefusal.goAway
    } else if first.starts(with: ChecksummedFrames.magic.prefix(3)) {
      reason = """
        another node connected without TLS, but this node only accepts TLS: start the other \
        node with --tls-directory
        """
      answer = []
    } else {
      reason = "the client uses neither TLS nor gRPC"
      answer = PlaintextRefusal.page
    }
  }

  /// An empty SETTINGS frame, which has to come first, and a GOAWAY with the sentence (RFC 9113,
  /// sections 6.5 and 6.8).
  private static var goAway: Bytes {
    var frames: Bytes = [0, 0, 0, 4, 0, 0, 0, 0, 0]
    frames.append(bigEndian: UInt32(8 + sentence.utf8.count) << 8 | 7)
    // No flags, stream 0, no stream was processed.
    frames += Bytes(repeating: 0, count: 1 + 4 + 4)
    frames.append(bigEndian: ErrorCode.inadequateSecurity.rawValue)
    return frames + sentence.utf8
  }

  private static var page: Bytes {
    let text = sentence + "\n"
    let head =
      "HTTP/1.1 400 Bad Request\r\ncontent-type: text/plain; charset=utf-8\r\n"
      + "content-length: \(text.utf8.count)\r\nconnection: close\r\n\r\n"
    return Bytes((head + text).utf8)
  }
}
