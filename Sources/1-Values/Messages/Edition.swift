/// A set of defaults for the keys of a job (see docs/reference/editions.md). A stored job has only its
/// edition and the keys that its author set. The engine reads `Job.withEditionDefaults`, and never the
/// edition, so the results of this file must not change once a release has the edition.
public enum Edition: UInt32, Sendable, CaseIterable {
  /// The meaning of a job that names no edition.
  case none = 0
  case of2027 = 2027
}

extension Job {
  /// The job's edition. Unknown editions are rejected when a job is saved.
  public var knownEdition: Edition { Edition(rawValue: edition ?? 0) ?? .none }

  /// The job with its edition's default for every key that it leaves unset.
  public var withEditionDefaults: Job {
    var job = self
    let is2027 = knownEdition == .of2027
    job.stopOnError = stopOnError ?? is2027
    job.mayMove = mayMove ?? !is2027
    job.inheritValues = inheritValues ?? is2027
    job.strictOutputs = strictOutputs ?? is2027
    job.repeatOnChange = repeatOnChange ?? is2027
    if cleanupScope == .unspecified { job.cleanupScope = is2027 ? .run : .needs }
    // In edition 2027, the unset keys of a step are decided by the job that the step runs.
    if !is2027 { job.steps = steps.map { $0.withEarlierDefaults(inWorkspace: workspace) } }
    return job
  }
}

extension FlowStep {
  /// Returns the step with the keys that give it the meaning that it has without an edition.
  fileprivate func withEarlierDefaults(inWorkspace: Bool) -> FlowStep {
    var step = self
    if isCleanup, undoes.isEmpty, !undoesNothing { step.undoesAll = true }
    if runsJob {
      step.spread = spread ?? true
      if inWorkspace { step.shareWorkspace = shareWorkspace ?? true }
      if retryScope == .unspecified, retries != nil || retryDelay != nil {
        step.retryScope = .commands
      }
    } else if !forEach.isEmpty, on.isEmpty, !isCleanup, !inWorkspace {
      step.spread = spread ?? true
    }
    return step
  }
}
