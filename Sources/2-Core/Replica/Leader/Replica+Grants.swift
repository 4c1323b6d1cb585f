import Leader
import StateMachine
import Units

/// Grants ready executions to sessions with credit. Only one entry of grants is in flight at a
/// time, so that nothing is granted twice.
///
/// Hundreds of grants at once, and the results that follow them, keep all nodes busy for many
/// milliseconds. While `spreadsBursts` is true, streams therefore get only a few grants per entry,
/// and pause after each entry.
extension Replica {
  mutating func grant() {
    guard isLeader,
      !leadership.tasksInProgress.contains(.grants) || mutations.contains(.grantsOverlap),
      leadership.sessions.attached > 0
    else { return }
    if min(proposals.calls, proposals.newWork.inFlight.load) >= limits.pacing.heavyCalls {
      load.markHeavy(at: now)
    }
    let spreads = spreadsBursts
    // Rotate the sessions, because in a fixed order all parts of a burst would go to the first few.
    let takesTurns = spreads && pacing.isInBurst(at: now)
    var pairs = machine.readyWork(
      for: &leadership.sessions.free, limit: limits.batchCommands, takesTurns: takesTurns,
      now: leadership.reading?.time ?? .epoch)
    (leadership.areGrantsSpread, leadership.nextGrantsAt) = (false, .distantFuture)
    if spreads { holdBack(&pairs) }
    guard !pairs.isEmpty else { return }
    for pair in pairs {
      guard let index = leadership.sessions.index(of: pair.session) else { continue }
      leadership.sessions.free.granted(to: pair.session)
      leadership.sessions[index].inFlight += 1
    }
    leadership.granting = pairs
    proposals.newWork.granting(pairs.count, batchCommands: limits.batchCommands, at: now)
    if leadership.areGrantsSpread, pacing.isBacklog(grantedAt: now) { load.markHeavy(at: now) }
    propose(Command(CommandHeader(.grant), body: GrantCommand(pairs: pairs).encoded()), .grants)
  }

  /// Removes the pairs that have to wait. They were matched anyway, so that work of a lower
  /// priority does not use their share of a queue's capacity. A poll gets only one response, so it
  /// keeps all of its pairs.
  private mutating func holdBack(_ pairs: inout [GrantCommand.Pair]) {
    var room = limits.pacing.grants
    pairs = pairs.filter { pair in
      guard let index = leadership.sessions.index(of: pair.session),
        !leadership.sessions[index].isPoll
      else { return true }
      let pauseEnd = leadership.sessions[index].pausesUntil
      guard pauseEnd <= now else {
        leadership.nextGrantsAt = min(leadership.nextGrantsAt, pauseEnd)
        return false
      }
      room -= 1
      return room >= 0
    }
    leadership.areGrantsSpread = room < 0
  }

  /// Finishes an applied entry of grants. A session whose grant had no effect gets its credit back.
  mutating func endGrants() {
    guard isLeader else { return }
    for pair in leadership.granting {
      guard let index = leadership.sessions.index(of: pair.session) else { continue }
      leadership.sessions[index].inFlight -= 1
      if machine.holder(of: pair.execution) != pair.session, leadership.sessions[index].isAttached {
        leadership.sessions.free[credits: pair.session] += 1
      }
      if leadership.areGrantsSpread, !leadership.sessions[index].isPoll {
        leadership.sessions[index].pausesUntil =
          max(now, leadership.sessions[index].pausesUntil) + limits.pacing.grantPause
      }
    }
    if leadership.areGrantsSpread { pacing.spreadGrantsApplied(at: now) }
    leadership.granting = []
  }
}
