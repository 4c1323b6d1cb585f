public import Definitions
public import Messages
public import Queries
public import Raft
public import StateMachine
public import Units

/// An operation that the replica requests. Effects of each kind are carried out in order, also
/// across steps. The log, the state and the network need not wait for one another.
public enum ReplicaEffect: Sendable {
  // MARK: Log

  /// Append to the log and sync, then deliver `persisted`. `payloads` has one element for each
  /// entry.
  case persist(Persist, payloads: [Bytes])
  /// Read the durable entries `from` through `through`, then deliver `logRead`. Read at least the
  /// first entry, and stop at about `bytes` bytes.
  case readLog(LogReadID, from: LogIndex, through: LogIndex, bytes: Int)
  /// Replace damaged entry bodies with these, which another member sent, then sync and deliver
  /// `repaired`. Each body matches the checksum in its entry's header.
  case repair([LoggedEntry])
  /// Compact the log up to and including the index, then deliver `logCompactionDone`.
  case compactLog(upTo: LogIndex)

  // MARK: Peers

  /// Send a message. For an append request, `payloads` has one element for each entry, in order.
  /// Otherwise it is empty.
  case send(Message, payloads: [Bytes])
  /// Send the digest of the state after `index` to all other members.
  case sendDigest(index: LogIndex, digest: Hash128)
  /// Ask a member for the bodies of entries that this node's disk lost.
  case requestEntries([LogPosition], of: NodeID)
  /// Respond to `requestEntries` with the consecutive entries that this node has, which may be
  /// none.
  case sendEntries([LoggedEntry], to: NodeID)
  /// Send the digest of the store's contents after `index` to all other members.
  case sendContents(index: LogIndex, digest: Hash128)

  // MARK: Time

  /// Deliver `timer` at this time or later. Replaces the previous alarm.
  case alarm(Monotonic)
  /// This turn has used up its share of work. Deliver `resume` in the next turn.
  case yield

  // MARK: State

  /// Write the changes to the store in one batch, without a write-ahead log, then deliver
  /// `written`. Batch numbers count from 1.
  case write(UInt64, StoreChanges)
  /// Make all batches up to and including this number durable, then deliver `flushed`. This effect
  /// follows that batch's `write` and must be carried out after it.
  case flush(UInt64)
  /// Read from the store, then deliver `storeRead`. At most `ReplicaLimits.storeReads` reads are in
  /// progress.
  case read(StoreReadID, [StoreRead])
  /// Continue the query with the records that its reads found, then deliver `evaluated`. There are
  /// many records, so do this off the event loop. `isSearch` is true if a client's query has read
  /// more than an ordinary page needs.
  case evaluate(StoreReadID, QueryRun, QueryRun.Found, isSearch: Bool)

  // MARK: Calls

  case answer(CallID, CallAnswer)
  /// The node that asked to join is now a learner with this number. It becomes a voter
  /// automatically, unless it was announced as a learner.
  case joined(CallID, NodeID)

  // MARK: Workers, at the leader

  /// Send an encoded `carillon.v1.Lease` and the number of its grant to the session's stream.
  case lease(session: RecordID, Bytes, grant: UInt64)
  case cancelLease(
    session: RecordID, execution: RecordID, token: RecordID, reason: CancelReason, grace: TimeSpan)
  /// A lease ended without a report from its worker.
  case leaseEnded(session: RecordID, execution: RecordID, token: RecordID)
  /// Tell the worker to take no new work and to finish by the deadline, if there is one.
  case drain(session: RecordID, deadline: Instant?)
  /// The drain was cancelled.
  case resume(session: RecordID)
  /// The session is detached, and this replica sends nothing more for it.
  case sessionEnded(session: RecordID, SessionEndReason)
  /// The result of a renewal: true if the session exists and a quorum confirmed this node's
  /// leadership after the renewal arrived.
  case renewed(RenewalID, Bool)

  // MARK: Watchers, at every node

  /// The state changes that this node has applied, in order.
  case leaderEffects([LeaderEffect])

  // MARK: The cluster

  /// The node's role and its leader. `isReady` is true if the node is the leader and has applied
  /// its term's first entry.
  case role(term: Term, leader: NodeID?, isLeader: Bool, isReady: Bool)
  /// Connect to the members of this configuration. `records` has all member records, with names.
  case members(PlacedConfiguration, [MemberRecord])
  /// A member lost the end of its log, which it had acknowledged: see `Effect.lostEntries`.
  case lostEntries(NodeID, acknowledged: LogIndex, has: LogIndex)

  // MARK: Snapshots

  /// Create a checkpoint of the store as of the last `flush`, then deliver `checkpointMade`.
  case checkpoint(CheckpointID, SnapshotMeta)
  /// Stream the checkpoint, then deliver `snapshotSent`. Several streams may run concurrently.
  case sendSnapshot(CheckpointID, to: NodeID, term: Term, SnapshotMeta)
  /// Delete the checkpoint, which is no longer needed.
  case dropCheckpoint(CheckpointID)
  /// Install the snapshot: swap the store atomically, reset the log to start after the snapshot's
  /// position (keeping the hard state), load a `StateMachine`, and then deliver
  /// `snapshotInstalled`. Results of earlier writes, flushes and reads may still arrive and are
  /// ignored. If `keepsLog` is true, the log contains the position and is compacted up to it
  /// instead of being reset.
  case install(ReceivedSnapshotID, SnapshotMeta, keepsLog: Bool)
  /// Convert a copy of the store with the log up to this entry, discard it, and report
  /// `conversionTried`. If the conversion fails, stop the node.
  case tryConversion(through: LogIndex, Term)
  /// Convert in the same way, replace the store with the result as for `install`, and report `converted`.
  case convert(through: LogIndex)
  /// Delete the received snapshot.
  case dropSnapshot(ReceivedSnapshotID)

  // MARK: Comparing

  /// Create a checkpoint of the store as of the last `flush`, hash its contents (`ContentsHash`)
  /// and delete it, then deliver `contents` with this index.
  case contents(LogIndex, SnapshotMeta)
  /// No majority of the voters agrees on the state at the index, so no more writes are accepted.
  case disputed(LogIndex, [DigestClaim])

  /// End the process after the preceding effects.
  case stop(StopReason)
}

/// The outcome of a call. Each call gets exactly one outcome.
public enum CallAnswer: Sendable {
  /// The encoded response. It reflects at least the entries up to `at`.
  case success(Bytes, at: LogIndex, Term)
  case failure(Failure, at: LogIndex, Term)
  /// The state machine rejected the call. The service that responds to the client composes the
  /// message.
  case refused(Refusal, at: LogIndex, Term)
  /// This node is not the leader. The call may be retried at another node, because a command has
  /// not been proposed and a membership change is safe to repeat.
  case notLeader(NodeID?)
  /// Leadership was lost after the command was proposed, so its outcome is unknown. It may be
  /// retried if it has an idempotency key.
  case lost(hasKey: Bool)
}

/// Why a session's stream ended.
public enum SessionEndReason: Hashable, Sendable {
  /// The replicated state has no such session, because it was closed, lost or never opened.
  case closed
  /// This node is not the leader. The session may continue at the leader, if one is known.
  case notLeader(NodeID?)
}

/// Why the process has to end.
public enum StopReason: Hashable, Sendable {
  /// This node's state differs from that of a majority of the voters. The node must not rejoin the
  /// cluster with this state after a restart.
  case diverged(Divergence)
  /// This build cannot apply an entry. A newer build can continue with the same directory.
  case unknownEntry(UnknownEntry)
}

/// A log entry that this build cannot apply.
public struct UnknownEntry: Hashable, Sendable {
  /// The index of the entry, which is not applied.
  public var index: LogIndex
  public var unknown: UnknownContent
  /// The newest machine version that this build supports.
  public var knows: UInt32

  public init(index: LogIndex, unknown: UnknownContent, knows: UInt32) {
    self.index = index
    self.unknown = unknown
    self.knows = knows
  }
}

/// The effects of one or more steps, in order.
public struct ReplicaEffects: Sendable {
  public var list: [ReplicaEffect] = []

  public init() {}

  public mutating func removeAll() { list.removeAll(keepingCapacity: true) }

  @inline(__always)
  mutating func append(_ effect: ReplicaEffect) { list.append(effect) }
}
