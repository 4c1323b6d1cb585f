import GRPC
import Replica
public import Units

/// The sessions of workers that are connected to this node.
struct WorkerSessions {
  var sinks: [RecordID: SessionSink] = [:]
  /// Renewals that a quorum has not confirmed yet.
  var renewals: [UInt64: (Bool) -> Void] = [:]
  /// Why the workers of attached sessions cannot start attempts, according to their heartbeats.
  var problems: [RecordID: String] = [:]
  private var lastRenewal: UInt64 = 0

  mutating func add(_ renewal: @escaping (Bool) -> Void) -> RenewalID {
    lastRenewal += 1
    renewals[lastRenewal] = renewal
    return RenewalID(lastRenewal)
  }
}

/// Worker sessions, which only the leader serves.
extension Node {
  /// Attaches an open session to its stream or poll. `held` lists the tokens of the leases that the
  /// worker holds, and `lastGrant` is the number of the last grant that it received. A previously
  /// attached sink receives `.replaced`.
  public func attach(
    session: RecordID, lastGrant: UInt64, held: [RecordID], isPoll: Bool = false, sink: SessionSink
  ) {
    let earlier = sessions.sinks.updateValue(sink, forKey: session)
    sessions.problems[session] = nil
    earlier?.ended(.replaced)
    guard isLeading else {
      sessions.sinks[session] = nil
      let leader = leaderID == id ? nil : leaderID
      return turn.atEnd { sink.ended(.leaderChanged(leader)) }
    }
    step(.attach(session: session, lastGrant: lastGrant, held: held, isPoll: isPoll))
  }

  /// Detaches a session whose stream or poll has ended. It receives no grants until it is attached
  /// again.
  public func detach(session: RecordID) {
    guard sessions.sinks.removeValue(forKey: session) != nil else { return }
    sessions.problems[session] = nil
    step(.detach(session: session))
  }

  /// Records that the worker can take `count` leases after the grant `lastGrant`. This replaces its
  /// earlier credit.
  public func credit(session: RecordID, _ count: Int, lastGrant: UInt64) {
    step(.credit(session: session, count: count, lastGrant: lastGrant))
  }

  /// Renews the session of a live worker. `completion` receives true once a quorum has confirmed
  /// this node's leadership after the renewal arrived. It receives false if that fails or the
  /// session no longer exists.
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
    sessions.problems[session] = nil
    switch reason {
    case .closed: sink.ended(.closed)
    case .notLeader(let leader): sink.ended(.leaderChanged(leader))
    }
  }
}
