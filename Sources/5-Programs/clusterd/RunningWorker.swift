import Archives
import CLinux
import Client
import Dispatch
import GRPC
import Logging
import NIOCore
import NIOPosix
import Synchronization
import Telemetry
import Units
import Worker

/// A worker that runs on its own event loop, so that it never delays the node's loop.
final class RunningWorker: Sendable {
  /// An interrupted command without retries becomes a dead letter, so most should finish in this time.
  static let defaultDrain = TimeSpan.minutes(5)
  /// The extra time after a drain's deadline for sending SIGTERM and SIGKILL, and for reporting
  /// that the attempts have ended.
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

  /// - Parameter awaitsTrial: Whether a failed trial attempt makes the start fail. A node passes
  ///   false, because the cluster needs its vote even if it cannot run jobs.
  /// - Parameter savesMembers: False for a node's built-in worker, which can always ask its node.
  /// - Throws: If the worker's directory cannot be used or the supervisor cannot be started.
  static func start(
    _ options: WorkerOptions, addresses: [Address], client: ClientOptions, logger: Logger,
    awaitsTrial: Bool = false, savesMembers: Bool = false,
    onTrialReport: (@Sendable (TrialReport?) -> Void)? = nil
  ) async throws -> RunningWorker {
    let group = MultiThreadedEventLoopGroup(numberOfThreads: 1)
    let pool = NIOThreadPool(numberOfThreads: 1)
    pool.start()
    let loop = group.next()
    loop.execute { carillon_report_stack_overflow() }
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
        if savesMembers {
          channel.followMembers(savingIn: options.directory, logger: logger)
        } else {
          channel.followMembers(onWarning: { logger.warning("\($0)") })
        }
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

  /// A worker has no metrics of its own, because the nodes report them.
  var probes: MetricsSource {
    MetricsSource(
      probe: { [worker] answer in worker.eventLoop.execute { answer(worker.value.whyNotReady) } },
      read: { $0 { _ in } })
  }

  /// Stops accepting work, gives running attempts `duration` to finish, and closes the worker. A further
  /// Ctrl-C ends that time.
  func drain(within duration: TimeSpan, beforeClosing: () async -> Void = {}) async {
    let (worker, finished) = (worker, finished)
    @Sendable func limit(to duration: TimeSpan) {
      worker.eventLoop.execute { worker.value.drain(within: duration) }
      let end = duration + RunningWorker.reportingTime
      worker.eventLoop.scheduleTask(in: .microseconds(end.microseconds)) { finished.succeed() }
    }
    limit(to: duration)
    let interrupts = DispatchSource.makeSignalSource(signal: SIGINT)
    interrupts.setEventHandler { limit(to: .zero) }
    interrupts.activate()
    _ = try? await finished.futureResult.get()
    interrupts.cancel()
    await beforeClosing()
    await close()
  }

  /// Ends running attempts immediately. Does nothing after a drain.
  func close() async {
    guard !isClosed.exchange(true, ordering: .relaxed) else { return }
    let worker = worker
    finished.succeed()
    _ = try? await worker.eventLoop.submit { worker.value.close() }.get()
    try? await pool.shutdownGracefully()
    try? await group.shutdownGracefully()
  }
}
