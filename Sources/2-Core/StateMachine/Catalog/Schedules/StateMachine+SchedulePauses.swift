import Definitions
import Units

/// Pauses and resumes schedules. No run starts for the times of a pause, and the `schedule.resumed`
/// event names the period.
extension StateMachine {
  private static let maxResumedPerEntry = 100

  /// Pauses a schedule. Pausing it again changes nothing, unless the new pause has a different end
  /// time or is declared permanent.
  mutating func pauseSchedule(
    at index: Int, note: String, until: Instant = .epoch, isPermanent: Bool = false,
    principal: String,
    _ output: inout ApplyOutput
  ) {
    guard
      !schedules[index].isPaused || schedules[index].pausedUntil != until
        || isPermanent && !schedules[index].isPausePermanent
    else { return }
    keepOverdueRun(of: index, &output)
    if version.follows(.scheduledTimes) {
      // The earlier part of a pause keeps its meaning.
      if schedules[index].isPaused, schedules[index].isPausePermanent != isPermanent {
        passOver(through: time, of: index, &output)
        (schedules[index].decided, schedules[index].next) = (
          max(schedules[index].decided, time), nil
        )
      }
      schedules[index].owesPausedTimes = schedules[index].needsEachTime && !isPermanent
    }
    schedules[index].isPausePermanent = isPermanent
    if !schedules[index].isPaused { schedules[index].pausedSince = time }
    schedules[index].isPaused = true
    schedules.setPauseEnd(until, at: index)
    if !note.isEmpty { schedules[index].note = note }
    schedules[index].pausedBy = principal
    schedules[index].number += 1
    schedules[index].updated = time
    schedules.refresh(index)
    putSchedule(index, &output)
    guard entry.room >= StateMachine.recordsPerEvent else { return }
    announceSchedule("schedule.paused", index, principal, &output)
  }

  /// Pauses a schedule after a failed run. The pause is indefinite, even if a timed pause was in
  /// effect. Buffered runs are skipped.
  mutating func pauseSchedule(
    at index: Int, after failed: RecordID, _ state: ExecutionState, _ output: inout ApplyOutput
  ) {
    skipBuffered(index, .paused, &output)
    putSchedule(index, &output)
    pauseSchedule(
      at: index, note: "\(failed.text) \(state.name)",
      principal: ScheduleState.authorOfFailurePause, &output)
  }

  /// Pauses the schedule of a failed run before the failure is announced, so that the notification
  /// can mention the pause.
  mutating func pauseSchedule(
    ofFailed run: LiveExecution, _ state: ExecutionState, _ output: inout ApplyOutput
  ) {
    guard run.role.isRegular, let index = schedules.index(of: run.schedule),
      schedules[index].options.pausesOnFailure
    else { return }
    pauseSchedule(at: index, after: run.id, state, &output)
  }

  /// Resumes a schedule. Scheduled times during the pause count as decided, and only run on
  /// request. Times from the planned end of the pause on are decided as usual, even if the cluster
  /// was down at that point.
  mutating func resumeSchedule(
    at index: Int, principal: String, _ output: inout ApplyOutput
  ) {
    guard schedules[index].isPaused else { return }
    let (since, until) = (schedules[index].pausedSince, schedules[index].pausedUntil)
    let isOver = until != .epoch && until <= time
    let last = isOver ? until - .microseconds(1) : time
    // Only the leader can count scheduled times, so the range is recorded without a count.
    let recorded = schedules.times[schedules[index].id].ranges(from: since, before: last.justAfter)
    let first =
      recorded.first { $0.entry.reason == .paused }?.times.first ?? schedules[index].next ?? since
    if first <= last {
      recordSkip(DueTimes(first: first, last: last, count: 0), .paused, of: index, &output)
    }
    passOver(through: last, of: index, &output)
    schedules[index].isPaused = false
    schedules.setPauseEnd(.epoch, at: index)
    expectSuccessAnew(ofJob: schedules[index].job, &output)
    extendSuccessPeriod(ofJob: schedules[index].job, from: since, to: last, &output)
    noteSkipRequest(of: index, &output)
    (schedules[index].isPausePermanent, schedules[index].owesPausedTimes) = (false, false)
    schedules[index].note = ""
    schedules[index].pausedBy = ""
    schedules[index].pausedSince = .epoch
    schedules[index].number += 1
    schedules[index].updated = time
    schedules[index].decided = max(schedules[index].decided, last)
    schedules[index].next = nil
    schedules.refresh(index)
    putSchedule(index, &output)
    var text = scheduleText(index, principal)
    text.member("paused_from", since)
    text.member("paused_until", isOver ? until : time)
    announce("schedule.resumed", key: scheduleKey(index), text, principal: principal, &output)
  }

  mutating func endSchedulePauses(_ output: inout ApplyOutput) {
    for _ in 0..<StateMachine.maxResumedPerEntry {
      guard let end = schedules.pauseEnds.firstDue(at: time), entry.room > 1_024,
        let index = schedules.index(of: end.key)
      else { return }
      resumeSchedule(at: index, principal: "", &output)
    }
  }
}
