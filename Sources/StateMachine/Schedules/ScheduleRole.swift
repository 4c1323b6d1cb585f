public import Units

/// What a live execution means for the overlap policy of its schedule. Before machine version 9 all
/// are `own`.
enum ScheduleRole: UInt8, Hashable, Sendable {
  /// A due time or a trigger: the policy decides what happens to the next due time.
  case own = 0
  /// A due time that has waited for a backfill. The next one waits too, so that the delay costs no run.
  case delayed = 1
  /// Of a backfill that runs one at a time. Present due times wait for it, and do not end it.
  case backfill = 2
  /// Of a backfill that allows overlap. Present due times run beside it.
  case parallelBackfill = 3

  var isBackfill: Bool { self == .backfill || self == .parallelBackfill }
}

extension StateMachine {
  /// The oldest live execution that keeps a schedule from starting another; nil if it is free.
  func occupant(of index: Int) -> (id: RecordID, role: ScheduleRole)? {
    for id in schedules[index].live {
      let role = executions.slot(of: id).map { executions[$0].role } ?? .own
      if role != .parallelBackfill { return (id, role) }
    }
    return nil
  }

  /// Whether the overlap policy would skip a due time of the schedule that came now.
  public func skipsForOverlap(schedule id: RecordID) -> Bool {
    guard let index = schedules.index(of: id), let other = occupant(of: index) else { return false }
    return schedules[index].overlap.behind(other.role) == .skip
  }
}

extension OverlapPolicy {
  /// The policy for a due time that finds such an execution live. No policy loses a run to a
  /// backfill, and none ends a backfilled run.
  func behind(_ role: ScheduleRole) -> OverlapPolicy {
    switch (self, role) {
    case (.skip, .backfill), (.skip, .delayed), (.bufferOne, .backfill), (.bufferOne, .delayed):
      .bufferAll
    case (.terminateOther, .backfill): .cancelOther
    default: self
    }
  }
}
