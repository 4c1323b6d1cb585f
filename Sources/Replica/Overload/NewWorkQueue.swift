import DequeModule
package import StateMachine
import Units

extension CommandKind {
  /// Whether the command submits executions or events. Under overload, only these commands are delayed
  /// and rejected. Each is a call of its own, whose order among unanswered calls is not promised.
  package var isNewWork: Bool {
    switch self {
    case .enqueue, .enqueueBatch, .enqueueItems, .executeJob, .publishEvents, .callHook: true
    default: false
    }
  }
}

/// New work that waits to enter the ordinary lane. The lane takes only as much new work as keeps the log
/// busy, so reports, grants and operators' commands never wait behind a backlog. New work keeps its
/// order, overtakes nothing, and cannot starve.
struct NewWorkQueue: Sendable {
  private(set) var waiting: Deque<(command: Command, caller: Caller)> = []
  private(set) var bytes = 0
  /// The new work that has entered the lane and is not applied yet.
  private var inFlight = (calls: 0, cost: 0)
  private var yieldsToGrantsUntil = Monotonic.zero

  /// Returns how much of an entry the command fills, from 1 to `batchCommands`.
  static func cost(of command: Command, batchCommands: Int) -> Int {
    min(batchCommands, max(command.weight, command.size * batchCommands / CommandBatch.softLimit))
  }

  /// Only one entry of grants is in flight at a time. While those entries are large, new work is limited
  /// to the same amount, or the cluster would spend its time accepting executions that it cannot start.
  mutating func granting(_ count: Int, batchCommands: Int, at now: Monotonic) {
    if count * 4 >= batchCommands { yieldsToGrantsUntil = now + .seconds(1) }
  }

  func hasCapacity(batchCommands: Int, entries: Int, at now: Monotonic) -> Bool {
    inFlight.cost < batchCommands * entries
      && (inFlight.calls < batchCommands || now >= yieldsToGrantsUntil)
  }

  mutating func append(_ command: Command, _ caller: Caller) {
    waiting.append((command, caller))
    bytes += command.size
  }

  mutating func popFirst() -> (command: Command, caller: Caller)? {
    guard let first = waiting.popFirst() else { return nil }
    bytes -= first.command.size
    return first
  }

  mutating func enteredLane(_ caller: Caller) {
    inFlight = (inFlight.calls + 1, inFlight.cost + caller.newWorkCost)
  }

  mutating func applied(_ caller: Caller) {
    // A dispute resets this queue while entries are still in flight.
    inFlight = (max(0, inFlight.calls - 1), max(0, inFlight.cost - caller.newWorkCost))
  }
}
