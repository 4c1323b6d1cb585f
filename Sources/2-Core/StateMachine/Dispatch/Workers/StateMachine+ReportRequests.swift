import Definitions
import Messages
import Units

extension StateMachine {
  /// Parses the lease that a worker's request names.
  private func lease(
    _ execution: String, _ token: UInt64, _ path: String
  ) throws(Refusal) -> LeaseID {
    guard token != 0 else {
      throw .required("\(path).token")
    }
    return LeaseID(
      execution: try id(execution, "\(path).execution"), token: RecordID(token))
  }

  private static let plainCompletion = CompleteExecutionResponse(state: .completed).encoded()

  @inline(never)
  mutating func complete(
    _ command: Invocation, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    guard let plain = PlainCompletion(command.item.body) else {
      return try complete(command.request(), command, &output)
    }
    var report = CompletionReport(
      execution: plain.execution, token: plain.token, result: plain.result)
    if let details = plain.report { report.details = AttemptDetails(details) }
    return try complete(report, outputs: nil, session: "", command, &output)
  }

  @inline(never)
  private mutating func complete(
    _ request: CompleteExecutionRequest, _ command: Invocation, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    guard let message = request.complete else {
      throw .required("complete")
    }
    let lease = try lease(message.execution, message.token, "complete")
    var report = CompletionReport()
    report.execution = lease.execution
    report.token = lease.token
    report.result = message.result
    report.exitCode = message.exitCode
    var outputs: StepOutputs?
    if let details = message.report {
      report.details = AttemptDetails(details)
      if !details.outputs.isEmpty {
        outputs = try self.outputs(details.outputs, of: lease, "complete.report.outputs")
      }
    }
    if !message.contentType.isEmpty {
      try Bounds.check(text: message.contentType, "complete.content_type", 255)
      report.contentType = message.contentType
    }
    if !message.events.isEmpty { report.events = try events(message.events, "complete.events") }
    if !message.enqueues.isEmpty {
      report.followUps = try followUps(message.enqueues)
      // A team's boundary replaces the role of its worker. Without a live execution, nothing is created.
      let module = job(ofLive: lease.execution).map { jobs.directory.target(of: $0).module }
      if !hasTeams || module.map({ access.teams.owner(of: $0) == nil }) == true {
        try checkJobs(of: report.followUps, command)
      }
    }
    return try complete(report, outputs: outputs, session: request.session, command, &output)
  }

  private mutating func complete(
    _ report: CompletionReport, outputs: StepOutputs?, session: String, _ command: Invocation,
    _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    let session = try sessionID(command, session)
    guard let result = try complete(report, session: session, &output) else {
      return .deferred(
        .ended(execution: report.execution, token: report.token, kind: command.kind))
    }
    if let outputs { store(outputs, &output) }
    if output.wantsAnswers, result.state == .completed, result.created.isEmpty {
      return .success(StateMachine.plainCompletion)
    }
    return answer(output) {
      CompleteExecutionResponse(
        state: Rendering.state(result.state), created: result.created.map(\.text)
      ).encoded()
    }
  }

  mutating func fail(
    _ request: FailExecutionRequest, _ command: Invocation, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    guard let message = request.fail else { throw .required("fail") }
    let lease = try lease(message.execution, message.token, "fail")
    var report = FailureReport()
    report.execution = lease.execution
    report.token = lease.token
    report.error = message.error.prefix(bytes: FailureReport.maxErrorBytes)
    report.details = AttemptDetails(message.report, signal: message.signal, reason: message.reason)
    // Without an exit code, a signal is reported as 128 plus its number, as in shells.
    report.exitCode =
      message.exitCode ?? (message.signal == 0 ? 0 : 128 + Int32(min(message.signal, 127)))
    switch message.outcome {
    case .unspecified, .failed: report.outcome = .failed
    case .timeout: report.outcome = .timeout
    case .cancelled: report.outcome = .cancelled
    case .lost: report.outcome = .lost
    case .memory: report.outcome = .memory
    case .interrupted: report.outcome = .interrupted
    case .snoozed: report.outcome = .snoozed
    case .completed, .unrecognized:
      throw .unknownValue("fail.outcome", value: message.outcome.rawValue)
    }
    let maximum = ReportRules.maxDelay
    switch message.next {
    case nil: break
    case .retryAfter(let duration):
      report.retryAfter = try Bounds.check(span: duration, "fail.retry_after", maximum)
    case .final(let isFinal): report.isFinal = isFinal
    case .snooze(let duration):
      report.outcome = .snoozed
      report.retryAfter = try Bounds.check(span: duration, "fail.snooze", maximum)
    case .hold:
      // Treat it as a snooze. The hold blocks this execution too, so it can start as soon as the
      // hold is released.
      report.outcome = .snoozed
    }
    let session = try sessionID(command, request.session)
    report.result = try failureResult(of: message)
    let emitted = try failureEvents(of: message, lease, session)
    let written = message.report?.outputs ?? []
    let outputs =
      written.isEmpty
      ? nil : try outputs(written, of: lease, "fail.report.outputs", hasFailed: true)
    if case .hold(let asked) = message.next,
      let slot = self.lease(lease.execution, lease.token, session)
    {
      try checkHold(asked, by: slot)
      hold(asked, by: slot, &output)
    }
    if report.result != nil, let slot = self.lease(lease.execution, lease.token, session),
      let part = executions[slot].options.flow
    {
      takeListsByRules(fromFailedAttempt: message.result, of: part, &output)
    }
    guard
      let result = fail(report, session: session, &output)
        ?? confirmStop(report, by: session, &output)
    else {
      return .deferred(
        .ended(execution: lease.execution, token: lease.token, kind: command.kind))
    }
    if let outputs { store(outputs, &output) }
    for (event, origin) in emitted { publish(event, origin, &output) }
    return answer(output) {
      FailExecutionResponse(state: Rendering.state(result.state), nextAttemptTime: result.next)
        .encoded()
    }
  }

  mutating func appendLogs(
    _ request: AppendLogsRequest, _ command: Invocation, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    guard let chunk = request.chunk else {
      throw .required("chunk")
    }
    let lease = try lease(chunk.execution, chunk.token, "chunk")
    guard chunk.data.count <= Int(StateMachine.maxLogBytes) else {
      throw .tooLarge(
        "chunk.data", bytes: UInt64(chunk.data.count), maximum: StateMachine.maxLogBytes)
    }
    var report = LogChunkReport(
      execution: lease.execution, token: lease.token, offset: chunk.offset)
    report.data = chunk.data
    report.size = UInt64(chunk.uncompressedBytes)
    report.dropped = min(chunk.droppedBytes, 1 << 40)
    report.isLast = chunk.last
    let session = try sessionID(command, request.session)
    guard let end = try appendLogs(report, session: session, &output) else {
      return .deferred(
        .ended(execution: lease.execution, token: lease.token, kind: command.kind))
    }
    return answer(output) { AppendLogsResponse(nextOffset: end.next, full: end.isFull).encoded() }
  }

  mutating func reportProgress(
    _ request: ReportProgressRequest, _ command: Invocation, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    guard let report = request.progress else {
      throw .required("progress")
    }
    let lease = try lease(report.execution, report.token, "progress")
    guard report.percent <= 100 else {
      throw .outOfRange("progress.percent", value: Int64(report.percent), minimum: 0, maximum: 100)
    }
    try Bounds.check(text: report.message, "progress.message", ReportRules.maxProgressMessageBytes)
    try Bounds.check(
      text: report.stopError, "progress.stop_error", ReportRules.maxProgressMessageBytes)
    let session = try sessionID(command, request.session)
    let cancelling =
      report.stopError.isEmpty
      ? reportProgress(
        lease, percent: UInt8(report.percent), message: report.message, session: session, &output)
      : reportStopFailure(lease, error: report.stopError, session: session, &output)
    guard let cancelling else {
      // Late progress of a cancelled attempt succeeds. A late stop error is refused like a late
      // extension, because its worker keeps trying until it learns that the lease has ended.
      let kind: CommandKind = report.stopError.isEmpty ? command.kind : .extendLease
      return .deferred(.ended(execution: lease.execution, token: lease.token, kind: kind))
    }
    return answer(output) { ReportProgressResponse(cancelling: cancelling).encoded() }
  }

  mutating func extendLease(
    _ request: ExtendLeaseRequest, _ command: Invocation, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    guard let extend = request.extend else {
      throw .required("extend")
    }
    let lease = try lease(extend.execution, extend.token, "extend")
    guard let duration = try Bounds.check(span: extend.by, "extend.by", StateMachine.maxExtension)
    else { throw .required("extend.by") }
    let session = try sessionID(command, request.session)
    guard let deadline = extendLease(lease, by: duration, session: session, &output) else {
      return .deferred(
        .ended(execution: lease.execution, token: lease.token, kind: command.kind))
    }
    return answer(output) { ExtendLeaseResponse(deadlineTime: deadline).encoded() }
  }
}
