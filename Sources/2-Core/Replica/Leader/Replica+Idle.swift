import Leader
import StateMachine
public import Units

/// Finds workers that have free capacity but request no work. A healthy worker requests work
/// immediately, so these workers are reported to operators.
extension Replica {
  private static let idleCheckInterval = TimeSpan.seconds(1)
  /// The minimum idle time to report. Anything shorter may be the pause between two polls, or a
  /// reconnect.
  private static let minIdleDuration = TimeSpan.seconds(5)

  /// Updates which workers are idle. This takes O(sessions) and runs once a second.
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

  /// The workers that have been silent for longer than a session's time to live, and whose session
  /// survives only because of attempts with `without_contact`. Empty unless this node is the
  /// leader.
  public var silentWorkers: [(session: RecordID, name: String, span: TimeSpan)] {
    guard isLeader, leadership.isReady else { return [] }
    return leadership.sessions.sessions.compactMap { session in
      let silence = now - session.lastMessageAt
      guard silence > machine.settings.ttl,
        machine.leases(of: session.id).contains(where: { $0.withoutContact > .zero })
      else { return nil }
      return (session.id, machine.session(session.id)?.name ?? "", silence)
    }
  }

  /// The idle workers as this leader sees them. Empty on other nodes.
  public var idleWorkers: [(session: RecordID, name: String, span: TimeSpan)] {
    guard isLeader, leadership.isReady else { return [] }
    return leadership.sessions.sessions.compactMap { session in
      guard let since = session.idleSince, now - since >= Replica.minIdleDuration else {
        return nil
      }
      // Skip a worker that is gone. Its session lasts for a while, and also requests nothing.
      guard session.isAttached || session.lastMessageAt > since else { return nil }
      return (session.id, machine.session(session.id)?.name ?? "", now - since)
    }
  }
}
