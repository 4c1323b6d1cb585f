import GRPC
public import Messages
import NIOCore
import NIOPosix
import Storage
import Units

/// Compacts the whole state at an operator's request. Like any compaction, it stops before it fills
/// the disk.
extension Node {
  private static let maxCompactionWaiters = 16

  /// A request that arrives during a compaction waits for that compaction to finish.
  public func compactState(_ completion: @escaping (Result<CompactResponse, Failure>) -> Void) {
    measureState { [self] before in
      guard let before, disk?.state != nil else {
        return completion(
          .failure(Failure(.unavailable, .notReady, "\(options.name) has no state to compact yet")))
      }
      guard maintenance.compactionWaiters.count < Node.maxCompactionWaiters else {
        return completion(
          .failure(
            Failure(
              .failedPrecondition, .changeInProgress,
              "\(options.name) is already compacting its state: wait for it to finish")))
      }
      maintenance.compactionWaiters.append { [weak self] isStopped in
        self?.answerCompaction(from: before, isStopped: isStopped, completion)
      }
      if !maintenance.reclaiming.isInProgress { startReclaiming() }
    }
  }

  private func answerCompaction(
    from before: UInt64, isStopped: Bool,
    _ completion: @escaping (Result<CompactResponse, Failure>) -> Void
  ) {
    measureState { [self] after in
      guard let after, !isStopped else {
        let why =
          """
          \(options.name) stopped compacting because it is low on disk space or is installing a \
          snapshot (\(maintenance.gauge.free) free)
          """
        return completion(.failure(Failure(.aborted, .notReady, why)))
      }
      completion(.success(CompactResponse(bytesBefore: before, bytesAfter: after)))
    }
  }

  private func measureState(_ completion: @escaping (UInt64?) -> Void) {
    guard let state = disk?.state else { return completion(nil) }
    pool.runIfActive(eventLoop: turn.eventLoop) { state.tableBytes.rawValue }
      .assumeIsolated().whenComplete { completion(try? $0.get()) }
  }
}
