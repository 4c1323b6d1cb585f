import Sandbox
import Units

/// Manages the session: `Hello`, heartbeats, credit, reconnecting and draining.
extension WorkerState {
  // MARK: Hello

  mutating func sendHello(_ now: Monotonic, _ actions: inout [WorkerAction]) {
    link = .awaitingWelcome(since: now)
    actions.append(.connect)
    actions.append(
      .send(
        message(.hello(session: session, held: held, unanswered: changes.map(\.sequence)))))
  }

  mutating func welcome(
    _ welcome: WorkerInput.Welcome, _ now: Monotonic, _ actions: inout [WorkerAction]
  ) {
    guard case .awaitingWelcome(let since) = link else { return }
    if welcome.session != session {
      if !session.isEmpty {
        actions.append(.note("the previous session was lost; opened a new session"))
      }
      (session, clusterVersion) = (welcome.session, nil)
      // Numbering restarts with each session. End reports from the old session would be rejected,
      // because its leases ended with it.
      nextSequence = 1
      sendSinglyBelow = 0
      lastGrant = 0
      drop { _ in true }
      attempts.removeAll { $0.isOver }
    }
    ttl = welcome.ttl
    missedWelcomes = 0
    if (now - since) * 4 > beatTimeout { stuckStreams = 0 }
    (beats, lastTraffic, slowUntil) = ([], nil, .zero)
    knownCredit = 0
    nextBeatTime = now + TimeSpan(microseconds: ttl.microseconds / 3)
    // `Hello` has renewed the session, so the lease counts from when it was sent.
    renew(until: since + ttl, &actions)
    // If `Welcome` arrived late, little of the lease remains, so renew it now. A new leader must also
    // learn of a problem.
    if problem != nil || leaseUntil <= nextBeatTime + TimeSpan(microseconds: ttl.microseconds / 3) {
      nextBeatTime = now
    }

    for index in attempts.indices.reversed()
    where attempts[index].phase != .ended
      && !welcome.stillHeld.contains(attempts[index].grant.token)
    {
      killVoid(index, &actions)
    }
    let alive = Set(attempts.filter { $0.stop != .void }.map(\.grant.token))
    drop { !alive.contains($0.token) && !$0.isEnd }
    link = .open
    for index in changes.indices { changes[index].retryTime = .zero }
    // Resend before any new change, because the server treats a lower number than the last as a
    // duplicate.
    sendChanges(now, &actions)
    // The drain was cancelled while no stream was open.
    if !welcome.isDraining { interruptAt = .distantFuture }
  }

  // MARK: Losing the stream

  mutating func closed(
    _ reason: String, _ isExpired: Bool, _ refusal: WorkerInput.Refusal?, _ now: Monotonic,
    _ actions: inout [WorkerAction]
  ) {
    switch link {
    case .awaitingWelcome, .open: break
    case .waiting, .backingOff, .finished: return
    }
    let sent = changes.filter(\.isSent)
    if isExpired {
      // The next `Hello` opens a new session, without the leases of the old one.
      for index in running.reversed() { killVoid(index, &actions) }
      drop { _ in true }
      attempts.removeAll { $0.isOver }
      session = ""
      lastGrant = 0
      nextSequence = 1
      sendSinglyBelow = 0
    }
    waitLongerToReconnect(reason, now, &actions)
    if let refusal, !isExpired { findRefused(refusal, among: sent, &actions) }
  }

  /// Increases the delay before each new stream, until the server responds to a heartbeat or a
  /// change.
  mutating func waitLongerToReconnect(
    _ reason: String, _ now: Monotonic, _ actions: inout [WorkerAction]
  ) {
    let wait = backoff
    backoff = min(settings.maxBackoff, TimeSpan(microseconds: backoff.microseconds * 8 / 5))
    reportEnd(reason, now, &actions)
    waitToReconnect(wait, now)
  }

  mutating func waitToReconnect(_ wait: TimeSpan, _ now: Monotonic) {
    link = .backingOff(until: now + wait)
    for index in changes.indices { changes[index].isSent = false }
    beats = []
    knownCredit = 0
  }

  /// Logs why the current stream ended. Once the worker has had no stable session for a while, each
  /// distinct reason is logged once as a warning.
  private mutating func reportEnd(
    _ reason: String, _ now: Monotonic, _ actions: inout [WorkerAction]
  ) {
    let since = failingSince ?? now
    failingSince = since
    guard now >= since + settings.maxOutage else {
      if link == .open {
        actions.append(
          .note("disconnected from the cluster (\(reason)); running attempts keep their leases"))
      }
      return
    }
    // Addresses are tried in turn, and their errors often differ only in numbers. The limit guards
    // against a server that sends arbitrary texts.
    let key = reason.filter { !$0.isNumber }
    guard loggedReasons.count < 64, loggedReasons.insert(key).inserted else { return }
    actions.append(.warn("cannot open a session with the cluster: \(reason); will keep retrying"))
  }

  /// Resets the backoff, because a response to a heartbeat or a change shows that the session is
  /// stable.
  mutating func serverAnswered(_ actions: inout [WorkerAction]) {
    backoff = settings.firstBackoff
    failingSince = nil
    stuckStreams = 0
    guard !loggedReasons.isEmpty else { return }
    loggedReasons = []
    actions.append(.note("reconnected to the cluster"))
  }

  // MARK: Time

  mutating func checkTimers(_ now: Monotonic, _ actions: inout [WorkerAction]) {
    switch link {
    case .waiting, .finished: return
    case .backingOff(let until): if now >= until { sendHello(now, &actions) }
    case .awaitingWelcome(let since):
      if now >= since + welcomeTimeout {
        actions.append(.disconnect)
        // Back off, so that an unresponsive server is not contacted continuously.
        waitLongerToReconnect("no response within \(welcomeTimeout)", now, &actions)
        missedWelcomes += 1
      }
    case .open: checkOpenStream(now, &actions)
    }
    for index in attempts.indices where attempts[index].phase == .running {
      if let end = attempts[index].progressDeadline, now >= end {
        self.end(index, .noProgress, attempts[index].grant.killGrace, &actions)
      }
    }
    let isEnding = drainUntil.map { now >= $0 } ?? false
    if isEnding { isDrainOver = true }
    guard isEnding || now >= interruptAt else { return }
    interruptAt = .distantFuture
    for index in running.reversed() where attempts[index].stop == nil {
      interrupt(index, now, &actions)
    }
  }

  private mutating func checkOpenStream(_ now: Monotonic, _ actions: inout [WorkerAction]) {
    if let oldest = beats.first, now >= streamDeadline {
      actions.append(.disconnect)
      reportEnd("no lease renewal was confirmed for \(streamDeadline - oldest.sent)", now, &actions)
      stuckStreams += 1
      guard stuckStreams >= 3 else { return waitToReconnect(.zero, now) }
      // Each `Hello` renews the session, so this worker would keep leases that it can never finish.
      actions.append(
        .warn(
          """
          the cluster accepted \(stuckStreams) streams in a row but confirmed no heartbeat on \
          them, so this worker stays away for \(ttl * 6) to let other workers take over: check \
          'clusterctl status' and the network between this host and the nodes
          """))
      return waitToReconnect(ttl * 6, now)
    }
    if !beats.isEmpty, now >= nextMeasuringTime {
      nextMeasuringTime = now + measuringInterval
      actions.append(.measure)
    }
    if now >= nextBeatTime {
      if beats.isEmpty { nextMeasuringTime = now + measuringInterval }
      actions.append(.send(message(.beat(held), sequence: nextBeatNumber)))
      beats.append((number: nextBeatNumber, sent: now))
      nextBeatNumber += 1
      nextBeatTime = now + TimeSpan(microseconds: ttl.microseconds / 3)
    }
    for index in attempts.indices {
      guard case .fetching(let retryTime) = attempts[index].phase, now >= retryTime else {
        continue
      }
      let bundle = attempts[index].grant.bundle
      for other in attempts.indices where attempts[other].isFetching(bundle) {
        attempts[other].phase = .fetching(retryTime: .distantFuture)
      }
      actions.append(.fetch(bundle: bundle))
    }
  }

  mutating func confirm(_ number: UInt64, _ actions: inout [WorkerAction]) {
    guard let beat = beats.last(where: { $0.number <= number }) else { return }
    renew(until: beat.sent + ttl, &actions)
    beats.removeAll { $0.number <= number }
  }

  private mutating func renew(until: Monotonic, _ actions: inout [WorkerAction]) {
    leaseUntil = until
    actions.append(.command(.lease(until: until)))
  }

  // MARK: Credit

  /// Tells the server how many more leases this worker can accept, if that number has changed. The
  /// server subtracts the leases that are still in transit.
  mutating func sendCredit(_ actions: inout [WorkerAction]) {
    guard link == .open else { return }
    let acceptsLeases =
      drainUntil == nil && unenforced != nil && problem == nil
      && changes.count < settings.maxChanges
    // An attempt keeps its slot until its last lines are sent, which bounds the number of queued
    // lines.
    let busy = attempts.count { !$0.isOver || $0.log.oldest != nil }
    let free = acceptsLeases ? max(0, settings.capacity - busy - blockedSlots) : 0
    guard free != knownCredit else { return }
    knownCredit = free
    actions.append(.send(message(.credit(UInt32(free)))))
  }

  // MARK: Draining

  mutating func drain(_ until: Monotonic, _ now: Monotonic, _ actions: inout [WorkerAction]) {
    if drainUntil == nil {
      let wait =
        running.isEmpty ? "" : "; waiting for the running attempts, unless you press Ctrl-C"
      actions.append(.note("draining: not accepting new work" + wait))
    }
    // A second call may only shorten the time.
    drainUntil = min(drainUntil ?? until, until)
  }

  mutating func finishIfDrained(_ actions: inout [WorkerAction]) {
    guard drainUntil != nil, link != .finished, running.isEmpty else { return }
    // The next worker repeats a launcher's `stop` that is still failing at the end of the drain.
    guard unstopped.values.allSatisfy({ $0 == .failing && isDrainOver }) else { return }
    let isReported = changes.isEmpty && attempts.allSatisfy { unstopped[$0.grant.token] != nil }
    // Attempts whose ends can no longer be reported are treated like those of a lost session.
    guard isReported || link != .open && isDrainOver else { return }
    // A goodbye would hand back the leases of attempts that may still be running.
    if link == .open, attempts.isEmpty { actions.append(.send(message(.goodbye))) }
    link = .finished
    actions.append(.finish)
  }
}
