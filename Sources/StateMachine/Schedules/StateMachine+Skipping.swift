import Messages
import Units

extension StateMachine {
  /// The most due times of a schedule that are skipped by name, and the most by count.
  public static let mostSkipped = 1_000

  /// Marks coming due times to be left out, or takes that back. `Services` has checked that the
  /// times are due times, which needs the zone data.
  mutating func skipDueTimes(
    _ request: SkipDueTimesRequest, _ command: Invocation, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    let place = try schedulePlace(request.schedule)
    let most = StateMachine.mostSkipped
    guard request.count == 0 || request.dueTimes.isEmpty else {
      throw .exclusive("count", other: "due_times")
    }
    guard request.count <= most else {
      throw .outOfRange("count", value: Int64(request.count), least: 1, most: Int64(most))
    }
    guard request.dueTimes.count <= most else {
      throw .tooMany("due_times", count: request.dueTimes.count, most: most)
    }
    let isBare = request.count == 0 && request.dueTimes.isEmpty
    if isBare && !request.undo { throw .required("count") }
    let decided = schedules[place].decided
    if let late = request.dueTimes.first(where: { $0 <= decided }) {
      throw .dueTimeDecided(late)
    }

    var times = schedules[place].skipTimes.filter { $0 > decided }
    var count = schedules[place].skipNext
    if request.undo {
      let wanted = Set(request.dueTimes)
      times.removeAll { isBare || wanted.contains($0) }
      count = isBare ? 0 : count - min(count, request.count)
    } else if request.count > 0 {
      // The next two stay the next two, however often somebody asks.
      count = request.count
    } else {
      times = Set(times + request.dueTimes).sorted()
      guard times.count <= most else { throw .tooMany("due_times", count: times.count, most: most) }
    }
    if times != schedules[place].skipTimes || count != schedules[place].skipNext {
      schedules[place].skipTimes = times
      schedules[place].skipNext = count
      schedules[place].updated = time
      schedules.refresh(place)
      putSchedule(place, &output)
      announceSchedule("schedule.updated", place, command.principal, &output)
    }
    return answer(output) { Rendering.schedule(self, place).encoded() }
  }
}
