import Definitions
import Units

/// Stores the scheduled times that the leader computes, and the time zone data that they depend on.
extension StateMachine {
  mutating func setNextDue(
    _ command: NextDueCommand, _ output: inout ApplyOutput
  ) -> CommandOutcome {
    guard command.zones == zones.hash else { return .success([]) }
    for item in command.items { setNext(item, &output) }
    return .success([])
  }

  /// Stores a computed scheduled time if none of its inputs has changed.
  private mutating func setNext(_ item: NextDue, _ output: inout ApplyOutput) {
    guard let index = schedules.index(of: item.schedule), schedules[index].next == nil,
      schedules[index].number == item.number, schedules[index].decided == item.decided,
      item.next > item.decided
    else { return }
    let end = schedules[index].end
    schedules[index].next = end != .epoch && item.next > end ? .distantFuture : item.next
    schedules[index].excludedUntil = item.excludedUntil
    schedules[index].zoneHash = zones.hash
    if schedules[index].problem != item.problem {
      schedules[index].problem = item.problem
      if !item.problem.isEmpty && entry.room >= StateMachine.recordsPerEvent {
        var text = scheduleText(index, "")
        text.member("problem", item.problem)
        announce("schedule.unreadable", key: scheduleKey(index), text, &output)
      }
    }
    schedules.refresh(index)
    putSchedule(index, &output)
  }

  /// Replaces the time zone data, which invalidates every schedule's next time. The times in the
  /// command are stored, and the leader has to compute the others again.
  mutating func setZones(_ command: ZonesCommand, _ output: inout ApplyOutput) -> CommandOutcome {
    guard command.replaces == zones.hash else {
      return .refused(.zonesChanged(inForce: zones.hash, replaced: command.replaces))
    }
    guard entry.room >= StateMachine.margin else { return .refused(.entryFull) }
    let hash = Hash128(of: command.bundle)
    guard hash != zones.hash else { return .success([]) }
    zones.hash = hash
    zones.bundle = command.bundle
    output.put(Keys.key(.zones), command.bundle)
    output.leaderEffects.append(.zonesChanged)
    for index in schedules.schedules.indices {
      // The time of a one-shot schedule does not change. Computing it again only confirms it.
      guard schedules[index].next != nil else { continue }
      schedules[index].next = nil
      schedules.refresh(index)
      putSchedule(index, &output)
    }
    dropWindowPlans(&output)
    restartWatchdog(&output)
    // `moves` has no information about exclusions, so schedules with exclusions are computed again.
    for move in command.moves where schedule(move.schedule)?.hasExclusions != true {
      setNext(move, &output)
    }
    var text = JSONText()
    text.member("hash", hash.description)
    text.member("replaces", command.replaces.description)
    text.member("schedules", UInt64(schedules.schedules.count))
    announce("zones.updated", key: "zones", text, &output)
    return .success([])
  }
}
