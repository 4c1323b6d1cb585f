public import Messages
public import Raft
public import StateMachine
public import Units

/// An operation that the replica requests. Effects of each kind are carried out in order, also
/// across steps; log, state and network need not wait for one another.
public enum ReplicaEffect: Sendable {
  // MARK: Log

  /// Append to the log and sync, then answer `persisted`. `payloads` has one for each of `entries`.
  case persist(Persist, payloads: [Bytes])
  /// Read the entries `from` through `through`: at least the first, then about `bytes` bytes. They
  /// are durable. Answer with `logRead`.
  case readLog(LogReadID, from: LogIndex, through: LogIndex, bytes: Int)
  /// Replace damaged entry bodies by these, which another member sent, and sync, then answer
  /// `repaired`. Each body matches the checksum that its entry's header kept.
  case repair([LoggedEntry])
  /// Compact the log up to and including the index, then answer `logCompactionDone`.
  case compactLog(upTo: LogIndex)

  // MARK: Peers

  /// `payloads` has one for each entry of an append request, in order; else it is empty.
  case send(Message, payloads: [Bytes])
  /// Send the digest of the state after `index` to all other members.
  case sendDigest(index: LogIndex, digest: Hash128)
  /// Ask a member for the bodies of entries that this node's disk lost.
  case requestEntries([LogPosition], of: NodeID)
  /// Answer such a request with the consecutive entries that this node has; empty if it has none.
  case sendEntries([LoggedEntry], to: NodeID)
  /// Send the digest of the store's contents after `index` to all other members.
  case sendContents(index: LogIndex, digest: Hash128)

  // MARK: Time

  /// Deliver `timer` at this time or later. Replaces the previous alarm.
  case alarm(Monotonic)
  /// The turn's share of work is used up: deliver `resume` in the next turn.
  case yield

  // MARK: State

  /// Write the changes to the store in one batch, without the store's own log, then answer
  /// `written`. Batch numbers count from 1.
  case write(UInt64, StoreChanges)
  /// Make all batches up to and including this number durable, then answer `flushed`. Comes after
  /// that batch's `write`, and is carried out after it.
  case flush(UInt64)
  /// Read from the store, then answer `storeRead`. At most `ReplicaLimits.storeReads` are in
  /// progress.
  case read(StoreReadID, [StoreRead])
  /// Continue the query with what its reads found, then answer `evaluated`. There are many records,
  /// so that belongs on another thread than the event loop's. `isSearch`: a client's query has read
  /// more than an ordinary page needs.
  case evaluate(StoreReadID, QueryRun, QueryRun.Found, isSearch: Bool)

  // MARK: Calls

  case answer(CallID, CallAnswer)
  /// The node that asked to join is a learner with this number. It becomes a voter automatically,
  /// unless it was announced as a learner.
  case joined(CallID, NodeID)

  // MARK: Workers, at the leader

  /// Send an encoded `carillon.v1.Lease` and the number of its grant to the session's stream.
  case lease(session: RecordID, Bytes, grant: UInt64)
  case cancelLease(
    session: RecordID, execution: RecordID, token: RecordID, reason: CancelReason, grace: TimeSpan)
  /// A lease ended without a report from its worker.
  case leaseEnded(session: RecordID, execution: RecordID, token: RecordID)
  /// The worker takes no new work and finishes by the deadline; nil sets none.
  case drain(session: RecordID, deadline: Instant?)
  /// The drain was cancelled.
  case resume(session: RecordID)
  /// The session is detached: this replica sends nothing more for it.
  case sessionEnded(session: RecordID, SessionEndReason)
  /// Whether a quorum confirmed this node's leadership after the renewal arrived, and the session
  /// exists.
  case renewed(RenewalID, Bool)

  // MARK: Watchers, at every node

  /// Changes of the state, in order, after they were applied here.
  case leaderEffects([LeaderEffect])

  // MARK: The cluster

  /// The node's role and its leader. `isReady`: it leads, and its term's first entry is applied.
  case role(term: Term, leader: NodeID?, isLeader: Bool, isReady: Bool)
  /// Connect to the members of this configuration. `records` has all member records, with names.
  case members(PlacedConfiguration, [MemberRecord])
  /// A member lost the end of its log, which it had acknowledged: see `Effect.lostEntries`.
  case lostEntries(NodeID, acknowledged: LogIndex, has: LogIndex)

  // MARK: Snapshots

  /// Make a checkpoint of the store as it is after the last `flush`, then `checkpointMade`.
  case checkpoint(CheckpointID, SnapshotMeta)
  /// Stream the checkpoint, then `snapshotSent`. Several may be sent at a time.
  case sendSnapshot(CheckpointID, to: NodeID, term: Term, SnapshotMeta)
  /// Delete the checkpoint, which is no longer needed.
  case dropCheckpoint(CheckpointID)
  /// Install the snapshot: swap the store atomically, reset the log to start after the snapshot's
  /// position (the hard state is kept) and load a `StateMachine`, then answer `snapshotInstalled`.
  /// Answers to writes, flushes and reads requested before may still arrive and are ignored.
  /// If `keepsLog`, the log has the position and is compacted up to it instead of reset.
  case install(ReceivedSnapshotID, SnapshotMeta, keepsLog: Bool)
  /// Delete the received snapshot.
  case dropSnapshot(ReceivedSnapshotID)

  // MARK: Comparing

  /// Make a checkpoint of the store as it is after the last `flush`, hash its contents
  /// (`ContentsHash`) and delete it, then answer `contents` with this index.
  case contents(LogIndex, SnapshotMeta)
  /// No majority of the voters agrees on the state at the index: no more writes are accepted.
  case disputed(LogIndex, [DigestClaim])

  /// End the process, after the effects before this one.
  case stop(StopReason)
}

/// The outcome of a call. Each call gets exactly one.
public enum CallAnswer: Sendable {
  /// The encoded response. It reflects at least the entries up to `at`.
  case success(Bytes, at: LogIndex, Term)
  case failure(Failure, at: LogIndex, Term)
  /// The state machine refused the call. The service that answers the client words the message.
  case refused(Refusal, at: LogIndex, Term)
  /// This node does not lead. The call may be retried at another node: a command was not proposed,
  /// and a change of members can be repeated without harm.
  case notLeader(NodeID?)
  /// Leadership was lost after the command was proposed, so its outcome is unknown. It may be
  /// retried if it has an idempotency key.
  case lost(hasKey: Bool)
}

/// Why a session's stream ended.
public enum SessionEndReason: Hashable, Sendable {
  /// The replicated state has no such session: it was closed, lost or never opened.
  case closed
  /// This node does not lead. The session may go on at the leader, if one is known.
  case notLeader(NodeID?)
}

/// Why the process has to end.
public enum StopReason: Hashable, Sendable {
  /// This node's state differs from that of a majority of the voters. The node must not rejoin the
  /// cluster with this state after a restart.
  case diverged(Divergence)
  /// This build does not know an entry. A newer build can continue with the same directory.
  case unknownEntry(UnknownEntry)
}

/// Content that this build does not know.
public struct UnknownEntry: Hashable, Sendable {
  /// The index of the entry, which is not applied.
  public var index: LogIndex
  public var unknown: UnknownContent
  /// The newest machine version that this build knows.
  public var knows: UInt32

  public init(index: LogIndex, unknown: UnknownContent, knows: UInt32) {
    self.index = index
    self.unknown = unknown
    self.knows = knows
  }
}

/// The effects of one step or more, in order.
public struct ReplicaEffects: Sendable {
  public var list: [ReplicaEffect] = []

  public init() {}

  public mutating func removeAll() { list.removeAll(keepingCapacity: true) }

  @inline(__always)
  mutating func append(_ effect: ReplicaEffect) { list.append(effect) }
}
