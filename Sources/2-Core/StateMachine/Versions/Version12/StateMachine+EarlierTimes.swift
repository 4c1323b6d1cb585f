import Definitions
import Messages
import Units

/// What machine version 12 does instead of keeping a state for each scheduled time.
extension StateMachine {
  /// After the limit has been lowered, a backlog shrinks by this many with each failure.
  private static let maxDiscardsPerFailure = 32

  /// Counts a new dead letter toward `scheduled_dead_letters`, and discards those beyond that limit.
  mutating func limitScheduledLetters(
    _ letter: inout DeadLetterRecord, of failed: LiveExecution, _ output: inout ApplyOutput
  ) {
    letter.isScheduled = failed.schedule != .none && failed.role.isRegular
    if letter.isScheduled, version.follows(settled: .deadLettersPerSchedule) {
      letter.isScheduled = !dependsOnDate(jobs[job: failed.job].name)
      if letter.isScheduled { letter.schedule = failed.schedule }
    }
    guard letter.isScheduled else { return }
    let older = deadLetters.oldestScheduled(
      of: letter.group, keeping: Int(settings.scheduledDeadLetters) - 1,
      maxCount: StateMachine.maxDiscardsPerFailure)
    for id in older { discard(id, &output) }
  }

  /// Returns whether each scheduled run of a job has work of its own: a schedule runs all missed dates,
  /// or a command of the job or of its steps' jobs reads the date.
  package func dependsOnDate(_ name: String) -> Bool {
    guard let slot = jobs.slot(nameOrID: name) else { return false }
    return scheduleIndexes(of: slot).contains { schedules[$0].catchUp == .all }
      || Job.mentionsScheduledTime(name) { name in
        jobs.slot(nameOrID: name).map { jobs[version: jobs[job: $0].current].definition.message }
      }
  }

  /// Returns whether a job stays failing although this run has completed, because other runs of the same
  /// backfill have failed and no requeue has completed them.
  @inline(never)
  func leavesFailedRuns(_ run: LiveExecution) -> Bool {
    guard !version.follows(.scheduledTimes),
      jobs[job: run.job].counts.statistics.failingSince != nil,
      let operation = run.carriedTime.flatMap({ operations[$0.backfill] }),
      let runs = operation.runs
    else { return false }
    return operation.failed > runs.failed.count
      || runs.failed.contains { $0.state.isFailure && $0.completedAs == .none }
  }

  /// Stores the frozen times that the catch-up policy would run, for each freeze in `covering`.
  mutating func keepLeftOut(
    _ count: UInt64, of command: FireCommand, _ position: Int, under covering: [RecordID]
  ) {
    var kept = schedules[position].leftOut
    for id in covering {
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

  /// Removes the times that a freeze has left out from a schedule, and returns their runs.
  mutating func takeLeftOut(_ item: ScheduleState.LeftOut, of index: Int) -> [ScheduleState
    .Buffered]
  {
    var runs = [ScheduleState.Buffered(due: item.last, standsFor: item.count)]
    if schedules[index].catchUp == .all, !item.times.isEmpty {
      runs = item.times.map { ScheduleState.Buffered(due: $0, standsFor: 1) }
    }
    // Overlapping freezes record the same scheduled times, and none of these may run twice.
    let dues = Set(runs.map(\.due))
    schedules[index].leftOut = schedules[index].leftOut.compactMap {
      var other = $0
      other.times.removeAll(where: dues.contains)
      let isLeft = $0.times.isEmpty ? other.last > item.last : !other.times.isEmpty
      return isLeft && other.freeze != item.freeze ? other : nil
    }
    schedules[index].madeUpThrough = max(schedules[index].madeUpThrough, item.last)
    return runs
  }
}
