import Definitions
import Messages
import StateMachine
import Units

extension Rendering {
  static func job(_ machine: StateMachine, _ slot: Int32) -> Job {
    let state = machine.jobs[job: slot]
    let definition = machine.jobs[version: state.current].definition
    var job = jobSource(machine, slot)
    job.id = state.id.text
    job.version = state.number
    job.queue = definition.queue
    job.priority = UInt32(definition.priority)
    var retry = job.retry ?? RetryPolicy()
    retry.retries = definition.attempts - 1
    job.retry = retry
    job.timeouts.orEmpty.attempt = definition.statedTimeout
    if job.timeouts == Timeouts() { job.timeouts = nil }
    job.owner = state.owner
    job.createTime = state.created
    job.updateTime = state.updated
    job.creator = state.creator
    job.bundle = definition.bundle == .zero ? "" : definition.bundle.description
    job.lastRunTime = time(state.counts.lastStarted)
    job.lastExecution = text(state.counts.lastExecution)
    if let last = ExecutionState(rawValue: state.counts.lastState) {
      job.lastState = self.state(last)
    }
    if definition.isEnabled {
      // A disabled job has no next run, because its scheduled runs are skipped.
      addNextRun(of: slot, in: machine, to: &job)
    }
    job.counts = counts(of: slot, in: machine)
    job.usualDuration = state.counts.statistics.usualDuration
    job.lastSuccess = state.counts.statistics.lastSuccess.message
    job.lastFailure = state.counts.statistics.lastFailure.message
    job.disabled = state.disableRecord?.message
    job.codedWarnings = warnings(about: slot, logLimit: job.logs?.limitBytes ?? 0, in: machine)
    return job
  }

  static func addNextRun(of slot: Int32, in machine: StateMachine, to job: inout Job) {
    for index in machine.jobs[job: slot].schedules.compactMap(machine.schedules.index(of:)) {
      let schedule = machine.schedules[index]
      guard schedule.isActive, let next = schedule.nextRun, next != .distantFuture,
        next <= job.nextRunTime ?? .distantFuture
      else { continue }
      // The job runs at that time unless all schedules that are due then skip it.
      let othersSkip = next != job.nextRunTime || job.nextRunSkipped
      job.nextRunSkipped = othersSkip && schedule.skipsNextRun
      job.nextRunTime = next
    }
  }

  private static func warnings(about slot: Int32, logLimit: UInt64, in machine: StateMachine)
    -> [Warning]
  {
    let state = machine.jobs[job: slot]
    let definition = machine.jobs[version: state.current].definition
    var warnings =
      machine.warnings(aboutStepsOf: slot) + machine.notificationWarnings(for: definition)
    if !state.migration.isDisjoint(with: .changes) {
      warnings += state.migration.warnings(about: definition.message)
    }
    if logLimit > machine.settings.logLimit {
      let text = """
        logs.limit_bytes has no effect, because the cluster setting log_bytes_per_attempt is \
        lower
        """
      warnings.append(Warning(.fieldWithoutEffect, about: "logs.limit_bytes", message: text))
    }
    if !definition.policy.isWatched, let text = placementWarning(ofJob: slot, in: machine) {
      warnings.append(Warning(.noWorker, message: text))
    }
    warnings +=
      machine.selectionWarnings(ofJob: slot) + machine.warnings(aboutScheduledValuesOf: slot)
    if !machine.version.follows(.limitsAreRequired), !machine.hosts.added.all.isEmpty,
      definition.message.resources.orEmpty != ResourceLimits()
    {
      var kind = machine.jobs.kindName(
        state.current, machine.jobs[version: state.current].queue, nil)
      if definition.policy.flow?.value.target?.isSpread == true {
        kind = machine.onManyHosts(kind, of: state.current)
      }
      for host in machine.addedHosts(selectedBy: kind).prefix(1) {
        let text = "resources do not limit commands on the SSH host '\(host.name)': use ulimit"
        warnings.append(Warning(.fieldWithoutEffect, about: "resources", message: text))
      }
    }
    if let text = bootWarning(ofJob: slot, in: machine) {
      warnings.append(Warning(.fieldWithoutEffect, about: "at_boot", message: text))
    }
    if state.deletion == .moduleDisabled {
      let text =
        state.live == 0
        ? "its module is disabled, so the job will not run until the module is enabled"
        : """
        its module is disabled, so the job's waiting executions will not start until the \
        module is enabled (live executions: \(state.live))
        """
      warnings.append(Warning(.moduleDisabled, about: definition.module, message: text))
    } else if state.isDeleting {
      warnings.append(
        Warning(
          .jobDeleted,
          message: """
            deleted; the job is listed until its executions have ended (live executions: \
            \(state.live))
            """))
    } else if state.module == .none, !definition.module.isEmpty,
      let text = warning(ofUnattached: definition, machine)
    {
      warnings.append(Warning(.moduleOutOfSync, about: definition.module, message: text))
    }
    return warnings
  }

  /// Returns the warning for an update that replaces a disabled job or schedule without setting
  /// `enabled`.
  static func enabledByOmission(_ kind: String, decision: String = "") -> String {
    """
    the \(kind) was disabled\(decision), but this request enables it, because it replaces the \
    whole \(kind) and does not set 'enabled'. To keep a \(kind) disabled, use PATCH or an \
    update mask
    """
  }

  /// Returns the warning for a job from an earlier release that is out of sync with its module.
  private static func warning(ofUnattached job: JobDefinition, _ machine: StateMachine) -> String? {
    guard let index = machine.modules.index(ofName: job.module) else {
      return
        """
        the job's module has been deleted, and the job still runs the module's old files: move \
        the job to another module, or delete it
        """
    }
    let module = machine.modules.modules[index]
    guard module.bundle != job.bundle || !module.isEnabled else { return nil }
    let what =
      module.isEnabled
      ? "an outdated version of its module's files" : "although its module is disabled"
    return "the job runs \(what): apply the module again or update the job to bring the two in sync"
  }

  /// Returns the numbers of the job's runs by state, with the live states first.
  private static func counts(of slot: Int32, in machine: StateMachine) -> [Count] {
    let (state, live) = (machine.jobs[job: slot], machine.runCounts(of: slot))
    var counts = [
      Count(name: "WAITING", count: live.waiting),
      Count(name: "RUNNING", count: live.running),
    ]
    for ended in ExecutionState.allCases where ended.isTerminal {
      counts.append(Count(name: ended.name, count: state.counts.ended[Int(ended.rawValue)]))
    }
    return counts
  }
}

extension StateMachine {
  /// Finds a job that is in service, or that is out of service but still has live executions.
  func shownJob(_ text: String) throws(Refusal) -> Int32 {
    guard let slot = jobs.slot(nameOrID: text) else { throw .notFound(.job, name: text) }
    return jobs[job: slot].isHidden ? try job(text, "job") : slot
  }
}
