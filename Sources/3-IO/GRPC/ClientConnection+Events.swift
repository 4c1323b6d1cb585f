internal import HTTP2

/// The events that a connection reports to its owner.
extension ClientConnection {
  /// Why a connection ended or could not be made.
  public enum Reason: Hashable, Sendable, CustomStringConvertible {
    /// The connection could not be established. It was refused or timed out, the host is
    /// unreachable or unknown, or the TLS handshake with the expected server failed.
    case unreachable(String)
    /// The peer closed the connection. `kill -9` appears as this or as `reset` within milliseconds.
    case endOfFile
    case reset(String)
    /// Received bytes did not match their checksum (`ChecksummedFrames`, or a TLS record).
    case altered
    /// The server drained the connection, and the last call has ended.
    case goAway(String)
    /// The peer did not respond to a keepalive ping in time.
    case silent
    /// The peer violated the protocol.
    case protocolError(String)
    /// `close` was called on this side.
    case local

    public var description: String {
      switch self {
      case .unreachable(let text): "cannot connect: \(text)"
      case .endOfFile: "the peer closed the connection"
      case .reset(let text): "the connection was reset: \(text)"
      case .altered: AlteredBytes.text
      case .goAway(let text): "the peer shut down the connection: \(text)"
      case .silent: "the peer did not respond to a keepalive ping in time"
      case .protocolError(let text): "the peer violated the protocol: \(text)"
      case .local: "the connection was closed locally"
      }
    }
  }

  public enum Event: Hashable, Sendable {
    case connected
    /// The peer accepts no new calls on this connection. `debug` is its explanation, such as
    /// `too_many_pings`.
    case goAway(code: UInt32, debug: String)
    case disconnected(Reason)
  }
}
