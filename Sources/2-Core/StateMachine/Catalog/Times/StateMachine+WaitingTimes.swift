import Definitions
import Units

/// Lets a new time take the place of an earlier one that is still waiting, if the schedule needs only its
/// latest time. The waiting execution stays, so that it keeps its place in the queue and its alerts.
extension StateMachine {
  /// Returns the time that has been replaced, or nil if none could be.
  mutating func replaceWaitingTime(
    with times: DueTimes, of index: Int, _ output: inout ApplyOutput
  ) -> Instant? {
    guard version.follows(.scheduledTimes), !schedules[index].needsEachTime,
      schedules[index].overlap == .skip || schedules[index].overlap == .bufferOne
    else { return nil }
    let id = schedules[index].id
    if let position = schedules[index].buffered.lastIndex(where: { $0.standsFor > 0 }) {
      let old = schedules[index].buffered[position].due
      guard old < times.last, schedules.times[id].entry(at: old)?.state == .open else { return nil }
      schedules[index].buffered[position] = .init(due: times.last, standsFor: times.count)
      noteBuffered(times.last, of: index, &output)
      return old
    }
    guard let slot = replaceableRun(of: index),
      let old = schedules.times.claims[executions[slot].id],
      old.time < times.last, schedules.times[id].entry(at: old.time)?.duty == .untilReplaced
    else { return nil }
    let run = executions[slot]
    var new = scheduledRun(of: index, job: run.job, due: times.last)
    (new.origin, new.standsFor, new.version) = (.schedule, times.count, run.version)
    addDefaults(to: &new)
    _ = deduplicate(&new)
    replacePayload(as: DedupDecision(other: run.id), by: new, &output)
    carry(ScheduledTime(due: times.last, zone: new.zone), in: slot, &output)
    schedules[index].lastFired = time
    changeTimes(of: index, &output) {
      $0.set(old.time, to: TimeEntry(.skipped, reason: .overlap))
      $0.set(times.last, to: TimeEntry(.open, run: run.id))
    }
    return old.time
  }

  /// Returns the schedule's regular run if nothing of it has started, and it has today's values.
  private func replaceableRun(of index: Int) -> Int32? {
    guard let other = occupant(of: index), other.role.isRegular,
      let slot = executions.slot(of: other.id),
      executions[slot].values == valuesHash(ofSchedule: index),
      isUntouched(slot)
    else { return nil }
    return slot
  }

  /// Whether no part of a run has started or ended. An approval is given for one occasion, so a run that
  /// needs one never counts.
  func isUntouched(_ slot: Int32) -> Bool {
    let live = executions[slot]
    guard live.attempt == 0, live.phase == .waiting, live.options.approval == nil else {
      return false
    }
    guard let flow = flows[live.id] else { return true }
    return !flow.isEnding
      && flow.members.allSatisfy { member in
        executions.slot(of: member.execution).map(isUntouched) ?? (member.status != .ended)
      }
  }

  /// Gives a time to an execution, to its parts, and to the parts that they will create.
  private mutating func carry(
    _ scheduled: ScheduledTime, in slot: Int32, _ output: inout ApplyOutput
  ) {
    executions[slot].carriedTime = scheduled
    putLive(slot, &output)
    let id = executions[slot].id
    guard var source = flows[id]?.source else { return }
    (source.cause.due, source.cause.jittered) = (scheduled.due, scheduled.due)
    flows.put(source, of: id, &output)
    for part in (flows[id]?.members ?? []).compactMap({ executions.slot(of: $0.execution) }) {
      carry(scheduled, in: part, &output)
    }
  }
}
