import Units

/// What a BLOCKED execution waits for. It is in no index until all of it has come.
struct Blocks: OptionSet, Hashable, Sendable {
  let rawValue: UInt8

  static let approval = Blocks(rawValue: 1)
  static let children = Blocks(rawValue: 2)
  /// Earlier steps or waves of its flow.
  static let needs = Blocks(rawValue: 4)
  /// The running execution with its dedup key.
  static let predecessor = Blocks(rawValue: 8)
}

/// Changes of executions that wait.
extension StateMachine {
  mutating func block(_ slot: Int32, by blocks: Blocks, _ output: inout ApplyOutput) {
    changeWaiting(slot, &output) { $0.blocks.formUnion(blocks) }
  }

  mutating func unblock(_ slot: Int32, from blocks: Blocks, _ output: inout ApplyOutput) {
    changeWaiting(slot, &output) { [time] in
      $0.blocks.subtract(blocks)
      // Its wait for a worker begins here. `due` keeps its place in the line.
      $0.notBefore = max($0.notBefore, time)
    }
  }

  /// Changes the blocks, times, priority or options of a waiting execution, and stores it.
  mutating func changeWaiting(
    _ slot: Int32, _ output: inout ApplyOutput, _ change: (inout LiveExecution) -> Void
  ) {
    let before = executions[slot]
    precondition(before.phase == .waiting, "\(before.id) does not wait")
    executions[slot].isReady = false
    removeWaiting(before)
    change(&executions[slot])
    addWaiting(slot)
    putLive(slot, &output)
    if !flows.isEmpty { flows.wake(before.id, at: time, &output) }
    output.leaderEffects.append(.changed(execution: before.id))
  }
}
