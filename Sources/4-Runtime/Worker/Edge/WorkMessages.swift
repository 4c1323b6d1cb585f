import Messages
import Units

/// Converts between the types of `WorkerState` and the protocol's messages.
extension WorkerMessage {
  /// Returns the request to send. `hello` supplies the worker's identity, which the state does not
  /// know.
  func request(_ hello: Hello, problem: String? = nil) -> WorkRequest {
    var request = WorkRequest(sequence: sequence, lastGrant: lastGrant)
    switch body {
    case .hello(let session, let held, let unanswered):
      var hello = hello
      hello.session = session
      hello.lastGrant = lastGrant
      hello.held = held
      hello.unanswered = unanswered
      request.message = .hello(hello)
    case .credit(let count): request.message = .credit(WorkRequest.Credit(count: count))
    case .beat(let held):
      request.message = .beat(
        WorkRequest.Beat(held: held, problem: problem?.withoutNUL.prefix(bytes: 512) ?? ""))
    case .goodbye: request.message = .goodbye(WorkRequest.Goodbye(reason: "drained"))
    case .change(.end(let endReport)): request.message = endReport.message
    case .change(.log(let part)): request.message = .log(part.chunk)
    case .change(.progress(let execution, let token, let progress)):
      request.message = .progress(
        ProgressReport(
          execution: execution, token: token, percent: progress.percent,
          message: progress.message))
    }
    return request
  }
}

extension EndReport {
  var message: WorkRequest.Message {
    let report = AttemptReport(
      duration: usage.wall, cpuTime: usage.cpu, peakMemoryBytes: usage.peakMemory.rawValue,
      unenforced: usage.unenforced, logBytes: usage.logBytes, logDroppedBytes: usage.logDropped,
      noOutput: usage.hasNoOutput, outputs: outputs)
    let drafts = events.map {
      EventDraft(name: $0.name, payload: $0.payload, key: $0.key, notBeforeTime: $0.notBefore)
    }
    guard let failure else {
      return .complete(
        Complete(
          execution: execution, token: token, result: result, events: drafts, enqueues: followUps,
          report: report, exitCode: exitCode))
    }
    var fail = Fail(
      execution: execution, token: token, error: failure.error.withoutNUL,
      outcome: failure.outcome.wire,
      exitCode: failure.exitCode, signal: UInt32(clamping: failure.signal), result: result,
      events: drafts, report: report, reason: failure.reason)
    switch failure.retryRequest {
    case .retryAfter(let duration): fail.next = .retryAfter(duration)
    case .final: fail.next = .final(true)
    case .snooze(let duration): fail.next = .snooze(duration)
    case .hold(let hold): fail.next = .hold(hold.message)
    case nil: break
    }
    return .fail(fail)
  }
}

extension RetryRequest.Hold {
  fileprivate var message: Messages.Hold {
    let scope: Messages.Hold.Scope =
      switch scope {
      case .key: .key
      case .queue: .queue
      case .pool: .pool
      case .job: .job
      }
    return Messages.Hold(scope: scope, name: name, span: max(ReportRules.minSnooze, duration))
  }
}

extension Outcome {
  var wire: Attempt.Outcome {
    switch self {
    case .failed: .failed
    case .timeout: .timeout
    case .cancelled: .cancelled
    case .memory: .memory
    case .interrupted: .interrupted
    case .lost: .lost
    case .snoozed: .snoozed
    }
  }
}

extension OutputLine {
  func message(attempt: UInt32) -> LogLine {
    let stream: LogLine.Stream =
      switch stream {
      case .output: .stdout
      case .error: .stderr
      case .system: .system
      }
    return LogLine(
      offset: offset, time: time, stream: stream, text: text, attempt: attempt,
      droppedBytes: dropped)
  }
}

extension LogPart {
  fileprivate var chunk: LogChunk {
    let lines = LogLines(lines: lines.map { $0.message(attempt: attempt) })
    let data = lines.encoded()
    return LogChunk(
      execution: execution, attempt: attempt, offset: offset, data: data,
      compression: .none, uncompressedBytes: UInt32(clamping: size), token: token,
      droppedBytes: dropped, last: isLast)
  }
}

extension WorkResponse {
  /// Returns nil for a message that this version does not recognize.
  func input(now: Monotonic, wall: Instant) -> WorkerInput? {
    switch message {
    case .lease(let lease): return .lease(Grant(lease))
    case .results(let results):
      return .results(
        results.results.map { result in
          WorkerInput.ChangeResult(
            sequence: result.sequence,
            refusal: result.error.map {
              WorkerInput.Refusal(
                code: $0.code, reason: $0.reason, message: $0.message, field: $0.field,
                retryAfter: $0.retryAfter)
            })
        })
    case .beat(let beat):
      return .confirmed(beat: beat.confirmedSequence, machineVersion: beat.machineVersion)
    case .cancel(let cancel): return cancel.input
    case .welcome(let welcome):
      return .welcome(
        WorkerInput.Welcome(
          session: welcome.session, ttl: welcome.ttl ?? .seconds(10),
          stillHeld: Set(welcome.stillHeld.map(\.token)), isDraining: welcome.draining))
    case .drain(let drain):
      return .drained(until: drain.deadlineTime.map { now + ($0 - wall) })
    case nil: return nil
    }
  }
}

extension WorkResponse.Cancel {
  var input: WorkerInput { .cancel(token: token, reason: reason, grace: grace, isVoid: void) }
}

extension Grant {
  init(_ lease: Lease) {
    self.init(execution: lease.execution, token: lease.token, number: lease.grant)
    attempt = lease.attempt
    bundle = lease.bundle
    if let timeout = lease.timeout { self.timeout = timeout }
    if let grace = lease.killGrace { killGrace = grace }
    withoutContact = max(.zero, lease.withoutContact ?? .zero)
    progressTimeout = lease.progressTimeout ?? .zero
    if let logs = lease.logs, logs.limitBytes > 0 { logLimit = ByteCount(logs.limitBytes) }
    failsAtLogLimit = lease.logs?.overflow == .fail
    isCommand = lease.launch?.command.isEmpty == false
    isLaunched = lease.launch?.launcher.isEmpty == false
    repeatsLostLaunch = isLaunched && lease.launchID == nil
    keepsBackground = lease.launch?.keepBackground ?? false
    abandonsWork = lease.launch?.environment.contains(Label("CARILLON_AWAIT_WORK", "0")) ?? false
    collectsOutputs = lease.launch?.collectOutputs ?? false
    successExitCodes = lease.launch?.successExitCodes ?? []
    let limits = lease.resources ?? ResourceLimits()
    isStrict = limits.strict
    memoryLimit = ByteCount(limits.memoryBytes)
    if limits.memoryBytes > 0 { self.limits.append(.memory) }
    if limits.processes > 0 || !isCommand { self.limits.append(.processes) }
    if limits.cpuPermille > 0 { self.limits.append(.cpu) }
    if limits.scratchBytes > 0 { self.limits.append(.scratch) }
  }
}
