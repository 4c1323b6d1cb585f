import Messages
import Units

// How machine versions 3 to 8 validated, stored and showed jobs. This code is frozen.

extension JobValidation {
  static func definitionUpToVersion8(_ job: Job, _ path: String, at version: UInt32) throws(Refusal)
    -> JobDefinition
  {
    if job.handler.isEmpty { throw .required("\(path).handler") }
    try checkBasicFields(of: job, path)
    if version.follows(.payloadSchemas) { try checkPayloadFields(of: job, path) }
    try FieldTable.job.check(job, path, at: version)
    return JobDefinition(job, at: version)
  }
}

extension JobDefinition {
  mutating func adjustUpToVersion8(_ stored: inout Job, of job: Job, at version: UInt32) {
    if let retry = job.retry { backoff = Backoff(retry) }
    stored.zone = ""
    // Builds for earlier machine versions do not know this field, and drop it.
    if !version.follows(.executionIndex) { stored.indexedLabels = [] }
  }
}

extension Rendering {
  /// Shows the next run even if the job is disabled, and never as skipped.
  static func addNextRunUpToVersion8(of slot: Int32, in machine: StateMachine, to job: inout Job) {
    addNextRun(of: slot, in: machine, to: &job)
    job.nextRunSkipped = false
  }
}
