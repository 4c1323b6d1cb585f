import Definitions
import Units

/// Starts the scheduled runs that a freeze has kept from running.
extension StateMachine {
  /// Limits on the work of one entry.
  private static let maxMakeUpVisits = 4_096
  private static let maxMakeUpRuns = 100

  /// Counts skipped runs for each freeze that covers them. One entry may skip a thousand runs, so
  /// the freezes are written only at its end.
  mutating func countFrozen(_ count: UInt64, of command: FireCommand, _ position: Int) {
    var covering: [RecordID] = []
    for index in freezes.all.indices
    where freezes.all[index].leavesOut(command.due)
      && covers(freezes.all[index], schedule: position)
    {
      let id = freezes.all[index].id
      covering.append(id)
      freezes.count(count, of: command.schedule, at: index)
      if !entry.touchedFreezes.contains(id) { entry.touchedFreezes.append(id) }
    }
    if !version.follows(.scheduledTimes) {
      keepLeftOut(count, of: command, position, under: covering)
    }
  }

  /// Whether `advanceMakeUp` has work.
  var isMakingUp: Bool {
    freezes.makingUp != nil && heldSince == nil && schedules.times.seeding == nil
  }

  /// Visits the schedules after a freeze has ended, or its missed runs were requested.
  mutating func advanceMakeUp(_ output: inout ApplyOutput) {
    guard isMakingUp, let id = freezes.makingUp, var freeze = freezes[id] else { return }
    var index = schedules.lowerBound(freeze.makeUpFrom)
    let end = min(schedules.schedules.count, index + StateMachine.maxMakeUpVisits)
    var work = 0
    while index < end, work < StateMachine.maxMakeUpRuns {
      let earlier = schedules[index].leftOut.first { $0.freeze == id }
      var runs = freeze.makesUp ? missedRuns(of: index, in: freeze) : []
      let count = earlier?.times.count ?? runs.count
      if earlier != nil || !runs.isEmpty || isPostponed(index) {
        guard entry.room > 1_024 + 2 * count * StateMachine.recordsPerEvent else { break }
        work += earlier == nil ? max(1, count) : 1 + count
        if mayMakeUp(index), freeze.makesUp {
          if let earlier { runs = takeLeftOut(earlier, of: index) }
          freeze.madeUp += makeUp(runs, of: index, after: id, &output)
        }
        startPostponed(index, &output)
      }
      // The schedule may owe times that no longer have an excuse.
      if schedules.times.flagged[schedules[index].job] != nil {
        changeTimes(of: index, &output) { _ in }
      }
      index += 1
    }
    freeze.makeUpFrom = index < schedules.schedules.count ? schedules[index].id : .none
    freezes.put(freeze)
    output.put(Keys.key(.freeze, id), freeze.encoded())
  }

  /// Returns the runs that a schedule's catch-up policy wants for the times of a freeze, without those
  /// that have run, are about to, or have been replaced.
  package func missedRuns(of index: Int, in freeze: FreezeState) -> [ScheduleState.Buffered] {
    let history = schedules.times[schedules[index].id]
    let frozen = history.ranges(from: freeze.start, before: freeze.end).filter {
      $0.entry.reason == .frozen && $0.entry.isUnstarted && $0.entry.duty != .waived
    }
    guard let last = frozen.last?.times.last, covers(freeze, schedule: index) else { return [] }
    let waiting = Set(schedules[index].buffered.map(\.due))
    guard catchUpPolicy(of: schedules[index]) == .all else {
      let count = UInt64(frozen.reduce(0) { $0 + $1.times.count })
      let isReplaced = history.newestUnskipped(at: time)?.times.first ?? .epoch > last
      return isReplaced || waiting.contains(last) ? [] : [.init(due: last, standsFor: count)]
    }
    var runs: [ScheduleState.Buffered] = []
    for times in frozen.map(\.times) {
      for position in 0..<times.count where !waiting.contains(times[position]) {
        guard runs.count < schedules[index].catchUpLimit else { return runs }
        runs.append(.init(due: times[position], standsFor: 1))
      }
    }
    return runs
  }

  /// A schedule that is still stopped keeps its missed runs for a later request.
  private func mayMakeUp(_ index: Int) -> Bool {
    schedules[index].isActive && schedules[index].catchUp != .none
      && freeze(leavingOut: time, of: index) == nil
  }

  /// Starts a schedule's missed runs, and returns their number.
  private mutating func makeUp(
    _ runs: [ScheduleState.Buffered], of index: Int, after freeze: RecordID,
    _ output: inout ApplyOutput
  ) -> UInt64 {
    schedules[index].madeUpThrough = max(schedules[index].madeUpThrough, runs.last?.due ?? .epoch)
    let before = schedules[index].lastExecution
    let count = startInTurn(runs, of: index, &output)
    let newest = schedules[index].lastExecution
    if newest != before, schedules[index].skips?.newest.on == freeze {
      schedules[index].skips?.newest.madeUpBy = newest
    }
    schedules.refresh(index)
    putSchedule(index, &output)
    return count
  }

  private mutating func startInTurn(
    _ runs: [ScheduleState.Buffered], of index: Int, _ output: inout ApplyOutput
  ) -> UInt64 {
    let overlap: OverlapPolicy = schedules[index].overlap == .allow ? .allow : .bufferAll
    var count: UInt64 = 0
    for run in runs where schedules[index].isActive {
      if startOrBuffer(index, run, overlap, &output) == nil { count += 1 }
    }
    return count
  }

  private func isPostponed(_ index: Int) -> Bool {
    schedules[index].expression.isEmpty && schedules[index].buffered.isEmpty
      && schedules.times[schedules[index].id].entry(at: schedules[index].once)
        == TimeEntry(.missed, duty: .lasting, reason: .frozen)
  }

  /// Starts a one-time run that fell into a freeze, because no later run could replace it.
  mutating func startPostponed(_ index: Int, _ output: inout ApplyOutput) {
    guard isPostponed(index), mayMakeUp(index),
      startInTurn([.init(due: schedules[index].once, standsFor: 1)], of: index, &output) > 0
    else { return }
    let run = schedules[index].buffered.isEmpty ? schedules[index].lastExecution : .none
    schedules[index].skips?.newest.madeUpBy = run
    schedules.refresh(index)
    putSchedule(index, &output)
  }
}
