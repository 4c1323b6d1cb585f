import Definitions
import Messages
import Units

extension StateMachine {
  /// The maximum number of a schedule's runs that can be skipped by time, and the maximum that can
  /// be skipped by count.
  public static let maxSkipped = 1_000

  /// Marks upcoming runs to be skipped, or undoes that. `Services` has already checked that the
  /// times belong to the schedule, because that check needs the time zone data.
  mutating func skipDueTimes(
    _ request: SkipDueTimesRequest, _ command: Invocation, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    let index = try scheduleIndex(request.schedule)
    let maximum = StateMachine.maxSkipped
    guard request.count == 0 || request.dueTimes.isEmpty else {
      throw .exclusive("count", other: "due_times")
    }
    guard request.count <= maximum else {
      throw .outOfRange("count", value: Int64(request.count), minimum: 1, maximum: Int64(maximum))
    }
    guard request.dueTimes.count <= maximum else {
      throw .tooMany("due_times", count: request.dueTimes.count, maximum: maximum)
    }
    let isBare = request.count == 0 && request.dueTimes.isEmpty
    if isBare && !request.undo { throw .required("count") }
    let decided = schedules[index].decided
    // No scheduled time is decided during a pause, so `decided` may be far in the past.
    let past = schedules[index].isActive ? decided : max(decided, time)
    if let late = request.dueTimes.first(where: { $0 <= past }) {
      throw .dueTimeDecided(late)
    }

    var times = schedules[index].skipTimes.filter { $0 > past }
    var count = schedules[index].skipNext
    if request.undo {
      let wanted = Set(request.dueTimes)
      times.removeAll { isBare || wanted.contains($0) }
      count = isBare ? 0 : count - min(count, request.count)
    } else if request.count > 0 {
      // The count is replaced rather than added, so that asking twice to skip two runs skips two.
      count = request.count
    } else {
      times = Set(times + request.dueTimes).sorted()
      guard times.count <= maximum else {
        throw .tooMany("due_times", count: times.count, maximum: maximum)
      }
    }
    if times != schedules[index].skipTimes || count != schedules[index].skipNext {
      schedules[index].skipTimes = times
      schedules[index].skipNext = count
      noteSkipRequest(of: index, &output)
      // Increasing the version invalidates any `FireCommand` that was computed before this request.
      schedules[index].number += 1
      schedules[index].updated = time
      schedules.refresh(index)
      putSchedule(index, &output)
      announceSchedule("schedule.updated", index, command.principal, &output)
    }
    return answer(.schedule(index), &output)
  }

  /// Returns whether a user asked to skip this scheduled time, and consumes that request. A time
  /// that was listed explicitly does not reduce the count of runs to skip.
  mutating func useSkipRequest(for due: Instant, _ index: Int) -> Bool {
    if !schedules[index].skipTimes.isEmpty {
      let isNamed = schedules[index].skipTimes.contains(due)
      schedules[index].skipTimes.removeAll { $0 <= due }
      if isNamed { return true }
    }
    guard schedules[index].skipNext > 0 else { return false }
    schedules[index].skipNext -= 1
    return true
  }

  /// Records the times in a missed range that a user asked to skip, publishes one event for them,
  /// and returns their number. Listed times that no longer belong to the schedule after an edit are
  /// not counted.
  mutating func skipRequested(
    in command: FireCommand, _ index: Int, _ output: inout ApplyOutput
  ) -> UInt64 {
    let named = Set(schedules[index].skipTimes)
    schedules[index].skipTimes.removeAll { $0 <= command.through }
    guard let times = command.requested?.times, let first = times.first, let last = times.last
    else { return 0 }
    let counted = UInt32(clamping: times.count { !named.contains($0) })
    schedules[index].skipNext -= min(counted, schedules[index].skipNext)
    schedules[index].skipped += UInt64(times.count)
    recordSkip(
      DueTimes(first: first, last: last, count: UInt64(times.count)), .requested, of: index, &output
    )
    var text = scheduleText(index, "")
    text.member("due", last)
    text.member("reason", SkipReason.requested.name)
    text.member("first", first)
    text.member("count", UInt64(times.count))
    announce("schedule.skipped", key: scheduleKey(index), text, &output)
    return UInt64(times.count)
  }
}
