import RaftScripts
import Simulator
import Units

@testable import Raft

extension SimulatedCluster {
  func write(_ write: SimulatedDisk.Write, at index: Int) {
    nodes[index].disk.write(write)
    beginSync(index)
  }

  private func beginSync(_ index: Int) {
    guard !nodes[index].syncing, !nodes[index].disk.unsynced.isEmpty else { return }
    nodes[index].syncing = true
    let delay = draw(isHealed ? 50...500 : faults.syncDelay)
    let factor: UInt64 = nodes[index].isSlow && !isHealed ? 20 : 1
    queue.add(
      .synced(index, epoch: nodes[index].epoch), at: now + .microseconds(Int64(delay * factor)))
  }

  func synced(_ index: Int) {
    nodes[index].syncing = false
    var marks: [Input] = []
    // Group commit: one sync may cover several writes, and one report may stand for all of them.
    let count = 1 + Int(generator.below(UInt64(nodes[index].disk.unsynced.count)))
    for _ in 0..<count {
      switch nodes[index].disk.syncFirst() {
      case .records(let persist):
        if happens(300) {
          marks.removeAll { if case .persisted = $0 { true } else { false } }
        }
        marks.append(.persisted(persist.mark))
      case .install(let meta, _):
        nodes[index].incoming = nil
        nodes[index].commit = meta.position.index
        marks.append(.snapshotInstalled(meta.position))
      case .flush, .compact: break
      }
    }
    beginSync(index)
    for mark in marks { step(index, mark) }
  }

  /// Starts a node from what its disk holds.
  func start(_ index: Int) {
    if nodes[index].epoch > 0, faults.lostLogEnds > 0, happens(faults.lostLogEnds) {
      loseEntries(index)
    }
    var state = nodes[index].disk.state
    if mutations.contains(.forgetsVote) { state.hardState.vote = nil }
    nodes[index].epoch += 1
    nodes[index].syncing = false
    nodes[index].alarm = nil
    nodes[index].incoming = nil
    nodes[index].commit = state.applied
    var raft = Raft(
      id: nodes[index].id, incarnation: nodes[index].incarnation, limits: faults.limits,
      restored: state, seed: generator.next())
    raft.mutations = mutations
    nodes[index].raft = raft
    step(index, .timerFired)
  }

  /// A kill or a power cut. Whether another node notices it is random.
  func crash(_ index: Int) {
    guard nodes[index].raft != nil else { return }
    let id = nodes[index].id
    trace?.append("\(now.nanoseconds / 1_000) \(id) crashes")
    for read in nodes[index].reads { checker.discardRead(read) }
    nodes[index].reads = []
    nodes[index].raft = nil
    nodes[index].epoch += 1
    let unsynced = UInt64(nodes[index].disk.unsyncedRecords)
    nodes[index].disk.crash(survivors: Int(generator.below(unsynced + 1)))
    // Half of the nodes restart soon, as under a supervisor.
    if happens(500) {
      queue.add(
        .restart(index, epoch: nodes[index].epoch),
        at: now + .microseconds(Int64(draw(500...20_000))))
    }
    for other in nodes.indices where other != index && happens(700) {
      queue.add(
        .connectionLost(at: other, id), at: now + .microseconds(Int64(draw(100...5_000))))
    }
  }

  /// Loses the end of a log, though it was durable and acknowledged. Loses only entries that a
  /// majority of the voters has without this node, since no protocol survives the loss of more.
  private func loseEntries(_ index: Int) {
    let state = nodes[index].disk.state
    let known = ([state.baseConfiguration] + state.configurations).map(\.configuration)
    var first = LogIndex.zero
    for entry in state.entries.reversed() {
      func isElsewhere(_ voters: [Member]) -> Bool {
        let count = voters.count { voter in
          guard voter.id != nodes[index].id, let disk = disk(of: voter) else { return false }
          return disk.state.base.index >= entry.index || disk.term(at: entry.index) == entry.term
        }
        return voters.isEmpty || count > voters.count / 2
      }
      guard entry.index > state.applied,
        known.allSatisfy({ isElsewhere($0.voters) && isElsewhere($0.outgoing) })
      else { break }
      first = entry.index
    }
    guard first > .zero, let last = state.entries.last?.index else { return }
    let count = last.distance(from: first) + 1
    nodes[index].disk.loseEntries(from: first.advanced(by: Int(generator.below(UInt64(count)))))
  }

  func sendSnapshot(from index: Int, to peer: NodeID, _ minimum: LogIndex) {
    guard let raft = nodes[index].raft, let target = self.index(of: peer) else { return }
    let time = now + .microseconds(Int64(draw(2_000...80_000)))
    let isLost =
      blocked.contains([raft.id, peer]) || (!isHealed && happens(200))
    guard !isLost, raft.appliedIndex >= minimum, let meta = raft.snapshotMeta(at: raft.appliedIndex)
    else {
      return queue.add(.snapshotFailed(at: index, epoch: nodes[index].epoch, to: peer), at: time)
    }
    queue.add(.snapshotArrives(from: index, to: target, meta, raft.term), at: time)
  }

  func snapshotArrives(from: Int, to: Int, _ meta: SnapshotMeta, _ term: Term) {
    guard nodes[to].raft != nil else { return step(from, .snapshotSent(to: nodes[to].id, nil)) }
    step(to, .snapshotReceived(meta, from: nodes[from].id, term: term))
    step(from, .snapshotSent(to: nodes[to].id, meta.position))
  }

  /// Flushes the state as far as the log is durable, and compacts the log up to there at most.
  func compact(_ position: Int) {
    guard let raft = nodes[position].raft, raft.installing == nil else { return }
    let flushed = min(raft.appliedIndex, raft.persistedIndex)
    guard flushed > raft.base.index else { return }
    write(.flush(flushed), at: position)
    let count = UInt64(flushed.distance(from: raft.base.index))
    let index = raft.base.index.advanced(by: Int(generator.below(count)) + 1)
    write(.compact(upTo: index), at: position)
    step(position, .logCompacted(upTo: index))
  }
}
