import Leader
import Queries
import StateMachine
import Units

/// Drives `RetentionPlanner` one step at a time. Each step begins after the previous one is
/// applied.
extension Replica {
  mutating func retain() {
    guard isLeader, !leadership.isRetentionRunning,
      !leadership.tasksInProgress.contains(.retention),
      now >= leadership.nextRetentionAt || RetentionPlanner.isUrgent(machine)
    else { return }
    leadership.nextRetentionAt = now + limits.retentionInterval
    // An idle cluster stamps no entries, so ages are measured by this node's clock, unless it
    // disagrees with the other voters' clocks.
    let time = leadership.reading?.isRight == true ? stampTime() : machine.time
    guard let step = leadership.retention.begin(machine, now: time) else { return }
    leadership.isRetentionRunning = true
    continueRetention(step, of: leadership.term)
  }

  mutating func continueRetention(_ step: QueryStep, of term: Term) {
    guard leadership.term == term else { return }
    switch step {
    case .read(let list, let run): read(list, .retention(term: term, run))
    case .failure, .refused: leadership.isRetentionRunning = false
    case .answer(let answer):
      leadership.isRetentionRunning = false
      let (command, pace) = leadership.retention.end(answer)
      if let command { propose(command, .retention) }
      switch pace {
      case .behind: leadership.nextRetentionAt = now + limits.retentionPause
      case .caughtUp: leadership.nextRetentionAt = now + limits.retentionRest
      case .idle: break
      }
    }
  }
}
