import Queries
import StateMachine
import Units

/// A state machine that applies one entry after another.
struct AppliedMachine {
  private(set) var machine = StateMachine()
  private var output = ApplyOutput(wantsAnswers: true)
  var time = Instant(seconds: 1_800_000_000)
  /// The bytes of each stored record of the measured kind, by its key.
  private(set) var sizes: [Bytes: Int] = [:]
  private let measured: Keys.Kind?

  init(measuring kind: Keys.Kind? = nil) throws {
    measured = kind
    try apply([(.raiseVersion, RaiseVersionCommand(StateMachine.newestVersion).encoded())])
  }

  /// Applies the commands in one entry, then ticks until all executions exist, since large batches
  /// are created over several entries. Returns the total CPU seconds and the CPU seconds of the
  /// slowest entry.
  @discardableResult
  mutating func apply(
    _ commands: [(kind: CommandKind, body: Bytes)]
  ) throws -> (sum: Double, maximum: Double) {
    var took = try applyEntry(commands)
    var all = (sum: took, maximum: took)
    let batches = output.pending.map(\.batch)
    output.removeAll()
    while batches.contains(where: { machine.isCreating($0) }) {
      took = try applyEntry([(.tick, [])])
      output.removeAll()
      all = (all.sum + took, max(all.maximum, took))
    }
    return all
  }

  private mutating func applyEntry(_ commands: [(kind: CommandKind, body: Bytes)]) throws -> Double
  {
    time = time + .milliseconds(5)
    var batch = CommandBatch()
    for command in commands {
      batch.append(Command(CommandHeader(command.kind), body: command.body))
    }
    batch.stamp(time: time, seed: 1)
    let begun = threadCPU()
    machine.apply(
      index: machine.index.next(), term: Term(1), batch: batch.bytes, into: &output)
    let took = threadCPU() - begun
    if let measured {
      for change in output.changes where change.key.first == measured.rawValue {
        sizes[change.key] = change.value.map { change.key.count + $0.count }
      }
    }
    for outcome in output.outcomes {
      guard case .success = outcome else {
        throw BenchFailure("the state machine rejected a command: \(outcome)")
      }
    }
    return took
  }
}
