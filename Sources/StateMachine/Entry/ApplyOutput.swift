public import Messages
public import Units

/// How a command ended. A refusal changed nothing.
public enum CommandOutcome: Hashable, Sendable {
  /// The encoded answer; empty if `ApplyOutput.wantsAnswers` is false.
  case success(Bytes)
  /// With a stored sentence: machine versions 1 and 2 only.
  case failure(Failure)
  case refused(Refusal)
  /// The request was decided before; its answer is in the store at or below this index.
  case deferred(DeferredOutcome)
}

/// An outcome whose answer is on disk, which apply does not read. The leader reads it, through the
/// overlay first, and resolves the outcome. The command changed nothing.
public enum DeferredOutcome: Hashable, Sendable {
  /// A command repeats an idempotency key: it gets the first answer, at this index in its record.
  case repeated(RecordID, index: UInt8 = 0)
  /// A worker reported on a lease that no longer exists. It may repeat the report that ended the
  /// attempt.
  case ended(execution: RecordID, token: RecordID, kind: CommandKind)
}

/// What the leader has to do outside of the replicated state after an entry.
public enum LeaderEffect: Hashable, Sendable {
  /// Push the grant to the session, or answer its poll with it. A grant is much larger than the
  /// other notices, and each of them would take as much space.
  indirect case granted(Grant)
  /// The session's worker is asked to end an attempt.
  case cancelRequested(
    session: RecordID, execution: RecordID, token: RecordID, reason: CancelReason, grace: TimeSpan)
  /// A lease ended without a report of its worker: its slot at the session is free.
  case leaseEnded(session: RecordID, execution: RecordID, token: RecordID)
  /// An execution changed: inform those who follow it.
  case changed(execution: RecordID)
  /// An execution reached a terminal state: answer the calls that wait for it.
  case finished(execution: RecordID)
  /// Answer the calls that wait for the operation.
  case operationEnded(RecordID)
  /// The calls that wait for its events should look again.
  case consumerChanged(RecordID)
  /// Events with these offsets were published.
  case events(first: UInt64, count: UInt64)
  case logAppended(execution: RecordID, attempt: UInt16)
  case sessionOpened(RecordID)
  case sessionClosed(RecordID)
  /// The session gets no new work. Its worker has to finish by `deadline`; nil sets no limit.
  case sessionDrained(RecordID, deadline: Instant?)
  /// The session takes work again.
  case sessionResumed(RecordID)
  case settingsChanged
  case zonesChanged
}

/// Why a worker is asked to end an attempt.
public enum CancelReason: UInt8, Hashable, Sendable {
  case requested = 1
  case timeout = 2
  case terminatedByOverlap = 3
  case jobDeleted = 4
}

/// What applying entries gave: changes, outcomes and notices, all in order.
public struct ApplyOutput: Sendable {
  public var changes = ChangeList()
  /// One for each command of the entry.
  public var outcomes: [CommandOutcome] = []
  public var leaderEffects: [LeaderEffect] = []
  /// Set if the state after this entry is to be compared with that of the other nodes.
  public var check: CheckCommand?
  /// Set if this build cannot apply the entry.
  public var unknown: UnknownContent?
  /// Outcomes whose answers name executions that do not exist yet.
  public var pending: [Pending] = []
  /// False if the entry has no `FireCommand`.
  var mayHaveFired = false
  /// The largest command by its changes and bytes, or `tick` for timers that expired.
  public private(set) var maxCommand: (kind: CommandKind, size: Int)?
  /// Whether outcomes carry their answers. Only a node that answers clients needs them; changes do
  /// not depend on it.
  public var wantsAnswers: Bool
  /// Called after every `progressInterval` changes or a few commands, so that a node can send
  /// heartbeats meanwhile.
  public var onProgress: (@Sendable () -> Void)?

  public init(wantsAnswers: Bool = true) { self.wantsAnswers = wantsAnswers }

  public mutating func removeAll() {
    changes.removeAll()
    outcomes.removeAll(keepingCapacity: true)
    leaderEffects.removeAll(keepingCapacity: true)
    pending.removeAll()
    maxCommand = nil
    check = nil
    mayHaveFired = false
    unknown = nil
  }

  /// - Parameter bytes: the size of the command. A KiB of it takes about as long as one change.
  mutating func recordSize(of kind: CommandKind?, since before: Int, bytes: Int = 0) {
    let size = changes.count - before + bytes / 1_024
    if let kind, size > (maxCommand?.size ?? 0) { maxCommand = (kind, size) }
  }

  /// An answer that has to wait until `StateMachine.isCreating` is false for its batch.
  public struct Pending: Hashable, Sendable {
    /// The index in `outcomes`.
    public var outcome: Int
    public var batch: RecordID
  }

  /// Changes, or items of a request, between two calls of `onProgress`. They take far less time
  /// than a heartbeat interval, even if each is large and the machine is slow.
  public static let progressInterval = 64

  /// Commands of one entry between two calls of `onProgress`.
  static let commandInterval = 16

  // MARK: Changes

  typealias Encoder = (inout RecordWriter) -> Void

  /// Encodes a change in place.
  @inline(__always)
  mutating func write(_ action: ChangeList.Action, key: Encoder, value: Encoder = { _ in }) {
    changes.append(action, key: key, value: value)
    if changes.rows.count % ApplyOutput.progressInterval == 0 { onProgress?() }
  }

  @inline(__always)
  mutating func put(_ kind: Keys.Kind, _ id: RecordID, _ value: Encoder) {
    write(.put, key: { $0.key(kind, id.rawValue) }, value: value)
  }

  /// Puts a value under a key that contains an id of this entry, and so cannot exist yet.
  @inline(__always)
  mutating func insert(_ kind: Keys.Kind, _ id: RecordID, _ value: Encoder) {
    write(.insert, key: { $0.key(kind, id.rawValue) }, value: value)
  }

  @inline(__always)
  mutating func insert(_ kind: Keys.Kind, _ group: UInt64, _ id: RecordID, _ value: Encoder) {
    write(.insert, key: { $0.key(kind, group, id) }, value: value)
  }

  mutating func delete(_ kind: Keys.Kind, _ id: RecordID) {
    write(.delete, key: { $0.key(kind, id.rawValue) })
  }

  mutating func delete(_ kind: Keys.Kind, _ group: UInt64, _ id: RecordID) {
    write(.delete, key: { $0.key(kind, group, id) })
  }

  // For records that are seldom written: their callers allocate key and value.

  mutating func put(_ key: Bytes, _ value: Bytes) {
    write(.put, key: { $0.append(key) }, value: { $0.append(value) })
  }

  mutating func insert(_ key: Bytes, _ value: Bytes) {
    write(.insert, key: { $0.append(key) }, value: { $0.append(value) })
  }

  mutating func delete(_ key: Bytes) { write(.delete, key: { $0.append(key) }) }
}
