import DequeModule
import Queries
import StateMachine
package import Units

/// Delays new work in favor of accepted work, and rejects it during an overload.
///
/// These methods run for every call. They are all `mutating`, and keep arguments in local variables,
/// because the compiler would otherwise copy the whole replica (decision 0014).
extension Replica {
  /// Whether the next small call with new work would be rejected, unless it is a retry.
  package mutating func limitsNewWork(at time: Monotonic) -> Bool {
    limitsNewWork(in: .ordinary, at: time)
  }

  /// Records that the node has rejected a small call because of `limitsNewWork`, without submitting it.
  package mutating func rejectedNewWork(at time: Monotonic) {
    proposals.overload[Lane.ordinary.rawValue].rejected(at: time)
  }

  /// Whether new work with this idempotency key is accepted but not yet applied. These keys are tracked
  /// only while a queue is overloaded, because a call does not wait for long otherwise.
  package mutating func isKeyPending(_ scope: Hash128) -> Bool {
    proposals.pendingKeys?[scope.low] != nil
  }

  mutating func rejectsNewWork(key: CommandHeader.Idempotency?, in lane: Lane, at time: Monotonic)
    -> Bool
  {
    guard limitsNewWork(in: lane, at: time) else { return false }
    // A retry of an accepted call gets that call's response.
    if let scope = key?.scope {
      if isKeyPending(scope) { return false }
      if machine.mayKnowKey(scope) { return false }
    }
    proposals.overload[lane.rawValue].rejected(at: time)
    return true
  }

  private mutating func limitsNewWork(in lane: Lane, at time: Monotonic) -> Bool {
    guard proposals.pendingKeys != nil else { return false }
    let waiting = waitingNewWork(in: lane)
    return proposals.overload[lane.rawValue].rejects(waiting: waiting, at: time)
  }

  /// Includes the small calls that are in flight, which are most of the wait on a slow cluster.
  private mutating func waitingNewWork(in lane: Lane) -> Int {
    lane == .bulk ? proposals[.bulk].load : proposals.newWork.load + proposals.newWork.inFlight.load
  }

  mutating func acceptNewWork(_ command: Command, _ caller: Caller, in lane: Lane) {
    var caller = caller
    caller.newWorkCost = NewWorkQueue.cost(of: command, batchCommands: limits.batchCommands)
    caller.keyHash = command.header.idempotency?.scope.low ?? 0
    if proposals.pendingKeys != nil {
      if caller.hasKey { proposals.pendingKeys?[caller.keyHash, default: 0] += 1 }
      let waiting = waitingNewWork(in: lane)
      proposals.overload[lane.rawValue].accepted(waiting: waiting, at: now)
    }
    if lane == .ordinary {
      guard proposals.newWork.waiting.isEmpty, laneTakesNewWork() else {
        return proposals.newWork.append(command, caller)
      }
      proposals.newWork.enteredLane(caller)
    }
    proposals[lane].append(command, caller, [], maximum: limits.batchCommands)
  }

  private mutating func laneTakesNewWork() -> Bool {
    let (commands, entries, time) = (limits.batchCommands, limits.entriesInFlight, now)
    return proposals.newWork.hasCapacity(batchCommands: commands, entries: entries, at: time)
  }

  /// Moves waiting calls to the ordinary lane, behind the reports and grants of this turn.
  mutating func releaseNewWork() {
    while let isNewWork = proposals.newWork.waiting.first?.caller.isNewWork {
      if isNewWork, !laneTakesNewWork() { return }
      guard let (command, caller) = proposals.newWork.popFirst() else { return }
      proposals.newWork.enteredLane(caller)
      proposals[.ordinary].append(command, caller, [], maximum: limits.batchCommands)
    }
  }

  mutating func newWorkApplied(in entry: ProposedEntry) {
    guard leadership.isLeading, entry.position.term == leadership.term else { return }
    var count = 0
    for caller in entry.callers where caller.isNewWork {
      count += caller.load
      if entry.lane == .ordinary { proposals.newWork.applied(caller) }
      if caller.hasKey, let calls = proposals.pendingKeys?[caller.keyHash] {
        proposals.pendingKeys?[caller.keyHash] = calls > 1 ? calls - 1 : nil
      }
    }
    guard count > 0 else { return }
    if proposals.overload.isEmpty {
      proposals.overload = Array(
        repeating: OverloadControl(limits.overload), count: Lane.allCases.count)
    }
    let (waiting, time) = (waitingNewWork(in: entry.lane), now)
    proposals.overload[entry.lane.rawValue].served(count, waiting: waiting, at: time)
    if !proposals.overload.contains(where: { $0.isActive(at: time) }) {
      proposals.pendingKeys = nil
    } else if proposals.pendingKeys == nil {
      proposals.pendingKeys = proposals.countPendingKeys()
    }
  }
}

extension Proposals {
  fileprivate func countPendingKeys() -> [UInt64: Int] {
    var callers = newWork.waiting.map { $0.caller }
    for lane in Lane.allCases { callers += self[lane].batches.flatMap(\.callers) }
    callers += proposed.flatMap(\.callers)
    var keys: [UInt64: Int] = [:]
    for caller in callers where caller.isNewWork && caller.hasKey {
      keys[caller.keyHash, default: 0] += 1
    }
    return keys
  }
}
