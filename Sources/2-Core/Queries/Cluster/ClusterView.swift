import Definitions
public import Messages
public import StateMachine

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
