import Definitions
import DequeModule
import Raft
import StateMachine
import Units

/// The originator of a command: a call, or the replica itself.
struct Caller: Sendable {
  /// Marks the replica's own commands, whose outcome is not reported.
  static let own = Caller(call: CallID(.max), hasKey: false)

  var call: CallID
  var hasKey: Bool
  /// For new work, its `NewWorkQueue.cost`. Zero for other commands.
  var newWorkCost = 0
  /// For new work with an idempotency key, half of the key's hash.
  var keyHash: UInt64 = 0

  var isNewWork: Bool { newWorkCost > 0 }
  /// The number of small calls that this call counts as when overload is measured. The upper limit
  /// ensures that a few callers are never rejected, however large their calls are.
  var load: Int { isNewWork ? min(max(newWorkCost / 4, 1), 16) : 0 }
  var isOwn: Bool { call == Caller.own.call }
}

/// The kinds of work that the leader proposes on its own. It does not propose a kind again until
/// the previous entry of that kind is applied.
struct LeaderTasks: OptionSet, Sendable {
  let rawValue: UInt16

  static let grants = LeaderTasks(rawValue: 1)
  static let time = LeaderTasks(rawValue: 2)
  static let sessionExpiry = LeaderTasks(rawValue: 4)
  static let retention = LeaderTasks(rawValue: 8)
  /// Cleaning up the records of former members.
  static let members = LeaderTasks(rawValue: 16)
  /// Raising the machine version.
  static let version = LeaderTasks(rawValue: 32)
  static let operation = LeaderTasks(rawValue: 64)
  static let consumers = LeaderTasks(rawValue: 128)
  /// Confirming the time. The next entry waits, because its stamp could undo a rewind.
  static let clock = LeaderTasks(rawValue: 256)
  static let watchdog = LeaderTasks(rawValue: 512)
  static let health = LeaderTasks(rawValue: 1_024)
}

/// An entry that this node proposed and has not applied yet.
struct ProposedEntry: Sendable {
  var position: LogPosition
  var lane: Lane
  var callers: [Caller]
  var tasks: LeaderTasks

  var hasCallers: Bool { callers.contains { !$0.isOwn } }
}

/// A response that is delayed until the executions that it names exist.
struct HeldAnswer: Sendable {
  enum Answer: Sendable {
    case ready(Bytes)
    case deferred(DeferredOutcome)
    case refused(Refusal)

    /// Returns nil for an outcome that names no execution.
    init?(_ outcome: CommandOutcome) {
      switch outcome {
      case .success(let bytes): self = .ready(bytes)
      case .deferred(let deferred): self = .deferred(deferred)
      case .refused(.duplicateExecution(let holder)): self = .refused(.duplicateExecution(holder))
      case .failure, .refused: return nil
      }
    }
  }

  var batch: RecordID
  var call: CallID
  var answer: Answer
}

/// The commands that are on their way into the log.
struct Proposals: Sendable {
  /// Batches that are not proposed yet, by lane.
  private var queues = Lane.allCases.map { _ in BatchQueue() }
  var newWork = NewWorkQueue()
  /// The controls by lane. Empty until this leader has applied new work.
  var overload: [OverloadControl] = []
  /// The number of unapplied calls with each `Caller.keyHash`. Nil unless there is an overload.
  var pendingKeys: [UInt64: Int]?
  /// The lane of the last entry that was proposed.
  private var lastLane = Lane.bulk
  /// Until this time, only one entry of the bulk lane may be in flight, because every other command
  /// has to wait behind such entries. This costs an import about a tenth of its throughput.
  var bulkYieldsUntil = Monotonic.zero
  /// The lane of the batch that is being offered to Raft, or nil if it is in none.
  var offered: Lane?
  var proposed: Deque<ProposedEntry> = []
  /// The responses to applied commands whose executions do not all exist yet.
  var held: [HeldAnswer] = []
  /// The number of clients' commands that are queued, proposed or held.
  var calls = 0
  /// The stamped time of the newest entry that this leader proposed.
  var lastStamp = Instant.epoch
  private var lastID: UInt64 = 0

  mutating func newID() -> ProposalID {
    lastID += 1
    return ProposalID(lastID)
  }

  /// Returns the lane whose first batch should be proposed next, or nil if none may be proposed. If
  /// both lanes have a batch, they take turns so that neither starves.
  func nextLane(_ limits: ReplicaLimits, now: Monotonic, holdsDefinitions: Bool = false) -> Lane? {
    guard proposed.count < limits.entriesInFlight, proposed.last?.tasks.contains(.clock) != true
    else { return nil }
    let mayTakeBulk =
      !self[.bulk].batches.isEmpty
      && (now >= bulkYieldsUntil || !proposed.contains { $0.lane == .bulk })
    if self[.ordinary].batches.isEmpty || holdsDefinitions && self[.ordinary].hasOnlyDefinitions {
      return mayTakeBulk ? .bulk : nil
    }
    return mayTakeBulk && lastLane == .ordinary ? .bulk : .ordinary
  }

  /// Records that Raft has accepted the first batch of `lane` at this position.
  mutating func accept(_ lane: Lane, at position: LogPosition) {
    guard let batch = self[lane].popFirst() else { return }
    lastLane = lane
    proposed.append(
      ProposedEntry(position: position, lane: lane, callers: batch.callers, tasks: batch.tasks))
  }

  subscript(lane: Lane) -> BatchQueue {
    _read { yield queues[lane.rawValue] }
    _modify { yield &queues[lane.rawValue] }
  }
}
