public import Units

/// An action that the core requests. Effects are emitted in the order in which they should run. The
/// effects of one step may overlap with those of later steps as long as each kind keeps its order,
/// so a leader writes and sends in parallel (thesis, section 10.2.1).
public enum Effect: Hashable, Sendable {
  /// The proposal became the entry at this position. Its payload must be available under that
  /// position before the following effects run.
  case accepted(ProposalID, LogPosition)
  case rejected(ProposalID, Rejection)
  /// Append these records to the log, which holds hard states, truncations and entries in the order
  /// of the effects. When they are durable, return the mark in `Input.persisted`.
  case persist(Persist)
  /// Send the message. It may be sent immediately, because messages that must wait for the disk are
  /// held inside the core. The sender adds the payloads of an `AppendRequest` as they are at the
  /// time of this effect.
  case send(Message)
  /// Every entry up to this position is committed. Apply the entries in order and report `applied`.
  /// Nothing needs to wait for this. The commit index may be ahead of this node's own disk, because
  /// a majority of disks is enough, so state must not be *flushed* beyond `Raft.persistedIndex`.
  case commit(LogPosition)
  /// Replaces the previous alarm. Call `step` with `timerFired` at this time or later.
  case alarm(Monotonic)
  /// Answer the read once `index` is applied on this node.
  case readReady(ReadID, LogIndex)
  /// The read could not be confirmed. The reader may retry with a new id.
  case readFailed(ReadID)
  /// This node is the leader of `term`. It cannot be sure of its entries until `noop` is committed.
  case becameLeader(term: Term, noop: LogIndex)
  /// This node follows `leader` (nil if unknown) and has dropped its leader state.
  case becameFollower(term: Term, leader: NodeID?)
  /// This configuration is now in effect, because it was appended or a truncation rolled back to
  /// it. Connect to its members. It may still be rolled back until `index` is committed. The first
  /// step after a start emits the initial configuration.
  case configurationChanged(PlacedConfiguration)
  /// A member rejects entries that it had acknowledged up to `acknowledged`, so it has lost the end
  /// of its log. The leader now relies only on the entries up to `has`. No action is needed, but
  /// this should be reported, because entries that were committed with that acknowledgement may be
  /// on fewer disks than a majority.
  case lostEntries(NodeID, acknowledged: LogIndex, has: LogIndex)
  /// `to` needs entries that were compacted. Create a snapshot at or above `minimum` and stream it
  /// with this node's term. Report `snapshotSent` once for every such effect, when the snapshot has
  /// arrived or failed. If a stream to `to` is already running, that stream serves this effect as
  /// well.
  case sendSnapshot(to: NodeID, minimum: LogIndex)
  /// Install the received snapshot: replace the state atomically, reset the log to start after the
  /// snapshot's position (keeping the hard state), and then report `snapshotInstalled`. The core
  /// persists no entries meanwhile. If `keepsLog` is true, the log already contains the position
  /// and is compacted up to it instead. In that case only bodies below the position were damaged,
  /// and this node's vote depends on the headers after it.
  case installSnapshot(SnapshotMeta, keepsLog: Bool)
}

/// Records for the log, in the order of the fields.
public struct Persist: Hashable, Sendable {
  public var mark: PersistMark
  /// The new term and vote, if they changed. They must precede the entries: an entry is never
  /// durable before its term.
  public var hardState: HardState?
  /// Entries from this index on are removed. The index is always above the commit index.
  public var truncateFrom: LogIndex?
  /// The consecutive entries to append.
  public var entries: [EntryHeader]
  /// The configurations of the entries of kind `configuration`. The payload of each such entry is
  /// `Configuration.encoded()`.
  public var configurations: [PlacedConfiguration]

  public init(
    mark: PersistMark, hardState: HardState? = nil, truncateFrom: LogIndex? = nil,
    entries: [EntryHeader] = [], configurations: [PlacedConfiguration] = []
  ) {
    self.mark = mark
    self.hardState = hardState
    self.truncateFrom = truncateFrom
    self.entries = entries
    self.configurations = configurations
  }
}

/// The reason why a proposal was rejected. No log contains any part of a rejected proposal.
public enum Rejection: Hashable, Sendable {
  /// This node is not the leader. Send the proposal to the given leader, if one is known.
  case notLeader(NodeID?)
  /// Leadership is being handed over.
  case transferring
  /// The uncommitted entries would exceed `Limits.uncommittedBytes`. Retry later.
  case full
  /// An earlier configuration change is still in progress.
  case changeInProgress
  /// The term's first entry is not committed yet; configuration changes must wait for it.
  case notReady
  /// The change is based on an outdated configuration. The current one is at this index.
  case outdated(LogIndex)
  /// The configuration has no voter, a node in two roles, an address that is too long, or a
  /// different incarnation under a known id.
  case malformed
  /// A node that would become a voter is not an active learner that has caught up.
  case notCaughtUp(NodeID)
}

/// The effects of one or more steps, in order.
public struct Effects: Sendable {
  public var list: [Effect] = []

  public init() {}

  public mutating func removeAll() { list.removeAll(keepingCapacity: true) }

  mutating func append(_ effect: Effect) { list.append(effect) }
}
