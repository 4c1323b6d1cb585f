import Messages
import Units

/// The jobs as the operators had defined them at one moment.
struct Definitions {
  /// The last definition of each job, even if the job has since been deleted.
  var jobs: [String: Job] = [:]
  /// The jobs that were deleted, or omitted from their module.
  var removed: Set<String> = []

  func has(_ name: String) -> Bool { jobs[name] != nil && !removed.contains(name) }

  /// Whether a step of the job, at any depth, runs a job that does not exist.
  func lacksStep(of name: String) -> Bool {
    (jobs[name]?.steps ?? []).contains {
      $0.command.isEmpty && (!has($0.job) || lacksStep(of: $0.job))
    }
  }
}

/// What an operator asked for. Each request has its own payload, which identifies it.
struct RunRequest {
  /// Nil for the runs of a schedule.
  var principal: String?
  var key: String?
  var target: Target?
  var priority: UInt32 = 0
}

/// A top-level execution together with all its parts.
struct Run {
  var job: String
  var request: RunRequest
  /// Who must not approve the run or its parts: its creator, and whoever replaced its payload last.
  var requesters: [String]
  var isRequeued = false
  /// Whether the run was created under a machine version whose waves stop by default.
  var stopsByDefault = false
  /// The names of the key and of the schedule that the run must not share with another run.
  var key: String?
  var schedule: String?
  /// The definitions that the run's job had during the log entry that created the run.
  var created: [Job]
  /// The definitions that the run may be using. It is empty until the run is fixed. It has several
  /// elements only if the job was edited in the entry that created the run, until a part decides.
  var definitions: [Definitions] = []
  /// The keys and schedules that a later run has taken over.
  var lostClaims: Set<String> = []
}

/// An execution of a run, including the top-level one.
struct RunPart {
  var run: RecordID
  var parent: RecordID?
  var job: String
  var step: String
  var children: [RecordID] = []
  var needsApproval = false
  var isRejected = false
  var isLive = true
  var hasCompleted = false
  var hasFailed = false
  var hasStarted = false
}

/// What an execution has to do according to the definitions of its run.
enum PartRole {
  case command(String, Job)
  case steps(Job)
  case hosts(Job, Target)
  case items(FlowStep, Job)

  init(_ job: Job, target: Target?) {
    if let target {
      self = .hosts(job, target)
    } else {
      self = job.steps.isEmpty ? .command(job.command, job) : .steps(job)
    }
  }

  var job: Job {
    switch self {
    case .command(_, let job), .steps(let job), .hosts(let job, _), .items(_, let job): job
    }
  }

  /// The maximum number of children that are in progress at the same time.
  var width: Int {
    switch self {
    case .command: 0
    case .steps(let job): job.steps.count
    case .items(let step, _): step.parallel > 0 ? Int(step.parallel) : RunJobs.listCount
    case .hosts(_, let target) where target.wavePercent > 0:
      (RunJobs.hosts * Int(target.wavePercent) + 99) / 100
    case .hosts(_, let target): target.wave > 0 ? Int(target.wave) : RunJobs.hosts
    }
  }

  /// Returns the role of a child, or nil if the definitions have no such child.
  func role(of child: RunPart, in definitions: Definitions) -> PartRole? {
    switch self {
    case .command: return nil
    case .hosts(let job, _): return PartRole(job, target: nil)
    case .items(let step, let job):
      return step.command.isEmpty ? PartRole(job, target: job.target) : .command(step.command, job)
    case .steps(let flow):
      guard let step = flow.steps.first(where: { $0.name == child.step }),
        !step.command.isEmpty || definitions.has(step.job),
        let job = step.command.isEmpty ? definitions.jobs[step.job] : flow
      else { return nil }
      let items = PartRole.items(step, job)
      return step.forEach.isEmpty ? items.role(of: child, in: definitions) : items
    }
  }
}

extension [FlowStep] {
  func isCleanup(_ name: String?) -> Bool { contains { $0.name == name && $0.isCleanup } }

  /// Returns the steps that a step waits for, directly or indirectly. It follows the manual instead
  /// of calling the code under test. In `RunJobs`, only the last step can be a cleanup step
  /// without needs.
  func steps(before step: FlowStep) -> [FlowStep] {
    let needs = filter {
      step.isCleanup && step.needs.isEmpty
        ? !$0.isCleanup || $0.when == .failure && step.when == .always
        : step.needs.contains($0.name) || step.forEach == "/results/\($0.name)/list"
    }
    return needs + needs.flatMap { steps(before: $0) }
  }
}
