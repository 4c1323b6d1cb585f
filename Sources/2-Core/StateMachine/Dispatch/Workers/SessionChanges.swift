package import Units

/// A ring buffer of the sessions that were most recently opened, changed or closed. `FreeSessions`
/// uses it to update itself incrementally. It is not stored.
package struct SessionChanges: Sendable {
  static let capacity = 8_192

  private var ring: [RecordID] = []
  /// The total number of changes so far.
  package private(set) var count = 0

  mutating func add(_ session: RecordID) {
    if count < SessionChanges.capacity {
      ring.append(session)
    } else {
      ring[count % SessionChanges.capacity] = session
    }
    count += 1
  }

  /// Adds to `sessions` every session that changed after the first `start` changes. Returns false
  /// if some of those changes are no longer in the buffer.
  package func insert(since start: Int, into sessions: inout Set<RecordID>) -> Bool {
    guard (count - ring.count...count).contains(start) else { return false }
    var last: RecordID?
    for number in start..<count {
      let session = ring[number % SessionChanges.capacity]
      if session != last { sessions.insert(session) }
      last = session
    }
    return true
  }
}
