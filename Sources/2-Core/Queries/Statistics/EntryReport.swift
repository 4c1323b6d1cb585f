package import Definitions
package import StateMachine
package import Units

/// Summarizes the effects of applied entries for metrics. It is derived afterwards from each entry
/// and its output, so apply does not depend on it.
package struct EntryReport: Sendable {
  package private(set) var ends: [(job: RecordID, state: ExecutionState)] = []
  /// The delays from a scheduled time, or from the first time of a missed range, to the entry that
  /// decided it.
  package private(set) var lateness: [TimeSpan] = []
  /// The delays from a scheduled time to the first grant of its execution.
  package private(set) var startDelays: [TimeSpan] = []
  package private(set) var missed: UInt64 = 0

  package init() {}

  /// - Parameter machine: the state directly after applying `batch`, which produced `output`.
  package mutating func add(
    _ batch: Bytes, _ output: borrowing ApplyOutput, _ machine: StateMachine
  ) {
    let arena = output.changes.arena
    for row in output.changes.rows
    where row.action != .delete && arena[row.start] == Keys.Kind.finished.rawValue {
      let head = arena.bytes(in: row.value.prefix(FinishedExecution.maxHeadBytes))
      if let end = FinishedExecution.head(of: head) { ends.append(end) }
    }
    for case .granted(let grant) in output.leaderEffects
    where grant.attempt == 1 && !grant.schedule.isEmpty {
      startDelays.append(grant.granted - grant.due)
    }
    guard output.mayHaveFired else { return }
    var reader = CommandBatchReader(batch)
    while let item = reader?.next() {
      guard item.kind == CommandKind.fire.rawValue, let command = FireCommand(item.body),
        let index = machine.schedules.index(of: command.schedule),
        // If this does not hold, the command had no effect.
        machine.schedules[index].decided >= command.through
      else { continue }
      let late = machine.time - command.due
      lateness.append(late)
      if late > machine.schedules[index].lateness { missed += command.count }
    }
  }

  package mutating func removeAll() {
    ends.removeAll(keepingCapacity: true)
    lateness.removeAll(keepingCapacity: true)
    startDelays.removeAll(keepingCapacity: true)
    missed = 0
  }
}
