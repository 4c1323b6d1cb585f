import Messages
import Units

extension Rendering {
  /// A job as it was last written, with its schedule. An update starts from it.
  static func jobSource(_ machine: StateMachine, _ slot: Int32) -> Job {
    let state = machine.jobs[job: slot]
    let definition = machine.jobs[version: state.current].definition
    // This module stored the message, so it can be read. If a future version wrote it, at least the
    // name is known.
    var job = (try? Job(decoding: definition.resource[...])) ?? Job(name: state.name)
    job.name = state.name
    job.enabled = definition.isEnabled
    if machine.version >= .v9, job.resources == nil, definition.limits != AttemptLimits() {
      job.resources = definition.resourceLimits
    }
    if let index = machine.scheduleIndex(of: slot, "default") {
      job.schedule = machine.schedules[index].expression
      let zone = machine.schedules[index].zone
      job.zone = zone == "UTC" ? "" : zone
    }
    return job
  }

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
    if machine.version >= .v9 { job.owner = state.owner }
    job.createTime = state.created
    job.updateTime = state.updated
    job.creator = state.creator
    job.bundle = definition.bundle == .zero ? "" : definition.bundle.description
    job.lastRunTime = time(state.counts.lastStarted)
    job.lastExecution = text(state.counts.lastExecution)
    if let last = ExecutionState(rawValue: state.counts.lastState) {
      job.lastState = self.state(last)
    }
    // The due times of a disabled job are skipped.
    let isDue = definition.isEnabled || machine.version < .v9
    for index in state.schedules.compactMap(machine.schedules.index(of:)) where isDue {
      let schedule = machine.schedules[index]
      guard schedule.isActive, let next = schedule.nextRun, next != .distantFuture,
        next <= job.nextRunTime ?? .distantFuture
      else { continue }
      // The job runs at that time unless all schedules that are due then skip it.
      let othersSkip = next != job.nextRunTime || job.nextRunSkipped
      job.nextRunSkipped = machine.version >= .v9 && othersSkip && schedule.skipsNextRun
      job.nextRunTime = next
    }
    job.counts = counts(of: state)
    job.usualDuration = state.counts.statistics.usualDuration
    job.lastSuccess = state.counts.statistics.lastSuccess.message
    job.lastFailure = state.counts.statistics.lastFailure.message
    job.disabled = state.disableRecord?.message
    job.codedWarnings = warnings(about: slot, logLimit: job.logs?.limitBytes ?? 0, in: machine)
    return job
  }

  private static func warnings(about slot: Int32, logLimit: UInt64, in machine: StateMachine)
    -> [Warning]
  {
    let state = machine.jobs[job: slot]
    let definition = machine.jobs[version: state.current].definition
    var warnings = machine.noticeWarnings(for: [definition])
    if logLimit > machine.settings.logLimit {
      let text = "logs.limit_bytes has no effect: the setting log_bytes_per_attempt is lower"
      warnings.append(Warning(.fieldWithoutEffect, about: "logs.limit_bytes", message: text))
    }
    if let text = placementWarning(ofJob: slot, in: machine) {
      warnings.append(Warning(.noWorker, message: text))
    }
    if state.deletion == .moduleDisabled {
      let text =
        state.live == 0
        ? "its module is disabled: it runs again when that is enabled"
        : "its module is disabled; \(state.live) of its executions live, and what waits starts when "
          + "it is enabled"
      warnings.append(Warning(.moduleDisabled, about: definition.module, message: text))
    } else if state.isDeleting {
      warnings.append(
        Warning(.jobDeleted, message: "deleted; \(state.live) of its executions live"))
    } else if state.module == .none, !definition.module.isEmpty, machine.version >= .v9,
      let text = warning(ofUnattached: definition, machine)
    {
      warnings.append(Warning(.moduleOutOfSync, about: definition.module, message: text))
    }
    return warnings
  }

  /// The warning for an update that replaces a disabled job or schedule and has no `enabled`.
  static func enabledByOmission(_ kind: String, decision: String = "") -> String {
    "the \(kind) was disabled\(decision), and this enables it, because the request replaces the whole "
      + "\(kind) and has no 'enabled': PATCH, or an update mask, leaves it as it is"
  }

  /// For a job of an earlier release that is out of step with its module.
  private static func warning(ofUnattached job: JobDefinition, _ machine: StateMachine) -> String? {
    guard let index = machine.modules.index(ofName: job.module) else {
      return
        "its module is deleted, and it runs the files that it had: move it to another, or delete it"
    }
    let module = machine.modules.modules[index]
    guard module.bundle != job.bundle || !module.isEnabled else { return nil }
    let what = module.isEnabled ? "old files of its module" : "although its module is disabled"
    return "it runs \(what): it follows the module from the next apply, or from its own next update"
  }

  /// Counts by state: live executions first, then ended ones.
  private static func counts(of state: JobState) -> [Count] {
    var counts = [
      Count(name: "WAITING", count: UInt64(max(0, state.live - state.running))),
      Count(name: "RUNNING", count: UInt64(max(0, state.running))),
    ]
    for ended in ExecutionState.allCases where ended.isTerminal {
      counts.append(Count(name: ended.name, count: state.counts.ended[Int(ended.rawValue)]))
    }
    return counts
  }
}

extension StateMachine {
  /// A job in service, or one out of service that still has live executions.
  func shownJob(_ text: String) throws(Refusal) -> Int32 {
    guard let slot = jobs.slot(nameOrID: text) else { throw .notFound(.job, name: text) }
    return jobs[job: slot].isHidden ? try job(text, "job") : slot
  }
}
