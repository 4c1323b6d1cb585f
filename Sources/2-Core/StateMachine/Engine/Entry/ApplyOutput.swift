public import Definitions
public import Messages
public import Units

/// The result of a command. A refused command has changed nothing.
public enum CommandOutcome: Hashable, Sendable {
  /// The encoded response. Empty if `ApplyOutput.wantsAnswers` is false.
  case success(Bytes)
  /// A failure with its message. Apply never produces it, but a key's stored response can be one.
  case failure(Failure)
  case refused(Refusal)
  /// The request was decided earlier, and its response is in the store at or below this index.
  case deferred(DeferredOutcome)
}

/// An outcome whose response is on disk, which apply does not read. The leader reads the response,
/// checking the overlay first, and resolves the outcome. The command has changed nothing.
public enum DeferredOutcome: Hashable, Sendable {
  /// The command repeats an idempotency key, and gets the original response, which is at this index
  /// in the record.
  case repeated(RecordID, index: UInt8 = 0)
  /// The command may repeat an idempotency key. Apply knows only the fingerprints of keys.
  indirect case possibleRepeat(PossibleRepeat)
  /// A worker reported on a lease that no longer exists. The report may be a repeat of the one that
  /// ended the attempt.
  case ended(execution: RecordID, token: RecordID, kind: CommandKind)
}

/// An action that the leader must take outside the replicated state after an entry has been
/// applied.
public enum LeaderEffect: Hashable, Sendable {
  /// Push the grant to the session, or answer the session's poll with it. The case is indirect
  /// because a grant is much larger than the other effects, which would otherwise all take as much
  /// space.
  indirect case granted(Grant)
  /// Ask the session's worker to end an attempt.
  case cancelRequested(
    session: RecordID, execution: RecordID, token: RecordID, reason: CancelReason, grace: TimeSpan)
  /// A lease ended without a report from its worker, which frees a slot in the session.
  case leaseEnded(session: RecordID, execution: RecordID, token: RecordID)
  /// An execution changed. Notify the calls that follow it.
  case changed(execution: RecordID)
  /// An execution reached a terminal state. Answer the calls that are waiting for it.
  case finished(execution: RecordID)
  /// An operation ended. Answer the calls that are waiting for it.
  case operationEnded(RecordID)
  /// A consumer changed. The calls that are waiting for its events should check again.
  case consumerChanged(RecordID)
  /// Events with these offsets were published.
  case events(first: UInt64, count: UInt64)
  /// An attempt of 0 stands for the execution's joint log.
  case logAppended(execution: RecordID, attempt: UInt16)
  case sessionOpened(RecordID)
  case sessionClosed(RecordID)
  /// The session gets no new work. Its worker must finish by `deadline`, unless that is nil.
  case sessionDrained(RecordID, deadline: Instant?)
  /// The session accepts work again.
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

/// The result of applying entries: store changes, command outcomes and leader effects, each in
/// order.
public struct ApplyOutput: Sendable {
  public var changes = ChangeList()
  /// One outcome for each command of the entry.
  public var outcomes: [CommandOutcome] = []
  public var leaderEffects: [LeaderEffect] = []
  /// Set if the state after this entry must be compared with that of the other nodes.
  public var check: CheckCommand?
  /// Set if this build cannot apply the entry.
  public var unknown: UnknownContent?
  /// Outcomes whose responses name executions that do not exist yet.
  public var pending: [Pending] = []
  /// False if the entry has no `FireCommand`.
  package var mayHaveFired = false
  /// The entry's largest command, measured by its changes and bytes. Expired timers are counted as
  /// `tick`.
  public private(set) var maxCommand: (kind: CommandKind, size: Int)?
  /// Whether outcomes include their responses. Only a node that answers clients needs them. The
  /// changes do not depend on this flag.
  public var wantsAnswers: Bool
  /// Whether `leaderEffects` includes every grant. Otherwise it may omit the grants that have no
  /// schedule, because a follower only measures how late scheduled runs start.
  public var wantsGrants = true
  public internal(set) var omittedGrants = 0
  /// Called after every `progressInterval` changes and every `commandInterval` commands, so that
  /// the node can send heartbeats during a long entry.
  public var onProgress: (@Sendable () -> Void)?

  let responder: any Responder
  /// Whether the responder has contributed to the response of the current command.
  var hasRendered = false

  package init(wantsAnswers: Bool, responder: any Responder) {
    (self.wantsAnswers, self.responder) = (wantsAnswers, responder)
  }

  public mutating func removeAll() {
    changes.removeAll()
    outcomes.removeAll(keepingCapacity: true)
    leaderEffects.removeAll(keepingCapacity: true)
    pending.removeAll()
    maxCommand = nil
    omittedGrants = 0
    check = nil
    mayHaveFired = false
    unknown = nil
  }

  /// - Parameter bytes: The size of the command. One KiB takes about as long to apply as one
  ///   change.
  mutating func recordSize(of kind: CommandKind?, since before: Int, bytes: Int = 0) {
    let size = changes.count - before + bytes / 1_024
    if let kind, size > (maxCommand?.size ?? 0) { maxCommand = (kind, size) }
  }

  /// A response that must be held back until `StateMachine.isCreating` is false for its batch.
  public struct Pending: Hashable, Sendable {
    /// The index in `outcomes`.
    public var outcome: Int
    public var batch: RecordID
  }

  /// The number of changes, or items of a request, between two calls of `onProgress`. They take far
  /// less time than a heartbeat interval, even if each is large and the machine is slow.
  public static let progressInterval = 64

  /// The number of commands between two calls of `onProgress`.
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

  // These variants are for rarely written records, because their callers allocate the key and the
  // value.

  mutating func put(_ key: Bytes, _ value: Bytes) {
    write(.put, key: { $0.append(key) }, value: { $0.append(value) })
  }

  mutating func insert(_ key: Bytes, _ value: Bytes) {
    write(.insert, key: { $0.append(key) }, value: { $0.append(value) })
  }

  mutating func delete(_ key: Bytes) { write(.delete, key: { $0.append(key) }) }
}
