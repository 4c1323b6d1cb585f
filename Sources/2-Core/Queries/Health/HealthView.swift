import Definitions
public import Messages
public import StateMachine
public import Units

extension HealthReader {
  mutating func job(_ slot: Int32, in machine: StateMachine, _ visibility: Visibility) -> Job {
    var job = Rendering.job(machine, slot)
    job.health = Rendering.health(
      machine, of: slot, problems(of: slot, in: machine).first, visibility)
    return job
  }
}

/// The health of all jobs, for metrics and `doctor`.
public struct HealthReport: Sendable {
  public struct UnhealthyJob: Sendable {
    public var name: String
    /// The job's health, without `message`, `next_step` and `cause`. See `JobHealth.addWording`.
    public var health: JobHealth
  }

  /// The unhealthy jobs, most urgent first.
  public var unhealthy: [UnhealthyJob] = []
  /// The jobs that `AlertReport` leaves out of `unhealthy`, because a failed flow stands for them.
  public var reportedByFlows: [UnhealthyJob] = []
  public var healthy = 0

  /// Returns the number of jobs in a state. Each job is counted once, under its most urgent
  /// problem.
  public func count(_ state: JobHealth.State) -> Int {
    state == .healthy ? healthy : unhealthy.count { $0.health.state == state }
  }
}

extension StateMachine {
  /// Returns the health of all jobs. O(jobs).
  public func health(at now: Instant) -> HealthReport {
    var (report, reader) = (HealthReport(), HealthReader(at: max(now, time)))
    var found: [(job: Int32, problem: JobProblem)] = []
    for job in jobs.order where !jobs[job: job].isUnlisted {
      if let problem = reader.problems(of: job, in: self).first {
        found.append((job, problem))
      } else {
        report.healthy += 1
      }
    }
    report.unhealthy = found.sorted { $0.problem.rank < $1.problem.rank }.map {
      HealthReport.UnhealthyJob(name: jobs[job: $0.job].name, health: $0.problem.message)
    }
    return report
  }
}

extension Rendering {
  static func health(
    _ machine: StateMachine, of job: Int32, _ problem: JobProblem?, _ visibility: Visibility
  ) -> JobHealth {
    guard let problem else { return JobHealth(state: .healthy) }
    var (health, repair) = (problem.message, Repair.requeue)
    if problem.reason == .lastRunFailed {
      repair = machine.repair(of: problem, job: job)
      if case .underWay(let rerun) = repair { health.rerun = rerun.text }
      let failure = machine.notificationState.watches[machine.jobs[job: job].id].failure
      // The error of a flow may come from a step whose job is hidden.
      if let failure, failure.part == .none || visibility.shows(job: failure.partJob) {
        health.cause = JobHealth.readable(error: failure.error)
      }
    } else if let slot = machine.executions.slot(of: problem.execution),
      machine.executions[slot].phase == .waiting || problem.reason == .stopFailed,
      visibility.shows(job: machine.jobs[job: machine.executions[slot].job].id)
    {
      let wait = waiting(machine, slot)
      health.cause = machine.executions[slot].stopFailure?.error ?? wait.detail
      if problem.reason == .paused {
        health.nameStop(wait, of: machine.executions[slot].job, machine)
      } else if problem.reason == .noWorker, problem.detail.isEmpty {
        health.nameHost(of: slot, machine)
      }
    }
    health.addWording(job: machine.jobs[job: job].name, flow: problem.flow?.text, repair: repair)
    return health
  }
}

extension JobHealth {
  /// Sets `detail` and `subject` if an execution waits for a host that no edit of its job can replace, or
  /// for the end of a maintenance.
  fileprivate mutating func nameHost(of slot: Int32, _ machine: StateMachine) {
    let live = machine.executions[slot]
    let own = live.options.flow.map { $0.targetHost.isEmpty ? $0.boundHost : $0.targetHost } ?? ""
    let named = Admission.kind(of: slot, in: machine).requirements?.selectors.compactMap(\.onlyHost)
    let host = own.isEmpty ? named?.last ?? "" : own
    if machine.hosts.maintenance[host] != nil {
      (detail, subject) = (JobStop.Kind.hostDrained.rawValue, host)
    } else if !own.isEmpty {
      (detail, subject) = ("HOST", host)
    }
  }

  /// Sets `detail` and `subject` to the stop that holds an execution back, if it can be ended.
  fileprivate mutating func nameStop(_ wait: Waiting, of job: Int32, _ machine: StateMachine) {
    let isInService = machine.jobs[job: job].deletion == .none && !machine.isWatched(job: job)
    switch wait.subject {
    case .queue: (detail, subject) = (JobStop.Kind.queuePaused.rawValue, wait.on.first ?? "")
    case .module:
      (detail, subject) = (JobStop.Kind.moduleDisabled.rawValue, machine.moduleName(of: job))
    case .job where isInService:
      (detail, subject) = (JobStop.Kind.jobDisabled.rawValue, wait.on.first ?? "")
    default: break
    }
  }
}
