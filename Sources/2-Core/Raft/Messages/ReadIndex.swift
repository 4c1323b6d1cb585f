internal import DequeModule
public import Units

/// A follower asks the leader for the index that its reads must wait for (section 6.4).
public struct ReadIndexRequest: Hashable, Sendable {
  /// Chosen by the requesting node; a retry gets a new number.
  public var number: UInt64

  public init(number: UInt64) { self.number = number }
}

public struct ReadIndexResponse: Hashable, Sendable {
  public var number: UInt64
  /// The index to wait for, or nil if the request failed and should be retried.
  public var index: LogIndex?

  public init(number: UInt64, index: LogIndex?) {
    self.number = number
    self.index = index
  }
}

/// The requester of a read index: a read on the leader's own node, or a follower on behalf of its
/// reads.
enum Reader: Hashable, Sendable {
  case own(ReadID)
  case follower(NodeID, number: UInt64)
}

/// The reads that one round of heartbeats confirms.
struct ReadRound: Sendable {
  var number: UInt64
  /// The commit index when the round began, which was after all of its reads had arrived.
  var index: LogIndex
  var readers: [Reader]
}

/// A follower's reads that need an index from the leader. One request is in progress at a time and
/// covers all reads that waited when it was sent.
struct ForwardedReads: Sendable {
  var queued: [ReadID] = []
  var requested: [ReadID] = []
  /// The number of the request in progress.
  var number: UInt64
  var requestedAt = Monotonic.zero
  var deadline = Monotonic.distantFuture

  init(firstNumber: UInt64) { number = firstNumber }

  var count: Int { queued.count + requested.count }
}

/// Linearizable reads without log entries (section 6.4), never by lease. A read waits until the
/// term's first entry is committed and takes the commit index; then a round of heartbeats that
/// began after the read arrived confirms that this node was still the leader. Every read is
/// answered or failed, never dropped.
extension Raft {
  mutating func read(_ id: ReadID) {
    if role == .leader {
      enqueue(.own(id))
    } else if let leader, forwarded.count < limits.waitingReads {
      forwarded.queued.append(id)
      requestReadIndex(from: leader)
    } else {
      emit(.readFailed(id))
    }
  }

  mutating func receive(_ request: ReadIndexRequest, from peer: NodeID) {
    if role == .leader {
      enqueue(.follower(peer, number: request.number))
    } else {
      fail(.follower(peer, number: request.number))
    }
  }

  private mutating func enqueue(_ reader: Reader) {
    guard leaderState.readers < limits.waitingReads else { return fail(reader) }
    if leaderState.waiting.isEmpty { leaderState.waitingSince = now }
    leaderState.waiting.append(reader)
    leaderState.readers += 1
    if leaderState.rounds.isEmpty { startRound() }
  }

  /// Starts a round for the waiting reads. Normally one round runs at a time, and only the
  /// heartbeat timer starts another while one is late.
  mutating func startRound() {
    guard !leaderState.waiting.isEmpty, isReady || mutations.contains(.readsBeforeNoop) else {
      return
    }
    leaderState.round += 1
    leaderState.rounds.append(
      ReadRound(number: leaderState.round, index: commitIndex, readers: leaderState.waiting))
    leaderState.waiting.removeAll()
    broadcastHeartbeat()
    confirmRounds()
  }

  mutating func confirmRounds() {
    guard !leaderState.rounds.isEmpty else { return }
    var confirmed = confirmedRound
    if mutations.contains(.readsWithoutRound) { confirmed = .max }
    if mutations.contains(.readsByLease), hasQuorum { confirmed = .max }
    var served = false
    while let round = leaderState.rounds.first, round.number <= confirmed {
      leaderState.rounds.removeFirst()
      leaderState.readers -= round.readers.count
      served = true
      for reader in round.readers { answer(reader, index: round.index) }
    }
    if served, leaderState.rounds.isEmpty { startRound() }
  }

  private var confirmedRound: UInt64 {
    tracker.quorum.agreed { $0 == tracker.own ? .max : tracker.peers[$0].round } ?? 0
  }

  private mutating func answer(_ reader: Reader, index: LogIndex) {
    switch reader {
    case .own(let id): emit(.readReady(id, index))
    case .follower(let peer, let number):
      send(.readIndexResponse(ReadIndexResponse(number: number, index: index)), to: peer)
    }
  }

  private mutating func fail(_ reader: Reader) {
    switch reader {
    case .own(let id): emit(.readFailed(id))
    case .follower(let peer, let number):
      send(.readIndexResponse(ReadIndexResponse(number: number, index: nil)), to: peer)
    }
  }

  mutating func failLeaderReads() {
    for round in leaderState.rounds { for reader in round.readers { fail(reader) } }
    for reader in leaderState.waiting { fail(reader) }
    leaderState.rounds.removeAll()
    leaderState.waiting.removeAll()
    leaderState.readers = 0
  }

  /// A leader that cannot commit its first entry must not keep reads waiting for ever.
  mutating func failStaleReads() {
    guard !leaderState.waiting.isEmpty, !isReady,
      now >= leaderState.waitingSince + limits.electionTimeout
    else { return }
    for reader in leaderState.waiting { fail(reader) }
    leaderState.readers -= leaderState.waiting.count
    leaderState.waiting.removeAll()
  }

  private mutating func requestReadIndex(from leader: NodeID) {
    guard forwarded.requested.isEmpty, !forwarded.queued.isEmpty else { return }
    swap(&forwarded.requested, &forwarded.queued)
    forwarded.number += 1
    forwarded.requestedAt = now
    forwarded.deadline = now + limits.electionTimeout
    send(.readIndexRequest(ReadIndexRequest(number: forwarded.number)), to: leader)
  }

  mutating func receive(_ response: ReadIndexResponse) {
    guard response.number == forwarded.number, !forwarded.requested.isEmpty else { return }
    for id in forwarded.requested {
      emit(response.index.map { .readReady(id, $0) } ?? .readFailed(id))
    }
    forwarded.requested.removeAll(keepingCapacity: true)
    forwarded.deadline = .distantFuture
    // The leader has committed up to `index`, so matched entries need not wait for a heartbeat.
    if let index = response.index, installing == nil { advanceCommit(to: min(index, matched)) }
    if let leader { requestReadIndex(from: leader) }
  }

  /// Waits longer for the leader's response because either node has been busy. A retry would discard
  /// that response, and might time out in the same way.
  mutating func extendForwardedReads(busy: TimeSpan) {
    guard busy >= limits.heartbeat else { return }
    let limit = forwarded.requestedAt + Pulse.grace + min(busy, Pulse.maxBusy)
    forwarded.deadline = max(forwarded.deadline, min(now + limits.electionTimeout, limit))
  }

  mutating func failForwardedReads() {
    for id in forwarded.requested + forwarded.queued { emit(.readFailed(id)) }
    forwarded.requested.removeAll()
    forwarded.queued.removeAll()
    forwarded.deadline = .distantFuture
  }
}
