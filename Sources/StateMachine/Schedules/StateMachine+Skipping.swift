import Messages
import Units

extension StateMachine {
  /// The most due times of a schedule that are skipped by name, and the most by count.
  public static let maxSkipped = 1_000

  /// Marks coming due times to be left out, or takes that back. `Services` has checked that the
  /// times are due times, which needs the zone data.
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
    // No due time is decided during a pause, so `decided` may be long ago.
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
      // The next two stay the next two, however often somebody asks.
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
      // A `FireCommand` that was computed before this request is void.
      schedules[index].number += 1
      schedules[index].updated = time
      schedules.refresh(index)
      putSchedule(index, &output)
      announceSchedule("schedule.updated", index, command.principal, &output)
    }
    return answer(output) { Rendering.schedule(self, index).encoded() }
  }

  /// Whether this due time is to be skipped on request. Uses up that request. A due time that is
  /// named does not use up the count.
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

  /// Records the due times of a missed range that are skipped on request, with one event, and
  /// returns how many they are. Named times that are no due times since an edit count as nothing.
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
