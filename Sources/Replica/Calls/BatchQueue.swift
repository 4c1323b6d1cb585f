import DequeModule
import StateMachine
import Units

/// Commands keep their order within a lane. Large batches of executions have one of their own, so that
/// an import holds up neither other calls nor what is due.
enum Lane: Int, CaseIterable, Sendable {
  case ordinary
  case bulk

  /// Only `EnqueueBatch` may be overtaken. Its calls are independent of each other, unlike the messages
  /// of a worker's stream or the leader's own commands.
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
  /// Sum of `Command.weight`.
  var weight = 0
  /// Sum of `Command.size`.
  var size = 0
  /// How many of the commands change definitions.
  var definitions = 0

  /// Returns false, and adds nothing, if a batch with commands has no room for this one.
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

  /// Whether all that waits is changes of definitions, in a batch that may take more.
  var hasOnlyDefinitions: Bool {
    batches.count == 1 && batches[0].definitions == batches[0].callers.count
  }

  /// Adds a command to the last batch, or starts another. Nodes apply an entry in one turn, so a batch
  /// has a weight of at most `maximum`, or is a single command.
  mutating func append(_ command: Command, _ caller: Caller, _ tasks: LeaderTasks, maximum: Int) {
    while batches.isEmpty
      || !batches[batches.count - 1].append(command, caller, tasks, maximum: maximum)
    {
      batches.append(Batch())
    }
    bytes += command.size
  }

  /// Stamps the first batch and returns its bytes. It stays until Raft has accepted it.
  mutating func stampFirst(time: Instant, seed: UInt64, takesSmallStep: Bool) -> Bytes {
    batches[0].commands.stamp(time: time, seed: seed, takesSmallStep: takesSmallStep)
    return batches[0].commands.bytes
  }

  mutating func popFirst() -> Batch? {
    guard let batch = batches.popFirst() else { return nil }
    bytes -= batch.size
    return batch
  }
}
