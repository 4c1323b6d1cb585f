public import Messages
import Units

/// The queries with which `Services` compares a request with the stored job, before it is logged.
extension StateMachine {
  /// Returns a job as it was last written, or nil if there is no such job.
  public func writtenJob(_ nameOrID: String) -> Job? {
    jobs.slot(nameOrID: nameOrID).map { Rendering.jobSource(self, $0) }
  }

  /// Returns the job that an update makes of `stored`, or nil if apply rejects the update's mask.
  public func job(_ stored: Job, after request: UpdateJobRequest) -> Job? {
    try? JobValidation.merge(stored, request.job ?? Job(), request.updateMask, at: version)
  }
}
