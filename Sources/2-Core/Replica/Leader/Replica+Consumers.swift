import Leader
import Queries
import StateMachine
import Units

/// The leader delivers events to the jobs of consumers and counts backlogs, one step at a time.
/// Clients get their events through `Services`.
extension Replica {
  /// How often the leader looks for a step while entries arrive that do not lead to one.
  private static let consumerPoll = TimeSpan.milliseconds(10)

  mutating func continueConsumers() {
    leadership.nextConsumerStepAt = nil
    guard isLeader, !leadership.isConsumerStepBeingRead,
      !leadership.tasksInProgress.contains(.consumers),
      let wakeUp = leadership.consumers.wakeUp(machine)
    else { return }
    guard now >= max(wakeUp, leadership.consumerPauseEnd) else {
      leadership.nextConsumerStepAt = max(wakeUp, leadership.consumerPauseEnd)
      return
    }
    let step = leadership.consumers.next(machine, now: now, startsJobs: space.bound == .normal)
    leadership.consumerPauseEnd = now + (step == nil ? Replica.consumerPoll : .milliseconds(2))
    leadership.nextConsumerStepAt = leadership.consumerPauseEnd
    guard let step else { return }
    leadership.isConsumerStepBeingRead = true
    continueConsumerStep(step.query, step.kind, of: leadership.term)
  }

  mutating func continueConsumerStep(_ step: QueryStep, _ kind: CommandKind, of term: Term) {
    guard isLeader, leadership.term == term else { return }
    if case .read(let list, let run) = step { return read(list, .consumers(term: term, kind, run)) }
    leadership.isConsumerStepBeingRead = false
    guard case .answer(let body) = step, !body.isEmpty, mayProposeOwnWork else { return }
    propose(Command(CommandHeader(kind), body: body), .consumers)
  }
}
