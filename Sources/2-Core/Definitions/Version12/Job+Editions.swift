package import Messages
import Units

/// Up to machine version 12, a job without an edition has the defaults of release 0.5.0. Later versions
/// store every definition with the edition, so only definitions in a job's history and in runs under way
/// can lack it.
extension Job {
  package var hasEdition: Bool { edition == Edition.only }

  /// The job with its edition's default for every key that it leaves unset.
  package var withEditionDefaults: Job {
    var job = self
    let is2027 = hasEdition
    job.stopOnError = stopOnError ?? is2027
    job.mayMove = mayMove ?? !is2027
    job.inheritValues = inheritValues ?? is2027
    job.strictOutputs = strictOutputs ?? is2027
    job.repeatOnChange = repeatOnChange ?? is2027
    job.sshHosts = sshHosts ?? is2027
    job.exactIntegers = exactIntegers ?? is2027
    job.awaitWork = awaitWork ?? (is2027 || runsFunction)
    job.interruptionUsesRetry = interruptionUsesRetry ?? (!is2027 && retry?.onLost != .repeat)
    if cleanupScope == .unspecified { job.cleanupScope = is2027 ? .run : .needs }
    if event.utf8.starts(with: "execution.".utf8) || event.utf8.starts(with: "*".utf8) {
      job.includeParts = includeParts ?? !is2027
    }
    // In edition 2027, the unset keys of a step are decided by the job that the step runs.
    if !is2027 { job.steps = steps.map { $0.withEarlierDefaults(inWorkspace: workspace) } }
    return job
  }

  /// The steps with their defaults, and with all the steps that they wait for in `needs`.
  var plannedSteps: [FlowStep] {
    let job = withEditionDefaults
    guard !runsInOrder else { return steps.inListedOrder }
    return job.steps.withImpliedNeeds { step in
      step.needs.isEmpty || job.cleanupScope == .run && step.when == .failure && !step.undoesNothing
    }
  }

  /// Returns the job with or without the edition, with the keys that keep its behaviour there. It omits
  /// a key only if the key cannot matter, whatever the jobs are that the steps run.
  ///
  /// - Parameter jobs: finds the jobs that the steps run. Only removing an edition needs them, because
  ///   they decide the unset keys of steps in edition 2027.
  package func converted(toEdition wanted: Bool, jobs: (String) -> Job?) -> Job {
    guard wanted != hasEdition else { return self }
    let full = withEditionDefaults
    var job = steps.isEmpty ? self : full
    job.edition = wanted ? Edition.only : nil
    job.includeParts = full.includeParts
    let hasScript = hasShellLines || steps.contains { running(step: $0.name).hasShellLines }
    job.stopOnError = hasScript ? full.stopOnError : stopOnError
    job.sshHosts = maySelectUnnamedHosts ? full.sshHosts : sshHosts
    job.exactIntegers = runsJavaScript ? full.exactIntegers : exactIntegers
    job.awaitWork = !handler.isEmpty && (module.isEmpty || isSetByCode) ? full.awaitWork : awaitWork
    let hasLauncher = !launcher.isEmpty || steps.contains { !$0.launcher.isEmpty }
    job.interruptionUsesRetry = hasLauncher ? full.interruptionUsesRetry : interruptionUsesRetry
    let maySkipCleanup = steps.contains {
      $0.when == .failure || $0.isCleanup && $0.condition != ""
    }
    if !maySkipCleanup { job.cleanupScope = cleanupScope }
    // In a job file of edition 2027, a target without a mode would select many hosts.
    if target?.mode == .unspecified { job.target?.mode = .one }
    guard !wanted else { return job }
    let earlier = job.withEditionDefaults.steps
    for (index, step) in steps.enumerated() {
      let other = step.runsJob ? jobs(step.jobName) : nil
      if earlier[index].spread != step.spread, step.on.isEmpty, other?.choosesWorkers != true {
        job.steps[index].spread = false
      }
      let isFlow = other?.steps.isEmpty == false
      let leaves = step.spread ?? (other?.placement?.required.isEmpty == false)
      if earlier[index].shareWorkspace != step.shareWorkspace, isFlow || leaves {
        job.steps[index].shareWorkspace = false
      }
      if earlier[index].retryScope != step.retryScope, isFlow {
        job.steps[index].retryScope = .flow
      }
    }
    return job
  }

  /// Whether `sshHosts` can matter: the job's commands run on many hosts, or a selector may only exclude.
  private var maySelectUnnamedHosts: Bool {
    let selectors = ([placement?.required ?? ""] + steps.map(\.on)).map { " " + $0 }
    let negations = ["!=", "NOT", " -", "(-", "\"\"", "''"].map { Array($0.utf8) }
    return (isCommand || !steps.isEmpty)
      && (target?.mode == .all || target?.mode == .count
        || selectors.contains { text in
          let bytes = Array(text.utf8)
          return bytes.indices.contains { at in negations.contains { bytes[at...].starts(with: $0) }
          }
        })
  }
}

extension FlowStep {
  /// Returns the step with the keys that give it the meaning that it has without an edition.
  fileprivate func withEarlierDefaults(inWorkspace: Bool) -> FlowStep {
    var step = self
    if lacksUndoes { step.undoesAll = true }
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
