import StateMachine
import Units

/// Expires the sessions of silent workers, and their leases.
extension Replica {
  /// How long a session may be silent: its time to live, plus the grace period for a kill, plus the
  /// drift between two clocks over both.
  private var maxSilence: TimeSpan {
    let duration = TimeSpan.milliseconds(Int64(clamping: machine.settings.sessionTTL)) + killGrace
    return duration + max(.milliseconds(100), TimeSpan(microseconds: duration.microseconds / 100))
  }

  /// Expires silent sessions. The leader may have been paused itself, so it first reads what
  /// arrived meanwhile and confirms its term with a quorum.
  mutating func expireSilentSessions() {
    guard isLeader, now >= leadership.sessions.nextExpiry,
      !leadership.sessions.isConfirming, !leadership.tasksInProgress.contains(.sessionExpiry)
    else { return }
    guard !expiredSessions().isEmpty else {
      leadership.sessions.suspectedAt = nil
      return
    }
    // Leave time to read what arrived while this event loop was paused.
    guard let since = leadership.sessions.suspectedAt, now >= since + .milliseconds(10) else {
      if leadership.sessions.suspectedAt == nil { leadership.sessions.suspectedAt = now }
      leadership.sessions.nextExpiry = now + .milliseconds(10)
      return
    }
    leadership.sessions.suspectedAt = nil
    leadership.sessions.isConfirming = true
    // Try again at that time if the round fails or the command is rejected.
    leadership.sessions.nextExpiry = now + .milliseconds(100)
    startRound(.sessionExpiry)
  }

  mutating func expireConfirmedSessions() {
    leadership.sessions.isConfirming = false
    guard leadership.isReady else { return }
    let expired = expiredSessions()
    guard !expired.isEmpty else { return }
    leadership.sessions.nextExpiry = now + .milliseconds(100)
    for command in expired.prefix(limits.batchCommands) {
      if command.overdue > .zero, let index = leadership.sessions.index(of: command.session) {
        leadership.sessions[index].isLosingLeases = true
      }
      propose(Command(CommandHeader(.sessionLost), body: command.encoded()), .sessionExpiry)
    }
  }

  /// Records that a silent session is back. This is repeated at each renewal until it is applied,
  /// because a proposal can be lost.
  mutating func endSilence(of session: RecordID) {
    guard machine.isSilent(session: session) else { return }
    var header = CommandHeader(.endSilence)
    header.session = session
    propose(Command(header, body: []), [])
  }

  /// Whether the session is about to lose its short leases while it stays alive. It gets no work
  /// until that loss is applied, because it might otherwise start an attempt that is being taken
  /// from it.
  func isLosingLeases(_ index: Int) -> Bool {
    leadership.sessions[index].isLosingLeases && leadership.tasksInProgress.contains(.sessionExpiry)
  }

  /// Returns the commands for the silent sessions that are now due to expire or lose leases. Sets
  /// `nextExpiry`.
  private mutating func expiredSessions() -> [SessionLostCommand] {
    var expired: [SessionLostCommand] = []
    for session in leadership.sessions.silent(for: maxSilence, at: now) {
      var command = SessionLostCommand(session: session, term: leadership.term)
      let durations = machine.leases(of: session).map(\.withoutContact)
      guard let shortest = durations.min(), durations.contains(where: { $0 > .zero }),
        let index = leadership.sessions.index(of: session)
      else {
        expired.append(command)
        continue
      }
      // Detach the session, because it may last for hours and new grants to it would only be lost.
      if leadership.sessions[index].isAttached {
        leadership.sessions.detach(session)
        effects.append(.sessionEnded(session: session, .notLeader(nil)))
      }
      let silentSince = leadership.sessions[index].lastMessageAt + maxSilence
      // Allow for two clocks drifting apart by 1%.
      let overdue = TimeSpan(microseconds: (now - silentSince).microseconds / 101 * 100)
      // The first command does not revoke a lease yet. It only records the silence, so that a
      // notification can be sent.
      if overdue >= shortest
        || !machine.isSilent(session: session)
      {
        command.overdue = max(overdue, .microseconds(1))
        expired.append(command)
      } else {
        // The session's leases may end earlier because of their timeouts.
        let wait = min(max(shortest - overdue, .milliseconds(10)), .seconds(1))
        leadership.sessions.nextExpiry = min(leadership.sessions.nextExpiry, now + wait)
      }
    }
    return expired
  }
}
