import Leader
import StateMachine
import Units

/// The leader's data about a session. None of it is replicated.
struct TrackedSession: Sendable {
  var id: RecordID
  /// When the session's worker last sent a message.
  var lastMessageAt: Monotonic
  /// Whether a stream or poll is attached that can receive leases.
  var isAttached = false
  var isPoll = false
  /// Increases with every attachment, so that a push that began for an earlier attachment is
  /// dropped.
  var epoch: UInt64 = 0
  /// The number of grants to this session that are proposed but not yet applied.
  var inFlight = 0
  /// The session gets no grants until this time, because it has just received part of a burst.
  var pausesUntil = Monotonic.zero
  /// The time since which the session has had free capacity without requesting work.
  var idleSince: Monotonic?
  /// Whether the loss of some of the session's leases has been proposed since it last attached.
  var isLosingLeases = false
}

/// The sessions in the state, sorted by id, with the leader's data about them.
struct SessionTable: Sendable {
  private(set) var sessions: [TrackedSession] = []
  private(set) var attached = 0
  /// The credits of the sessions. Only attached sessions have any.
  var free = FreeSessions()
  /// No session expires before this time.
  var nextExpiry = Monotonic.zero
  /// Until this time no session counts as silent, because the leader itself has been unresponsive.
  var expiryResumesAt = Monotonic.zero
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

  subscript(index: Int) -> TrackedSession {
    _read { yield sessions[index] }
    _modify { yield &sessions[index] }
  }

  mutating func insert(_ id: RecordID, at now: Monotonic) {
    let index = lowerBound(id)
    if index < sessions.count && sessions[index].id == id { return }
    sessions.insert(TrackedSession(id: id, lastMessageAt: now), at: index)
    nextExpiry = .zero
  }

  /// Removes a session, and returns whether it was attached.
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

  /// Returns the sessions that have sent nothing for `duration`, and sets `nextExpiry`. This takes
  /// O(sessions), but is rarely called.
  mutating func silent(for duration: TimeSpan, at now: Monotonic) -> [RecordID] {
    var found: [RecordID] = []
    var next = Monotonic.distantFuture
    for session in sessions {
      let end = max(session.lastMessageAt + duration, expiryResumesAt)
      if end <= now { found.append(session.id) } else { next = min(next, end) }
    }
    nextExpiry = next
    return found
  }
}
