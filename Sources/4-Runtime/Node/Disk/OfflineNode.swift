package import Journal
import NIOCore
import NIOPosix
import Raft
import Replica
package import StateMachine
package import Storage
package import Units

/// Opens a data directory as a starting node would, without taking part in a cluster. It shows the
/// state that the node would continue with.
package final class OfflineNode {
  package let identity: NodeIdentity
  package let hardState: HardState
  /// The entry before the first one in the log.
  package let base: LogIndex
  package let last: LogIndex
  /// Entries whose bodies are damaged and have to be fetched from other nodes.
  package let damaged: [LogIndex]
  /// The state machine as of the last flush.
  package let machine: StateMachine
  private let opened: OpenedDirectory

  /// - Throws: the error that a node's start would end with.
  package static func open(
    _ options: NodeOptions, incarnation: Incarnation
  ) async throws(NodeEnd) -> OfflineNode {
    let loop = MultiThreadedEventLoopGroup.singleton.next()
    // Results go directly to the callers, so the inbox delivers to nothing. The singleton's loop
    // never ends.
    guard let inbox = try? await loop.submit({ Inbox(loop: loop) { _ in } }).get() else {
      throw NodeEnd(.software, "the event loop has shut down")
    }
    return OfflineNode(try OpenedDirectory(options, incarnation: incarnation, inbox: inbox))
  }

  private init(_ opened: OpenedDirectory) {
    self.opened = opened
    identity = opened.identity
    let restored = opened.restored
    hardState = HardState(term: restored.hardState.term, vote: restored.hardState.vote)
    base = restored.base.index
    last = restored.entries.last?.index ?? restored.base.index
    damaged = restored.damaged
    machine = opened.state.machine
  }

  /// Reads about `maxBytes` of entries from the log. Fails at a damaged one.
  package func entries(
    from first: LogIndex, through last: LogIndex, maxBytes: Int
  ) async -> Result<[JournalEntry], StorageError> {
    await withCheckedContinuation { continuation in
      opened.log.read(from: first, through: last, maxBytes: maxBytes) {
        continuation.resume(returning: $0)
      }
    }
  }

  /// Reads rows of the state.
  package func rows(_ scan: StateScan) async -> Result<StateScan.Page, StorageError> {
    await withCheckedContinuation { continuation in
      opened.state.threads.scan(scan) { continuation.resume(returning: $0) }
    }
  }

  /// Stops the threads and releases the directory.
  package func close() {
    opened.log.stop()
    opened.state.threads.stop()
  }
}
