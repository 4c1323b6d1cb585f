import Messages
import Units

/// Of the executions with one key, the lowest id holds it, and the others are BLOCKED. So the order
/// follows from the live records and the pending batches, and has no record of its own.
extension StateMachine {
  /// Returns whether the execution holds the key. A repeated claim changes nothing.
  @discardableResult
  mutating func claim(key: Hash128, for id: RecordID) -> Bool {
    guard let holder = dedup[key], holder != id else {
      dedup[key] = id
      return true
    }
    dedup[key] = min(holder, id)
    if successors[key]?.contains(id) != true {
      successors[key, default: SortedDeque()].insert(max(holder, id))
    }
    return id < holder
  }

  mutating func release(key: Hash128, of id: RecordID, _ output: inout ApplyOutput) {
    guard let next = successors[key]?.first else {
      dedup[key] = nil
      return
    }
    let isHolder = dedup[key] == id
    successors[key]?.remove(isHolder ? next : id)
    if successors[key]?.isEmpty == true { successors[key] = nil }
    guard isHolder else { return }
    dedup[key] = next
    if let slot = executions.slot(of: next) { unblock(slot, from: .predecessor, &output) }
  }

  var dedupLines: [String] {
    throttles.memoryLines + successors.map { "successors \($0.key) \(Array($0.value))" }.sorted()
  }

  /// What deduplication and approval must never allow. O(live executions); for tests.
  package var requestViolations: [String] {
    var found: [String] = []
    var holders: Set<Hash128> = []
    for slot in executions.sortedSlots() {
      let live = executions[slot]
      let hasStarted = live.attempt > 0 || hasBegunFlow(live.id)
      let isUnapproved = live.options.approval.map { $0.decision != .approved } ?? false
      if isUnapproved, hasStarted { found.append("\(live.id) has started without approval") }
      if isUnapproved != live.blocks.contains(.approval) {
        found.append("the block of \(live.id) contradicts its approval")
      }
      if live.blocks.contains(.predecessor) {
        let holder = dedup[live.dedup] ?? live.id
        let exists =
          executions.slot(of: holder) != nil || batches.contains { $0.isUncreated(holder) }
        if holder >= live.id || !exists || successors[live.dedup]?.contains(live.id) != true {
          found.append("\(live.id) waits for a predecessor that it does not have")
        }
        if hasStarted { found.append("\(live.id) has started before its predecessor ended") }
      } else if live.dedup != .zero,
        !holders.insert(live.dedup).inserted || dedup[live.dedup] != live.id
      {
        found.append("\(live.id) may run beside another execution with its dedup key")
      }
    }
    return found
  }
}

extension Rendering {
  static func waitingForPredecessor(_ machine: StateMachine, _ slot: Int32) -> Waiting {
    let holder = text(machine.dedup[machine.executions[slot].dedup] ?? .none)
    return Waiting(
      reason: .predecessor, detail: "the execution \(holder) has its dedup key, and has not ended",
      on: [holder])
  }
}
