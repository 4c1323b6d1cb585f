import DequeModule
import Queries
package import StateMachine
import Units

extension CommandKind {
  /// Whether the command submits executions or events. Under overload, only these commands are rejected.
  package var isNewWork: Bool {
    switch self {
    case .enqueue, .enqueueBatch, .enqueueItems, .executeJob, .publishEvents, .callHook: true
    default: false
    }
  }
}

extension CommandHeader {
  /// Whether the command comes from a worker or a consumer, and therefore overtakes `NewWorkQueue`. This
  /// holds for all commands of a session or a consumer's stream, so they keep their order.
  var advancesAcceptedWork: Bool {
    switch kind {
    case .openSession, .closeSession, .deliver: true
    default: !kind.isNewWork && (session != .none || kind.has(.floods))
    }
  }
}

/// New work that waits to enter the ordinary lane. The lane takes only as much new work as keeps the log
/// busy, so reports and the leader's own commands never wait behind a backlog. New work overtakes
/// nothing, and cannot starve.
///
/// Clients' other commands also wait here, behind any earlier new work. Otherwise a purge could miss
/// executions that were submitted before it.
struct NewWorkQueue: Sendable {
  private(set) var waiting: Deque<(command: Command, caller: Caller)> = []
  /// Counted separately, so that new work cannot use up the limit of other commands.
  private(set) var bytes = (newWork: 0, other: 0)
  /// The sum of `Caller.load`.
  private(set) var load = 0
  /// The new work that has entered the lane and is not applied yet.
  private(set) var inFlight = (load: 0, cost: 0)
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
      && (inFlight.load < batchCommands || now >= yieldsToGrantsUntil)
  }

  mutating func append(_ command: Command, _ caller: Caller) {
    waiting.append((command, caller))
    if caller.isNewWork { bytes.newWork += command.size } else { bytes.other += command.size }
    load += caller.load
  }

  mutating func popFirst() -> (command: Command, caller: Caller)? {
    guard let (command, caller) = waiting.popFirst() else { return nil }
    if caller.isNewWork { bytes.newWork -= command.size } else { bytes.other -= command.size }
    load -= caller.load
    return (command, caller)
  }

  mutating func enteredLane(_ caller: Caller) {
    inFlight = (inFlight.load + caller.load, inFlight.cost + caller.newWorkCost)
  }

  mutating func applied(_ caller: Caller) {
    // A dispute resets this queue while entries are still in flight.
    inFlight = (max(0, inFlight.load - caller.load), max(0, inFlight.cost - caller.newWorkCost))
  }
}
