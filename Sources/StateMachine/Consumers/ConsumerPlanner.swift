public import Units

/// Picks the leader's next step for consumers: a delivery to a job, or a count of backlogs. The two
/// take turns. It keeps nothing that the next leader needs.
public struct ConsumerPlanner: Sendable {
  /// Consumers with a job that are left in this round.
  private var round: [RecordID] = []
  /// The entry at which the round began. Without a later one, another round would find nothing.
  private var roundIndex = LogIndex.zero
  private var countGoal: UInt64 = 0
  private var nextGoalAt = Monotonic.zero
  private var isCounting = false
  private var hasJustCounted = false

  /// How old a consumer's lag may be in lists and metrics.
  private static let countInterval = TimeSpan.seconds(1)

  public init() {}

  /// When `next` may have a step; nil if only a further entry can lead to one.
  public func wakeUp(_ machine: StateMachine) -> Monotonic? {
    if machine.consumers.resources.all.isEmpty { return nil }
    if !round.isEmpty || isCounting || roundIndex != machine.index { return .zero }
    // Every change of a consumer publishes an event, so this notices a seek too.
    return countGoal < machine.events.next ? nextGoalAt : nil
  }

  /// The query answers the command's body, or nothing.
  ///
  /// - Parameter startsJobs: false while the disks have no room for more executions.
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
        && obstacle(of: consumers[index]) == nil
    }.map { consumers[$0].id }
  }
}
