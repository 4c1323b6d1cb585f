import Sandbox
import Units

/// What a handler writes, and the outcome that follows from it.
extension WorkerState.Attempt {
  func isFetching(_ bundle: String) -> Bool {
    if case .fetching = phase { grant.bundle == bundle } else { false }
  }

  mutating func receive(_ bytes: Bytes, on stream: HandlerStream, at time: Instant, now: Monotonic)
  {
    lastActivity = now
    switch stream {
    case .output: log.append(.output, bytes[...], at: time, now: now)
    case .error: log.append(.error, bytes[...], at: time, now: now)
    case .result: handlerReport.addResult(bytes)
    case .events: handlerReport.addLines(bytes)
    }
  }

  mutating func skip(_ bytes: UInt64, on stream: HandlerStream, now: Monotonic) {
    log.skip(stream == .error ? .error : .output, bytes: bytes, now: now)
  }

  private var subject: String { grant.isCommand ? "the command" : "the handler" }

  mutating func noteWaiting(for processes: ProcessList, at wall: Instant, now: Monotonic) {
    let hint = grant.isCommand ? " (with keepBackground instead, it would end now)" : ""
    log.addSystemLine(
      "\(subject) has exited, and the attempt waits for its background processes: \(processes)\(hint)",
      at: wall, now: now)
  }

  /// Reads the rest of what the handler wrote.
  mutating func close(_ ended: HandlerExit, at wall: Instant, now: Monotonic) {
    let isWhole =
      ended.droppedOutput == 0 && ended.reason == .exited && ended.signal == 0 && ended.kept.isEmpty
    log.close(now: now, isCut: !isWhole)
    if ended.droppedOutput > 0 { log.cut(ended.droppedOutput) }
    logBackgroundProcesses(ended, now, wall)
    handlerReport.close(droppedResult: ended.droppedResult, droppedLines: ended.droppedEvents)
    // The reported error may have another cause, so the log always has this one.
    if let problem = handlerReport.problem { log.addSystemLine(problem, at: wall, now: now) }
  }

  /// Notes in the log what became of the processes that the handler left.
  private mutating func logBackgroundProcesses(
    _ ended: HandlerExit, _ now: Monotonic, _ wall: Instant
  ) {
    let killed = ended.survivorsKilled
    if killed > 0, ended.reason == .exited {
      let what = killed == 1 ? "1 process that was" : "\(killed) processes that were"
      let were = killed == 1 ? "was" : "were"
      log.addSystemLine("\(what) left running \(were) killed", at: wall, now: now)
    }
    if !ended.kept.isEmpty {
      log.addSystemLine(
        "background processes keep running, and their further output is discarded: \(ended.kept)",
        at: wall, now: now)
    }
  }

  /// Why the attempt did not complete; nil if it did.
  func failure(_ ended: HandlerExit) -> EndReport.Failure? {
    var failure = EndReport.Failure(outcome: .failed, error: "")
    failure.exitCode = ended.signal == 0 ? ended.exitCode : nil
    failure.signal = ended.signal
    let lastLine = HostHint.explain(handlerReport.error ?? log.lastError, ended, in: surroundings)
    func fail(_ outcome: Outcome, _ error: String, _ reason: String) -> EndReport.Failure {
      failure.outcome = outcome
      failure.error = error
      failure.reason = reason
      return failure
    }
    // Adds the error in the handler's output, which may be why a retry that it asked for is
    // ignored.
    func withProblem(_ error: String) -> String {
      handlerReport.problem.map { "\(error); \($0)" } ?? error
    }
    // A function says where it was when its time ran out.
    let place = handlerReport.unfinished.map { "; \(handlerReport.error ?? $0)" } ?? ""
    switch ended.reason {
    case .exited:
      failure.retryRequest = handlerReport.retryRequest
      if handlerReport.retryRequest?.snoozes == true {
        guard handlerReport.problem != nil else {
          return fail(.snoozed, "the handler asked to be run later", "SNOOZED")
        }
        failure.retryRequest = nil
      }
      if ended.signal != 0 {
        let cause = grant.isCommand ? "killed" : "the handler was ended"
        return fail(.failed, withProblem(lastLine ?? "\(cause) by signal \(ended.signal)"), "")
      }
      if ended.exitCode != 0, !grant.successExitCodes.contains(ended.exitCode) {
        let cause = grant.isCommand ? "exit code" : "the handler exited with"
        return fail(.failed, withProblem(lastLine ?? "\(cause) \(ended.exitCode)"), "")
      }
      if let unfinished = handlerReport.unfinished {
        return fail(.failed, withProblem(unfinished), "HANDLER_OUTPUT")
      }
      guard let problem = handlerReport.problem else { return nil }
      return fail(
        .failed, problem, ended.droppedResult > 0 ? "RESULT_TOO_LARGE" : "HANDLER_OUTPUT")
    case .timedOut: return fail(.timeout, "it ran longer than \(grant.timeout)\(place)", "")
    case .terminated:
      switch stop {
      case .cancelled("timeout"): return fail(.timeout, "it ran longer than allowed\(place)", "")
      case .cancelled(let reason): return fail(.cancelled, reason, "CANCELLED")
      case .noProgress:
        return fail(.timeout, "it showed no progress for \(grant.progressTimeout)", "NO_PROGRESS")
      case .drained, .void, nil: return fail(.interrupted, "the worker drains", "DRAIN")
      }
    case .leaseLost:
      return fail(.interrupted, "the lease was not renewed in time", "LEASE_LOST")
    case .memory:
      // Without a limit of its own, the attempt met that of the worker's service or of the host.
      let error =
        grant.memoryLimit == .zero
        ? "the worker's host ran out of memory, and a process of the attempt was killed"
        : "it took more memory than allowed, and a process of it was killed: the limit is "
          + "\(grant.memoryLimit) (\"memoryBytes\" under the job's \"resources\")"
      return fail(.memory, error, "")
    case .cpu: return fail(.failed, "it took more processor time than allowed", "CPU_LIMIT")
    case .scratch:
      let error =
        "it took more scratch space than allowed (\"scratchBytes\" under the job's \"resources\")"
      return fail(.failed, error, "SCRATCH_LIMIT")
    case .output: return fail(.failed, "it wrote more output than allowed", "OUTPUT_LIMIT")
    case .processes: return fail(.failed, "it had more processes than allowed", "PROCESS_LIMIT")
    }
  }
}
