/// A set of defaults for the keys of a job (see docs/reference/editions.md). A stored job has only its
/// edition and the keys that its author set. The engine reads `Job.withEditionDefaults`, and never the
/// edition, so the results of this file must not change once a release has the edition.
public enum Edition: UInt32, Sendable, CaseIterable {
  /// The meaning of a job that names no edition.
  case none = 0
  case of2027 = 2027

  public static let newest = of2027
  /// The first machine version that has editions.
  public static let machineVersion: UInt32 = 12
  /// What to tell a user who has named an unknown edition.
  public static let advice = "use 2027, or none for a job without an edition"
  /// The paths of a job's Boolean fields that the edition decides unless they are set.
  public static let switches = [
    "stop_on_error", "may_move", "inherit_values", "strict_outputs", "repeat_on_change",
    "include_parts", "ssh_hosts", "interruption_uses_retry", "exact_integers", "await_work",
  ]

  public init?(text: String) {
    guard let number = text == "none" ? 0 : UInt32(text) else { return nil }
    self.init(rawValue: number)
  }

  public var text: String { self == .none ? "none" : String(rawValue) }
  /// The value of `Job.edition` in a stored job.
  public var stored: UInt32? { self == .none ? nil : rawValue }
}

extension Job {
  /// The job's edition. Unknown editions are rejected when a job is saved.
  public var knownEdition: Edition { Edition(rawValue: edition ?? 0) ?? .none }

  /// The edition to send with a change to this stored job, so that the cluster removes the fields that
  /// the change omits. It is nil if the job has no field that came with editions, because the cluster
  /// may then be too old to accept one.
  public var statedEdition: UInt32? {
    let request = CreateJobRequest(job: self).encoded()
    let newer = Methods.JobService.createJob.requestRules
      .unsupportedFields(in: request, at: Edition.machineVersion - 1, countsUnknown: false)
    return newer.contains { $0.cause == .newer(Edition.machineVersion) } ? edition ?? 0 : nil
  }

  /// The job with its edition's default for every key that it leaves unset.
  public var withEditionDefaults: Job {
    var job = self
    let is2027 = knownEdition == .of2027
    job.stopOnError = stopOnError ?? is2027
    job.mayMove = mayMove ?? !is2027
    job.inheritValues = inheritValues ?? is2027
    job.strictOutputs = strictOutputs ?? is2027
    job.repeatOnChange = repeatOnChange ?? is2027
    job.sshHosts = sshHosts ?? is2027
    job.exactIntegers = exactIntegers ?? is2027
    job.awaitWork = awaitWork ?? (is2027 || moduleFunction != nil)
    job.interruptionUsesRetry = interruptionUsesRetry ?? (!is2027 && retry?.onLost != .repeat)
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
  /// - Parameter jobs: finds the jobs that the steps run. Only removing an edition needs them, because
  ///   they decide the unset keys of steps in edition 2027.
  public func upgraded(to edition: Edition, jobs: (String) -> Job? = { _ in nil }) -> Job {
    guard edition != knownEdition else { return self }
    let full = withEditionDefaults
    var job = steps.isEmpty ? self : full
    job.edition = edition.stored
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
    guard edition == .none else { return job }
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

  /// Whether the job leaves the host of a run that has it as a step, unless the step forbids that.
  public var choosesWorkers: Bool {
    placement?.required.isEmpty == false || target?.mode == .all || target?.mode == .count
      || (module.isEmpty && !handler.isEmpty) || launcher == "kubernetes"
  }
}

extension FlowStep {
  /// Whether this is a cleanup step that does not say what it undoes.
  public var lacksUndoes: Bool { isCleanup && undoes.isEmpty && !undoesNothing && !undoesAll }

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
