import Archives
import Client
import GRPC
import Logging
import NIOCore
import NIOPosix
import Synchronization
import Units
import Worker

/// A worker on its own event loop, so that it never delays the node's.
final class RunningWorker: Sendable {
  /// The time after a drain's deadline for SIGTERM, SIGKILL and the report that the attempts ended.
  static let reportingTime = TimeSpan.seconds(8)

  private let worker: NIOLoopBound<WorkerLoop>
  private let group: MultiThreadedEventLoopGroup
  private let pool: NIOThreadPool
  private let finished: EventLoopPromise<Void>
  private let isClosed = Atomic(false)

  private init(
    _ worker: NIOLoopBound<WorkerLoop>, _ group: MultiThreadedEventLoopGroup,
    _ pool: NIOThreadPool, _ finished: EventLoopPromise<Void>
  ) {
    self.worker = worker
    self.group = group
    self.pool = pool
    self.finished = finished
  }

  /// - Parameter awaitsTrial: whether a failed trial attempt fails the start. A node does not ask for
  ///   that, because the cluster needs its vote even if it can run no jobs.
  /// - Throws: if the worker's directory cannot be used or the supervisor cannot be started.
  static func start(
    _ options: WorkerOptions, addresses: [Address], client: ClientOptions, logger: Logger,
    awaitsTrial: Bool = false, onTrialReport: (@Sendable (TrialReport?) -> Void)? = nil
  ) async throws -> RunningWorker {
    let group = MultiThreadedEventLoopGroup(numberOfThreads: 1)
    let pool = NIOThreadPool(numberOfThreads: 1)
    pool.start()
    let loop = group.next()
    let finished = loop.makePromise(of: Void.self)
    let trial = loop.makePromise(of: Void.self)
    let running: RunningWorker
    do {
      let worker = try await loop.submit {
        var generator = SystemRandomNumberGenerator()
        let channel = ClusterChannel(
          turn: Turn(eventLoop: loop), addresses: addresses, options: client,
          seed: generator.next())
        let worker = try WorkerLoop(
          options: options, channel: channel, eventLoop: loop, pool: pool,
          unpacker: BundleReader.unpack, logger: logger)
        worker.onFinish = { finished.succeed() }
        worker.onTrialReport = onTrialReport
        if awaitsTrial { worker.onTrial = { trial.completeWith($0) } } else { trial.succeed() }
        try worker.start()
        return NIOLoopBound(worker, eventLoop: loop)
      }.get()
      running = RunningWorker(worker, group, pool, finished)
    } catch {
      finished.succeed()
      trial.succeed()
      try? await pool.shutdownGracefully()
      try? await group.shutdownGracefully()
      throw error
    }
    do {
      try await trial.futureResult.get()
    } catch {
      await running.close()
      throw error
    }
    return running
  }

  var eventLoop: any EventLoop { worker.eventLoop }

  /// Accepts no new work, gives running attempts `span` to end, and closes.
  func drain(within duration: TimeSpan) async {
    let (worker, finished) = (worker, finished)
    worker.eventLoop.execute { worker.value.drain(within: duration) }
    worker.eventLoop.scheduleTask(
      in: .microseconds(duration.microseconds + RunningWorker.reportingTime.microseconds)
    ) {
      finished.succeed()
    }
    _ = try? await finished.futureResult.get()
    await close()
  }

  /// Ends running attempts at once. Does nothing after a drain.
  func close() async {
    guard !isClosed.exchange(true, ordering: .relaxed) else { return }
    let worker = worker
    finished.succeed()
    _ = try? await worker.eventLoop.submit { worker.value.close() }.get()
    try? await pool.shutdownGracefully()
    try? await group.shutdownGracefully()
  }
}
