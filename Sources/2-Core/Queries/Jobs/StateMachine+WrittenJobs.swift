import Definitions
public import Messages
public import StateMachine
import Units

/// The queries with which `Services` compares a request with the stored job, before it is logged.
extension StateMachine {
  /// Returns a job as it was last written, or nil if there is no such job.
  public func writtenJob(_ nameOrID: String) -> Job? {
    jobs.slot(nameOrID: nameOrID).map { Rendering.jobSource(self, $0) }
  }

  /// The expressions of schedules and windows that contain a `?`. O(schedules).
  public var cronExpressionsWithQuestionMark: Set<String> {
    var found = calendars.all.flatMap(\.definition.windows).map(\.cron)
    for schedule in schedules.schedules {
      if schedule.expression.utf8.contains(UInt8(ascii: "?")) { found.append(schedule.expression) }
      found += schedule.options.exclusions.map(\.cron)
    }
    return Set(found.filter { $0.utf8.contains(UInt8(ascii: "?")) })
  }

  /// Returns the job that an update makes of `stored`, or nil if apply rejects the update's mask.
  public func job(_ stored: Job, after request: UpdateJobRequest) -> Job? {
    try? JobValidation.merge(stored, request.job ?? Job(), request.updateMask, at: version)
  }
}
