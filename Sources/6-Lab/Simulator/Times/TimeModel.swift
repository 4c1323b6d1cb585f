import Messages
import Queries
import StateMachine
import Units

/// What users may rely on for the times of a schedule. It knows the times from a list of minutes, and
/// their fate from the handlers, the executions and the requests, so it shares no logic with the states.
struct TimeModel {
  let needsEach: Bool
  /// The minutes of each hour at which the schedule is due.
  var minutes: [Int64]
  /// The schedule's times so far, oldest first.
  private(set) var times: [Instant] = []
  private var listedThrough: Instant
  /// The times whose handler has completed, until somebody asks for them again.
  var done: Set<Instant> = []
  /// The times that a person has dismissed, or has asked to skip.
  var givenUp: Set<Instant> = []
  /// The times that a requeue or a backfill may repeat once.
  var repeats: Set<Instant> = []

  init(needsEach: Bool, minutes: [Int64], from start: Instant) {
    (self.needsEach, self.minutes, listedThrough) = (needsEach, minutes, start)
  }

  var expression: String { minutes.map { "\($0)" }.joined(separator: ",") + " * * * *" }

  mutating func advance(to now: Instant) {
    guard now > listedThrough else { return }
    let all = (listedThrough.seconds / 60 + 1)..<(now.seconds / 60 + 1)
    times += all.filter { minutes.contains($0 % 60) }.map { Instant(seconds: $0 * 60) }
    listedThrough = now
  }

  /// Returns the violation if a handler must not start for this time.
  mutating func start(_ time: Instant) -> String? {
    guard done.remove(time) != nil, repeats.remove(time) == nil else { return nil }
    return "\(time) runs again although it is done, and nobody has asked for that"
  }

  /// Compares the states that the cluster shows with what has happened.
  /// - Parameter decided: the times after this one may have no state yet.
  func violation(in cluster: TimeCluster, decided: Instant) -> String? {
    guard let schedule = cluster.machine.schedule(named: TimeCluster.schedule) else {
      return "no schedule"
    }
    let shown = cluster.machine.schedules.times[schedule.id]
    let owed = Set(
      cluster.machine.owedTimes(of: schedule.id).flatMap { range in
        (0..<range.times.count).map { range.times[$0] }
      })
    let runs = Dictionary(grouping: cluster.runs.filter { $0.due?.standsFor ?? 0 > 0 }) {
      $0.due?.dueTime ?? .epoch
    }
    for (time, own) in runs.sorted(by: { $0.key < $1.key }) {
      let (live, state) = (own.count { $0.endTime == nil }, shown.entry(at: time)?.state)
      if live > 1 { return "\(time) has \(live) live runs" }
      if live == 1, state != .open { return "\(time) has a live run, but is \(state as Any)" }
      if own.contains(where: \.deadLetter), state != .failed {
        return "\(time) has a dead letter, but is \(state as Any)"
      }
      if live == 0, (state == .done) != (own.last?.state == .completed) {
        return "\(time) is \(state as Any), but its last run is \(own.last?.state as Any)"
      }
    }
    for time in times where time <= decided {
      guard let state = shown.entry(at: time)?.state else { return "\(time) has no state" }
      if state == .done, runs[time] == nil { return "\(time) is done without a run" }
      let isSettled = state == .done || state == .open || givenUp.contains(time)
      if needsEach, !isSettled, !owed.contains(time) { return "\(time) is \(state), but not owed" }
      if owed.contains(time), state == .done || state == .open {
        return "\(time) is owed, but \(state)"
      }
    }
    return !owed.isEmpty && cluster.isHealthy
      ? "the job is healthy, but owes \(owed.sorted())" : nil
  }
}
