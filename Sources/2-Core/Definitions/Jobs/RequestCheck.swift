public import Messages

/// The checks of definitions that need no state. `Services` runs them before a command is logged, so
/// that the log holds no invalid definition that a later release could accept.
///
/// They reject only what apply would reject in every state. An update with a mask is left to apply,
/// which checks the definition that results from it.
public enum RequestCheck {
  public static func check(_ request: CreateJobRequest, at version: UInt32) throws(Refusal) {
    if let job = request.job { try check(job, "job", at: version) }
  }

  public static func check(_ request: UpdateJobRequest, at version: UInt32) throws(Refusal) {
    guard request.updateMask.isEmpty, var job = request.job else { return }
    // The name only finds the job, and may be its ID.
    job.name = "job"
    try check(job, "job", at: version)
  }

  public static func check(_ request: ApplyJobsRequest, at version: UInt32) throws(Refusal) {
    for (index, job) in request.jobs.enumerated() { try check(job, "jobs[\(index)]", at: version) }
  }

  public static func check(_ request: CreateScheduleRequest) throws(Refusal) {
    if let schedule = request.schedule { try ScheduleValidation.check(schedule, "schedule") }
  }

  public static func check(_ request: UpdateScheduleRequest) throws(Refusal) {
    guard request.updateMask.isEmpty, var schedule = request.schedule else { return }
    schedule.name = ""
    try ScheduleValidation.check(schedule, "schedule")
  }

  private static func check(_ given: Job, _ path: String, at version: UInt32) throws(Refusal) {
    // Before that version, a definition is first completed from the stored job.
    guard version.follows(.oneSetOfDefaults) else { return }
    var job = JobValidation.normalized(given, at: version)
    // The module may be given by its ID, which only the state can resolve.
    job.module = ""
    try JobValidation.check(job, path, at: version)
    try ScheduleValidation.check(scheduleOf: job, path)
  }
}
