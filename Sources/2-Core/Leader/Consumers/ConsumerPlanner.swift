import Definitions
public import Queries
public import StateMachine
public import Units

/// Picks the leader's next step for consumers, alternating between deliveries to jobs and backlog
/// counts. The planner has no state that the next leader needs.
public struct ConsumerPlanner: Sendable {
  /// The consumers with a job that have not had their turn in this round.
  private var round: [RecordID] = []
  /// The entry at which the round began. Until a later entry is applied, another round would find
  /// nothing.
  private var roundIndex = LogIndex.zero
  private var countGoal: UInt64 = 0
  private var nextGoalAt = Monotonic.zero
  private var isCounting = false
  private var hasJustCounted = false

  /// The maximum age of a consumer's lag in lists and metrics.
  private static let countInterval = TimeSpan.seconds(1)

  public init() {}

  /// Returns when `next` may have a step, or nil if only a new entry can lead to one.
  public func wakeUp(_ machine: StateMachine) -> Monotonic? {
    if machine.consumers.resources.all.isEmpty { return nil }
    if !round.isEmpty || isCounting || roundIndex != machine.index { return .zero }
    // Every change to a consumer publishes an event, so this also detects a seek.
    return countGoal < machine.events.next ? nextGoalAt : nil
  }

  /// Returns the next step. Its query produces the command's body, or no bytes if there is nothing
  /// to do.
  ///
  /// - Parameter startsJobs: False while the disks are too full for more executions.
  public mutating func next(_ machine: StateMachine, now: Monotonic, startsJobs: Bool)
    -> (kind: CommandKind, query: QueryStep)?
  {
    if round.isEmpty, roundIndex != machine.index {
      roundIndex = machine.index
      round = machine.consumersWithWorkForJobs
    }
    if now >= nextGoalAt, countGoal < machine.events.next {
      (countGoal, isCounting) = (machine.events.next, true)
      nextGoalAt = now + ConsumerPlanner.countInterval
    }
    if isCounting, round.isEmpty || !startsJobs || !hasJustCounted {
      hasJustCounted = true
      if let query = machine.planBacklogCount(upTo: countGoal) { return (.countBacklog, query) }
      isCounting = false
    }
    hasJustCounted = false
    guard startsJobs, let id = round.popLast(),
      let index = machine.consumers.resources.index(of: id)
    else { return nil }
    return (.deliver, machine.planDelivery(index, count: StateMachine.maxPerStep))
  }
}

extension StateMachine {
  fileprivate var consumersWithWorkForJobs: [RecordID] {
    consumers.resources.all.indices.filter { index in
      consumers[index].definition.job != .none && consumers[index].credit > 0
        && (!consumers[index].window.ready.isEmpty || consumers[index].progress.next < events.next)
        && obstacle(at: consumers[index]) == nil
    }.map { consumers[$0].id }
  }

  private static let maxConsumersPerCount = 256

  /// Returns a query that produces a `BacklogCommand`, or nil if all consumers are counted up to
  /// `goal`. The consumers nearest to the goal come first, so that one that is far behind does not
  /// delay the others.
  func planBacklogCount(upTo goal: UInt64) -> QueryStep? {
    let behind = consumers.resources.all.indices.map { ($0, consumers[$0].progress.counted) }
      .filter { $0.1 < goal }
    guard let nearest = behind.map(\.1).max() else { return nil }
    let group = behind.filter { nearest - $0.1 < EventScan.pageSize }
      .prefix(StateMachine.maxConsumersPerCount)
    let tests = group.map { (from: $0.1, test: consumers[$0.0].definition.test) }
    let empty = BacklogCommand(end: events.next, matches: group.map { .init(consumers[$0.0]) })
    return .read(
      [EventScan.read((group.map(\.1).min() ?? nearest)..<events.next)],
      QueryRun { found in
        var (command, work) = (empty, 0)
        for record in found[0] where work < Filter.maxWorkElsewhere {
          guard let event = EventReads.event(record) else { continue }
          for (index, item) in tests.enumerated()
          where event.offset >= item.from && item.test(event, &work) {
            command.matches[index].add(event, work: &work)
          }
          command.end = event.offset + 1
        }
        return .answer(command.encoded())
      })
  }
}
