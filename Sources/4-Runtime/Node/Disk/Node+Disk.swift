import Journal
import Logging
import Raft
import Replica
import Storage
import Units

/// Passes the results of the disk's threads to the replica. All results of one delivery are handled
/// in one turn.
extension Node {
  func receive(_ events: [DiskEvent]) {
    for event in events {
      if end == nil {
        handle(event)
      } else if case .failed(let error) = event {
        stopOnDiskError(error)
      }
    }
  }

  private func handle(_ event: DiskEvent) {
    switch event {
    case .durable(let number): logIsDurable(upTo: number)
    case .logRead(let id, let result): logRead(LogReadID(id), result)
    case .logCompactionDone(let index): step(.logCompactionDone(upTo: index))
    case .written(let number):
      disk?.stateHasRoom()
      step(.written(number))
    case .flushed(let number, .success):
      disk?.timers?.flushed(number, at: Clock.monotonic)
      disk?.stateHasRoom()
      step(.flushed(number))
    case .flushed(_, .failure(let error)): stopOnDiskError(error)
    case .stateRead(let id, let reads): stateRead(StoreReadID(id), reads)
    case .checkpoint(let id, let result): checkpointMade(CheckpointID(id), result)
    case .contents(let id, let result): contentsHashed(CheckpointID(id), result)
    case .verified(let generation, let result): verified(generation, result)
    case .reclaimed(let result): reclaimed(result)
    case .failed(let error): stopOnDiskError(error)
    }
  }

  private func logIsDurable(upTo number: UInt64) {
    var last: PersistMark?
    for operation in disk?.finishOperations(upTo: number) ?? [] {
      switch operation {
      case .persist(let persist): last = persist
      case .compact(let index): step(.logCompactionDone(upTo: index))
      case .repair(let indexes):
        logger.notice(
          "repaired damaged log entries",
          metadata: ["from": "\(indexes[0])", "count": "\(indexes.count)"])
        step(.repaired(indexes))
      case .reset(let position): logReset(position)
      case .foundCluster: completeFounding()
      }
    }
    // The last mark covers all earlier ones.
    if let last { step(.persisted(last)) }
  }

  private func logRead(_ id: LogReadID, _ result: Result<[JournalEntry], StorageError>) {
    switch result {
    case .success(let entries):
      var logged: [LoggedEntry] = []
      logged.reserveCapacity(entries.count)
      for entry in entries {
        guard let kind = EntryKind(rawValue: entry.kind) else {
          return finish(
            NodeEnd(
              .data,
              """
              log entry \(entry.index) is of kind \(entry.kind), which this release does not \
              support
              """)
          )
        }
        logged.append(
          LoggedEntry(
            header: EntryHeader(
              term: entry.term, index: entry.index, kind: kind, size: UInt32(entry.payload.count)),
            payload: entry.payload))
      }
      step(.logRead(id, logged.isEmpty ? nil : logged))
    case .failure(let error) where error.code == .missing: step(.logRead(id, nil))
    case .failure(let error): stopOnDiskError(error)
    }
  }

  private func stateRead(_ id: StoreReadID, _ reads: StateReads) {
    guard reads.generation == disk?.generation else { return step(.storeRead(id, nil)) }
    switch reads.result {
    case .success(let results): step(.storeRead(id, results))
    case .failure(let error): stopOnDiskError(error)
    }
  }

  /// Ends the process after a disk error. Nothing is retried, since the disk cannot be trusted.
  func stopOnDiskError(_ error: StorageError) {
    // The final writes of a shutdown come after `shutDown`. The log already has everything that was
    // acknowledged, so running out of space does not make the shutdown fail. A failing disk,
    // however, must be reported before the next start.
    if end?.code == .ok {
      guard !error.isShortage else {
        return logger.warning(
          "the final writes before shutdown failed", metadata: ["why": "\(error.description)"])
      }
      end = nil
    }
    finish(NodeEnd(error.code == .damaged ? .data : .io, error.description))
  }

  /// Stops this node immediately, so that it sends and writes nothing more. The node's owner then
  /// exits the process.
  func finish(_ why: NodeEnd) {
    guard end == nil else { return }
    end = why
    isStopping = true
    logger.critical("\(why.description)")
    alarm.cancel()
    peers.closeAll()
    // Fails open calls here, so that clients need not wait until the process is gone.
    failOpenCalls(.shuttingDown)
    onEnd?(why)
  }
}
