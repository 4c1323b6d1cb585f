import Messages
import Units

/// No due time is decided during a pause. The event of the resumption names the range that was left
/// out.
extension StateMachine {
  private static let maxResumedPerEntry = 100

  /// A second pause changes nothing, unless it has another end.
  mutating func pauseSchedule(
    at place: Int, note: String, until: Instant = .epoch, principal: String,
    _ output: inout ApplyOutput
  ) {
    guard !schedules[place].isPaused || schedules[place].pausedUntil != until else { return }
    if !schedules[place].isPaused { schedules[place].pausedSince = time }
    schedules[place].isPaused = true
    schedules.setPauseEnd(until, at: place)
    if !note.isEmpty { schedules[place].note = note }
    schedules[place].pausedBy = principal
    schedules[place].number += 1
    schedules[place].updated = time
    schedules.refresh(place)
    putSchedule(place, &output)
    guard entry.room >= StateMachine.recordsPerEvent else { return }
    announceSchedule("schedule.paused", place, principal, &output)
  }

  /// The pause has no end, even if one with an end was in force. What waits in the buffer is left out.
  mutating func pauseSchedule(
    at place: Int, after failed: RecordID, _ state: ExecutionState, _ output: inout ApplyOutput
  ) {
    skipBuffered(place, .paused, &output)
    putSchedule(place, &output)
    pauseSchedule(
      at: place, note: "\(failed.text) \(state.name)", principal: "pause_on_failure", &output)
  }

  /// Due times during the pause count as decided, and run only on demand. Those from its planned end
  /// on are decided as usual, also if the cluster was down then.
  mutating func resumeSchedule(
    at place: Int, principal: String, _ output: inout ApplyOutput
  ) {
    guard schedules[place].isPaused else { return }
    let (since, until) = (schedules[place].pausedSince, schedules[place].pausedUntil)
    let isOver = until != .epoch && until <= time
    let last = isOver ? until - .microseconds(1) : time
    // Only the leader can count due times, so the range has no count.
    let first = schedules[place].next ?? since
    if first <= last {
      recordSkip(DueTimes(first: first, last: last, count: 0), .paused, of: place, &output)
    }
    schedules[place].isPaused = false
    schedules.setPauseEnd(.epoch, at: place)
    expectSuccessAnew(ofJob: schedules[place].job, &output)
    schedules[place].note = ""
    schedules[place].pausedBy = ""
    schedules[place].pausedSince = .epoch
    schedules[place].number += 1
    schedules[place].updated = time
    schedules[place].decided = max(schedules[place].decided, last)
    schedules[place].next = nil
    schedules.refresh(place)
    putSchedule(place, &output)
    var text = scheduleText(place, principal)
    text.member("paused_from", since)
    text.member("paused_until", isOver ? until : time)
    announce("schedule.resumed", key: scheduleKey(place), text, principal: principal, &output)
  }

  mutating func endSchedulePauses(_ output: inout ApplyOutput) {
    for _ in 0..<StateMachine.maxResumedPerEntry {
      guard let end = schedules.pauseEnds.firstDue(at: time), entry.room > 1_024,
        let place = schedules.place(of: end.key)
      else { return }
      resumeSchedule(at: place, principal: "", &output)
    }
  }
}
