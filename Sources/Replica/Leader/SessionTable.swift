import StateMachine
import Units

/// A session's data on its leader; none of it is replicated.
struct TrackedSession: Sendable {
  var id: RecordID
  /// When its worker last sent a message.
  var lastMessageAt: Monotonic
  /// Whether a stream or poll is attached that can receive leases.
  var isAttached = false
  var isPoll = false
  /// Grows with every attachment, so that a push begun for an earlier one is dropped.
  var epoch: UInt64 = 0
  /// Grants to it that are proposed and not applied.
  var inFlight = 0
  /// Until then it gets no grants, because it has had a part of a burst.
  var pausesUntil = Monotonic.zero
  /// Since when it has had free capacity and has requested no work.
  var idleSince: Monotonic?
  /// Whether the loss of some of its leases was proposed since it was last attached.
  var isLosingLeases = false
}

/// The sessions of the state, by id, with what their leader knows of them.
struct SessionTable: Sendable {
  private(set) var sessions: [TrackedSession] = []
  private(set) var attached = 0
  /// Only attached sessions have credits.
  var free = FreeSessions()
  /// No session expires before this time.
  var nextExpiry = Monotonic.zero
  /// When silent sessions were first noticed.
  var suspectedAt: Monotonic?
  /// Whether a round of heartbeats is in progress that must confirm the leader before sessions
  /// expire.
  var isConfirming = false
  /// When to look for idle workers again.
  var idleCheckAt = Monotonic.zero
  private var lastEpoch: UInt64 = 0

  init() {}

  func index(of id: RecordID) -> Int? {
    let index = lowerBound(id)
    return index < sessions.count && sessions[index].id == id ? index : nil
  }

  private func lowerBound(_ id: RecordID) -> Int {
    var low = 0
    var high = sessions.count
    while low < high {
      let middle = (low + high) / 2
      if sessions[middle].id < id { low = middle + 1 } else { high = middle }
    }
    return low
  }

  subscript(place: Int) -> TrackedSession {
    _read { yield sessions[place] }
    _modify { yield &sessions[place] }
  }

  mutating func insert(_ id: RecordID, at now: Monotonic) {
    let index = lowerBound(id)
    if index < sessions.count && sessions[index].id == id { return }
    sessions.insert(TrackedSession(id: id, lastMessageAt: now), at: index)
    nextExpiry = .zero
  }

  /// Returns whether it was attached.
  mutating func remove(_ id: RecordID) -> Bool {
    guard let index = index(of: id) else { return false }
    if sessions[index].isAttached { attached -= 1 }
    return sessions.remove(at: index).isAttached
  }

  mutating func attach(_ index: Int) {
    if !sessions[index].isAttached { attached += 1 }
    lastEpoch += 1
    sessions[index].isAttached = true
    sessions[index].epoch = lastEpoch
    free[credits: sessions[index].id] = 0
    sessions[index].isLosingLeases = false
  }

  mutating func detach(_ id: RecordID) {
    guard let index = index(of: id), sessions[index].isAttached else { return }
    attached -= 1
    sessions[index].isAttached = false
    free[credits: sessions[index].id] = 0
  }

  /// The sessions that sent nothing for `span`; sets `nextExpiry`. O(sessions), but rarely called.
  mutating func silent(for duration: TimeSpan, at now: Monotonic) -> [RecordID] {
    var found: [RecordID] = []
    var next = Monotonic.distantFuture
    for session in sessions {
      let end = session.lastMessageAt + duration
      if end <= now { found.append(session.id) } else { next = min(next, end) }
    }
    nextExpiry = next
    return found
  }
}
