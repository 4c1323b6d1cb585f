import DequeModule
import Raft
import Units

/// Tracks entry payloads: those in memory, those being read from the log, and the requests that
/// wait for them.
struct LogPayloads: Sendable {
  /// The purpose of a log read.
  enum Reader: Hashable, Sendable {
    case apply
    case peer(NodeID)
    /// The entries are read for a member whose disk lost them.
    case repair(NodeID)
  }

  /// Append requests to one peer that wait, in order, for payloads which are no longer in memory.
  struct DelayedAppends: Sendable {
    var peer: NodeID
    var requests: Deque<Message> = []
    /// The payloads of the first request that have been read so far.
    var payloads: [Bytes] = []
  }

  var window: PayloadWindow
  /// The payloads of the append request being handled.
  var incoming: [Bytes] = []
  var incomingFirst = LogIndex.zero
  /// The payload of the entry being proposed.
  var offered: (index: LogIndex, payload: Bytes)?
  /// Entries read from the log for apply, in order.
  var replay: Deque<LoggedEntry> = []
  var delayed: [DelayedAppends] = []
  /// The reads in progress. There are only a few: one for apply and one for each peer.
  private var readers: [(id: LogReadID, reader: Reader)] = []
  private(set) var lastRead: UInt64 = 0

  init(next: LogIndex) { window = PayloadWindow(next: next) }

  mutating func newRead(_ reader: Reader) -> LogReadID {
    lastRead += 1
    readers.append((LogReadID(lastRead), reader))
    return LogReadID(lastRead)
  }

  /// No read up to this number is in progress.
  var lastFinishedRead: UInt64 { readers.first.map { $0.id.rawValue - 1 } ?? lastRead }

  func isReading(_ reader: Reader) -> Bool { readers.contains { $0.reader == reader } }

  /// Ends a read and returns its purpose, or nil if its result is no longer needed.
  mutating func endRead(_ id: LogReadID) -> Reader? {
    guard let index = readers.firstIndex(where: { $0.id == id }) else { return nil }
    return readers.remove(at: index).reader
  }

  mutating func forgetPeers() {
    delayed.removeAll()
    readers.removeAll { reader in
      if case .peer = reader.reader { return true }
      return false
    }
  }

  mutating func forgetReplay() {
    replay.removeAll()
    readers.removeAll { $0.reader == .apply }
  }
}
