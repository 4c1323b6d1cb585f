import Messages
import Replica
import Units

/// A healthy worker with the timing of a real one: it renews its session after a third of the time to
/// live, and abandons its stream if a renewal is unconfirmed for half of it.
struct ProbeWorker {
  static let capacity = 64

  /// Whether the stream passes through a healthy node, which ends it when the leader changes.
  /// Otherwise, the worker is connected to the leader, and has to notice a failure by itself.
  let isForwarded: Bool
  var session: RecordID?
  var stream: Probes.Route?
  /// Whether a renewal has been confirmed on this stream.
  var isWelcomed = false
  var renewals: [(id: RenewalID, sent: Monotonic)] = []
  var renewAt = Monotonic.zero
  var lastGrant: UInt64 = 0
  var held: [RecordID] = []
}

extension Probes {
  func act(worker number: Int, _ route: Route?) {
    var worker = workers[number]
    defer { workers[number] = worker }
    guard let session = worker.session else { return }
    if let stream = worker.stream {
      let isRerouted = stream != route && (worker.isForwarded || !worker.isWelcomed)
      if isRerouted || (now - (worker.renewals.first?.sent ?? now)) * 2 >= Probes.ttl {
        send(.detach(session: session), to: stream)
        worker.stream = nil
      }
    }
    if worker.stream == nil, let route {
      (worker.stream, worker.isWelcomed, worker.renewals, worker.renewAt) = (route, false, [], now)
      send(.attach(session: session, lastGrant: worker.lastGrant, held: worker.held), to: route)
    }
    guard let stream = worker.stream, now >= worker.renewAt else { return }
    let (id, free) = (RenewalID(nextID()), ProbeWorker.capacity - worker.held.count)
    worker.renewals.append((id, now))
    worker.renewAt = now + .milliseconds(3_300)
    send(.renew(session: session, id, lastGrant: worker.lastGrant, held: worker.held), to: stream)
    send(.credit(session: session, count: free, lastGrant: worker.lastGrant), to: stream)
  }

  func receive(_ effect: ReplicaEffect, worker number: Int) {
    guard let session = workers[number].session else { return }
    switch effect {
    case .renewed(let id, let isConfirmed):
      guard let sent = workers[number].renewals.first(where: { $0.id == id })?.sent else { return }
      guard isConfirmed else {
        workers[number].stream = nil
        return
      }
      workers[number].renewals.removeAll { $0.sent <= sent }
      workers[number].isWelcomed = true
      checker.reached(.renewal(worker: number), at: now)
      // A supervisor counts from the sending of the renewal.
      checker.expect(.renewal(worker: number), since: sent)
    case .sessionEnded(session, .notLeader): workers[number].stream = nil
    case .sessionEnded(session, .closed), .leaseEnded(session, _, _):
      checker.fail("the cluster ended the session or a lease of healthy worker \(number)")
    case .lease(session, let bytes, let grant) where grant > workers[number].lastGrant:
      guard let lease = try? Lease(decoding: bytes), let execution = RecordID(text: lease.execution)
      else { return checker.fail("cannot decode a lease: \(bytes)") }
      let token = RecordID(lease.token)
      workers[number].lastGrant = grant
      workers[number].held.append(token)
      started.insert(lease.execution)
      checker.reached(.start(execution: lease.execution), at: now)
      if lease.job == Clients.tick {
        checker.reached(.scheduledRun, at: now)
        checker.expect(.scheduledRun, since: now + .seconds(2))
      }
      guard lease.job != Probes.longJob else { return }
      let report = ClientCommands.report(execution, token, .completed, session: session)
      begin(.command(report), .report(worker: number, token: token))
    default: break
    }
  }
}
