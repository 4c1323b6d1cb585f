internal import Units

/// Decides when to ping a silent peer, and when to give up on it (gRPC, proposal A8).
struct Keepalive {
  enum Action { case none, ping, giveUp }

  private let interval: TimeSpan
  private let timeout: TimeSpan
  private let whenIdle: Bool
  /// When the unanswered ping was sent.
  private(set) var pinged: Monotonic?

  init(limits: Limits, now: Monotonic) {
    interval = limits.keepalive
    timeout = limits.pingTimeout
    whenIdle = limits.pingsWhenIdle
  }

  mutating func acknowledged() { pinged = nil }

  /// - Parameter lastRead: When data was last received. Any data proves that the peer is alive,
  ///   just like a response to a ping.
  mutating func check(now: Monotonic, lastRead: Monotonic, hasStreams: Bool) -> Action {
    if let sent = pinged {
      if lastRead > sent {
        pinged = nil
      } else {
        return now - sent >= timeout ? .giveUp : .none
      }
    }
    guard interval > .zero, hasStreams || whenIdle, now - lastRead >= interval else { return .none }
    pinged = now
    return .ping
  }
}

/// The state of a graceful shutdown (grpc/grpc-go#1387). The server sends a first GOAWAY that
/// excludes no stream, and a PING. After the PING is acknowledged, or after 10 s, it sends the
/// GOAWAY with the actual last id. Streams that were opened in between are served.
enum Drain: Hashable {
  case none
  /// The first GOAWAY and the PING were sent.
  case noticed(Monotonic)
  /// The final GOAWAY was sent; open streams continue.
  case final(Monotonic)

  static let noticeTimeout = TimeSpan.seconds(10)
}
