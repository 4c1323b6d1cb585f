import GRPC
import Logging
import NIOCore
import Raft
import Replica
import StateMachine
import Units

/// Carries out the replica's effects. Effects of one kind stay in order; nothing blocks.
extension Node {
  func run(_ effect: ReplicaEffect) {
    switch effect {
    case .persist(let persist, let payloads):
      if let metrics, leaderID == id, let last = persist.entries.last {
        metrics.wrote(upTo: last.index)
      }
      disk?.persist(persist, payloads)
    case .readLog(let id, let from, let through, let bytes):
      disk?.readLog(id, from: from, through: through, bytes: bytes)
    case .compactLog(let index): disk?.compactLog(upTo: index)
    case .send(let message, let payloads): send(message, payloads)
    case .sendDigest(let index, let digest): sendDigest(index, digest, .applied)
    case .sendContents(let index, let digest): sendDigest(index, digest, .contents)
    case .contents(let index, let meta): startContentsCheck(index, meta)
    case .disputed(let index, let claims): logDispute(index, claims)
    case .requestEntries(let positions, let peer): requestEntries(positions, of: peer)
    case .sendEntries(let entries, let peer): sendEntries(entries, to: peer)
    case .repair(let entries): disk?.repair(entries)
    case .alarm(let time): setAlarm(time)
    case .yield: yieldTurn()
    case .write(let number, let changes):
      disk?.write(number, changes, applied: replicaBox?.applied ?? .zero)
    case .flush(let number): disk?.flush(number)
    case .read(let id, let reads): disk?.read(id, reads)
    case .evaluate(let id, let query, let found, let isSearch):
      evaluate(id, query, found, isSearch: isSearch)
    case .answer(let id, let answer): self.answer(id, answer)
    case .joined(let call, let node):
      let pending = pipeline.unanswered.remove(call)
      pending?.joined?(node)
    case .lease(let session, let lease, let grant): sink(session)?.lease(lease, grant)
    case .cancelLease(let session, let execution, let token, let reason, let grace):
      sink(session)?.cancel(execution, token, reason, grace)
    case .leaseEnded(let session, let execution, let token):
      sink(session)?.leaseEnded(execution, token)
    case .drain(let session, let deadline): sink(session)?.drain(deadline)
    case .resume(let session): sink(session)?.resume()
    case .sessionEnded(let session, let reason): sessionEnded(session, reason)
    case .renewed(let id, let isConfirmed):
      let completion = sessions.renewals.removeValue(forKey: id.rawValue)
      completion?(isConfirmed)
    case .leaderEffects(let leaderEffects): notifyWatchers(of: leaderEffects)
    case .role(let term, let leader, let isLeader, let isReady):
      roleChanged(term, leader: leader, isLeading: isLeader && isReady)
    case .members(let placed, let records): membersChanged(placed, records)
    case .lostEntries(let peer, let acknowledged, let has):
      logger.error(
        "a member lost log entries that it had acknowledged",
        metadata: [
          "member": "\(name(of: peer))", "acknowledged": "\(acknowledged)", "has": "\(has)",
          "meaning":
            """
          the entries will be sent again; check that member's disk, and whether its data \
          directory was copied
          """,
        ])
    case .checkpoint(let id, let meta): makeCheckpoint(id, meta)
    case .sendSnapshot(let id, let peer, let term, let meta):
      sendSnapshot(id, to: peer, term: term, meta)
    case .dropCheckpoint(let id): dropCheckpoint(id)
    case .install(let id, let meta, let keepsLog): install(id, meta, keepsLog: keepsLog)
    case .tryConversion(let last, let term): tryConversion(through: last, term)
    case .convert(let barrier): convert(through: barrier)
    case .dropSnapshot(let id): dropSnapshot(id)
    case .stop(let reason): stop(reason)
    }
  }

  private func sink(_ session: RecordID) -> SessionSink? { sessions.sinks[session] }

  /// Continues the remaining work in another turn, after the loop has polled its sockets.
  private func yieldTurn() {
    turn.requirePoll()
    step(.resume)
  }

  private func stop(_ reason: StopReason) {
    switch reason {
    case .diverged(let divergence): leaveAsDiverged(divergence)
    case .unknownEntry(let entry):
      finish(
        NodeEnd(
          .data,
          """
          entry \(entry.index) of the log in \(options.dataDirectory) requires \
          \(entry.unknown), but release \(options.version) only supports machine versions up to \
          \(entry.knows): start \(entry.unknown.remedy) with the same data directory, which was \
          not changed
          """))
    }
  }
}
