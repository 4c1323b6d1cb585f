/// A client that waits for its TLS handshake to begin.
protocol WaitingClient: AnyObject {
  /// Whether the connection comes from a member of the cluster.
  var isPreferred: Bool { get }
  /// False after `begin`, and once the client has disconnected.
  var isWaiting: Bool { get }
  func begin()
}

/// Starts only a few TLS handshakes in each turn of the loop. Handshakes compute signatures and
/// keys, so thousands of clients that reconnect at once would otherwise delay the heartbeats
/// between nodes.
final class HandshakeQueue {
  static let maxInATurn = 8

  private let turn: Turn
  /// The waiting clients, in order of arrival. Each is an open connection, so
  /// `ServerOptions.maxConnections` limits their number.
  private var waiting: [any WaitingClient] = []
  private var isScheduled = false

  init(_ turn: Turn) { self.turn = turn }

  /// `client.begin` is called at the end of this turn or of a later one.
  func add(_ client: any WaitingClient) {
    waiting.append(client)
    schedule()
  }

  private func schedule() {
    if isScheduled { return }
    isScheduled = true
    turn.atEnd { [self] in beginSome() }
  }

  private func beginSome() {
    isScheduled = false
    var left = HandshakeQueue.maxInATurn
    for isPreferred in [true, false] {
      for client in waiting where client.isWaiting && client.isPreferred == isPreferred {
        if left == 0 { break }
        left -= 1
        client.begin()
      }
    }
    waiting.removeAll { !$0.isWaiting }
    guard !waiting.isEmpty else { return }
    turn.requirePoll()
    schedule()
  }
}
