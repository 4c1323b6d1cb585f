import Raft
import Replica
import StateMachine
import Units

/// Calls the checks of the oracle.
extension Simulation {
  /// Called after every step of a node.
  func checkStep(_ node: SimulatedNode, _ replicaBox: ReplicaBox) {
    let after = replicaBox.summary
    let before = node.summary ?? after
    oracle.checkMonotony(node.id, after, after: before)
    if after.commit > before.commit {
      oracle.checkCommits(
        node, replicaBox, from: before.commit.next(), through: after.commit, nodes)
    }
    node.summary = after
    node.commitBefore = before.commit
    checkTime(node, replicaBox)
  }

  /// Checks that the cluster's time stays near the true time, unless the clocks of most voters of
  /// some leader have been ahead. The margin allows for samples that long delays have distorted.
  private func checkTime(_ node: SimulatedNode, _ replicaBox: ReplicaBox) {
    if node.clock.skew > .minutes(1) { oracle.earlyClocks.insert(node.id) }
    guard !oracle.earlyClocks.isEmpty, !oracle.hadEarlyMajority, node.summary?.role == .leader
    else { return }
    let (time, voters) = replicaBox.read {
      ($0.machine.time, $0.raft.configuration.configuration.voters)
    }
    let lead = time - (NodeClock.start + (now - .zero))
    if 2 * voters.count(where: { oracle.earlyClocks.contains($0.id) }) > voters.count {
      oracle.hadEarlyMajority = true
    } else if lead > .minutes(2) {
      fail("a minority of the clocks has moved the time of \(node.id) ahead by \(lead)")
    }
  }

  /// Called after every turn of a node.
  func checkTurn(_ index: Int) {
    let node = nodes[index]
    guard !expectsStops, let replicaBox = node.replicaBox, let summary = node.summary,
      summary.state != node.lastCompared
    else { return }
    node.lastCompared = summary.state
    report.recordState(summary.digest)
    oracle.checkState(summary.digest, at: summary.state, node.id)
    oracle.version = max(oracle.version, summary.version)
    checkOrder(node, summary)
    // A node that is installing a snapshot has already discarded its idempotency keys.
    if summary.state.rawValue % 512 == 0, node.installing == nil {
      oracle.checkMemory(replicaBox.read { $0.machine }, at: node.id)
    }
  }

  /// Checks that base ≤ flushed ≤ applied ≤ committed ≤ last.
  private func checkOrder(_ node: SimulatedNode, _ summary: ReplicaSummary) {
    let isOrdered =
      summary.base <= summary.flushed
      && summary.flushed <= summary.state
      && summary.state <= summary.commit
      && summary.commit <= summary.last
    // For the length of a step, a snapshot is installed in the core but not yet in the state.
    if !isOrdered, node.installing == nil {
      fail(
        "\(node.id): compacted \(summary.base), flushed \(summary.flushed), "
          + "applied \(summary.state), committed \(summary.commit), "
          + "last \(summary.last)")
    }
  }

  /// Checks that the state machine's memory equals the memory rebuilt from the store and the
  /// overlay.
  func checkMemory(_ index: Int) {
    // A build stops before an entry that it does not know, and then its memory does not matter.
    guard var replica = nodes[index].replicaBox?.read({ $0 }), nodes[index].installing == nil,
      !replica.hasUnknownEntry
    else { return }
    let store = nodes[index].disk.store
    var loader = StateMachine.Loader(knows: nodes[index].build)
    do {
      let records = replica.records(Keys.decisions, reading: { store.read($0) })
      try loader.add(Keys.meta, replica.machine.metaRecord())
      for record in records where record.key != Keys.meta {
        try loader.add(record.key, record.value)
      }
      let rebuilt = try loader.finish()
      guard rebuilt.memoryDigest != replica.machine.memoryDigest else { return }
      let lines = zip(replica.machine.memoryLines, rebuilt.memoryLines)
        .filter { $0 != $1 }.prefix(4).map { "\($0) | \($1)" }
      fail(
        """
        the memory of \(nodes[index].id) at index \(replica.machine.index) would differ after a \
        restart: 
        """
          + lines.joined(separator: "; "))
    } catch {
      fail("\(nodes[index].id) cannot load its own state: \(error)")
    }
  }
}
