internal import DequeModule
internal import Units

/// Append messages in flight to one follower, bounded by number and payload bytes (thesis, section
/// 10.2.1, pipelining).
struct Inflight: Sendable {
  private var window: Deque<(last: LogIndex, bytes: UInt64)> = []
  private(set) var bytes: UInt64 = 0

  func isFull(_ limits: Limits) -> Bool {
    window.count >= limits.inflightMessages || bytes >= limits.inflightBytes.rawValue
  }

  mutating func add(last: LogIndex, bytes: ByteCount) {
    window.append((last, bytes.rawValue))
    self.bytes += bytes.rawValue
  }

  /// Removes the messages that end at or before `index`: the follower has acknowledged them.
  mutating func free(upTo index: LogIndex) {
    while let first = window.first, first.last <= index {
      bytes -= first.bytes
      window.removeFirst()
    }
  }

  mutating func removeAll() {
    window.removeAll(keepingCapacity: true)
    bytes = 0
  }
}
