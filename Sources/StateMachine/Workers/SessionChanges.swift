import Units

/// The sessions that were last opened, changed or closed, from which `FreeSessions` catches up. It is
/// not stored.
struct SessionChanges: Sendable {
  static let capacity = 8_192

  private var ring: [RecordID] = []
  /// Of all changes so far.
  private(set) var count = 0

  mutating func add(_ session: RecordID) {
    if count < SessionChanges.capacity {
      ring.append(session)
    } else {
      ring[count % SessionChanges.capacity] = session
    }
    count += 1
  }

  /// Inserts the sessions of the changes after the first `start`. False if some are forgotten.
  func insert(since start: Int, into sessions: inout Set<RecordID>) -> Bool {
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
