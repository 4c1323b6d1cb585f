import Definitions
public import Messages
import Units

/// Converts the definitions of machine version 12 and earlier. A job gets explicit keys that keep what it
/// runs, where and when, and a mark for each change that no key can prevent.
///
/// The raise to version 13 applies this, and `clusterctl upgrade check` shows the same result beforehand.
public struct JobMigration: Sendable {
  public struct Outcome: Sendable {
    public var job: Job
    public var marks: MigrationMarks = []
  }

  /// The jobs by their names and by their IDs, because a step may have either.
  private let jobs: [String: Job]
  /// The jobs that are steps of a flow whose placement may select SSH hosts without naming them.
  private var placedByFlows: Set<String> = []
  /// The jobs that receive the parameters or the payload of a flow that runs them.
  private var givenValuesByFlows: Set<String> = []
  /// The jobs that some step runs.
  private var subFlows: Set<String> = []
  /// The sub-flows that take over the retries of the steps that run them.
  private var gains: [String: StepRetries] = [:]

  /// Prepares the migration of a whole cluster.
  /// - Parameter scheduled: the names of the jobs that have a schedule.
  public init(of all: [Job], scheduled: Set<String>) {
    self.init(beside: all)
    var callers: [String: [(flow: Job, retries: StepRetries)]] = [:]
    for flow in all where !flow.steps.isEmpty {
      for step in flow.withEditionDefaults.steps where step.runsJob {
        guard let name = jobs[step.jobName]?.name else { continue }
        callers[name, default: []].append((flow, StepRetries(forCommandsOf: step)))
        if flow.selectsByExclusion || Job.onlyExcludes(step.on) { reach(name, \.placedByFlows) }
        if flow.parameters != nil || !step.payload.isEmpty { reach(name, \.givenValuesByFlows) }
      }
    }
    subFlows = Set(callers.keys)
    // Retries on a sub-flow's own steps apply to all its runs, so nothing else may start it, and its
    // callers must agree. A flow of another module may belong to another team.
    for job in all where !scheduled.contains(job.name) && job.event.isEmpty && !job.atBoot {
      guard let all = callers[job.name], let wanted = all.first?.retries,
        all.allSatisfy({ $0.retries == wanted && $0.flow.module == job.module }),
        !wanted.isOverridden(by: job)
      else { continue }
      gains[job.name] = wanted
    }
  }

  /// Prepares the conversion of single versions, which changes none of the other jobs.
  init(beside others: [Job]) {
    let byID = others.filter { !$0.id.isEmpty }.map { ($0.id, $0) }
    jobs = Dictionary(byID + others.map { ($0.name, $0) }) { $1 }
  }

  /// Adds a job to a set, together with the jobs that it runs.
  private mutating func reach(_ name: String, _ set: WritableKeyPath<Self, Set<String>>) {
    guard let job = jobs[name], self[keyPath: set].insert(job.name).inserted else { return }
    for step in job.steps where step.runsJob { reach(step.jobName, set) }
  }

  /// Returns the job as machine version 13 stores it. A job that is already in that form stays the same.
  public func outcome(of job: Job) -> Outcome {
    guard job.needsMigration else { return Outcome(job: job) }
    let old = job.withEditionDefaults
    var result = Outcome(job: job.withoutRemovedKeys)
    if !job.hasEdition { stateDefaults(of: old, in: &result) }
    for index in job.steps.indices where old.repeatOnChange == false && !job.steps[index].isCleanup
    {
      result.job.steps[index].repeatOnChange = job.steps[index].repeatOnChange ?? false
    }
    moveRetries(of: old, in: &result)
    if old.cleanupScope == .needs { keepTriggers(of: job, in: &result) }
    if old.inheritValues == false {
      result.job.keepParameters { $0.runsJob ? jobs[$0.jobName] : nil }
    }
    result.job.keepContinuingCommands(of: job)
    result.job.keepParallelSteps()
    result.job.defaultsVersion = Job.currentDefaults
    result.marks.formUnion(changes(of: old))
    if !KeptKey.added(to: job, in: result.job).isEmpty { result.marks.insert(.hasKeptKeys) }
    return result
  }

  /// Writes the defaults of a job without an edition, but omits the keys that cannot matter.
  private func stateDefaults(of old: Job, in result: inout Outcome) {
    var job = result.job
    job.edition = Edition.only
    job.includeParts = old.includeParts
    if !job.handler.isEmpty, job.module.isEmpty || job.isSetByCode { job.awaitWork = old.awaitWork }
    // In a job file, a target without a mode would select many hosts.
    if job.target?.mode == .unspecified { job.target?.mode = .one }
    if !job.steps.isEmpty { job.mayMove = old.mayMove }
    for (index, step) in old.steps.enumerated() {
      job.steps[index] = step
      job.steps[index].retryScope = .unspecified
    }
    if job.isCommand || !job.steps.isEmpty,
      job.maySelectSSHHosts || placedByFlows.contains(job.name)
    {
      job.sshHosts = old.sshHosts
    }
    result.job = job
  }

  /// Keeps cleanup steps, and the steps after them, from running where they did not.
  private func keepTriggers(of job: Job, in result: inout Outcome) {
    let partial = job.partialFailureSteps
    for (index, step) in job.steps.enumerated() where partial.contains(step) {
      // A step that names its work must keep that list, or it could undo work that never started.
      if step.lacksUndoes {
        (result.job.steps[index].undoesAll, result.job.steps[index].undoesNothing) = (false, true)
        result.marks.insert(.narrowCleanup)
      } else if !step.undoesNothing {
        result.marks.insert(.widerCleanup)
      }
    }
    result.job.keepSkippedSteps()
  }

  // MARK: Retries

  /// The retries that a step passes to each command of its sub-flow.
  private struct StepRetries: Equatable {
    let count: UInt32?
    let delay: TimeSpan?

    init(forCommandsOf step: FlowStep) {
      (count, delay) = step.retryScope == .commands ? (step.retries, step.retryDelay) : (nil, nil)
    }

    func isOverridden(by flow: Job) -> Bool { applied(to: flow.steps) == flow.steps }

    func applied(to steps: [FlowStep]) -> [FlowStep] {
      steps.map { step in
        var step = step
        if !step.runsJob {
          (step.retries, step.retryDelay) = (step.retries ?? count, step.retryDelay ?? delay)
        }
        return step
      }
    }
  }

  private func moveRetries(of old: Job, in result: inout Outcome) {
    for (index, step) in old.steps.enumerated() where step.runsJob && step.retryScope == .commands {
      guard let flow = jobs[step.jobName], !flow.steps.isEmpty else { continue }
      let retries = StepRetries(forCommandsOf: step)
      if gains[flow.name] == retries || retries.isOverridden(by: flow) {
        (result.job.steps[index].retries, result.job.steps[index].retryDelay) = (nil, nil)
      } else {
        result.marks.insert(.retriesWholeFlow)
      }
    }
    guard let gain = gains[old.name] else { return }
    result.job.steps = gain.applied(to: result.job.steps)
    result.marks.formUnion([.gainedRetries, .hasCallersRetries])
  }

  // MARK: Changes that no key prevents

  /// Errs on the side of a warning, because a script or a handler may write any output.
  private func changes(of old: Job) -> MigrationMarks {
    var marks: MigrationMarks = []
    var seen: Set<String> = [old.name]
    let writesOutputs = old.steps.count > 1 && mayWriteOutputs(old.steps, &seen)
    let others = old.steps.filter(\.runsJob).compactMap { jobs[$0.jobName] }
    let hasParameters =
      givenValuesByFlows.contains(old.name) || ([old] + others).contains { $0.parameters != nil }
    let passesValues =
      old.parameters != nil && !others.isEmpty
      || old.steps.contains { !$0.payload.isEmpty || !$0.forEach.isEmpty }
    if old.inheritValues == false, old.steps.count > 1 && hasParameters || passesValues {
      marks.insert(.values)
    }
    let readsResults = old.steps.contains {
      (try? StepCondition(parsing: $0.condition))?[.results].isEmpty == false
    }
    if old.strictOutputs == false, writesOutputs || readsResults || joinsBranches(old) {
      marks.insert(.outputs)
    }
    if old.cleanupScope == .needs, old.steps.contains(where: \.maySkipAsCleanup) {
      marks.insert(.cleanup)
    }
    let readsList = old.steps.contains {
      $0.listStep != nil && !$0.isCleanup && $0.repeatOnChange != true
    }
    if old.repeatOnChange == false, readsList { marks.insert(.lists) }
    let hasLauncher = !old.launcher.isEmpty || old.steps.contains { !$0.launcher.isEmpty }
    let isRepeatable =
      old.retry?.onLost == .repeat || old.retry?.retries ?? 0 > 0
      || old.steps.contains { $0.retries ?? 0 > 0 || $0.isCleanup }
    if old.interruptionUsesRetry == true, hasLauncher, isRepeatable, old.retry?.onLost != .fail {
      marks.insert(.interruptions)
    }
    if old.exactIntegers == false, old.runsJavaScript { marks.insert(.integers) }
    return marks
  }

  /// Two branches may write the same name, even if no command shows that. Their outputs meet in a step
  /// that needs both, in a cleanup step, or in what a sub-flow returns.
  private func joinsBranches(_ flow: Job) -> Bool {
    let isJoined =
      subFlows.contains(flow.name) || flow.steps.contains { $0.needs.count > 1 || $0.isCleanup }
    if isJoined, flow.hasBranches { return true }
    var (seen, rest) = (Set([flow.name]), flow.steps.count > 1 ? flow.steps : [])
    while let step = rest.popLast() {
      guard step.runsJob, let job = jobs[step.jobName], seen.insert(job.name).inserted else {
        continue
      }
      if job.hasBranches { return true }
      rest += job.steps
    }
    return false
  }

  private func mayWriteOutputs(_ steps: [FlowStep], _ seen: inout Set<String>) -> Bool {
    steps.contains { step in
      guard step.runsJob else { return step.mentionsOutputFile }
      guard seen.insert(step.jobName).inserted, let job = jobs[step.jobName] else { return false }
      return !job.handler.isEmpty || FlowStep(command: job.command).mentionsOutputFile
        || mayWriteOutputs(job.steps, &seen)
    }
  }
}

extension Job {
  /// True for earlier definitions in a job's history and in runs under way, also after the raise.
  var needsMigration: Bool { defaultsVersion < Self.currentDefaults }

  /// Whether `sshHosts` decides where the job runs.
  var maySelectSSHHosts: Bool {
    target?.isSpread == true || selectsByExclusion || steps.contains { Job.onlyExcludes($0.on) }
  }

  fileprivate var selectsByExclusion: Bool { Job.onlyExcludes(placement.orEmpty.required) }

  fileprivate static func onlyExcludes(_ selector: String) -> Bool {
    (try? PlacementRule(Placement(required: selector)))?.required?.matches(SessionState()) == true
  }
}
