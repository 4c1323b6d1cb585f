import Definitions
import Messages
import Units

extension StateMachine {
  /// Opens a session. A worker gets a new session each time it starts.
  mutating func openSession(
    _ session: SessionState, principal: String, _ output: inout ApplyOutput
  ) throws(Refusal) -> RecordID {
    guard UInt64(sessions.sessions.count) < settings.sessions else {
      throw .quota(.session, count: sessions.sessions.count)
    }
    var session = session
    session.id = entry.nextID()
    session.principal = principal
    session.opened = time
    session.availability = hosts.maintenance.availability(of: session.hostLabel)
    sessions.append(session)
    flows.departed.remove(replacedBy: session, &output)
    output.insert(Keys.key(.session, session.id), session.encoded())
    output.leaderEffects.append(.sessionOpened(session.id))
    announceWorker("worker.connected", session, &output)
    return session.id
  }

  /// Closes a session. Its executions return to the queue, and their attempts do not count.
  /// - Parameter lastGrant: the last grant that the worker may have received.
  mutating func closeSession(
    at index: Int, reason: String, lastGrant: UInt64, _ output: inout ApplyOutput
  ) {
    let details = AttemptDetails(nil, reason: reason)
    endSession(
      at: index, .interrupted, "worker.disconnected", details: details, lastGrant: lastGrant,
      &output)
  }

  /// Ends the session of a crashed worker, after its successor has shown that none of the worker's
  /// processes can still be running. All of the session's attempts are lost, including those with
  /// `without_contact`, unless their launchers have yet to stop them.
  mutating func closeCrashedSession(
    at index: Int, _ crash: CrashReport, reason: String, _ output: inout ApplyOutput
  ) {
    guard sessions[index].matches(crash) else { return }
    let details = AttemptDetails(nil, reason: reason)
    let unstopped = Set(crash.unstoppedTokens)
    endSession(at: index, .lost, keeping: unstopped, "worker.lost", details: details, &output)
  }

  /// Ends a session that the leader declared lost. The command has no effect if its entry is from a
  /// different term, because only the leader that proposed it measured the silence.
  mutating func loseSession(
    _ command: SessionLostCommand, _ output: inout ApplyOutput
  ) -> CommandOutcome {
    guard command.term == term || mutations.contains(.takesDeposedLosses),
      let index = sessions.index(of: command.session)
    else {
      return .success([])
    }
    let overdue = mutations.contains(.losesLongLeases) ? nil : command.overdue
    endSession(at: index, .lost, overdue: overdue, "worker.lost", &output)
    return .success([])
  }

  /// Ends a session's attempts, and then the session. If the entry does not have enough ids for all
  /// of the attempts, the session stays open and drains, and the command that ends it must be
  /// repeated.
  /// - Parameter overdue: attempts whose `without_contact` is longer than this are kept, together
  ///   with the session. Apply decides this, because the leader may not have known about the latest
  ///   grants.
  private mutating func endSession(
    at index: Int, _ outcome: AttemptOutcome, overdue: TimeSpan? = nil,
    keeping tokens: Set<UInt64> = [], _ event: String,
    details: AttemptDetails = AttemptDetails(), lastGrant: UInt64 = .max,
    _ output: inout ApplyOutput
  ) {
    let session = sessions[index]
    var isKept = false
    for id in session.leases where !mutations.contains(.keepsLostLeases) {
      guard entry.room > 2 * StateMachine.margin else {
        sessions[index].isDraining = true
        output.put(Keys.key(.session, session.id), sessions[index].encoded())
        return
      }
      guard let slot = executions.slot(of: id), executions[slot].phase == .running else { continue }
      let isUnstopped = usesLauncher(slot) && tokens.contains(executions[slot].token.rawValue)
      if isUnstopped || overdue.map({ leaseExtension(of: slot) > $0 }) == true {
        if let overdue, toleratedSilence(of: slot) <= overdue { setOrphan(slot, true, &output) }
        isKept = true
        continue
      }
      let attempt = record(of: slot, outcome, details: details)
      output.leaderEffects.append(
        .leaseEnded(session: session.id, execution: id, token: executions[slot].token))
      if executions[slot].cancelling != nil {
        endCancelled(slot, attempt, &output)
      } else if executions[slot].token.rawValue <= lastGrant,
        awaitReboot(slot, after: attempt, &output)
      {
        continue
      } else if outcome == .lost, hasCommandEnded(slot) {
        endWithUnknownOutcome(slot, attempt, &output)
      } else if outcome == .lost {
        endLost(slot, attempt, waits: false, isShared: session.leases.count > 1, &output)
      } else if executions[slot].token.rawValue > lastGrant {
        let unstarted = record(of: slot, outcome, details: .init(nil, reason: "NOT_STARTED"))
        endInterrupted(slot, unstarted, &output)
      } else if !failIfNotRepeatable(slot, attempt, &output) {
        output.insert(Keys.attempt(id, attempt.number), attempt.encoded())
        returnToQueue(slot, notBefore: time, &output)
      }
    }
    guard let index = sessions.index(of: session.id) else { return }
    guard !isKept else { return markSilent(at: index, &output) }
    sessions.remove(at: index)
    noteDeparture(of: session, isLost: outcome == .lost, &output)
    output.delete(Keys.key(.session, session.id))
    output.leaderEffects.append(.sessionClosed(session.id))
    announceWorker(event, session, reason: details.reason, &output)
  }

  /// Lets a worker finish its attempts without receiving new ones, or undoes that. A second drain
  /// request only changes the fields that it sets.
  mutating func drain(at index: Int, _ order: DrainOrder, undo: Bool, _ output: inout ApplyOutput) {
    let before = sessions[index].drain
    let (deadline, note) = (order.deadline ?? before.deadline, order.note)
    sessions[index].drain =
      undo ? DrainOrder() : DrainOrder(deadline: deadline, note: note.isEmpty ? before.note : note)
    guard sessions[index].isDraining == undo || sessions[index].drain != before else { return }
    sessions[index].isDraining = !undo
    if !hosts.added.all.isEmpty { sessions.placementsChanged() }
    let session = sessions[index]
    output.put(Keys.key(.session, session.id), session.encoded())
    output.leaderEffects.append(
      undo ? .sessionResumed(session.id) : .sessionDrained(session.id, deadline: deadline))
    announceWorker(undo ? "worker.resumed" : "worker.draining", session, note: note, &output)
  }

  private mutating func announceWorker(
    _ event: String, _ session: SessionState, reason: String = "", note: String = "",
    _ output: inout ApplyOutput
  ) {
    var text = JSONText()
    text.member("worker", session.name)
    text.member("session", session.id)
    text.member("version", session.version)
    if !reason.isEmpty { text.member("reason", reason) }
    if !note.isEmpty { text.member("note", note) }
    announce(event, key: session.name, text, principal: session.principal, &output)
  }

  /// Returns the index of a command's session. Throws a refusal if the session is not open.
  func session(_ id: RecordID) throws(Refusal) -> Int {
    guard let index = sessions.index(of: id) else {
      throw .sessionExpired(id)
    }
    return index
  }
}
