import Raft
import Replica
import StateMachine
import Units

/// Simulates the threads that write a node's log and state.
extension Simulation {
  // MARK: Log

  /// Makes the log's thread look for work, unless it is busy.
  func wakeLog(_ index: Int) {
    guard !nodes[index].logIsBusy else { return }
    nodes[index].logIsBusy = true
    pumpLog(index)
  }

  private func pumpLog(_ index: Int) {
    let generation = nodes[index].generation
    while nodes[index].generation == generation {
      if let mismatch = nodes[index].disk.log.mismatch {
        return fail(
          "\(nodes[index].id) wrote a batch that is inconsistent with its log: \(mismatch)")
      }
      switch nodes[index].disk.log.proceed() {
      case .syncing:
        let end = endOfSync(index)
        schedulePowerLoss(index, before: end)
        return queue.add(.log(index, generation: generation), at: end)
      case .done(let marks): reportCompleted(marks, at: index)
      case .opened: start(index)
      case .idle:
        nodes[index].logIsBusy = false
        nodes[index].logCycles += 1
        queue.add(
          .settle(index, generation: generation, cycle: nodes[index].logCycles),
          at: now + .milliseconds(100))
        return
      }
    }
  }

  private func endOfSync(_ index: Int) -> Monotonic {
    var duration = random.disk.draw(isHealed ? 50...500 : mix.sync)
    if now < nodes[index].slowUntil { duration *= 20 }
    return max(now, nodes[index].stalledUntil) + .microseconds(Int64(duration))
      + diskDelay(.slowLogWrite, index) + diskDelay(.slowCluster, index)
  }

  func mayCrash(_ index: Int) -> Bool { !mix.isSteady || steady?.victim == index }

  /// Sometimes cuts the power during a sync, because a power loss at a random time rarely hits
  /// half-written data.
  private func schedulePowerLoss(_ index: Int, before end: Monotonic) {
    guard !isHealed, mix.rate(.powerLoss) > 0, random.disk.happens(3),
      !nodes.contains(where: { !$0.isRunning && !$0.isRetired }), mayCrash(index)
    else { return }
    let duration = min(end - now, .milliseconds(50))
    queue.add(
      .powerLoss(index, generation: nodes[index].generation),
      at: now + .microseconds(Int64(random.disk.draw(0...UInt64(duration.microseconds)))))
  }

  func synced(_ index: Int) {
    if nodes[index].syncFails, options.mutations.disk.contains(.goesOnAfterError) {
      nodes[index].syncFails = false
      nodes[index].disk.log.failSync()
    }
    if nodes[index].syncFails {
      nodes[index].syncFails = false
      report.note("\(nodes[index].id): a sync fails", now)
      nodes[index].disk.log.failSync()
      return kill(index)
    }
    nodes[index].disk.log.completeSync()
    pumpLog(index)
  }

  func settle(_ index: Int, cycle: UInt64) {
    guard nodes[index].logCycles == cycle, !nodes[index].logIsBusy else { return }
    nodes[index].disk.log.settle()
    if !nodes[index].disk.log.isIdle { wakeLog(index) }
  }

  /// Reports completed work as a real node does: compactions, repairs and resets in order, then the
  /// last `persist` mark, which covers the earlier ones.
  private func reportCompleted(_ marks: [SimulatedLog.Mark], at offset: Int) {
    let generation = nodes[offset].generation
    var last: PersistMark?
    for mark in marks where nodes[offset].generation == generation {
      switch mark {
      case .persist(let persist): last = persist
      case .compact(let index):
        nodes[offset].damagedEntries.removeAll { $0 <= index }
        step(offset, .logCompactionDone(upTo: index))
      case .repair(let indexes):
        nodes[offset].damagedEntries.removeAll { indexes.contains($0) }
        step(offset, .repaired(indexes))
      case .reset(let position): logReset(position, at: offset)
      }
    }
    if let last, nodes[offset].generation == generation { step(offset, .persisted(last)) }
  }

  func readLog(
    _ id: LogReadID, _ from: LogIndex, _ through: LogIndex, _ bytes: Int, at index: Int
  ) {
    do throws(SimulatedLog.ReadFailure) {
      let entries = try nodes[index].disk.log.read(from: from, through: through, maxBytes: bytes)
      deliverLater(index, .logRead(id, entries), 20...1_500, plus: diskDelay(.slowLogRead, index))
    } catch {
      // The process ends, and recovery determines what can be trusted.
      report.note("\(nodes[index].id) reads damaged data: \(error)", now)
      queue.add(.death(index, generation: nodes[index].generation), at: now)
    }
  }

  // MARK: State

  /// Queues work for the state's thread, which runs it in order.
  func enqueue(_ work: StateWork, at index: Int) {
    var delay = diskDelay(.slowStateWrite, index)
    // A flush syncs a table file and the manifest.
    if case .flush = work { delay = delay + diskDelay(.slowCluster, index) * 2 }
    nodes[index].stateFree =
      max(now, nodes[index].stateFree) + delay
      + .microseconds(Int64(random.disk.draw(mix.storeWork)))
    queue.add(.state(index, generation: nodes[index].generation, work), at: nodes[index].stateFree)
  }

  func run(_ work: StateWork, at index: Int) {
    switch work {
    case .write(let number, let changes, let applied):
      if !zip(changes, changes.dropFirst()).allSatisfy({ KeyOrder.isBefore($0.key, $1.key) }) {
        fail("batch \(number) is not sorted")
      }
      nodes[index].disk.write(changes, applied: applied)
      deliverLater(index, .written(number), 1...100)
    case .flush(let number):
      nodes[index].disk.store.flush()
      deliverLater(index, .flushed(number), 1...100)
    case .checkpoint(let id):
      nodes[index].disk.checkpoints[id.rawValue] = nodes[index].disk.store.checkpoint
      deliverLater(index, .checkpointMade(id, isMade: true), 1...100)
    case .read(let id, let reads, let generation):
      guard generation == nodes[index].storeGeneration else {
        return step(index, .storeRead(id, nil))
      }
      step(index, .storeRead(id, reads.map { nodes[index].disk.store.read($0) }))
    case .install(let id, let meta, let keepsLog):
      install(id, meta, keepsLog: keepsLog, at: index)
    case .conversion(let step): run(step, at: index)
    }
  }

  /// Swaps in the snapshot's store atomically, then resets the log. A crash between the two steps
  /// leaves a store that is ahead of its log (`RecoveredLog.fit`).
  private func install(
    _ id: ReceivedSnapshotID, _ meta: SnapshotMeta, keepsLog: Bool, at index: Int
  ) {
    guard let store = receivedSnapshots.removeValue(forKey: id.rawValue) else {
      return fail("snapshot \(id.rawValue) is missing")
    }
    do {
      let machine = try store.load(knows: nodes[index].build)
      // A crash may follow any step between here and the end.
      if !isHealed, mix.rate(.kill) > 0, random.disk.happens(150), mayCrash(index) {
        report.count(.kill)
        queue.add(
          .death(index, generation: nodes[index].generation),
          at: now + .microseconds(Int64(random.disk.draw(0...mix.sync.upperBound))))
      }
      if options.mutations.disk.contains(.resetsLogFirst) {
        nodes[index].installing = (meta.position, machine)
        nodes[index].lateStore = store
        return reset(index, meta, keepsLog: keepsLog)
      }
      nodes[index].disk.store = store
      nodes[index].storeGeneration += 1
      nodes[index].installing = (meta.position, machine)
    } catch {
      return fail("cannot load a snapshot: \(error)")
    }
    queue.add(
      .reset(index, generation: nodes[index].generation, meta, keepsLog: keepsLog),
      at: now + .microseconds(Int64(random.disk.draw(mix.storeWork))))
  }

  func reset(_ index: Int, _ meta: SnapshotMeta, keepsLog: Bool) {
    nodes[index].disk.reset(to: meta, keepsLog: keepsLog)
    wakeLog(index)
  }

  private func logReset(_ position: LogPosition, at index: Int) {
    guard let (installed, machine) = nodes[index].installing, installed == position else { return }
    nodes[index].installing = nil
    nodes[index].damagedEntries.removeAll { $0 <= position.index }
    if let store = nodes[index].lateStore {
      nodes[index].lateStore = nil
      nodes[index].disk.store = store
      nodes[index].storeGeneration += 1
    }
    report.statistics.snapshots += 1
    report.note("\(nodes[index].id) has installed the snapshot at \(position)", now)
    step(index, .snapshotInstalled(position, machine))
  }
}
