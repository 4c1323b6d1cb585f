import Messages
package import StateMachine
import Units

extension StateMachine {
  /// The violated invariants of deduplication and approval. Takes O(live executions), and is meant
  /// for tests.
  package var requestViolations: [String] {
    var found: [String] = []
    var holders: Set<Hash128> = []
    for slot in executions.sortedSlots() {
      let live = executions[slot]
      let hasStarted = live.attempt > 0 || hasBegunFlow(live.id)
      let isUnapproved = live.options.approval.map { $0.decision != .approved } ?? false
      if isUnapproved, hasStarted { found.append("\(live.id) has started without approval") }
      if isUnapproved != live.blocks.contains(.approval) {
        found.append("\(live.id) has an approval block that contradicts its approval state")
      }
      if live.blocks.contains(.predecessor) {
        let holder = dedup[live.dedup] ?? live.id
        let exists =
          parentExecution(of: holder) != nil || batches.contains { $0.isUncreated(holder) }
        if holder >= live.id || !exists || successors[live.dedup]?.contains(live.id) != true {
          found.append("\(live.id) waits for a predecessor that it does not have")
        }
        if hasStarted { found.append("\(live.id) has started before its predecessor ended") }
      } else if live.dedup != .zero,
        !holders.insert(live.dedup).inserted || dedup[live.dedup] != live.id
      {
        found.append(
          """
          \(live.id) may run concurrently with another execution that has the same \
          deduplication key
          """)
      }
    }
    return found
  }
}

extension Rendering {
  static func waitingForPredecessor(_ machine: StateMachine, _ slot: Int32) -> Waiting {
    let holder = text(machine.dedup[machine.executions[slot].dedup] ?? .none)
    return Waiting(
      reason: .predecessor,
      detail: "execution \(holder) holds the same deduplication key and has not ended yet",
      on: [holder])
  }
}
