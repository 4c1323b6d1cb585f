import Journal
import Raft
import Replica
import StateMachine
import Units

/// Runs a replica's effects, as the input and output of a real node would.
extension Simulation {
  func run(_ effect: ReplicaEffect, at place: Int) {
    switch effect {
    case .persist(let persist, let payloads):
      oracle.checkAppend(persist, nodes[place])
      if let first = persist.truncateFrom { nodes[place].damagedEntries.removeAll { $0 >= first } }
      nodes[place].disk.persist(persist, payloads)
      wakeLog(place)
    case .readLog(let id, let from, let through, let bytes):
      readLog(id, from, through, bytes, at: place)
    case .compactLog(let index):
      guard let term = nodes[place].replicaBox?.logTerm(at: index) else {
        return deliverLater(place, .logCompactionDone(upTo: index), 1...10)
      }
      nodes[place].disk.compact(upTo: LogPosition(term: term, index: index))
      wakeLog(place)
    case .send(let message, let payloads): send(message, payloads, from: place)
    case .sendDigest(let index, let digest): sendDigest(index, digest, from: place)
    case .repair(let entries):
      nodes[place].disk.repair(entries)
      wakeLog(place)
    case .requestEntries(let positions, let peer):
      sendReplicaMessage(.entriesWanted(from: nodes[place].id, positions), from: place, to: peer)
    case .sendEntries(let entries, let peer):
      sendReplicaMessage(.entriesFound(from: nodes[place].id, entries), from: place, to: peer)
    case .contents(let index, _): deliverLater(place, .contents(index, nil), 100...4_000)
    case .sendContents, .disputed, .lostEntries: break
    case .alarm(let time):
      nodes[place].alarm = time
      wake(place, at: max(now, nodes[place].clock.simulationTime(time)))
    case .yield: deliverLater(place, .resume, 1...10)
    case .write(let number, let changes):
      let applied = nodes[place].replicaBox?.summary.state ?? .zero
      let durable = nodes[place].disk.log.acknowledged.last.index
      if applied > durable {
        fail("\(nodes[place].id) writes the state at \(applied), its log ends at \(durable)")
      }
      enqueue(.write(number, changes.sorted(), applied: applied), at: place)
    case .flush(let number): enqueue(.flush(number), at: place)
    case .checkpoint(let id, _): enqueue(.checkpoint(id), at: place)
    case .read(let id, let reads):
      // Reads run in parallel with the thread that writes.
      queue.add(
        .state(
          place, generation: nodes[place].generation,
          .read(id, reads, generation: nodes[place].storeGeneration)),
        at: now + .microseconds(Int64(random.disk.draw(10...1_500))))
    case .evaluate(let id, let query, let found, _):
      deliverLater(place, .evaluated(id, query.resume(found)), 1...500)
    case .install(let id, let meta, let keepsLog):
      enqueue(.install(id, meta, keepsLog: keepsLog), at: place)
    case .answer(let call, let answer):
      if let operatorCall = nodes[place].operatorCalls.removeValue(forKey: call) {
        return receive(answer, of: operatorCall)
      }
      deliverToClients(effect, from: place)
    case .joined(let call, let node):
      if let operatorCall = nodes[place].operatorCalls.removeValue(forKey: call) {
        return joined(node, by: operatorCall)
      }
      deliverToClients(effect, from: place)
    case .lease, .cancelLease, .leaseEnded, .drain, .resume, .sessionEnded, .renewed,
      .notices:
      deliverToClients(effect, from: place)
    case .role(let term, _, let isLeader, let isReady):
      if isLeader && !isReady { becameLeader(term, place) }
    case .members: break
    case .sendSnapshot(let id, let peer, let term, let meta):
      sendSnapshot(id, meta, term, from: place, to: peer)
    case .dropCheckpoint(let id): nodes[place].disk.checkpoints[id.rawValue] = nil
    case .dropSnapshot(let id): receivedSnapshots[id.rawValue] = nil
    case .stop(let reason):
      nodes[place].stopped = reason
      if case .unknownEntry = reason, switchToNewerBuild(place) { return }
      guard expectsStops else { return fail("\(nodes[place].id) stops: \(reason)") }
      kill(place)
      nodes[place].downUntil = .distantFuture
    }
  }

  /// Handles a node that received an entry its older build does not know. This is allowed if the
  /// node ran the newer build before, because the others may still count on that; it then continues
  /// with the newer build.
  private func switchToNewerBuild(_ place: Int) -> Bool {
    guard nodes[place].isDowngraded else { return false }
    report.note("\(nodes[place].id) stops: its older build does not know what comes", now)
    kill(place)
    nodes[place].build = SimulatedNode.newestBuild
    return true
  }

  func deliverLater(_ place: Int, _ input: ReplicaInput, _ delay: ClosedRange<UInt64>) {
    queue.add(
      .input(at: place, generation: nodes[place].generation, input),
      at: now + .microseconds(Int64(random.disk.draw(delay))))
  }

  private func becameLeader(_ term: Term, _ place: Int) {
    report.statistics.elections += 1
    report.note("\(nodes[place].id) leads term \(term)", now)
    oracle.checkElection(term, place, nodes)
    if let steady {
      fail(
        "\(nodes[place].id) leads term \(term), although only \(nodes[steady.victim].name) had "
          + "faults and \(steady.leader) led")
    }
  }
}
