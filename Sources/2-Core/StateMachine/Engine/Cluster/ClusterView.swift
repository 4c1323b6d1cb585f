public import Messages

/// Totals for the cluster's status. They come from counters, because a scan would take too long.
public struct StateTotals: Sendable {
  public var queues: [Queue]
  /// Executions by state.
  public var executions: [Count]
  public var deadLetters: Int
  public var schedules: Int
  public var jobs: Int
  public var workers: Int
  /// The number of events ever published.
  public var events: UInt64
}

extension StateMachine {
  /// The current totals. Takes O(queues).
  public var totals: StateTotals {
    var executions = [
      Count(name: "WAITING", count: counts.waiting), Count(name: "RUNNING", count: counts.running),
    ]
    for state in ExecutionState.allCases where state.isTerminal {
      executions.append(Count(name: state.name, count: counts.ended(state)))
    }
    return StateTotals(
      queues: queues.sortedSlots().map { Rendering.queue(self, $0) }, executions: executions,
      deadLetters: deadLetters.count, schedules: schedules.schedules.count, jobs: jobs.count,
      workers: sessions.sessions.count, events: events.published)
  }

  /// All members, sorted by node id.
  public var allMembers: [MemberRecord] { members }
}

/// Cluster-wide execution totals. They are kept as counters and never computed by scanning.
public struct Counts: Hashable, Sendable {
  /// The number of executions ever created.
  public var created: UInt64 = 0
  /// The number of ended executions, indexed by the raw value of their state. These counts never
  /// decrease.
  public var ended: [UInt64] = Array(repeating: 0, count: 10)
  /// The number of executions that are running now.
  public var running: UInt64 = 0
  /// The number of PENDING and DELAYED executions.
  public var waiting: UInt64 = 0

  public init() {}

  /// Returns the number of executions that ended in `state`.
  public func ended(_ state: ExecutionState) -> UInt64 { ended[Int(state.rawValue)] }
}
