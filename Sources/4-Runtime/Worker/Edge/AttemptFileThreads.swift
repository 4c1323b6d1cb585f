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
    forward(to: queue(for: token)) { _ in task() }
  }

  /// Like `submit`, but returns the result. The task does not run if the pool is shutting down.
  func run<Value: Sendable>(
    for token: UInt64, eventLoop: any EventLoop, _ task: @escaping @Sendable () throws -> Value
  ) -> EventLoopFuture<Value> {
    let promise = eventLoop.makePromise(of: Value.self)
    forward(to: queue(for: token)) { isActive in
      promise.completeWith(isActive ? Result(catching: task) : .failure(CancellationError()))
    }
    return promise.futureResult
  }

  /// Runs a task on the main file thread after all earlier tasks. Later tasks do not wait meanwhile.
  func runAfterAll<Value: Sendable>(
    eventLoop: any EventLoop, _ task: @escaping @Sendable () throws -> Value
  ) -> EventLoopFuture<Value> {
    let passes = queues.map { queue in
      let promise = eventLoop.makePromise(of: Void.self)
      forward(to: queue) { _ in promise.succeed() }
      return promise.futureResult
    }
    return EventLoopFuture.andAllSucceed(passes, on: eventLoop).flatMap {
      main.runIfActive(eventLoop: eventLoop, task)
    }
  }

  /// Makes later tasks, those of the main file thread, and its shutdown wait for all earlier tasks.
  func addBarrier() {
    main.submit { _ in
      for queue in queues { queue.sync {} }
    }
  }

  /// The token is hashed, because a worker may receive only every second or third token.
  private func queue(for token: UInt64) -> DispatchQueue {
    queues[Int(token.hashValue.magnitude % UInt(queues.count))]
  }

  private func forward(
    to queue: DispatchQueue, _ task: @escaping @Sendable (_ isActive: Bool) -> Void
  ) {
    main.submit { state in
      if state == .active { queue.async { task(true) } } else { queue.sync { task(false) } }
    }
  }
}
