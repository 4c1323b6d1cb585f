import StateMachine
import Units

/// Grants ready executions to sessions with credit. Only one entry of grants is in flight at a time,
/// so that nothing is granted twice.
extension Replica {
  mutating func grant() {
    guard isLeader,
      !leadership.tasksInProgress.contains(.grants) || mutations.contains(.grantsOverlap),
      leadership.sessions.attached > 0
    else { return }
    let pairs = machine.readyWork(for: &leadership.sessions.free, limit: limits.batchCommands)
    guard !pairs.isEmpty else { return }
    for pair in pairs {
      guard let place = leadership.sessions.place(of: pair.session) else { continue }
      leadership.sessions.free.granted(to: pair.session)
      leadership.sessions[place].inFlight += 1
    }
    leadership.granting = pairs
    propose(Command(CommandHeader(.grant), body: GrantCommand(pairs: pairs).encoded()), .grants)
  }

  /// The entry of grants is applied. A session whose grant had no effect gets its credit back.
  mutating func endGrants() {
    guard isLeader else { return }
    for pair in leadership.granting {
      guard let place = leadership.sessions.place(of: pair.session) else { continue }
      leadership.sessions[place].inFlight -= 1
      if machine.holder(of: pair.execution) != pair.session, leadership.sessions[place].isAttached {
        leadership.sessions.free[credits: pair.session] += 1
      }
    }
    leadership.granting = []
  }
}
