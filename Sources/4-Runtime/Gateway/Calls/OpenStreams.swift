package import Client
import Synchronization
package import Units

/// Tracks the open streams, in order to limit their number and to end them at shutdown.
package final class OpenStreams: Sendable {
  /// A stream that counts against the limit until this object is released.
  package final class Stream: Sendable {
    private let responses: ResumingStream
    private let slot: NodeConnections.Slot
    private let owner: OpenStreams

    fileprivate init(
      _ responses: ResumingStream, _ slot: NodeConnections.Slot, _ owner: OpenStreams
    ) {
      self.responses = responses
      self.slot = slot
      self.owner = owner
    }

    deinit {
      let id = ObjectIdentifier(responses)
      owner.state.withLock { $0.open[id] = nil }
    }

    /// Returns the next items, like `ResumingStream.next`.
    package func next(within wait: TimeSpan?) async throws(HTTPProblem) -> [ResumingStream.Item]? {
      do {
        return try await responses.next(within: wait)
      } catch {
        throw owner.state.withLock { $0.isStopping } ? .shuttingDown : HTTPProblem(error)
      }
    }
  }

  private struct State {
    var open: [ObjectIdentifier: ResumingStream] = [:]
    var isStopping = false
  }

  /// How long a stream keeps trying to resume. It exceeds the time that an election takes, even if
  /// several nodes restart.
  private static let patience = TimeSpan.seconds(60)

  private let connections: NodeConnections
  private let maximum: Int
  private let state = Mutex(State())

  init(over connections: NodeConnections, maximum: Int) {
    self.connections = connections
    self.maximum = maximum
  }

  func slot() throws(HTTPProblem) -> NodeConnections.Slot {
    guard let slot = connections.take() else { throw RESTAPI.full("streams", maximum) }
    return slot
  }

  func open(_ cursor: some StreamCursor, _ options: CallOptions) throws(HTTPProblem) -> Stream {
    let slot = try slot()
    let responses = slot.client.follow(cursor, options, patience: OpenStreams.patience)
    let isStopping = state.withLock { state in
      state.open[ObjectIdentifier(responses)] = responses
      return state.isStopping
    }
    if isStopping { responses.cancel() }
    return Stream(responses, slot, self)
  }

  func endAll() {
    let open = state.withLock { state in
      state.isStopping = true
      return Array(state.open.values)
    }
    for responses in open { responses.cancel() }
  }
}
