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

  var isOwn: Bool { call == Caller.own.call }
}

/// Kinds of work that the leader proposes by itself. It proposes none again before the last entry
/// of its kind is applied.
struct LeaderTasks: OptionSet, Sendable {
  let rawValue: UInt8

  static let grants = LeaderTasks(rawValue: 1)
  static let time = LeaderTasks(rawValue: 2)
  static let sessionExpiry = LeaderTasks(rawValue: 4)
  static let retention = LeaderTasks(rawValue: 8)
  /// Records of former members.
  static let members = LeaderTasks(rawValue: 16)
  /// The machine version.
  static let version = LeaderTasks(rawValue: 32)
  static let operation = LeaderTasks(rawValue: 64)
}

/// Commands that will become one entry.
struct Batch: Sendable {
  var commands = CommandBatch()
  var callers: [Caller] = []
  var tasks: LeaderTasks = []
  /// Sum of `Command.weight`.
  var weight = 0
}

/// An entry that this node proposed and has not applied yet.
struct ProposedEntry: Sendable {
  var position: LogPosition
  var callers: [Caller]
  var tasks: LeaderTasks

  var hasCallers: Bool { callers.contains { !$0.isOwn } }
}

/// An answer that is delayed until the executions that it names exist.
struct HeldAnswer: Sendable {
  enum Answer: Sendable {
    case ready(Bytes)
    case deferred(DeferredOutcome)
    case refused(Refusal)

    /// Nil for outcomes that name no execution.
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

/// Commands on their way into the log.
struct Proposals: Sendable {
  /// Batches that are not proposed yet; the last one still accepts commands.
  var queue: Deque<Batch> = []
  var queuedBytes = 0
  var proposed: Deque<ProposedEntry> = []
  /// Answers to applied commands whose executions do not all exist yet.
  var held: [HeldAnswer] = []
  /// Commands of calls, queued, proposed and held.
  var calls = 0
  /// Stamped time of the newest entry that this leader proposed.
  var lastStamp = Instant.epoch
  private var lastID: UInt64 = 0

  mutating func newID() -> ProposalID {
    lastID += 1
    return ProposalID(lastID)
  }

  /// Adds a command to the last batch, or starts another. Nodes apply an entry in one turn and send
  /// no heartbeat meanwhile, so a batch has a weight of at most `most`, or is a single command.
  mutating func append(_ command: Command, _ caller: Caller, _ tasks: LeaderTasks, most: Int) {
    let size = command.size
    let weight = command.weight
    if queue.isEmpty || !queue[queue.count - 1].commands.hasRoom(for: size)
      || queue[queue.count - 1].weight + weight > most && !queue[queue.count - 1].callers.isEmpty
    {
      queue.append(Batch())
    }
    queuedBytes += size
    let last = queue.count - 1
    queue[last].commands.append(command)
    queue[last].callers.append(caller)
    queue[last].tasks.formUnion(tasks)
    queue[last].weight += weight
  }
}
