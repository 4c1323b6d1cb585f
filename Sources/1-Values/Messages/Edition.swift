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
    if event.utf8.starts(with: "execution.".utf8) || event.utf8.starts(with: "*".utf8) {
      job.includeParts = includeParts ?? !is2027
    }
    // In edition 2027, the unset keys of a step are decided by the job that the step runs.
    if !is2027 { job.steps = steps.map { $0.withEarlierDefaults(inWorkspace: workspace) } }
    return job
  }

  /// Returns the job in another edition, with the keys that keep its behaviour there. It omits a key only
  /// if the key cannot matter, whatever the jobs are that the steps run.
  ///
  /// - Parameter jobs: finds the jobs that the steps run. Only removing an edition needs them, because they
  ///   decide the unset keys of steps in edition 2027.
  public func upgraded(to edition: Edition, jobs: (String) -> Job? = { _ in nil }) -> Job {
    guard edition != knownEdition else { return self }
    let full = withEditionDefaults
    var job = steps.isEmpty ? self : full
    job.edition = edition == .none ? nil : edition.rawValue
    job.includeParts = full.includeParts
    let hasScript = ([command] + steps.map(\.command)).contains { $0.utf8.contains(0x0A) }
    job.stopOnError = hasScript ? full.stopOnError : stopOnError
    if !steps.contains(where: { $0.when == .failure }) { job.cleanupScope = cleanupScope }
    guard edition == .none else { return job }
    let earlier = job.withEditionDefaults.steps
    for (index, step) in steps.enumerated() {
      let other = step.runsJob ? jobs(step.jobName) : nil
      if earlier[index].spread != step.spread, step.on.isEmpty, other?.choosesWorkers != true {
        job.steps[index].spread = false
      }
      guard other?.steps.isEmpty == false else { continue }
      if earlier[index].shareWorkspace != step.shareWorkspace {
        job.steps[index].shareWorkspace = false
      }
      if earlier[index].retryScope != step.retryScope { job.steps[index].retryScope = .flow }
    }
    return job
  }

  /// Whether the job leaves the host of a run that has it as a step, unless the step forbids that.
  public var choosesWorkers: Bool {
    placement?.required.isEmpty == false || target?.mode == .all || target?.mode == .count
      || (module.isEmpty && !handler.isEmpty)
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
