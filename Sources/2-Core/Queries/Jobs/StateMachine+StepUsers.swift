public import Definitions
public import Messages
public import StateMachine
import Units

/// Finds the flows that depend on a job, and the flows that have lost one of their jobs.
extension StateMachine {
  /// The maximum number of names in `Job.used_by`.
  private static let maxUsers = 100

  /// Maps each of `names` to the visible jobs that have a step that runs it, sorted by name. O(jobs).
  func flows(using names: Set<String>, _ visibility: Visibility) -> [String: [String]] {
    guard !names.isEmpty else { return [:] }
    var users: [String: [String]] = [:]
    for slot in jobs.order where hasFlow(job: slot) && jobs[job: slot].isEditable {
      let used = Set((flowDefinition(of: slot)?.steps ?? []).filter(\.runsJob).map(\.jobName))
      for name in used.intersection(names) where visibility.shows(job: jobs[job: slot].id) {
        users[name, default: []].append(jobs[job: slot].name)
      }
    }
    return users.mapValues { $0.sorted() }
  }

  /// Returns the value of `Job.used_by`.
  func users(ofJob name: String, _ visibility: Visibility) -> [String] {
    Array(flows(using: [name], visibility)[name, default: []].prefix(Self.maxUsers))
  }

  /// Maps each job that a command removes to a warning that names the flows that this breaks.
  /// - Parameter defined: the jobs that the command defines, whose new steps have been checked.
  func warnings(aboutRemoving slots: [Int32], beside defined: [String], for principal: String)
    -> [Int32: Warning]
  {
    let removed = Set(slots.map { jobs[job: $0].name })
    let users = flows(using: removed, visibility(for: principal))
    let unaffected = removed.union(defined)
    var warnings: [Int32: Warning] = [:]
    for slot in slots {
      let name = jobs[job: slot].name
      warnings[slot] = Warning(
        removing: name, usedBy: users[name, default: []].filter { !unaffected.contains($0) })
    }
    return warnings
  }

  /// Returns a warning for each step that cannot run because a job is missing or out of service.
  func warnings(aboutStepsOf slot: Int32) -> [Warning] {
    guard !jobs[job: slot].isDeleting, let steps = flowDefinition(of: slot)?.steps
    else { return [] }
    var seen: Set<String> = []
    return steps.filter { $0.runsJob && seen.insert($0.jobName).inserted }.compactMap { step in
      let found = jobs.slot(named: step.jobName)
      let problem: String
      if let found, jobs[job: found].deletion == .moduleDisabled {
        problem = "whose module is disabled: enable the module, or change the step"
      } else if !isInService(job: step.jobName) {
        problem = "which does not exist: create the job, or change the step"
      } else if let found, !permitsStep(found, of: slot) {
        problem =
          "which the step's author may not run: ask an operator of both jobs to edit the flow"
      } else if lacksStepJobs(below: step) {
        problem = "which has a step whose job is missing: see the warnings of '\(step.jobName)'"
      } else {
        return nil
      }
      return Warning(
        .stepJobMissing, about: step.jobName,
        message:
          "the flow cannot run, because step '\(step.name)' runs job '\(step.jobName)', \(problem)"
      )
    }
  }

  private func isInService(job name: String) -> Bool {
    jobs.slot(named: name).map { !jobs[job: $0].isDeleting } ?? false
  }

  private func lacksStepJobs(below step: FlowStep) -> Bool {
    jobsOfSteps([step]).contains { name in
      let steps = jobs.slot(named: name).flatMap { flowDefinition(of: $0)?.steps } ?? []
      return steps.contains { $0.runsJob && !isInService(job: $0.jobName) }
    }
  }

  /// Returns a job that the named job runs as a step, at any depth, and over which `rights` lack the
  /// role, if starting the job with this payload requires it. Used by `CheckAccess`.
  public func stepJob(
    of job: String, with payload: [UInt8]?, beyond rights: AccessRights, _ role: Access.Role
  ) -> String? {
    guard let slot = jobs.slot(nameOrID: job) else { return nil }
    return jobsCaused(byStarting: jobs[version: jobs[job: slot].current].definition, with: payload)
      .first { !rights.has(role, over: target(ofJob: $0)) }
  }
}
