import StateMachine
public import Units

/// Finds workers that have free capacity and request no work. A healthy worker requests work at
/// once, so the others are reported to operators.
extension Replica {
  private static let idleCheckInterval = TimeSpan.seconds(1)
  /// Shorter spans are the pause between two polls, or a reconnect.
  private static let minIdleDuration = TimeSpan.seconds(5)

  /// O(sessions), once a second.
  mutating func watchIdleWorkers() {
    guard now >= leadership.sessions.idleCheckAt else { return }
    leadership.sessions.idleCheckAt = now + Replica.idleCheckInterval
    for index in leadership.sessions.sessions.indices {
      let session = leadership.sessions[index]
      let isIdle =
        leadership.sessions.free[credits: session.id] == 0 && session.inFlight == 0
        && machine.hasRoom(session.id)
      leadership.sessions[index].idleSince = isIdle ? session.idleSince ?? now : nil
    }
  }

  /// Workers that are silent for longer than a session lasts, and keep theirs only for attempts with
  /// `without_contact`. Empty on other nodes than the leader.
  public var silentWorkers: [(session: RecordID, name: String, span: TimeSpan)] {
    guard isLeader, leadership.isReady else { return [] }
    return leadership.sessions.sessions.compactMap { session in
      let span = now - session.lastMessageAt
      guard span > machine.settings.ttl,
        machine.leases(of: session.id).contains(where: { $0.withoutContact > .zero })
      else { return nil }
      return (session.id, machine.session(session.id)?.name ?? "", span)
    }
  }

  /// Idle workers as this leader sees them; empty on other nodes.
  public var idleWorkers: [(session: RecordID, name: String, span: TimeSpan)] {
    guard isLeader, leadership.isReady else { return [] }
    return leadership.sessions.sessions.compactMap { session in
      guard let since = session.idleSince, now - since >= Replica.minIdleDuration else {
        return nil
      }
      // The session of a worker that is gone lasts for a while, and requests nothing either.
      guard session.isAttached || session.lastMessageAt > since else { return nil }
      return (session.id, machine.session(session.id)?.name ?? "", now - since)
    }
  }
}
