import Sandbox
import Units

/// Manages attempts from the arrival of their lease to their end.
extension WorkerState {
  // MARK: Beginning

  mutating func lease(_ grant: Grant, _ now: Monotonic, _ actions: inout [WorkerAction]) {
    guard link == .open, attemptIndex(of: grant.token) == nil, grant.number > lastGrant else {
      return
    }
    lastGrant = grant.number
    knownCredit = max(0, knownCredit - 1)
    // The response to a heartbeat has the version, on which a launcher's outcome depends.
    if grant.isLaunched, clusterVersion == nil, beats.isEmpty { nextBeatTime = now }
    let phase = Attempt.Phase.fetching(retryTime: .distantFuture)
    attempts.append(Attempt(grant: grant, phase: phase, now: now))
    let index = attempts.count - 1
    if drainUntil != nil { return interrupt(index, now, &actions) }
    if let problem { return withdraw(grant.token, problem, now, &actions) }
    guard unenforced != nil else {
      return conclude(
        index, .notStarted("the worker's supervisor process is not ready"), now,
        &actions)
    }
    if grant.isStrict, let first = grant.limits.first(where: { !hostFeatures.contains($0) }) {
      return conclude(
        index,
        EndReport.Failure(
          outcome: .failed,
          error: """
            this host cannot enforce the job's \(first.rawValue) limit, and the job requires \
            strict limits
            """,
          reason: "ISOLATION"),
        now, &actions)
    }
    if grant.bundle.isEmpty {
      start(index, now, &actions)
    } else if !attempts.dropLast().contains(where: { $0.isFetching(grant.bundle) }) {
      actions.append(.fetch(bundle: grant.bundle))
    }
  }

  private mutating func start(
    _ index: Int, _ now: Monotonic, _ actions: inout [WorkerAction]
  ) {
    attempts[index].phase = .running
    attempts[index].lastActivity = now
    actions.append(.start(attempts[index].grant, deadline: attempts[index].deadline))
  }

  /// Begins an attempt again. This includes the check of its bundle, which a reused process skips.
  mutating func restart(_ token: UInt64, _ now: Monotonic, _ actions: inout [WorkerAction]) {
    guard let index = attemptIndex(of: token), attempts[index].phase == .running else { return }
    let (bundle, isStopped) = (attempts[index].grant.bundle, attempts[index].stop != nil)
    if isStopped || now >= attempts[index].deadline {
      let reason: HandlerEndReason = isStopped ? .terminated : .timedOut
      let exit = HandlerExit(attempt: token, reason: reason, exitCode: -1, signal: 9)
      report(.ended(exit), now, wall, &actions)
    } else if unenforced == nil {
      conclude(index, .notStarted("the worker's supervisor process is not ready"), now, &actions)
    } else if bundle.isEmpty {
      start(index, now, &actions)
    } else {
      if !attempts.contains(where: { $0.isFetching(bundle) }) {
        actions.append(.fetch(bundle: bundle))
      }
      attempts[index].phase = .fetching(retryTime: .distantFuture)
    }
  }

  mutating func bundleReady(
    _ bundle: String, _ now: Monotonic, _ actions: inout [WorkerAction]
  ) {
    for index in attempts.indices.reversed() where attempts[index].isFetching(bundle) {
      guard unenforced != nil else {
        conclude(
          index, .notStarted("the worker's supervisor process is not ready"),
          now,
          &actions)
        continue
      }
      start(index, now, &actions)
    }
  }

  mutating func bundleFailed(
    _ bundle: String, _ message: String, _ isFinal: Bool, _ now: Monotonic,
    _ actions: inout [WorkerAction]
  ) {
    for index in attempts.indices.reversed() where attempts[index].isFetching(bundle) {
      if isFinal || now >= attempts[index].deadline {
        conclude(
          index,
          EndReport.Failure(
            outcome: .failed, error: "cannot fetch bundle \(bundle): \(message)",
            reason: isFinal ? "BUNDLE_CORRUPT" : "BUNDLE_UNREACHABLE"), now, &actions)
      } else {
        // Every waiting attempt gets the retry time. The first one that remains then fetches the
        // bundle for all of them.
        attempts[index].phase = .fetching(retryTime: now + settings.retryDelay)
      }
    }
  }

  // MARK: Stopping

  mutating func cancel(
    _ token: UInt64, _ reason: String, _ grace: TimeSpan?, _ isVoid: Bool, _ now: Monotonic,
    _ actions: inout [WorkerAction]
  ) {
    guard let index = attemptIndex(of: token) else { return }
    let attempt = attempts[index]
    if isVoid {
      if attempt.phase != .ended { killVoid(index, &actions) }
      return
    }
    switch attempt.phase {
    case .closing, .ended: break
    case .fetching:
      let error =
        reason == "timeout"
        ? """
        the handler never started: the attempt timed out while the worker was downloading and \
        unpacking the module
        """
        : reason
      conclude(
        index, EndReport.Failure(outcome: .cancelled, error: error, reason: "CANCELLED"), now,
        &actions)
    case .running: end(index, .cancelled(reason), grace ?? attempt.grant.killGrace, &actions)
    }
  }

  /// Sends SIGTERM, and SIGKILL after `grace`. Only the first cause is reported.
  mutating func end(
    _ index: Int, _ stop: Attempt.Stop, _ grace: TimeSpan, _ actions: inout [WorkerAction]
  ) {
    if attempts[index].stop == nil { attempts[index].stop = stop }
    actions.append(.command(.terminate(attempt: attempts[index].grant.token, grace: grace)))
  }

  /// Stops an attempt that this worker hands back to the cluster at the end of a drain.
  mutating func interrupt(_ index: Int, _ now: Monotonic, _ actions: inout [WorkerAction]) {
    if attempts[index].phase == .running {
      end(index, .drained, attempts[index].grant.killGrace, &actions)
    } else {
      conclude(
        index,
        .notStarted("interrupted because the worker is draining"),
        now, &actions)
    }
  }

  /// Hands back an attempt that has not started.
  mutating func withdraw(
    _ token: UInt64, _ cause: String, _ now: Monotonic, _ actions: inout [WorkerAction]
  ) {
    guard let index = attemptIndex(of: token), !attempts[index].isOver else { return }
    actions.append(.clear(token: token))
    conclude(index, .notStarted("not started because \(cause)"), now, &actions)
  }

  /// Kills an attempt whose lease this worker has lost. An attempt that never ran is removed
  /// immediately, and any other when the supervisor reports its end.
  mutating func killVoid(_ index: Int, _ actions: inout [WorkerAction]) {
    let token = attempts[index].grant.token
    drop { $0.token == token }
    if attempts[index].phase == .running {
      attempts[index].stop = .void
      actions.append(.command(.terminate(attempt: token, grace: .zero)))
    } else {
      attempts.remove(at: index)
    }
  }

  // MARK: Reports of the supervisor

  mutating func report(
    _ report: SupervisorReport, _ now: Monotonic, _ wall: Instant,
    _ actions: inout [WorkerAction]
  ) {
    switch report {
    case .ready(_, let unenforced, let features):
      hostFeatures = features
      supervisorReady(unenforced, now, &actions)
    case .started(let token, _):
      guard let index = attemptIndex(of: token) else { return }
      attempts[index].hasStarted = true
      attempts[index].lastActivity = now
    case .warning(let token, let message):
      guard let index = attemptIndex(of: token), attempts[index].phase == .running else { return }
      attempts[index].log.addSystemLine("warning: \(message)", at: wall, now: now)
    case .refused(let token, let message):
      guard let index = attemptIndex(of: token), attempts[index].phase == .running else { return }
      actions.append(.clear(token: token))
      // After an outage, a grant may arrive before the first renewal. That is not the job's fault.
      let isLate = attempts[index].stop != nil || now >= leaseUntil
      conclude(
        index,
        EndReport.Failure(
          outcome: isLate ? .interrupted : .failed, error: message, reason: "NOT_STARTED"), now,
        &actions)
    case .output(let token, let stream, _, let time, let bytes):
      guard let index = attemptIndex(of: token), attempts[index].phase == .running else { return }
      attempts[index].receive(bytes, on: stream, at: time, now: now)
      if stream == .events { sendProgress(index, &actions) }
    case .skipped(let token, let stream, let bytes):
      guard let index = attemptIndex(of: token), attempts[index].phase == .running else { return }
      attempts[index].skip(bytes, on: stream, now: now)
    case .waiting(let token, let processes):
      guard let index = attemptIndex(of: token), attempts[index].phase == .running else { return }
      attempts[index].noteWaiting(for: processes, at: wall, now: now)
    case .ended(let ended):
      guard let index = attemptIndex(of: ended.attempt), attempts[index].phase == .running else {
        return
      }
      attempts[index].close(ended, at: wall, now: now)
      let failure = attempts[index].failure(ended, clusterVersion: clusterVersion)
      // The supervisor has kept the process, because it does not know that the output was invalid.
      if ended.idleMemory != nil, let failure, failure.outcome != .snoozed {
        actions.append(.command(.terminate(attempt: ended.attempt, grace: .zero)))
      }
      actions.append(.clear(token: ended.attempt))
      conclude(index, failure, now, &actions, ended)
    }
  }

  private mutating func supervisorReady(
    _ unenforced: [String], _ now: Monotonic, _ actions: inout [WorkerAction]
  ) {
    let isFirst = link == .waiting
    self.unenforced = unenforced
    if isFirst { return sendHello(now, &actions) }
    // This is a replacement supervisor. No process of the old one is running, and the new one needs
    // a lease before it starts attempts.
    actions.append(.command(.lease(until: leaseUntil)))
    for index in attempts.indices.reversed() where attempts[index].phase == .running {
      actions.append(.clear(token: attempts[index].grant.token))
      conclude(
        index,
        EndReport.Failure(
          outcome: .lost, error: "the worker's supervisor process was killed", reason: "SUPERVISOR"),
        now, &actions)
    }
  }

  // MARK: Ending

  /// Ends an attempt that has no running processes. `failure` is nil if the attempt completed.
  /// `reportEnds` sends the report later.
  mutating func conclude(
    _ index: Int, _ failure: EndReport.Failure?, _ now: Monotonic, _ actions: inout [WorkerAction],
    _ ended: HandlerExit? = nil
  ) {
    let attempt = attempts[index]
    if attempt.stop == .void {
      attempts.remove(at: index)
      return
    }
    var endReport = EndReport(
      execution: attempt.grant.execution, token: attempt.grant.token, failure: failure,
      result: attempt.handlerReport.result)
    if let failure {
      endReport.failure?.error = attempt.hidingSecrets(in: failure.error)
    }
    // Events of a failed attempt are not published, because its next attempt emits them again.
    if failure == nil { endReport.events = attempt.handlerReport.events }
    if failure == nil { endReport.followUps = attempt.handlerReport.followUps }
    if let ended {
      endReport.outputs = attempt.handlerReport.outputs
      if failure == nil { endReport.exitCode = ended.exitCode }
      endReport.usage = AttemptUsage(ended, of: attempt.grant, unenforcedByHost: unenforced ?? [])
    }
    if failure?.outcome == .snoozed,
      attempt.handlerReport.events.count + attempt.handlerReport.followUps.count > 0
    {
      attempts[index].log.addSystemLine(
        "the attempt was snoozed, so its events and follow-ups are dropped", at: wall, now: now)
    }
    attempts[index].log.finish(now: now)
    attempts[index].phase = .closing
    attempts[index].endReport = endReport
  }
}

extension EndReport.Failure? {
  /// Returns a failure that hands the lease back. Its reason lets the cluster retry even a job that
  /// must not start twice.
  fileprivate static func notStarted(_ error: String) -> Self {
    EndReport.Failure(outcome: .interrupted, error: error, reason: "NOT_STARTED")
  }
}
