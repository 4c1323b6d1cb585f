import Units

/// Starts the scheduled runs that a freeze skipped. Apply cannot compute scheduled times, so each
/// schedule stores the skipped times that its catch-up policy would run.
extension StateMachine {
  /// Limits on the work of one entry.
  private static let maxMakeUpVisits = 4_096
  private static let maxMakeUpRuns = 100

  /// Counts skipped runs for each freeze that covers them. One entry may skip a thousand runs, so
  /// the freezes are written only at its end.
  mutating func countFrozen(_ count: UInt64, of command: FireCommand, _ position: Int) {
    var kept = schedules[position].leftOut
    var covering: [RecordID] = []
    for index in freezes.all.indices
    where freezes.all[index].leavesOut(command.due)
      && covers(freezes.all[index], schedule: position)
    {
      let id = freezes.all[index].id
      covering.append(id)
      freezes.count(count, of: command.schedule, at: index)
      if !entry.touchedFreezes.contains(id) { entry.touchedFreezes.append(id) }
      let known = kept.firstIndex { $0.freeze == id } ?? kept.count
      if known == kept.count { kept.append(ScheduleState.LeftOut(freeze: id)) }
      kept[known].count += count
      kept[known].last = command.requested?.newestOther ?? command.through
      let room = max(0, Int(schedules[position].catchUpLimit) - kept[known].times.count)
      kept[known].times += command.madeUp.prefix(room)
    }
    kept.removeAll { item in
      !covering.contains(item.freeze)
        && freezes[item.freeze].map { $0.ended != nil && !$0.makesUp } ?? true
    }
    schedules[position].leftOut = kept
  }

  mutating func advanceMakeUp(_ output: inout ApplyOutput) {
    guard let id = freezes.makingUp, heldSince == nil, var freeze = freezes[id] else { return }
    var index = schedules.lowerBound(freeze.makeUpFrom)
    let end = min(schedules.schedules.count, index + StateMachine.maxMakeUpVisits)
    var work = 0
    while index < end, work < StateMachine.maxMakeUpRuns {
      if let item = schedules[index].leftOut.first(where: { $0.freeze == id }) {
        guard entry.room > 1_024 + 2 * item.times.count * StateMachine.recordsPerEvent else {
          break
        }
        freeze.madeUp += makeUp(item, index, &output)
        work += 1 + item.times.count
      }
      index += 1
    }
    freeze.makeUpFrom = index < schedules.schedules.count ? schedules[index].id : .none
    freezes.put(freeze)
    output.put(Keys.key(.freeze, id), freeze.encoded())
  }

  /// Starts a schedule's missed runs, and returns their number. A schedule that is still stopped
  /// keeps them for a later request.
  private mutating func makeUp(
    _ item: ScheduleState.LeftOut, _ index: Int, _ output: inout ApplyOutput
  ) -> UInt64 {
    guard schedules[index].isActive, schedules[index].catchUp != .none,
      freeze(leavingOut: time, of: index) == nil
    else { return 0 }
    var runs = [ScheduleState.Buffered(due: item.last, standsFor: item.count)]
    if schedules[index].catchUp == .all, !item.times.isEmpty {
      runs = item.times.map { ScheduleState.Buffered(due: $0, standsFor: 1) }
    }
    // Overlapping freezes record the same scheduled times, and none of these may run twice.
    let dues = Set(runs.map(\.due))
    let others: [ScheduleState.LeftOut] = schedules[index].leftOut.compactMap {
      var other = $0
      other.times.removeAll(where: dues.contains)
      let isLeft = $0.times.isEmpty ? other.last > item.last : !other.times.isEmpty
      return isLeft && other.freeze != item.freeze ? other : nil
    }
    schedules[index].leftOut = others
    schedules[index].madeUpThrough = max(schedules[index].madeUpThrough, item.last)
    let overlap: OverlapPolicy = schedules[index].overlap == .allow ? .allow : .bufferAll
    let before = schedules[index].lastExecution
    var count: UInt64 = 0
    for run in runs where schedules[index].isActive {
      if startOrBuffer(index, run, overlap, &output) == nil { count += 1 }
    }
    let newest = schedules[index].lastExecution
    if newest != before, schedules[index].skips?.newest.on == item.freeze {
      schedules[index].skips?.newest.madeUpBy = newest
    }
    schedules.refresh(index)
    putSchedule(index, &output)
    return count
  }
}
