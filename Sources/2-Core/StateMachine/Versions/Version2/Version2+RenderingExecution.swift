import Messages
import Units

extension Version2.Rendering {
  // MARK: Live

  /// A live execution as it is in memory: without payload, labels and earlier attempts.
  static func live(_ machine: Version2, _ id: RecordID) -> Execution {
    guard let slot = machine.executions.slot(of: id) else { return Execution(id: id.text) }
    let live = machine.executions[slot]
    let job = machine.jobs[job: live.job]
    let definition = machine.jobs[version: live.version].definition
    var execution = Execution(id: id.text)
    fill(
      &execution, live, queue: machine.queues[live.queue].name,
      version: machine.jobs[version: live.version].number, at: machine.time)
    execution.job = job.name
    execution.maxAttempts = definition.attempts
    execution.handler = definition.handler
    execution.module = definition.module
    execution.bundle = definition.bundle == .zero ? "" : definition.bundle.description
    if let place = machine.sessions.place(of: live.session) {
      execution.worker = machine.sessions[place].name
    }
    if live.phase == .running {
      execution.attempts = [running(live, worker: execution.worker)]
    } else {
      execution.waiting = waiting(machine, slot)
    }
    return execution
  }

  /// Fills in the fields that the live record itself holds.
  static func fill(
    _ execution: inout Execution, _ live: LiveExecution, queue: String, version: UInt64,
    at time: Instant
  ) {
    execution.state = state(live.state(at: time))
    execution.jobVersion = version
    execution.queue = queue
    execution.priority = UInt32(live.priority)
    execution.attempt = UInt32(live.attempt)
    execution.cancelling = live.cancelling != nil
    execution.createTime = live.created
    execution.dueTime = live.due
    execution.startByTime = self.time(live.startBy)
    execution.requeuedFrom = text(live.requeuedFrom)
    execution.causation = text(live.cause)
    execution.correlation = live.root == live.id ? "" : text(live.root)
    execution.logBytes = live.logged
    execution.logDroppedBytes = live.logDropped
    if live.phase == .running {
      execution.startTime = live.granted
      if live.progress > 0 || !live.progressMessage.isEmpty {
        execution.progress = ExecutionProgress(
          percent: UInt32(live.progress), message: live.progressMessage)
      }
    } else if live.notBefore > time {
      execution.notBeforeTime = live.notBefore
      execution.waiting = Waiting(
        reason: .notBefore, detail: "not before \(live.notBefore)", untilTime: live.notBefore)
    }
  }

  private static func running(_ live: LiveExecution, worker: String) -> Attempt {
    Attempt(
      number: UInt32(live.attempt), worker: worker, session: text(live.session),
      token: live.token.rawValue, startTime: live.granted, logEnd: live.logged)
  }

  /// Why an execution waits: the first reason that applies.
  static func waiting(_ machine: Version2, _ slot: Int32) -> Waiting {
    let live = machine.executions[slot]
    let job = machine.jobs[job: live.job]
    let queue = machine.queues[live.queue]
    let current = machine.jobs[version: job.current].definition
    if live.notBefore > machine.time {
      return Waiting(
        reason: .notBefore, detail: "not before \(live.notBefore)", untilTime: live.notBefore)
    }
    if let since = machine.heldSince {
      return Waiting(
        reason: .held,
        detail: "the cluster was restored from a backup of \(since) and is held: clusterctl release"
      )
    }
    if queue.isPaused {
      return Waiting(
        reason: .queuePaused, detail: "the queue '\(queue.name)' is paused: \(queue.note)",
        on: [queue.name])
    }
    if !current.isEnabled {
      return Waiting(
        reason: .jobDisabled, detail: "the job '\(job.name)' is disabled", on: [job.name])
    }
    if !machine.isOpen(job: live.job) {
      return Waiting(
        reason: .jobLimit, detail: "\(job.running) of '\(job.name)' run, as many as may at a time",
        on: [job.name])
    }
    if !machine.isOpen(queue: live.queue) {
      return Waiting(
        reason: .queueLimit,
        detail: "\(queue.running) of the queue '\(queue.name)' run, as many as may at a time",
        on: [queue.name])
    }
    let definition = machine.jobs[version: machine.startingVersion(live)].definition
    let fitting = machine.sessions.sessions.filter {
      !$0.isDraining
        && $0.accepts(queue: queue.name, module: definition.module, handler: definition.handler)
    }
    if fitting.isEmpty {
      return Waiting(
        reason: .noWorker,
        detail: "no worker serves the queue '\(queue.name)' and runs '\(definition.handler)'")
    }
    let behind =
      machine.jobs[version: live.version].ready?.itemsBefore(
        ReadyQueue.Item(due: live.due, id: live.id, slot: slot), priority: live.priority) ?? 0
    if behind > 0 {
      return Waiting(
        reason: .behind, detail: "\(behind) of '\(job.name)' are before it", behind: UInt64(behind))
    }
    return Waiting(
      reason: .noCapacity, detail: "\(fitting.count) workers could run it, and are busy")
  }
}
