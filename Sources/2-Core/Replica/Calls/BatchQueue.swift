import DequeModule
import Queries
import StateMachine
import Units

/// A queue in which commands keep their order. Large batches of executions have their own lane, so
/// that an import delays neither other calls nor scheduled work.
enum Lane: Int, CaseIterable, Sendable {
  case ordinary
  case bulk

  /// `EnqueueBatch` may be overtaken, because its calls are independent of each other, unlike
  /// the messages of a worker's stream or the leader's own commands.
  init(of command: Command) {
    let isLarge =
      command.header.kind == .enqueueItems && (command.weight >= 32 || command.size >= 64 << 10)
    self = isLarge ? .bulk : .ordinary
  }
}

/// Commands that will become one entry.
struct Batch: Sendable {
  var commands = CommandBatch()
  var callers: [Caller] = []
  var tasks: LeaderTasks = []
  /// The sum of `Command.weight`.
  var weight = 0
  /// The sum of `Command.size`.
  var size = 0
  /// The number of commands that change definitions.
  var definitions = 0

  /// Adds a command. Returns false and adds nothing if the batch is not empty and the command does
  /// not fit.
  mutating func append(_ command: Command, _ caller: Caller, _ tasks: LeaderTasks, maximum: Int)
    -> Bool
  {
    let (size, weight) = (command.size, command.weight)
    guard callers.isEmpty || commands.hasRoom(for: size) && self.weight + weight <= maximum else {
      return false
    }
    commands.append(command)
    callers.append(caller)
    self.tasks.formUnion(tasks)
    self.weight += weight
    self.size += size
    if command.header.kind.has(.changesDefinitions) { definitions += 1 }
    return true
  }
}

/// The batches of a lane that are not proposed yet. The last one still accepts commands.
struct BatchQueue: Sendable {
  private(set) var batches: Deque<Batch> = []
  private(set) var bytes = 0
  /// The sum of `Caller.load`.
  private(set) var load = 0
  /// The capacity of a new batch. It follows the previous batch, because growing copies every command.
  private var capacity = 1_024

  /// Whether the queue is a single open batch that contains only changes of definitions.
  var hasOnlyDefinitions: Bool {
    batches.count == 1 && batches[0].definitions == batches[0].callers.count
  }

  /// Adds a command to the last batch, or starts a new one. Nodes apply an entry in a single turn,
  /// so a batch either weighs at most `maximum` or consists of one command.
  mutating func append(_ command: Command, _ caller: Caller, _ tasks: LeaderTasks, maximum: Int) {
    while batches.isEmpty
      || !batches[batches.count - 1].append(command, caller, tasks, maximum: maximum)
    {
      batches.append(Batch(commands: CommandBatch(reservingCapacity: capacity)))
    }
    bytes += command.size
    load += caller.load
  }

  /// Stamps the first batch and returns its bytes. The batch stays in the queue until Raft has
  /// accepted it.
  mutating func stampFirst(time: Instant, seed: UInt64, takesSmallStep: Bool, endsOutage: Bool)
    -> Bytes
  {
    batches[0].commands.stamp(
      time: time, seed: seed, takesSmallStep: takesSmallStep, endsOutage: endsOutage)
    return batches[0].commands.bytes
  }

  mutating func popFirst() -> Batch? {
    guard let batch = batches.popFirst() else { return nil }
    capacity = min(batch.commands.bytes.count + 768, 64 << 10)
    bytes -= batch.size
    load -= batch.callers.reduce(0) { $0 + $1.load }
    return batch
  }
}
