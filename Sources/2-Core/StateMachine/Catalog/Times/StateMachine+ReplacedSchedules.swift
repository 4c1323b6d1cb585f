import Definitions
import Units

/// Protects the states of a schedule when a file or a manifest replaces it with one of another name.
extension StateMachine {
  /// Rejects a change that would lose owed times by replacing their schedule with another.
  func checkNothingIsOwed(by removed: [String], ofJob job: Int32?, adding added: [String])
    throws(Refusal)
  {
    guard let job, added.contains(where: { scheduleIndex(of: job, $0) == nil }) else { return }
    for name in removed {
      guard let index = scheduleIndex(of: job, name),
        schedules.times[schedules[index].id].lastingDebts > 0
      else { continue }
      throw .scheduleOwesTimes(schedule: "\(jobs[job: job].name)/\(name)")
    }
  }

  /// Returns the first time of the schedules that a change is about to remove.
  func firstTime(of removed: [String], ofJob job: Int32) -> Instant? {
    removed.compactMap { scheduleIndex(of: job, $0) }.flatMap { index in
      let history = schedules.times[schedules[index].id]
      return [history.ranges.first?.times.first, history.unknown.first?.lowerBound].compactMap {
        $0
      }
    }.min()
  }

  /// Keeps a backfill of a job's new schedules from repeating what their predecessors have done.
  mutating func inheritPast(since start: Instant?, ofJob job: Int32, _ output: inout ApplyOutput) {
    guard let start, start < time else { return }
    let period = start...time
    for index in jobs[job: job].schedules.compactMap(schedules.index(of:))
    where schedules[index].created == time {
      changeTimes(of: index, &output) { $0.markUnknown(period) }
    }
  }
}
