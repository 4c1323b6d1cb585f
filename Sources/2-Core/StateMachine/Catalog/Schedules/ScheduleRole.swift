import Definitions
public import Units

/// How a live execution affects the overlap policy of its schedule.
package enum ScheduleRole: UInt8, Hashable, Sendable {
  /// A scheduled or triggered run. The overlap policy decides what happens to the next scheduled
  /// run.
  case own = 0
  /// A scheduled run that was missed or had to wait for a backfill. The next scheduled run waits too,
  /// so that no run is lost to the delay.
  case delayed = 1
  /// A run of a sequential backfill. Regular scheduled runs wait for it, and never end it.
  case backfill = 2
  /// A run of a backfill that allows overlap. Regular scheduled runs start alongside it.
  case parallelBackfill = 3
  /// A requeued run. It waits for the schedule's earlier runs. The overlap policy decides what happens to
  /// the next scheduled run, which never ends it.
  case requeue = 4

  package var isRegular: Bool { self == .own || self == .delayed }
  package var isBackfill: Bool { self == .backfill || self == .parallelBackfill }
}

extension StateMachine {
  /// Returns the oldest live execution that prevents the schedule from starting another, or nil if
  /// there is none.
  func occupant(of index: Int) -> (id: RecordID, role: ScheduleRole)? {
    for id in schedules[index].live {
      let role =
        executions.slot(of: id).map { executions[$0].role } ?? flows[id]?.source.endedParent?.value
        .execution.role ?? .own
      if role != .parallelBackfill { return (id, role) }
    }
    return nil
  }

  /// Makes a requeued execution take turns with the runs of its schedule, unless they may overlap.
  /// - Parameter role: a backfill's role if the requeue is one of its runs.
  mutating func addRequeue(
    _ slot: Int32, toSchedule id: RecordID, as role: ScheduleRole, _ output: inout ApplyOutput
  ) {
    guard let index = schedules.index(of: id), schedules[index].overlap != .allow || role.isBackfill
    else { return }
    let waits = role == .requeue && occupant(of: index) != nil
    schedules[index].live.append(executions[slot].id)
    changeWaiting(slot, &output) {
      ($0.schedule, $0.role) = (id, role)
      if waits { $0.blocks.insert(.overlap) }
    }
  }

  /// Lets an execution start if it is a requeue that waits for its turn.
  mutating func releaseRequeue(_ id: RecordID, _ output: inout ApplyOutput) {
    guard let slot = executions.slot(of: id), executions[slot].blocks.contains(.overlap) else {
      return
    }
    unblock(slot, from: .overlap, &output)
  }

  /// Returns the execution whose turn it is among those of a schedule, which may have been deleted.
  package func occupant(ofSchedule id: RecordID) -> RecordID? {
    if let index = schedules.index(of: id) { return occupant(of: index)?.id }
    return schedules.orphans[id]?.first { parentExecution(of: $0)?.role != .parallelBackfill }
  }

  mutating func finishOrphan(_ id: RecordID, of schedule: RecordID, _ output: inout ApplyOutput) {
    schedules.removeOrphan(id, of: schedule)
    if let next = occupant(ofSchedule: schedule) { releaseRequeue(next, &output) }
  }

  func hasRequeue(_ index: Int) -> Bool {
    schedules[index].live.contains { parentExecution(of: $0)?.role == .requeue }
  }

  /// Returns the policy for a scheduled time that finds a live execution with this role.
  func policy(_ overlap: OverlapPolicy, behind role: ScheduleRole, in index: Int) -> OverlapPolicy {
    let waits =
      version.follows(.scheduledTimes) && schedules[index].needsEachTime
      && (overlap == .skip || overlap == .bufferOne)
    return waits ? .bufferAll : overlap.behind(overlapRole(role, in: index))
  }

  /// If each time has work of its own, repairing one must not cost another, so a requeue counts as a
  /// backfill.
  func overlapRole(_ role: ScheduleRole, in index: Int) -> ScheduleRole {
    guard role == .requeue, version.follows(settled: .requeuesSpareDates) else { return role }
    let needsEach =
      version.follows(.scheduledTimes)
      ? schedules[index].needsEachTime
      : jobs.slot(of: schedules[index].job).map { dependsOnDate(jobs[job: $0].name) } == true
    return needsEach ? .backfill : role
  }

  /// Whether the overlap policy would skip a run of the schedule if another became due now.
  public func skipsForOverlap(schedule id: RecordID) -> Bool {
    guard let index = schedules.index(of: id), let other = obstacle(toSchedule: index) else {
      return false
    }
    return policy(schedules[index].overlap, behind: other.role, in: index) == .skip
      && jobs.slot(of: schedules[index].job).map(isWatched(job:)) != true
  }
}

extension OverlapPolicy {
  /// Returns the effective policy for a scheduled run that finds a live execution with this role.
  /// No policy skips a run because of a backfill, and no policy ends a backfill's run.
  func behind(_ role: ScheduleRole) -> OverlapPolicy {
    switch (self, role) {
    case (.skip, .backfill), (.skip, .delayed), (.bufferOne, .backfill), (.bufferOne, .delayed):
      .bufferAll
    case (.terminateOther, .backfill): .cancelOther
    default: self
    }
  }
}
