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
    attempts.append(Attempt(grant: grant, phase: phase, now: now))
    let place = attempts.count - 1
    if drainUntil != nil { return interrupt(place, now, &actions) }
    guard unenforced != nil else {
      return conclude(
        place, .notStarted("the supervisor is not ready"), now,
        &actions)
    }
    if grant.isStrict, let first = grant.limits.first(where: { !hostFeatures.contains($0) }) {
      return conclude(
        place,
        EndReport.Failure(
          outcome: .failed,
          error: "this host cannot enforce a limit that the job demands: \(first.rawValue)",
          reason: "ISOLATION"),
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
    actions.append(.start(attempts[place].grant, deadline: attempts[place].deadline))
  }

  mutating func bundleReady(
    _ bundle: String, _ now: Monotonic, _ actions: inout [WorkerAction]
  ) {
    for place in attempts.indices.reversed() where attempts[place].isFetching(bundle) {
      guard unenforced != nil else {
        conclude(
          place, .notStarted("the supervisor is not ready"),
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
    _ token: UInt64, _ reason: String, _ grace: TimeSpan?, _ isVoid: Bool, _ now: Monotonic,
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
      let error =
        reason == "timeout"
        ? "the handler never started: the timeout passed while the worker fetched and unpacked its module"
        : reason
      conclude(
        place, EndReport.Failure(outcome: .cancelled, error: error, reason: "CANCELLED"), now,
        &actions)
    case .running: end(place, .cancelled(reason), grace ?? attempt.grant.killGrace, &actions)
    }
  }

  /// Sends SIGTERM, and SIGKILL after `grace`. Only the first cause is reported.
  mutating func end(
    _ place: Int, _ stop: Attempt.Stop, _ grace: TimeSpan, _ actions: inout [WorkerAction]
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
        .notStarted("the worker drains"),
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
    case .ready(_, let unenforced, let features):
      hostFeatures = features
      supervisorReady(unenforced, now, &actions)
    case .started(let token, _):
      guard let place = place(token) else { return }
      attempts[place].lastActivity = now
    case .warning(let token, let message):
      guard let place = place(token), attempts[place].phase == .running else { return }
      attempts[place].log.addSystemLine("warning: \(message)", at: wall, now: now)
    case .refused(let token, let message):
      guard let place = place(token), attempts[place].phase == .running else { return }
      actions.append(.clear(token: token))
      // A grant may arrive after an outage, before the first renewal. That is not the job's failure.
      let isLate = attempts[place].stop != nil || now >= leaseUntil
      conclude(
        place,
        EndReport.Failure(
          outcome: isLate ? .interrupted : .failed, error: message, reason: "NOT_STARTED"), now,
        &actions)
    case .output(let token, let stream, _, let time, let bytes):
      guard let place = place(token), attempts[place].phase == .running else { return }
      attempts[place].receive(bytes, on: stream, at: time, now: now)
      if stream == .events { sendProgress(place, &actions) }
    case .skipped(let token, let stream, let bytes):
      guard let place = place(token), attempts[place].phase == .running else { return }
      attempts[place].skip(bytes, on: stream, now: now)
    case .waiting(let token, let processes):
      guard let place = place(token), attempts[place].phase == .running else { return }
      attempts[place].noteWaiting(for: processes, at: wall, now: now)
    case .ended(let ended):
      guard let place = place(ended.attempt), attempts[place].phase == .running else { return }
      actions.append(.clear(token: ended.attempt))
      attempts[place].close(ended, at: wall, now: now)
      conclude(place, attempts[place].failure(ended), now, &actions, ended)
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
    if let failure {
      endReport.failure?.error = attempt.hidingSecrets(in: failure.error)
    }
    // Events of a failed attempt are not published, because its next attempt emits them again.
    if failure == nil { endReport.events = attempt.handlerReport.events }
    if let ended {
      if failure == nil { endReport.exitCode = ended.exitCode }
      endReport.usage = AttemptUsage(ended, of: attempt.grant, unenforcedByHost: unenforced ?? [])
    }
    attempts[place].log.finish(now: now)
    attempts[place].phase = .closing
    attempts[place].endReport = endReport
  }
}

extension EndReport.Failure? {
  /// Hands back a lease. The reason lets the cluster repeat even a job that must not start twice.
  fileprivate static func notStarted(_ error: String) -> Self {
    EndReport.Failure(outcome: .interrupted, error: error, reason: "NOT_STARTED")
  }
}
