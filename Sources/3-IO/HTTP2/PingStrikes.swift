internal import Units

/// Detects a client that pings too often (gRPC, doc/keepalive.md and proposal A8). A ping that
/// comes sooner than the shortest interval after the previous one is a strike, and the third strike
/// ends the connection. Every HEADERS or DATA frame that we write resets the strikes, so that pings
/// that measure bandwidth are never punished.
struct PingStrikes {
  static let allowed = 2

  private let interval: TimeSpan
  private let idleInterval: TimeSpan
  private var last: Monotonic?
  private var strikes = 0

  init(interval: TimeSpan, idleInterval: TimeSpan) {
    self.interval = interval
    self.idleInterval = idleInterval
  }

  mutating func wroteFrame() {
    last = nil
    strikes = 0
  }

  /// Returns whether this ping was one too many.
  mutating func received(now: Monotonic, hasOpenStreams: Bool) -> Bool {
    defer { last = now }
    guard let last, now - last < (hasOpenStreams ? interval : idleInterval) else { return false }
    strikes += 1
    return strikes > PingStrikes.allowed
  }
}
