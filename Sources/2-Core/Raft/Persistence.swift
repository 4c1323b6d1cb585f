internal import DequeModule
internal import Units

/// Writes in progress and the messages that wait for them (thesis, sections 3.8 and 10.2.1).
struct Persistence: Sendable {
  /// One `persist` effect in progress.
  struct Pending: Sendable {
    let number: UInt64
    /// The last entry that this effect makes *permanently* durable. A later truncation lowers it,
    /// so that a late confirmation never counts for an entry that was truncated and rewritten.
    var last: LogIndex?
  }

  /// Every entry up to this index is durable.
  var index: LogIndex
  private(set) var pending: Deque<Pending> = []
  /// The numbers of the newest effect issued, the newest durable one, and the newest one with a
  /// hard state.
  private(set) var issued: UInt64 = 0
  private(set) var durable: UInt64 = 0
  private(set) var hardState: UInt64 = 0
  /// When the disk began to work on the oldest pending effect.
  var syncingSince = Monotonic.zero
  /// The duration of recent syncs. It rises at once and falls gradually, because a slow disk is often
  /// erratic.
  private(set) var syncTime = TimeSpan.zero
  private(set) var lastSyncs = (TimeSpan.zero, TimeSpan.zero, TimeSpan.zero)
  /// Messages whose term or vote is not durable yet, in order.
  var delayed: Deque<(number: UInt64, message: Message)> = []
  /// The maximum number of delayed messages. Further ones are dropped, because a node with such a
  /// slow disk has already lost its elections.
  static let delayedLimit = 4_096

  init(index: LogIndex) { self.index = index }

  var isHardStateDurable: Bool { hardState <= durable }

  /// Assigns a number to the next effect.
  mutating func issue(hardStateChanged: Bool, last: LogIndex?, at now: Monotonic) -> UInt64 {
    if issued == durable { syncingSince = now }
    issued += 1
    if hardStateChanged { hardState = issued }
    pending.append(Pending(number: issued, last: last))
    return issued
  }

  /// Marks the effect `number` and all before it as durable. Returns the last entry that this makes
  /// durable.
  mutating func complete(_ number: UInt64, at now: Monotonic) -> LogIndex? {
    precondition(number <= issued, "effect \(number) was never issued: the newest is \(issued)")
    var last: LogIndex?
    while let first = pending.first, first.number <= number {
      // The newest effect counts: an older one may end above a truncation that the newer one
      // contains.
      if let index = first.last { last = index }
      pending.removeFirst()
    }
    if number > durable {
      lastSyncs = (now - syncingSince, lastSyncs.0, lastSyncs.1)
      syncTime = max(lastSyncs.0, .microseconds(syncTime.microseconds / 4 * 3))
      (durable, syncingSince) = (number, now)
    }
    return last
  }

  /// Records that the entries from `index` on are truncated, whether or not they were durable.
  mutating func truncate(from index: LogIndex) {
    self.index = min(self.index, index.previous())
    for position in pending.indices {
      if let last = pending[position].last, last >= index {
        pending[position].last = index.previous()
      }
    }
  }

  /// Records that a snapshot replaced the log, so that writes in progress no longer make any entry
  /// durable.
  mutating func reset(to index: LogIndex) {
    self.index = index
    for position in pending.indices { pending[position].last = nil }
  }
}

extension Raft {
  /// Emits one `persist` effect for everything that the step changed.
  mutating func flushPersist() {
    guard staging.hardStateChanged || staging.truncateFrom != nil || !staging.entries.isEmpty
    else { return }
    let last = staging.entries.last
    let number = persistence.issue(
      hardStateChanged: staging.hardStateChanged, last: last?.index, at: now)
    var persist = Persist(
      mark: PersistMark(
        number: number,
        last: last.map { LogPosition(term: $0.term, index: $0.index) } ?? .zero))
    if staging.hardStateChanged { persist.hardState = hardState }
    persist.truncateFrom = staging.truncateFrom
    swap(&persist.entries, &staging.entries)
    if let first = persist.entries.first, let last {
      persist.configurations = configurations.within(first: first.index, last: last.index)
    }
    staging.hardStateChanged = false
    staging.truncateFrom = nil
    emit(.persist(persist))
    if mutations.contains(.acknowledgesBeforeSync), let last { persistedEntries(upTo: last.index) }
  }

  /// No message is sent with a term or vote that a crash could undo (section 3.8). Because such
  /// messages are delayed here, in order, the caller can run every `send` effect at once.
  mutating func flushMessages() {
    if persistence.isHardStateDurable || mutations.contains(.votesBeforeSync) {
      for message in staging.messages { emit(.send(message)) }
    } else {
      for message in staging.messages where persistence.delayed.count < Persistence.delayedLimit {
        persistence.delayed.append((persistence.hardState, message))
      }
    }
    staging.messages.removeAll(keepingCapacity: true)
  }

  mutating func persisted(_ mark: PersistMark) {
    let wasVoting = isSyncingVote
    let last = persistence.complete(mark.number, at: now)
    if wasVoting, !isSyncingVote { election.deadline = now + election.timeout }
    while let first = persistence.delayed.first, first.number <= persistence.durable {
      emit(.send(first.message))
      persistence.delayed.removeFirst()
    }
    if mutations.contains(.trustsOldMarks), mark.last.index <= log.last.index {
      persistedEntries(upTo: mark.last.index)
    }
    if let last { persistedEntries(upTo: last) }
    if role == .candidate, persistence.isHardStateDurable { countOwnVote() }
  }

  /// Section 10.2.1: the leader counts its own disk; a follower acknowledges the entries.
  private mutating func persistedEntries(upTo index: LogIndex) {
    guard index > persistence.index else { return }
    persistence.index = index
    if role == .leader {
      // The leader's own disk counts like any other voter's and need not be among the first.
      commitAgreedEntries()
    } else if let leader, matched > .zero, installing == nil {
      answerAppend(acceptance, to: leader)
    }
  }

  /// Section 3.5, with durability: a follower acknowledges only synced entries.
  var acceptance: AppendResponse.Outcome {
    if mutations.contains(.acknowledgesUnmatched) {
      return .accepted(persisted: persistedIndex, matched: max(matched, persistedIndex))
    }
    return .accepted(persisted: min(persistedIndex, matched), matched: matched)
  }

  /// Section 3.8.
  mutating func setHardState(_ state: HardState) {
    guard state != hardState else { return }
    precondition(
      state.term >= hardState.term,
      "the term cannot go back from \(hardState.term) to \(state.term)")
    hardState = state
    staging.hardStateChanged = true
  }
}
