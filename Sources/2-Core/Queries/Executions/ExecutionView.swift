import Definitions
public import Messages
public import StateMachine
public import Units

extension Rendering {
  // MARK: Live

  /// Renders a live execution from memory, without its payload, labels and earlier attempts.
  static func live(_ machine: StateMachine, _ id: RecordID) -> Execution {
    guard let slot = machine.executions.slot(of: id) else { return Execution(id: id.text) }
    let live = machine.executions[slot]
    let job = machine.jobs[job: live.job]
    let definition = machine.jobs[version: live.version].definition
    var execution = Execution(id: id.text)
    fill(
      &execution, live, queue: machine.queues[live.queue].name,
      version: machine.jobs[version: live.version].number, at: machine.time)
    execution.job = job.name
    if let flow = machine.flows[id] { fill(&execution, flow) }
    execution.maxAttempts = machine.rules(of: slot).attempts
    execution.handler = definition.handler
    execution.module = definition.module
    execution.bundle = definition.bundle == .zero ? "" : definition.bundle.description
    if let index = machine.sessions.index(of: live.session) {
      execution.worker = machine.sessions[index].name
    }
    if let ended = live.reboot?.attempt { execution.worker = ended.worker }
    if live.phase == .running {
      execution.attempts = [running(live, worker: execution.worker)]
      execution.attempts[0].handlerVersion = machine.handlerVersion(of: slot)
      execution.attempts[0].host = machine.host(of: slot)
      execution.workerHost = execution.attempts[0].host
      execution.workerLostTime = machine.session(live.session)?.silentSince
    } else {
      execution.waiting = waiting(machine, slot)
      if let state = execution.approval, state.approvers.isEmpty, state.role != .admin,
        let team = machine.teamWithApprovers(of: slot)
      {
        execution.approval?.approvers = machine.access.members(of: team, as: .approver).map(
          \.principal)
      }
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
    execution.placement = live.placement?.requested?.message
    live.options.fill(&execution)
    execution.attempt = UInt32(live.attempt)
    execution.cancelling = live.cancelling != nil
    execution.watched = live.isWatched
    execution.cancelReason = live.cancelNote ?? ""
    execution.createTime = live.created
    // The scheduled time of a backfilled run is stored only in its creation record.
    if !live.role.isBackfill {
      let isRegular = live.schedule != .none && live.role.isRegular
      execution.dueTime = (isRegular ? live.carriedTime?.due : nil) ?? live.due
    }
    execution.startByTime = self.time(live.startBy)
    execution.requeuedFrom = text(live.requeuedFrom)
    execution.causation = text(live.cause)
    execution.correlation = live.root == live.id ? "" : text(live.root)
    execution.logBytes = live.logged
    execution.logDroppedBytes = live.logDropped
    if live.phase == .running {
      execution.startTime = live.granted
      execution.reportError = live.rejection?.message ?? ""
      execution.awaitingReboot = live.awaitsReboot || live.isCutOffByReboot
      execution.stopError = live.isCutOffByReboot ? "" : live.stopFailure?.error ?? ""
      if live.progress > 0 || !live.progressMessage.isEmpty {
        execution.progress = ExecutionProgress(
          percent: UInt32(live.progress), message: live.progressMessage)
      }
    } else if live.notBefore > time {
      execution.notBeforeTime = live.notBefore
      execution.waiting = waiting(until: live.notBefore)
    }
  }

  private static func running(_ live: LiveExecution, worker: String) -> Attempt {
    Attempt(
      number: UInt32(live.attempt), worker: worker, session: text(live.session),
      token: live.token.rawValue, startTime: live.granted, logEnd: live.logged)
  }

  // MARK: From records

  static func fill(_ execution: inout Execution, _ creation: NewExecutionRecord) {
    execution.job = creation.jobName
    execution.jobVersion = execution.jobVersion == 0 ? creation.version : execution.jobVersion
    execution.queue = creation.queue
    if execution.priority == 0 { execution.priority = UInt32(creation.priority) }
    execution.contentType = creation.contentType
    execution.payload = creation.payload ?? []
    execution.payloadBytes = UInt64(
      creation.payload?.count ?? creation.options.flow?.payloadBytes ?? 0)
    execution.createTime = creation.created
    execution.dueTime = creation.due
    execution.labels = creation.labels
    execution.placement = creation.placement?.message
    creation.options.fill(&execution)
    execution.creator = creation.principal
    execution.dedupKey = creation.dedupKey
    execution.origin = origin(creation.origin)
    execution.requeuedFrom = text(creation.requeuedFrom)
    execution.causation = text(creation.cause)
    execution.startByTime = time(creation.startBy)
    if !creation.trace.isEmpty { execution.trace = TraceContext(traceparent: creation.trace) }
    let cause = creation.firstCause
    if cause.isScheduled { execution.due = due(cause) }
    execution.watched = creation.origin == .watched
    if execution.watched, cause.isScheduled { execution.origin = .schedule }
  }

  static func due(_ cause: ExecutionCause) -> DueTime {
    var due = DueTime(schedule: cause.scheduleName, dueTime: cause.due)
    due.fireTime = cause.fired
    due.standsFor = cause.standsFor
    due.backfill = text(cause.backfill)
    due.jitteredTime = cause.jittered == cause.due ? nil : cause.jittered
    return due
  }

  static func fill(_ execution: inout Execution, _ ended: FinishedExecution) {
    execution.state = state(ended.state)
    execution.createTime = ended.created
    execution.endTime = ended.ended
    if let context = ended.context { execution.jobVersion = context.version }
    if ended.isIndexed { execution.priority = UInt32(ended.priority) }
    execution.endReason = ended.reason
    execution.approval = ended.approval?.value
    execution.cancelReason = ended.cancelNote
    execution.resultBytes = ended.resultSize
    execution.resultContentType = ended.resultType
    execution.result = ended.result ?? []
    execution.attempt = UInt32(ended.last.number)
    if ended.progress > 0 || !ended.progressMessage.isEmpty {
      execution.progress = ExecutionProgress(
        percent: UInt32(ended.progress), message: ended.progressMessage)
    }
    if let end = ended.flow?.value { fill(&execution, end, ended) }
    guard ended.last.number > 0 else { return }
    execution.startTime = ended.last.started
    // The report of a watched run, which has no lease, may arrive long after its end.
    if ended.last.token == .none { execution.endTime = ended.last.ended }
    execution.duration = ended.last.ended - ended.last.started
    execution.worker = ended.last.worker
    execution.workerHost = ended.last.details.host
    execution.error = error(of: ended.last)
    execution.logBytes = ended.last.logged
    execution.logDroppedBytes = ended.last.logDropped
  }

  static func attempt(_ record: AttemptRecord) -> Attempt {
    var attempt = Attempt(number: UInt32(record.number), worker: record.worker)
    attempt.session = text(record.session)
    attempt.token = record.token.rawValue
    attempt.startTime = record.started
    attempt.endTime = record.ended
    attempt.duration = record.ended - record.started
    attempt.outcome = outcome(record.outcome)
    attempt.error = error(of: record)
    attempt.exitCode = record.exitCode
    attempt.logEnd = record.logged
    record.details.fill(&attempt)
    // The record holds 0 if a launcher has reported that there is no exit code.
    if record.outcome != .completed, record.exitCode == 0,
      ["NOT_STARTED", "DISCONNECTED", "OUTCOME_UNKNOWN", "STOP_CONFIRMED"].contains(attempt.reason)
    {
      attempt.exitCode = nil
    }
    return attempt
  }

  // MARK: Values

  static func outcome(_ outcome: AttemptOutcome) -> Attempt.Outcome {
    switch outcome {
    case .none: .unspecified
    case .completed: .completed
    case .failed: .failed
    case .timeout: .timeout
    case .cancelled: .cancelled
    case .lost: .lost
    case .memory: .memory
    case .interrupted: .interrupted
    case .snoozed: .snoozed
    }
  }

  static func origin(_ origin: ExecutionOrigin) -> Execution.Origin {
    switch origin {
    case .enqueue, .watched: .call
    case .manual, .trigger: .manual
    case .schedule: .schedule
    case .listener: .event
    case .followUp: .handler
    case .requeue: .requeue
    case .backfill: .backfill
    case .boot: .boot
    case .child: .parent
    }
  }

  /// Returns the response to a repeated report whose first copy ended the attempt.
  static func answerToRepeat(of kind: CommandKind, _ state: ExecutionState) -> CommandOutcome {
    switch kind {
    case .complete: .success(CompleteExecutionResponse(state: self.state(state)).encoded())
    case .fail: .success(FailExecutionResponse(state: self.state(state)).encoded())
    case .reportProgress: .success(ReportProgressResponse(cancelling: true).encoded())
    default:
      .failure(
        Failure(
          .failedPrecondition, .leaseLost, "the attempt has ended, so its lease is no longer valid")
      )
    }
  }

  /// Returns the warning for a cancellation that cannot reach the worker.
  static func warnings(aboutCancelling execution: Execution) -> [String] {
    guard execution.workerLostTime != nil else { return [] }
    return [
      """
      worker '\(execution.worker)' is not responding, so the execution stays RUNNING until the \
      worker returns or its lease ends. To end the execution now, run 'clusterctl execution \
      abandon \(execution.id)'
      """
    ]
  }
}

extension StateMachine {
  /// Returns the reason that a client gave for cancelling a running execution.
  public func cancelNote(of execution: RecordID) -> String? {
    executions.slot(of: execution).flatMap { executions[$0].cancelNote }
  }

  /// Returns a live execution from memory, with its wait reason or its worker. Returns nil once the
  /// execution has ended.
  public func liveExecution(_ id: RecordID) -> Execution? {
    executions.slot(of: id) == nil ? nil : Rendering.live(self, id)
  }
}
