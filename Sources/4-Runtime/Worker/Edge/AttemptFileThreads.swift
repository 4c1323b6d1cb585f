import Dispatch
import NIOCore
import NIOPosix

/// Creates and removes the files of different attempts in parallel, on one thread for every two cores.
///
/// The tasks of one attempt run in order. Each task also runs after everything that was submitted
/// earlier to the worker's main file thread, which may still need the attempt's directory.
struct AttemptFileThreads: Sendable {
  private static let maxThreads = 16

  private let main: NIOThreadPool
  private let queues: [DispatchQueue]

  /// - Parameter main: a pool with one thread.
  init(after main: NIOThreadPool, threads: Int = max(2, System.coreCount / 2)) {
    self.main = main
    let count = min(threads, AttemptFileThreads.maxThreads)
    queues = (0..<count).map { DispatchQueue(label: "attempt-files-\($0)") }
  }

  func submit(for token: UInt64, _ task: @escaping @Sendable () -> Void) {
    forward(token) { _ in task() }
  }

  /// Like `submit`, but returns the result. The task does not run if the pool is shutting down.
  func run<Value: Sendable>(
    for token: UInt64, eventLoop: any EventLoop, _ task: @escaping @Sendable () throws -> Value
  ) -> EventLoopFuture<Value> {
    let promise = eventLoop.makePromise(of: Value.self)
    forward(token) { isActive in
      promise.completeWith(isActive ? Result(catching: task) : .failure(CancellationError()))
    }
    return promise.futureResult
  }

  /// Makes later tasks, those of the main file thread, and its shutdown wait for all earlier tasks.
  func addBarrier() {
    main.submit { _ in
      for queue in queues { queue.sync {} }
    }
  }

  private func forward(_ token: UInt64, _ task: @escaping @Sendable (_ isActive: Bool) -> Void) {
    main.submit { state in
      // The token is hashed, because a worker may receive only every second or third token.
      let queue = queues[Int(token.hashValue.magnitude % UInt(queues.count))]
      if state == .active { queue.async { task(true) } } else { queue.sync { task(false) } }
    }
  }
}
