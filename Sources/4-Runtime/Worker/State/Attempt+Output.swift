import Sandbox
import Units

/// Collects a handler's output and determines the attempt's outcome.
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

  private var mayKeepProcesses: Bool {
    grant.isCommand && !grant.isLaunched && surroundings.sandbox == nil
  }

  mutating func noteWaiting(for processes: ProcessList, at wall: Instant, now: Monotonic) {
    hasWaitedForBackground = true
    let hint = grant.isCommand ? " (with keepBackground, the attempt would end now instead)" : ""
    log.addSystemLine(
      "\(subject) has exited; waiting for its background processes: \(processes)\(hint)",
      at: wall, now: now)
  }

  /// Processes the remaining output of a handler that has ended.
  mutating func close(_ ended: HandlerExit, at wall: Instant, now: Monotonic) {
    let isWhole =
      ended.droppedOutput == 0 && ended.reason == .exited && ended.signal == 0 && ended.kept.isEmpty
    log.close(now: now, isCut: !isWhole)
    if ended.droppedOutput > 0 { log.cut(ended.droppedOutput) }
    logBackgroundProcesses(ended, now, wall)
    handlerReport.close(droppedResult: ended.droppedResult, droppedLines: ended.droppedEvents)
    if grant.collectsOutputs, ended.outputs?.isEmpty != true {
      handlerReport.addOutputs(ended.outputs, isCut: ended.signal != 0)
    }
    // The reported error may have a different cause, so always log this problem.
    if let problem = handlerReport.problem { log.addSystemLine(problem, at: wall, now: now) }
  }

  /// Logs what happened to the processes that the handler left running.
  private mutating func logBackgroundProcesses(
    _ ended: HandlerExit, _ now: Monotonic, _ wall: Instant
  ) {
    let killed = ended.survivorsKilled
    if killed > 0, ended.reason == .exited {
      let what = killed == 1 ? "1 process" : "\(killed) processes"
      let who = grant.isLaunched ? "the launcher" : killed == 1 ? "was" : "were"
      let hint =
        mayKeepProcesses && ended.cutOff.isEmpty
        ? " (to keep such processes, set keepBackground on the job or the step)" : ""
      log.addSystemLine("killed \(what) that \(who) left running\(hint)", at: wall, now: now)
    }
    if !ended.kept.isEmpty {
      log.addSystemLine(
        """
        these background processes keep running, and their further output is discarded: \
        \(ended.kept)
        """,
        at: wall, now: now)
    }
  }

  /// Returns the reason why the attempt failed, or nil if it completed.
  func failure(_ ended: HandlerExit, clusterVersion: UInt32? = nil) -> EndReport.Failure? {
    var failure = EndReport.Failure(outcome: .failed, error: "")
    failure.exitCode = ended.signal == 0 ? ended.exitCode : nil
    failure.signal = ended.signal
    let lastLine = HostHint.explain(
      handlerReport.error ?? log.errorSummary, ended, in: surroundings, isLaunched: grant.isLaunched
    )
    func fail(_ outcome: Outcome, _ error: String, _ reason: String) -> EndReport.Failure {
      failure.outcome = outcome
      failure.error = error
      failure.reason = reason
      return failure
    }
    // Appends any problem in the handler's report, which may explain why a requested retry is
    // ignored.
    func withProblem(_ error: String) -> String {
      handlerReport.problem.map { "\(error); \($0)" } ?? error
    }
    // A handler function reports the line that it had reached when it timed out.
    let location = handlerReport.unfinished.map { "; \(handlerReport.error ?? $0)" } ?? ""
    switch ended.reason {
    case .exited:
      failure.retryRequest = handlerReport.retryRequest
      if handlerReport.retryRequest?.snoozes == true {
        guard handlerReport.problem != nil else {
          return fail(.snoozed, "the handler asked to be run again later", "SNOOZED")
        }
        failure.retryRequest = nil
      }
      // A job may list the code of such an outcome as final. It is never a success, because the command
      // may have been cut off.
      let keepsCode = [.disconnected, .interrupted].contains(handlerReport.outcome)
      if let own = handlerReport.outcome {
        var (outcome, reason, error) = own.supported(byVersion: clusterVersion).meaning
        let isUnreachable = own == .notStarted && ended.exitCode == LauncherName.unreachableStatus
        if outcome == .lost, grant.repeatsLostLaunch {
          outcome = .failed
        } else if keepsCode {
          if [0, LauncherName.unreachableStatus].contains(ended.exitCode) {
            failure.exitCode = nil
          }
        } else if !isUnreachable || grant.repeatsLostLaunch {
          failure.exitCode = nil
        }
        return fail(outcome, withProblem(lastLine ?? error), reason)
      }
      if ended.signal != 0 {
        return fail(.failed, withProblem(lastLine ?? "killed by signal \(ended.signal)"), "")
      }
      if ended.exitCode != 0, !grant.successExitCodes.contains(ended.exitCode) {
        return fail(.failed, withProblem(lastLine ?? "exit code \(ended.exitCode)"), "")
      }
      if let unfinished = handlerReport.unfinished {
        return fail(.failed, withProblem(unfinished), "HANDLER_OUTPUT")
      }
      // A launcher's own helpers are not the job's work, so a launcher reports this itself.
      if !ended.cutOff.isEmpty, !grant.isLaunched, !grant.abandonsWork {
        let error = """
          killed the background processes that were still running when \(subject) ended: \
          \(ended.cutOff); use 'wait' to wait for them, or set waitForBackground
          """
        if handlerReport.problem != nil { failure.retryRequest = .final }
        let keep = mayKeepProcesses ? " or keepBackground" : ""
        return fail(.failed, withProblem(error + keep), "HANDLER_OUTPUT")
      }
      guard let problem = handlerReport.problem else { return nil }
      // The handler has done its work, which a retry would repeat.
      if handlerReport.retryRequest?.snoozes != true { failure.retryRequest = .final }
      return fail(
        .failed, problem, ended.droppedResult > 0 ? "RESULT_TOO_LARGE" : "HANDLER_OUTPUT")
    case .timedOut: return fail(.timeout, "timed out after \(grant.timeout)\(location)", "")
    case .terminated:
      switch stop {
      case .cancelled("timeout"): return fail(.timeout, "timed out\(location)", "")
      case .cancelled(let reason): return fail(.cancelled, reason, "CANCELLED")
      case .noProgress:
        return fail(.timeout, "no output or progress for \(grant.progressTimeout)", "NO_PROGRESS")
      case .drained, .void, nil:
        let error = "interrupted because the worker is draining or stopping, as before a reboot"
        return fail(.interrupted, error, "DRAIN")
      }
    case .leaseLost:
      return fail(
        .interrupted, "interrupted because the worker could not renew its lease in time",
        "LEASE_LOST")
    case .memory:
      // If the job sets no limit, the attempt hit the limit of the worker's service or of the host.
      let error =
        grant.memoryLimit == .zero
        ? """
        out of memory: the worker's host ran out of memory, and one of the job's processes \
        was killed
        """
        : """
        out of memory: the job exceeded its memory limit of \(grant.memoryLimit), and one of \
        its processes was killed (the limit is \"memoryBytes\" in the job's \"resources\")
        """
      return fail(.memory, error, "")
    case .cpu: return fail(.failed, "the job exceeded its CPU time limit", "CPU_LIMIT")
    case .scratch:
      let error =
        "the job exceeded its scratch space limit (\"scratchBytes\" in the job's \"resources\")"
      return fail(.failed, error, "SCRATCH_LIMIT")
    case .output: return fail(.failed, "the job exceeded its output limit", "OUTPUT_LIMIT")
    case .processes:
      return fail(.failed, "the job exceeded its limit on the number of processes", "PROCESS_LIMIT")
    }
  }
}
