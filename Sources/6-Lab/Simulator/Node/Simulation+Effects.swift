import Queries
import Raft
import Replica
import StateMachine
import Units

/// Runs a replica's effects, as the I/O layer of a real node would.
extension Simulation {
  func run(_ effect: ReplicaEffect, at position: Int) {
    switch effect {
    case .persist(let persist, let payloads):
      oracle.checkAppend(persist, nodes[position])
      if mix.hasFlows { keepBatches(persist, payloads) }
      if let first = persist.truncateFrom {
        nodes[position].damagedEntries.removeAll { $0 >= first }
      }
      nodes[position].disk.persist(persist, payloads)
      wakeLog(position)
    case .readLog(let id, let from, let through, let bytes):
      readLog(id, from, through, bytes, at: position)
    case .compactLog(let index):
      guard let term = nodes[position].replicaBox?.logTerm(at: index) else {
        return deliverLater(position, .logCompactionDone(upTo: index), 1...10)
      }
      nodes[position].disk.compact(upTo: LogPosition(term: term, index: index))
      wakeLog(position)
    case .send(let message, let payloads): send(message, payloads, from: position)
    case .sendDigest(let index, let digest): sendDigest(index, digest, from: position)
    case .repair(let entries):
      nodes[position].disk.repair(entries)
      wakeLog(position)
    case .requestEntries(let positions, let peer):
      sendReplicaMessage(
        .entriesWanted(from: nodes[position].id, positions), from: position, to: peer)
    case .sendEntries(let entries, let peer):
      sendReplicaMessage(.entriesFound(from: nodes[position].id, entries), from: position, to: peer)
    case .contents(let index, _): deliverLater(position, .contents(index, nil), 100...4_000)
    case .sendContents, .disputed, .lostEntries: break
    case .alarm(let time):
      nodes[position].alarm = time
      wake(position, at: max(now, nodes[position].clock.simulationTime(time)))
    case .yield: deliverLater(position, .resume, 1...10)
    case .write(let number, let changes):
      let applied = nodes[position].replicaBox?.summary.state ?? .zero
      let durable = nodes[position].disk.log.acknowledged.last.index
      if applied > durable {
        fail("\(nodes[position].id) wrote the state at \(applied), but its log ends at \(durable)")
      }
      enqueue(.write(number, changes.sorted(), applied: applied), at: position)
    case .flush(let number): enqueue(.flush(number), at: position)
    case .checkpoint(let id, _): enqueue(.checkpoint(id), at: position)
    case .read(let id, let reads):
      // Reads run in parallel with the thread that writes.
      queue.add(
        .state(
          position, generation: nodes[position].generation,
          .read(id, reads, generation: nodes[position].storeGeneration)),
        at: now + .microseconds(Int64(random.disk.draw(10...1_500)))
          + diskDelay(.slowStateRead, position))
    case .evaluate(let id, let query, let found, _):
      deliverLater(position, .evaluated(id, query.resume(found)), 1...500)
    case .install(let id, let meta, let keepsLog):
      enqueue(.install(id, meta, keepsLog: keepsLog), at: position)
    case .tryConversion(let last, let term):
      enqueue(.conversion(.copy(through: last, trialIn: term)), at: position)
    case .convert(let last): enqueue(.conversion(.copy(through: last, trialIn: nil)), at: position)
    case .answer(let call, let answer):
      if let operatorCall = nodes[position].operatorCalls.removeValue(forKey: call) {
        return receive(answer, of: operatorCall)
      }
      deliverToClients(effect, from: position)
    case .joined(let call, let node):
      if let operatorCall = nodes[position].operatorCalls.removeValue(forKey: call) {
        return joined(node, by: operatorCall)
      }
      deliverToClients(effect, from: position)
    case .lease, .cancelLease, .leaseEnded, .drain, .resume, .sessionEnded, .renewed,
      .leaderEffects:
      deliverToClients(effect, from: position)
    case .role(let term, _, let isLeader, let isReady):
      if isLeader && !isReady { becameLeader(term, position) }
    case .members: break
    case .sendSnapshot(let id, let peer, let term, let meta):
      sendSnapshot(id, meta, term, from: position, to: peer)
    case .dropCheckpoint(let id): nodes[position].disk.checkpoints[id.rawValue] = nil
    case .dropSnapshot(let id): receivedSnapshots[id.rawValue] = nil
    case .stop(let reason):
      nodes[position].stopped = reason
      if case .unknownEntry = reason, switchToNewerBuild(position) { return }
      guard expectsStops else { return fail("\(nodes[position].id) stops: \(reason)") }
      kill(position)
      nodes[position].downUntil = .distantFuture
    }
  }

  /// Handles a node that received an entry that its older build does not know. This is allowed if
  /// the node ran the newer build before, because the other nodes may still rely on that. The node
  /// then continues with the newer build.
  private func switchToNewerBuild(_ index: Int) -> Bool {
    guard nodes[index].isDowngraded else { return false }
    report.note(
      "\(nodes[index].id) stops, because its older build does not know the next entry", now)
    kill(index)
    nodes[index].build = SimulatedNode.newestBuild
    return true
  }

  func deliverLater(
    _ index: Int, _ input: ReplicaInput, _ delay: ClosedRange<UInt64>, plus extra: TimeSpan = .zero
  ) {
    queue.add(
      .input(at: index, generation: nodes[index].generation, input),
      at: now + .microseconds(Int64(random.disk.draw(delay))) + extra)
  }

  private func becameLeader(_ term: Term, _ index: Int) {
    report.statistics.elections += 1
    report.note("\(nodes[index].id) leads term \(term)", now)
    oracle.checkElection(term, index, nodes)
    probes?.checker.elected(index, at: now)
    if let steady {
      fail(
        """
        \(nodes[index].id) leads term \(term), although only \(nodes[steady.victim].name) had \
        faults and \(steady.leader) was the leader
        """)
    }
  }
}
