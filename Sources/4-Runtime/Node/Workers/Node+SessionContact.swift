import Replica
public import Units

/// The leader's contact with workers. Other nodes know nothing about it.
extension Node {
  /// Returns when a session's worker last sent a message. Each leader tracks this separately, so
  /// the time is only valid within the returned term.
  public func lastContact(with session: RecordID) -> (time: Monotonic, term: Term)? {
    replicaBox?.read { $0.contact(with: session) }.map { ($0.lastMessageAt, $0.term) }
  }

  public func isConnected(_ session: RecordID) -> Bool {
    replicaBox?.read { $0.contact(with: session) }?.isConnected ?? false
  }
}
