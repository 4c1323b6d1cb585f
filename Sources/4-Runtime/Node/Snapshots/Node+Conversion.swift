import GRPC
import Journal
import Logging
import NIOCore
import NIOPosix
import Recovery
import Replica
import StateMachine
import Storage
import Units

/// Converts an earlier release's data on a leader. `Replica` decides when.
extension Node {
  func tryConversion(through last: LogIndex, _ term: Term) {
    logger.notice("converting the data of an earlier release", metadata: ["through": "\(last)"])
    convertCopy(through: last) { [self] _, time in
      if passes(.conversionChecked) { step(.conversionTried(term, time)) }
    }
  }

  func convert(through barrier: LogIndex) {
    guard passes(.conversionCommitted), let dataDirectory else { return }
    snapshots.isInstalling = true
    convertCopy(through: barrier) { [self] directory, _ in
      guard passes(.conversionWritten) else { return }
      replaceState(digest: .zero) { () throws(NodeEnd) in
        try dataDirectory.activate(directory)
      } then: { [self] machine in
        logger.notice(
          "converted the data of an earlier release", metadata: ["through": "\(barrier)"])
        stateReplaced(.converted(machine))
      }
    }
  }

  /// Converts a checkpoint of the store, or stops the node if that fails.
  private func convertCopy(
    through last: LogIndex, then done: @escaping (_ directory: String, _ time: Instant) -> Void
  ) {
    guard let disk else { return }
    let directory = DataDirectory.conversionDirectory(in: options.dataDirectory)
    let generation = disk.generation
    let configurations = disk.encodedConfigurations(upTo: last)
    pool.runIfActive(eventLoop: turn.eventLoop) {
      [log = disk.log, state = disk.stateThreads] in
      Result<Instant, NodeEnd> { () throws(NodeEnd) in
        do throws(StorageError) {
          try blocking { state.link(into: directory, completion: $0) }
        } catch {
          throw NodeEnd(error)
        }
        do throws(RecoveryFailure) {
          return try StoreReplay.convert(
            directory, through: last, configurations: configurations, log: log)
        } catch { throw NodeEnd(error.kind == .disk ? .io : .data, error.description) }
      }
    }.assumeIsolated().whenComplete { [weak self] result in
      guard let self, end == nil, case .success(let converted) = result else { return }
      switch converted {
      case .success(let time): done(directory, time)
      // Another leader's snapshot has replaced the state or compacted the log in the meantime.
      case .failure where disk.generation != generation: break
      case .failure(let why): finish(why)
      }
    }
  }
}
