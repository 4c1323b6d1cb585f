import Sandbox
import Units

/// Attempts: from the lease to the end.
extension WorkerState {
  // MARK: Beginning

  mutating func lease(_ grant: Grant, _ now: Monotonic, _ actions: inout [WorkerAction]) {
    guard link == .open, place(grant.token) == nil, grant.number > lastGrant else { return }
    lastGrant = grant.number
    knownCredit = max(0, knownCredit - 1)
    let phase = Attempt.Phase.fetching(retryTime: .distantFuture)
    attempts.append(
      Attempt(
        grant: grant, phase: phase, start: now, deadline: now + grant.timeout, lastActivity: now))
    let place = attempts.count - 1
    if drainUntil != nil { return interrupt(place, now, &actions) }
    guard let unenforced else {
      return conclude(
        place, EndReport.Failure(outcome: .interrupted, error: "the supervisor is not ready"), now,
        &actions)
    }
    if grant.isStrict, let first = (grant.unsupportedLimits + unenforced).first {
      return conclude(
        place,
        EndReport.Failure(
          outcome: .failed,
          error: "this host cannot enforce what the module demands: \(first)", reason: "ISOLATION"),
        now, &actions)
    }
    if grant.bundle.isEmpty {
      start(place, now, &actions)
    } else if !attempts.dropLast().contains(where: { $0.isFetching(grant.bundle) }) {
      actions.append(.fetch(bundle: grant.bundle))
    }
  }

  private mutating func start(
    _ place: Int, _ now: Monotonic, _ actions: inout [WorkerAction]
  ) {
    attempts[place].phase = .running
    attempts[place].lastActivity = now
    let unsupportedLimits = attempts[place].grant.unsupportedLimits
    if !unsupportedLimits.isEmpty {
      attempts[place].log.addSystemLine(
        "not enforced by this worker: \(unsupportedLimits.joined(separator: ", "))", at: wall,
        now: now)
    }
    actions.append(.start(attempts[place].grant, deadline: attempts[place].deadline))
  }

  mutating func bundleReady(
    _ bundle: String, _ now: Monotonic, _ actions: inout [WorkerAction]
  ) {
    for place in attempts.indices.reversed() where attempts[place].isFetching(bundle) {
      guard unenforced != nil else {
        conclude(
          place, EndReport.Failure(outcome: .interrupted, error: "the supervisor is not ready"),
          now,
          &actions)
        continue
      }
      start(place, now, &actions)
    }
  }

  mutating func bundleFailed(
    _ bundle: String, _ message: String, _ isFinal: Bool, _ now: Monotonic,
    _ actions: inout [WorkerAction]
  ) {
    for place in attempts.indices.reversed() where attempts[place].isFetching(bundle) {
      if isFinal || now >= attempts[place].deadline {
        conclude(
          place,
          EndReport.Failure(
            outcome: .failed, error: "cannot fetch bundle \(bundle): \(message)",
            reason: isFinal ? "BUNDLE_CORRUPT" : "BUNDLE_UNREACHABLE"), now, &actions)
      } else {
        // All of them get the time: the first one that is still there then fetches the bundle for
        // all.
        attempts[place].phase = .fetching(retryTime: now + settings.retryDelay)
      }
    }
  }

  // MARK: Stopping

  mutating func cancel(
    _ token: UInt64, _ reason: String, _ grace: Timeout?, _ isVoid: Bool, _ now: Monotonic,
    _ actions: inout [WorkerAction]
  ) {
    guard let place = place(token) else { return }
    let attempt = attempts[place]
    if isVoid {
      if attempt.phase != .ended { killVoid(place, &actions) }
      return
    }
    switch attempt.phase {
    case .closing, .ended: break
    case .fetching:
      conclude(
        place, EndReport.Failure(outcome: .cancelled, error: reason, reason: "CANCELLED"), now,
        &actions)
    case .running: end(place, .cancelled(reason), grace ?? attempt.grant.killGrace, &actions)
    }
  }

  /// Sends SIGTERM, and SIGKILL after `grace`. Only the first cause is reported.
  mutating func end(
    _ place: Int, _ stop: Attempt.Stop, _ grace: Timeout, _ actions: inout [WorkerAction]
  ) {
    if attempts[place].stop == nil { attempts[place].stop = stop }
    actions.append(.command(.terminate(attempt: attempts[place].grant.token, grace: grace)))
  }

  /// Ends an attempt that this worker hands back at the end of a drain.
  mutating func interrupt(_ place: Int, _ now: Monotonic, _ actions: inout [WorkerAction]) {
    if attempts[place].phase == .running {
      end(place, .drained, attempts[place].grant.killGrace, &actions)
    } else {
      conclude(
        place,
        EndReport.Failure(outcome: .interrupted, error: "the worker drains", reason: "DRAIN"),
        now, &actions)
    }
  }

  /// Kills an attempt whose lease this worker has lost. One that never ran is removed at once,
  /// others when the supervisor reports their end.
  mutating func killVoid(_ place: Int, _ actions: inout [WorkerAction]) {
    let token = attempts[place].grant.token
    drop { $0.token == token }
    if attempts[place].phase == .running {
      attempts[place].stop = .void
      actions.append(.command(.terminate(attempt: token, grace: .zero)))
    } else {
      attempts.remove(at: place)
    }
  }

  // MARK: Reports of the supervisor

  mutating func report(
    _ report: SupervisorReport, _ now: Monotonic, _ wall: Instant,
    _ actions: inout [WorkerAction]
  ) {
    switch report {
    case .ready(_, let unenforced): supervisorReady(unenforced, now, &actions)
    case .started(let token, _):
      guard let place = place(token) else { return }
      attempts[place].lastActivity = now
    case .refused(let token, let message):
      guard let place = place(token), attempts[place].phase == .running else { return }
      actions.append(.clear(token: token))
      let isLate = attempts[place].stop != nil
      conclude(
        place,
        EndReport.Failure(
          outcome: isLate ? .interrupted : .failed, error: message, reason: "NOT_STARTED"), now,
        &actions)
    case .output(let token, let stream, _, let time, let bytes):
      guard let place = place(token), attempts[place].phase == .running else { return }
      attempts[place].lastActivity = now
      switch stream {
      case .output: attempts[place].log.append(.output, bytes[...], at: time, now: now)
      case .error: attempts[place].log.append(.error, bytes[...], at: time, now: now)
      case .result: attempts[place].handlerReport.addResult(bytes)
      case .events:
        attempts[place].handlerReport.addLines(bytes)
        sendProgress(place, &actions)
      }
    case .ended(let ended):
      guard let place = place(ended.attempt), attempts[place].phase == .running else { return }
      actions.append(.clear(token: ended.attempt))
      attempts[place].log.close(now: now)
      logLosses(place, ended, now, wall)
      attempts[place].handlerReport.close(
        droppedResult: ended.droppedResult, droppedLines: ended.droppedEvents)
      if let problem = attempts[place].handlerReport.problem {
        // The reported error may have another cause, so the log always has this one.
        attempts[place].log.addSystemLine(problem, at: wall, now: now)
      }
      conclude(place, attempts[place].failure(ended), now, &actions, ended)
    }
  }

  /// Notes in the log which processes were killed and how much output was left out.
  private mutating func logLosses(
    _ place: Int, _ ended: HandlerExit, _ now: Monotonic, _ wall: Instant
  ) {
    let killed = ended.survivorsKilled
    if killed > 0, ended.reason == .exited {
      let what = killed == 1 ? "1 process that was" : "\(killed) processes that were"
      let were = killed == 1 ? "was" : "were"
      attempts[place].log.addSystemLine("\(what) left running \(were) killed", at: wall, now: now)
    }
    if ended.droppedOutput > 0 {
      attempts[place].log.addSystemLine(
        "\(ended.droppedOutput) bytes of output are over the limit and left out",
        dropped: ended.droppedOutput, at: wall, now: now)
    }
  }

  private mutating func supervisorReady(
    _ unenforced: [String], _ now: Monotonic, _ actions: inout [WorkerAction]
  ) {
    let isFirst = link == .waiting
    self.unenforced = unenforced
    if isFirst { return sendHello(now, &actions) }
    // This is a new supervisor. Nothing of the old one runs, and it starts attempts only under a
    // lease.
    actions.append(.command(.lease(until: leaseUntil)))
    for place in attempts.indices.reversed() where attempts[place].phase == .running {
      actions.append(.clear(token: attempts[place].grant.token))
      conclude(
        place,
        EndReport.Failure(
          outcome: .lost, error: "the worker's supervisor was killed", reason: "SUPERVISOR"),
        now, &actions)
    }
  }

  // MARK: Ending

  /// Ends an attempt of which nothing runs. `failure` is nil if it completed. `reportEnds` reports
  /// it.
  mutating func conclude(
    _ place: Int, _ failure: EndReport.Failure?, _ now: Monotonic, _ actions: inout [WorkerAction],
    _ ended: HandlerExit? = nil
  ) {
    let attempt = attempts[place]
    if attempt.stop == .void {
      attempts.remove(at: place)
      return
    }
    var endReport = EndReport(
      execution: attempt.grant.execution, token: attempt.grant.token, failure: failure,
      result: attempt.handlerReport.result)
    // Events of a failed attempt are not published, because its next attempt emits them again.
    if failure == nil { endReport.events = attempt.handlerReport.events }
    if let ended {
      endReport.usage = AttemptUsage(wall: ended.wall, cpu: ended.cpu, peakMemory: ended.peakMemory)
    }
    attempts[place].phase = .closing
    attempts[place].endReport = endReport
  }
}

extension WorkerState.Attempt {
  func isFetching(_ bundle: String) -> Bool {
    if case .fetching = phase { grant.bundle == bundle } else { false }
  }

  /// Why the attempt did not complete; nil if it did.
  func failure(_ ended: HandlerExit) -> EndReport.Failure? {
    var failure = EndReport.Failure(outcome: .failed, error: "")
    failure.exitCode = ended.signal == 0 ? ended.exitCode : nil
    failure.signal = ended.signal
    let lastLine = HostHint.explain(log.lastError, ended)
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
    switch ended.reason {
    case .exited:
      failure.retryRequest = handlerReport.retryRequest
      if case .snooze = handlerReport.retryRequest {
        guard handlerReport.problem != nil else {
          return fail(.snoozed, "the handler asked to be run later", "SNOOZED")
        }
        failure.retryRequest = nil
      }
      if ended.signal != 0 {
        return fail(
          .failed, withProblem(lastLine ?? "the handler was ended by signal \(ended.signal)"), "")
      }
      if ended.exitCode != 0 {
        return fail(
          .failed, withProblem(lastLine ?? "the handler exited with \(ended.exitCode)"), "")
      }
      guard let problem = handlerReport.problem else { return nil }
      return fail(
        .failed, problem, ended.droppedResult > 0 ? "RESULT_TOO_LARGE" : "HANDLER_OUTPUT")
    case .timedOut: return fail(.timeout, "it ran longer than \(grant.timeout)", "")
    case .terminated:
      switch stop {
      case .cancelled("timeout"): return fail(.timeout, "it ran longer than allowed", "")
      case .cancelled(let reason): return fail(.cancelled, reason, "CANCELLED")
      case .noProgress:
        return fail(.timeout, "it showed no progress for \(grant.progressTimeout)", "NO_PROGRESS")
      case .drained, .void, nil: return fail(.interrupted, "the worker drains", "DRAIN")
      }
    case .leaseLost:
      return fail(.interrupted, "the lease was not renewed in time", "LEASE_LOST")
    case .memory:
      return fail(.memory, "it took more memory than allowed, and a process of it was killed", "")
    case .cpu: return fail(.failed, "it took more processor time than allowed", "CPU_LIMIT")
    case .output: return fail(.failed, "it wrote more output than allowed", "OUTPUT_LIMIT")
    case .processes: return fail(.failed, "it had more processes than allowed", "PROCESS_LIMIT")
    }
  }
}
