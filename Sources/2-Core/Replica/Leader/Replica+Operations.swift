import Leader
import Queries
import Scheduler
import StateMachine
import Units

/// The leader advances the operations in turn, one step at a time. Everything that it needs is in
/// the replicated state, so the next leader can continue where this one stopped. After an upgrade, the
/// seeding of scheduled times takes every other turn.
extension Replica {
  /// How soon to check again if all operations are waiting.
  private static let operationPoll = TimeSpan.milliseconds(20)

  mutating func continueOperations() {
    guard isLeader, !leadership.isStepBeingRead, !leadership.tasksInProgress.contains(.operation)
    else { return }
    let running = machine.operations.running
    guard !running.isEmpty || machine.schedules.times.seeding != nil else {
      leadership.nextStepAt = nil
      return
    }
    guard now >= leadership.nextStepAt ?? now else { return }
    leadership.nextStepAt = now + Replica.operationPoll
    guard leadership.reading != nil else { return }
    if machine.heldSince == nil, leadership.stepKind != .seedTimes || running.isEmpty,
      let step = scheduler.seedingStep(of: machine)
    {
      (leadership.isStepBeingRead, leadership.stepKind) = (true, .seedTimes)
      return continueStep(step, of: leadership.term)
    }
    leadership.stepKind = .operationStep
    let (time, last) = (stampTime(), leadership.lastOperation)
    for id in running.filter({ $0 > last }) + running.filter({ $0 <= last }) {
      guard let operation = machine.operations[id], !operation.spec.grows || space.bound == .normal,
        let work = machine.nextWork(of: operation, now: time)
      else { continue }
      leadership.lastOperation = id
      leadership.isStepBeingRead = true
      switch work {
      case .query(let step): return continueStep(step, of: leadership.term)
      case .dueTimes(let schedule, let maximum):
        let step = scheduler.step(of: operation, schedule, maximum: maximum, in: machine)
        return continueStep(step, of: leadership.term)
      }
    }
  }

  mutating func continueStep(_ step: QueryStep, of term: Term) {
    guard isLeader, leadership.term == term else { return }
    if case .read(let list, let run) = step { return read(list, .operation(term: term, run)) }
    leadership.isStepBeingRead = false
    guard case .answer(let body) = step, mayProposeOwnWork else { return }
    propose(Command(CommandHeader(leadership.stepKind), body: body), .operation)
  }
}
