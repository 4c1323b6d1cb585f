import Units

/// The conditions that a BLOCKED execution is waiting for. It is not in the ready index until all
/// of them are met.
package struct Blocks: OptionSet, Hashable, Sendable {
  package let rawValue: UInt8

  package static let approval = Blocks(rawValue: 1)
  package static let children = Blocks(rawValue: 2)
  /// Earlier steps or waves of the execution's flow.
  package static let needs = Blocks(rawValue: 4)
  /// The live execution that holds the same deduplication key.
  package static let predecessor = Blocks(rawValue: 8)
  /// The earlier runs of the schedule whose run this execution repeats.
  package static let overlap = Blocks(rawValue: 64)
  /// The report that a watched job's run has started. No worker ever gets such an execution.
  static let report = Blocks(rawValue: 128)

  package init(rawValue: UInt8) { self.rawValue = rawValue }
}

/// Changes to waiting executions.
extension StateMachine {
  mutating func block(_ slot: Int32, by blocks: Blocks, _ output: inout ApplyOutput) {
    changeWaiting(slot, &output) { $0.blocks.formUnion(blocks) }
  }

  mutating func unblock(_ slot: Int32, from blocks: Blocks, _ output: inout ApplyOutput) {
    changeWaiting(slot, &output) { [time] in
      $0.blocks.subtract(blocks)
      // The wait for a worker begins now. `due` is unchanged, so the execution keeps its position
      // in the queue.
      $0.notBefore = max($0.notBefore, time)
    }
  }

  /// Changes the blocks, times, priority or options of a waiting execution, and stores it.
  mutating func changeWaiting(
    _ slot: Int32, _ output: inout ApplyOutput, _ change: (inout LiveExecution) -> Void
  ) {
    let before = executions[slot]
    precondition(before.phase == .waiting, "\(before.id) is not waiting")
    executions[slot].isReady = false
    removeWaiting(before)
    change(&executions[slot])
    // A change of its share or its site moves a part to another group.
    if before.options.hasRunShare { jobs.invalidateReady(before, at: slot) }
    addWaiting(slot)
    putLive(slot, &output)
    if !flows.isEmpty { flows.wake(before.id, at: time, &output) }
    output.leaderEffects.append(.changed(execution: before.id))
  }
}
