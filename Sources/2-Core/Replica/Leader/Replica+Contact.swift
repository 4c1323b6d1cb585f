import StateMachine
public import Units

/// What the leader knows about its contact with the worker of a session.
public struct SessionContact: Hashable, Sendable {
  /// The leader's term. `lastMessageAt` is only comparable within one term.
  public var term: Term
  /// When the worker last sent a message, or when the leader took over if that is later.
  public var lastMessageAt: Monotonic
  /// Whether the worker has a stream or is polling, and has sent a message within the session's
  /// time-to-live.
  public var isConnected: Bool
}

extension Replica {
  /// Returns nil if the session does not exist, or if this replica is not a leader that has caught
  /// up.
  public func contact(with id: RecordID) -> SessionContact? {
    guard isLeader, leadership.isReady, let index = leadership.sessions.index(of: id) else {
      return nil
    }
    let session = leadership.sessions[index]
    let isRecent = now - session.lastMessageAt <= machine.settings.ttl
    return SessionContact(
      term: leadership.term, lastMessageAt: session.lastMessageAt,
      isConnected: isRecent && (session.isAttached || session.isPoll))
  }
}
