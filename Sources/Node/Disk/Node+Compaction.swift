import GRPC
public import Messages
import NIOCore
import NIOPosix
import Storage
import Units

/// A merge of the whole state that an operator asks for. It stops before it fills the disk, as any does.
extension Node {
  private static let maxCompactionWaiters = 16

  /// A request that arrives during a merge waits for that one.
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
              "\(options.name) is compacting already: wait for the end")))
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
          "\(options.name) has stopped compacting, to keep room on its disk or to take a snapshot: "
          + "\(maintenance.gauge.free) are free"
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
