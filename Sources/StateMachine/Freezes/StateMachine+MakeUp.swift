import Messages
import Units

/// Makes up what a freeze left out. Apply cannot compute due times, so each schedule keeps those that
/// its catch-up policy would run.
extension StateMachine {
  /// Of one entry.
  private static let maxMakeUpVisits = 4_096
  private static let maxMakeUpRuns = 100

  /// Counts due times for each freeze that leaves them out. An entry may have a thousand, so the
  /// freezes are written at its end.
  mutating func countFrozen(_ count: UInt64, of command: FireCommand, _ place: Int) {
    var kept = schedules[place].leftOut
    var covering: [RecordID] = []
    for index in freezes.all.indices
    where freezes.all[index].leavesOut(command.due) && covers(freezes.all[index], schedule: place) {
      let id = freezes.all[index].id
      covering.append(id)
      freezes.count(count, of: command.schedule, at: index)
      if !entry.touchedFreezes.contains(id) { entry.touchedFreezes.append(id) }
      let known = kept.firstIndex { $0.freeze == id } ?? kept.count
      if known == kept.count { kept.append(ScheduleState.LeftOut(freeze: id)) }
      kept[known].count += count
      kept[known].last = command.requested?.newestOther ?? command.through
      let room = max(0, Int(schedules[place].catchUpLimit) - kept[known].times.count)
      kept[known].times += command.madeUp.prefix(room)
    }
    guard version >= .v9 else { return }
    kept.removeAll { item in
      !covering.contains(item.freeze)
        && freezes[item.freeze].map { $0.ended != nil && !$0.makesUp } ?? true
    }
    schedules[place].leftOut = kept
  }

  mutating func advanceMakeUp(_ output: inout ApplyOutput) {
    guard let id = freezes.makingUp, heldSince == nil, var freeze = freezes[id] else { return }
    var place = schedules.lowerBound(freeze.makeUpFrom)
    let end = min(schedules.schedules.count, place + StateMachine.maxMakeUpVisits)
    var work = 0
    while place < end, work < StateMachine.maxMakeUpRuns {
      if let item = schedules[place].leftOut.first(where: { $0.freeze == id }) {
        guard entry.room > 1_024 + 2 * item.times.count * StateMachine.recordsPerEvent else {
          break
        }
        freeze.madeUp += makeUp(item, place, &output)
        work += 1 + item.times.count
      }
      place += 1
    }
    freeze.makeUpFrom = place < schedules.schedules.count ? schedules[place].id : .none
    freezes.put(freeze)
    output.put(Keys.key(.freeze, id), freeze.encoded())
  }

  /// Returns the number of runs. A schedule that is still stopped keeps its due times for another
  /// request.
  private mutating func makeUp(
    _ item: ScheduleState.LeftOut, _ place: Int, _ output: inout ApplyOutput
  ) -> UInt64 {
    guard schedules[place].isActive, schedules[place].catchUp != .none,
      freeze(leavingOut: time, of: place) == nil
    else { return 0 }
    var runs = [ScheduleState.Buffered(due: item.last, standsFor: item.count)]
    if schedules[place].catchUp == .all, !item.times.isEmpty {
      runs = item.times.map { ScheduleState.Buffered(due: $0, standsFor: 1) }
    }
    // Freezes that overlap have the same due times, and none may run twice.
    let dues = Set(runs.map(\.due))
    let others: [ScheduleState.LeftOut] = schedules[place].leftOut.compactMap {
      var other = $0
      other.times.removeAll(where: dues.contains)
      let isLeft = $0.times.isEmpty ? other.last > item.last : !other.times.isEmpty
      return isLeft && other.freeze != item.freeze ? other : nil
    }
    schedules[place].leftOut = others
    schedules[place].madeUpThrough = max(schedules[place].madeUpThrough, item.last)
    let overlap: OverlapPolicy = schedules[place].overlap == .allow ? .allow : .bufferAll
    let before = schedules[place].lastExecution
    var count: UInt64 = 0
    for run in runs where schedules[place].isActive {
      if startOrBuffer(place, run, overlap, &output) == nil { count += 1 }
    }
    let newest = schedules[place].lastExecution
    if newest != before, schedules[place].skips?.newest.on == item.freeze {
      schedules[place].skips?.newest.madeUpBy = newest
    }
    schedules.refresh(place)
    putSchedule(place, &output)
    return count
  }
}
