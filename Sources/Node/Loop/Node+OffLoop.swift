import GRPC
import Glibc
import NIOCore
import NIOPosix
import Replica
import StateMachine
import Units

/// Work that would block the event loop for too long.
extension Node {
  /// Its threads yield to the event loops and to the disks' threads: where processors are few, one
  /// large request would make all small ones wait. They live as long as the process.
  private static let background = {
    let pool = NIOThreadPool(numberOfThreads: 2)
    pool.start()
    return pool
  }()

  /// On Linux each thread has a priority of its own.
  private static let niceness: Int32 = 10

  /// Runs `work` on another thread, and then `then` on the loop. Returns false, and runs neither,
  /// if too many bytes are being worked on already.
  public func runOffLoop<Value: Sendable>(
    bytes: Int, _ work: @escaping @Sendable () -> Value, then: @escaping (Value) -> Void
  ) -> Bool {
    guard bytesOffLoop + bytes <= Node.offLoopByteLimit || bytesOffLoop == 0 else { return false }
    bytesOffLoop += bytes
    runInBackground(work) { [weak self] value in
      self?.bytesOffLoop -= bytes
      then(value)
    }
    return true
  }

  /// Continues a query whose reads found many records. The replica bounds how many there are.
  func evaluate(_ id: StoreReadID, _ query: QueryRun, _ found: QueryRun.Found, isSearch: Bool) {
    let records = found.reduce(0) { $0 + $1.count }
    runInBackground {
      query.resume(found)
    } then: { [weak self] next in
      guard let self, end == nil else { return }
      guard case .read = next, options.isPaced,
        let pause = scanPacer.pause(
          after: records, isSearch: isSearch, applied: appliedPosition.index, now: turn.now)
      else { return step(.evaluated(id, next)) }
      turn.eventLoop.assumeIsolated().scheduleTask(in: .microseconds(pause.microseconds)) {
        [weak self] in
        self?.step(.evaluated(id, next))
      }
    }
  }

  /// Like `runOffLoop`, for callers that bound their work themselves.
  public func runInBackground<Value: Sendable>(
    _ work: @escaping @Sendable () -> Value, then: @escaping (Value) -> Void
  ) {
    Node.background.runIfActive(eventLoop: turn.eventLoop) { () -> Value in
      // Cheaper than remembering whether this thread has done so.
      _ = setpriority(Int32(PRIO_PROCESS.rawValue), 0, Node.niceness)
      return work()
    }
    .assumeIsolated().whenSuccess(then)
  }

  private static let offLoopByteLimit = 64 << 20
}
