import GRPC
import Units

/// The connections that carry calls to one peer. There is usually only one.
///
/// A connection has a limited number of streams. Further calls would queue on this node, where the leader
/// can neither reject new work nor let workers' reports go first, so they get another connection.
final class CallConnections {
  private static let streamsPerConnection = ServerOptions().maxConcurrentStreams
  /// Enough for as many calls as a leader keeps open.
  private static let maxConnections = 66
  /// How long the additional connections are kept after the first one was last full.
  private static let idleTime = TimeSpan.minutes(1)

  private var connections: [ClientConnection] = []
  private var lastFull = Monotonic.zero

  var openCalls: Int { connections.reduce(0) { $0 + $1.openCalls } }

  /// Returns the first connection that has a free stream, and calls `open` if another one is needed.
  func connection(open: () -> ClientConnection) -> ClientConnection {
    if let first = connections.first {
      if first.openCalls < CallConnections.streamsPerConnection {
        closeOneIfIdle()
        return first
      }
      lastFull = first.turn.now
    }
    if let free = connections.first(where: { $0.openCalls < CallConnections.streamsPerConnection })
    {
      return free
    }
    if connections.count < CallConnections.maxConnections { connections.append(open()) }
    return connections[connections.count - 1]
  }

  func connect() { for connection in connections { connection.connect() } }
  func close() { for connection in connections { connection.close() } }

  private func closeOneIfIdle() {
    guard connections.count > 1, let last = connections.last, last.openCalls == 0,
      last.turn.now - lastFull >= CallConnections.idleTime
    else { return }
    connections.removeLast()
    // This code may be running in a callback of that connection.
    last.turn.atEnd { last.close() }
  }
}
