import GRPC
import Replica
public import Units

/// The sessions of workers that are connected to this node.
struct WorkerSessions {
  var sinks: [RecordID: SessionSink] = [:]
  /// Renewals that a quorum has not confirmed yet.
  var renewals: [UInt64: (Bool) -> Void] = [:]
  private var lastRenewal: UInt64 = 0

  mutating func add(_ renewal: @escaping (Bool) -> Void) -> RenewalID {
    lastRenewal += 1
    renewals[lastRenewal] = renewal
    return RenewalID(lastRenewal)
  }
}

/// Sessions of workers. They are served by the leader only.
extension Node {
  /// Connects a session, which a command has opened before, with its stream or poll. `held` are the
  /// tokens of the leases that the worker holds; `lastGrant` is the number of the last grant it
  /// received. A sink that was attached to the session before receives `.replaced`.
  public func attach(
    session: RecordID, lastGrant: UInt64, held: [RecordID], isPoll: Bool = false, sink: SessionSink
  ) {
    let earlier = sessions.sinks.updateValue(sink, forKey: session)
    earlier?.ended(.replaced)
    guard isLeading else {
      sessions.sinks[session] = nil
      let leader = leaderID == id ? nil : leaderID
      return turn.atEnd { sink.ended(.leaderChanged(leader)) }
    }
    step(.attach(session: session, lastGrant: lastGrant, held: held, isPoll: isPoll))
  }

  /// The stream or poll has ended. The session gets no grants until it is attached again.
  public func detach(session: RecordID) {
    guard sessions.sinks.removeValue(forKey: session) != nil else { return }
    step(.detach(session: session))
  }

  /// The worker can take `count` leases after the grant `lastGrant`. Replaces its earlier credit.
  public func credit(session: RecordID, _ count: Int, lastGrant: UInt64) {
    step(.credit(session: session, count: count, lastGrant: lastGrant))
  }

  /// Renews the session of a live worker. `completion` receives true once a quorum has confirmed
  /// this node's leadership after the renewal arrived; false if it did not or the session is gone.
  public func renew(
    session: RecordID, lastGrant: UInt64, held: [RecordID],
    completion: @escaping (Bool) -> Void
  ) {
    guard hasJoined, end == nil else { return turn.atEnd { completion(false) } }
    let id = sessions.add(completion)
    step(.renew(session: session, id, lastGrant: lastGrant, held: held))
  }

  func sessionEnded(_ session: RecordID, _ reason: SessionEndReason) {
    guard let sink = sessions.sinks.removeValue(forKey: session) else { return }
    switch reason {
    case .closed: sink.ended(.closed)
    case .notLeader(let leader): sink.ended(.leaderChanged(leader))
    }
  }
}
