import Messages
import Units

/// Stores the due times that the leader computes, and the zone data that they follow from.
extension StateMachine {
  mutating func setNextDue(
    _ command: NextDueCommand, _ output: inout ApplyOutput
  ) -> CommandOutcome {
    guard command.zones == zones.hash else { return .success([]) }
    for item in command.items { setNext(item, &output) }
    return .success([])
  }

  /// Stores a computed due time if all inputs of its computation are unchanged.
  private mutating func setNext(_ item: NextDue, _ output: inout ApplyOutput) {
    guard let place = schedules.place(of: item.schedule), schedules[place].next == nil,
      schedules[place].number == item.number, schedules[place].decided == item.decided,
      item.next > item.decided
    else { return }
    let end = schedules[place].end
    schedules[place].next = end != .epoch && item.next > end ? .distantFuture : item.next
    schedules[place].excludedUntil = item.excludedUntil
    schedules[place].zoneHash = zones.hash
    if schedules[place].problem != item.problem {
      schedules[place].problem = item.problem
      if !item.problem.isEmpty && entry.room >= StateMachine.recordsPerEvent {
        var text = scheduleText(place, "")
        text.member("problem", item.problem)
        announce("schedule.unreadable", key: scheduleKey(place), text, &output)
      }
    }
    schedules.refresh(place)
    putSchedule(place, &output)
  }

  /// Replaces the zone data, which invalidates every due time. Those in the command are stored, and
  /// the others have to be computed.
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
    for place in schedules.schedules.indices {
      // The due time of a one-shot schedule does not change; it is only confirmed.
      guard schedules[place].next != nil else { continue }
      schedules[place].next = nil
      schedules.refresh(place)
      putSchedule(place, &output)
    }
    dropWindowPlans(&output)
    // A move does not say what is excluded.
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
