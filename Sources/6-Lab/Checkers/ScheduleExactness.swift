internal import Units

/// Checks promise 4: each scheduled time gets exactly one decision, across leader changes and
/// restarts. This is stricter than Jepsen's Chronos checker: a decision names its scheduled time,
/// so no time window has to be matched and no surplus execution is allowed.
///
/// - Complexity: O(n log n) in the history's length.
public struct ScheduleExactness: Sendable {
  public init() {}

  public func check(_ history: History) -> [Violation] {
    var decisions: [String: [History.Decision]] = [:]
    for decision in history.decisions { decisions[decision.schedule, default: []].append(decision) }
    var found = history.schedules.flatMap { check($0, decisions[$0.name] ?? []) }
    for unchecked in history.uncheckedSchedules {
      found += check(unchecked, decisions[unchecked.name] ?? [])
    }
    let names = Set(history.schedules.map(\.name) + history.uncheckedSchedules.map(\.name))
    for decision in history.decisions where !names.contains(decision.schedule) {
      found.append(violation("unknown schedule '\(decision.schedule)' fired"))
    }
    return found + checkExecutions(history)
  }

  private func violation(_ text: String) -> Violation { Violation(.scheduleExactness, text) }

  private func check(
    _ schedule: History.Schedule, _ decisions: [History.Decision]
  ) -> [Violation] {
    var found: [Violation] = []
    let allowed = (schedule.due + schedule.uncertain).sorted()
    var covered: [Instant: Int] = [:]
    for decision in decisions {
      // A range covers all scheduled times within it, and both its ends must be scheduled times.
      let within = allowed.filter { $0 >= decision.first && $0 <= decision.last }
      for due in within { covered[due, default: 0] += 1 }
      for end in Set([decision.first, decision.last]) where !within.contains(end) {
        found.append(violation("'\(schedule.name)' decided \(end), which is not a scheduled time"))
      }
      let certain = within.count { !schedule.uncertain.contains($0) }
      if decision.count < UInt64(certain) || decision.count > UInt64(within.count) {
        found.append(
          violation(
            """
            '\(schedule.name)' counts \(decision.count) runs from \(decision.first) to \
            \(decision.last), but there are \(within.count)
            """))
      }
      found += checkTime(of: decision, schedule)
    }
    for due in schedule.due {
      switch covered[due] ?? 0 {
      case 1: break
      case 0: found.append(violation("'\(schedule.name)' never decided \(due)"))
      case let count: found.append(violation("'\(schedule.name)' decided \(due) \(count) times"))
      }
    }
    for due in schedule.uncertain where covered[due] ?? 0 > 1 && !schedule.due.contains(due) {
      found.append(violation("'\(schedule.name)' decided \(due) more than once"))
    }
    return found
  }

  /// Checks that no scheduled time is decided twice, which is possible even if the scheduled times
  /// are unknown. If an execution covers several of them, only the latest is known.
  private func check(
    _ unchecked: History.UncheckedSchedule, _ decisions: [History.Decision]
  ) -> [Violation] {
    var found: [Violation] = []
    if unchecked.reason == .undefined {
      found.append(violation("'\(unchecked.name)' fired, but no client in the history defined it"))
    }
    if unchecked.reason == .withoutEvents {
      found.append(violation("'\(unchecked.name)' was created, but no event reports that"))
    }
    let ranges = decisions.map { decision -> ClosedRange<Instant> in
      if case .skipped = decision.kind {
        return decision.first...max(decision.first, decision.last)
      }
      return decision.last...decision.last
    }.sorted { ($0.lowerBound, $0.upperBound) < ($1.lowerBound, $1.upperBound) }
    for (before, after) in zip(ranges, ranges.dropFirst())
    where after.lowerBound <= before.upperBound {
      found.append(violation("'\(unchecked.name)' decided \(after.lowerBound) more than once"))
    }
    return found
  }

  private func checkTime(
    of decision: History.Decision, _ schedule: History.Schedule
  ) -> [Violation] {
    if decision.kind != .skipped, decision.decided < decision.last {
      return [violation("'\(schedule.name)' fired \(decision.last) early, at \(decision.decided)")]
    }
    let (latest, wasOut) = History.Schedule.latest(
      for: decision.last, lateness: schedule.lateness, outages: schedule.outages)
    if decision.kind != .skipped, decision.decided > latest {
      return [violation("'\(schedule.name)' fired \(decision.last) late, at \(decision.decided)")]
    }
    if decision.count > 1, !wasOut {
      return [violation("'\(schedule.name)' missed \(decision.first) without an outage")]
    }
    return []
  }

  /// Checks that two decisions never share an execution.
  private func checkExecutions(_ history: History) -> [Violation] {
    var owners: [RecordID: History.Decision] = [:]
    var found: [Violation] = []
    for decision in history.decisions {
      let id: RecordID
      switch decision.kind {
      case .execution(let execution), .madeUp(let execution): id = execution
      case .skipped: continue
      }
      if let owner = owners[id] {
        found.append(violation("execution \(id) is shared by \(owner.last) and \(decision.last)"))
      }
      owners[id] = decision
    }
    return found
  }
}
