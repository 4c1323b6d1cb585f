import CLinux
import GRPC
import Glibc
import NIOCore
import NIOPosix
import Queries
import Replica
import StateMachine
import Units

/// Runs work that would block the event loop for too long.
extension Node {
  /// These threads have a lower priority than the event loops and the disk threads. Otherwise, on a
  /// host with few CPUs, one large request would delay all small ones. They live as long as the
  /// process.
  private static let background = {
    let pool = NIOThreadPool(numberOfThreads: 2)
    pool.start()
    return pool
  }()

  /// On Linux each thread has a priority of its own.
  private static let niceness: Int32 = 10

  /// Runs `work` on another thread, and then `then` on the event loop. Returns false and runs
  /// neither if too many bytes are already being processed.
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

  /// Continues a query whose reads found many records. The replica limits their number.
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

  /// Like `runOffLoop`, for callers that limit their work themselves.
  public func runInBackground<Value: Sendable>(
    _ work: @escaping @Sendable () -> Value, then: @escaping (Value) -> Void
  ) {
    Node.background.runIfActive(eventLoop: turn.eventLoop) { () -> Value in
      // Setting the priority every time is cheaper than remembering whether this thread has done
      // so.
      _ = setpriority(Int32(PRIO_PROCESS.rawValue), 0, Node.niceness)
      carillon_report_stack_overflow()
      return work()
    }
    .assumeIsolated().whenSuccess(then)
  }

  private static let offLoopByteLimit = 64 << 20
}
