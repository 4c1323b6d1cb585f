import Client
import GRPC
import Logging
import Messages
import NIOCore
import NIOPosix
import Units
import Worker

/// A worker that runs closures as the handlers of jobs.
///
///     var worker = CarillonWorker("127.0.0.1:7601")
///     worker.handle("double") { context in try 2 * context.payload(as: Int.self) }
///     try await worker.run(concurrency: 8)
///
/// Handlers run on dedicated threads and may block. A handler that throws fails its attempt. A trap
/// terminates the program, and the cluster then reassigns its attempts to other workers.
public struct CarillonWorker: Sendable {
  /// The highest `concurrency` that `run` accepts.
  public static let maxConcurrency = 1_024

  /// The worker's name. If empty, the host name and the process ID are used.
  public var name = ""
  /// The queues that the worker serves. Empty means all queues.
  public var queues: [String] = []
  /// The labels that the placement rules of jobs can match.
  public var labels: [String: String] = [:]
  /// How long handlers may keep running after the worker is told to stop. They are then cancelled,
  /// and their executions run again on another worker.
  public var drainTime = Duration.seconds(30)
  /// Whether SIGTERM and SIGINT stop the worker. A second signal ends the drain immediately. Turn
  /// this off in a program that handles signals itself.
  public var stopsAtSignals = true

  private let endpoints: String?
  private let options: ConnectionOptions
  private var handlers: [String: @concurrent @Sendable (HandlerContext) async throws -> Bytes] = [:]

  /// Creates a worker without handlers.
  ///
  /// - Parameter endpoints: a comma-separated list of one or more nodes as `host:port`. The default
  ///   is the environment variable `CARILLON_ENDPOINTS`, or else the addresses of the newest saved login.
  public init(_ endpoints: String? = nil, options: ConnectionOptions = ConnectionOptions()) {
    self.endpoints = endpoints
    self.options = options
  }

  /// Registers the closure to run for jobs whose `handler` is `name`. Its return value is encoded
  /// as JSON and becomes the execution's result.
  public mutating func handle<Output: Encodable & SendableMetatype>(
    _ name: String, _ body: @escaping @concurrent @Sendable (HandlerContext) async throws -> Output
  ) {
    handlers[name] = { context in
      let result = try await body(context)
      do { return try JSONCoding.encode(result, as: "result") } catch {
        // The handler has done its work, which a retry would repeat.
        context.noRetry()
        throw error
      }
    }
  }

  /// Registers a closure that returns no result for jobs whose `handler` is `name`.
  public mutating func handle(
    _ name: String, _ body: @escaping @concurrent @Sendable (HandlerContext) async throws -> Void
  ) {
    handlers[name] = {
      try await body($0)
      return []
    }
  }

  /// Runs jobs until the calling task is cancelled or a stop signal arrives, and then drains and
  /// returns. If the cluster is unreachable, the worker logs a warning and keeps waiting.
  ///
  /// - Parameter concurrency: the maximum number of concurrent attempts, from 1 to
  ///   `maxConcurrency`.
  /// - Throws: `CarillonError` if the options are invalid or the cluster rejects the worker's first
  ///   session.
  public func run(concurrency: Int = 4) async throws {
    guard (1...Self.maxConcurrency).contains(concurrency) else {
      throw CarillonError(
        invalid: "concurrency must be from 1 to \(Self.maxConcurrency), not \(concurrency)")
    }
    guard !handlers.isEmpty else {
      throw CarillonError(invalid: "the worker has no handlers: call 'handle' before 'run'")
    }
    var (addresses, resolved) = try await options.resolve(endpoints)
    var refusal = try await serve(addresses, resolved, concurrency: concurrency)
    if refusal?.code == .unauthenticated, resolved.token == nil {
      // The cluster may have been founded, and its login saved, while the worker was waiting for it.
      (addresses, resolved) = try await options.resolve(endpoints)
      if resolved.token != nil {
        refusal = try await serve(addresses, resolved, concurrency: concurrency)
      }
    }
    if let refusal { throw CarillonError(refusal) }
  }

  /// Returns the cluster's rejection of the first session, or nil after a drain.
  private func serve(_ addresses: [Address], _ resolved: ClientOptions, concurrency: Int)
    async throws -> Failure?
  {
    let client = try await CarillonClient(addresses, resolved, options)
    let hello = Hello(
      name: name, version: Release.version, queues: queues, capacity: UInt32(concurrency),
      labels: labels.sorted { $0.key < $1.key }.map { Label($0.key, $0.value) })
    let bodies = handlers.mapValues { body -> InProcessAttempt.Handler in
      { try await body(HandlerContext(running: $0, client: client)) }
    }
    let eventLoop = Self.group.next()
    let finished = eventLoop.makePromise(of: Failure?.self)
    let worker = NIOLoopBoundBox<InProcessLoop?>.makeEmptyBox(eventLoop: eventLoop)
    eventLoop.execute {
      let channel = ClusterChannel(
        turn: Turn(eventLoop: eventLoop), addresses: addresses, options: resolved,
        seed: .random(in: 0 ... .max))
      channel.followMembers(onWarning: { [options] in options.logger.warning("\($0)") })
      worker.value = InProcessLoop(
        hello, handlers: bodies, channel: channel, logger: options.logger)
      worker.value?.start {
        worker.value = nil
        finished.succeed($0)
      }
    }
    let signals =
      stopsAtSignals
      ? StopSignals(on: eventLoop) {
        worker.value?.drain(within: $0 == 1 ? TimeSpan(drainTime) : .zero)
      } : nil
    defer { signals?.close() }
    let refusal = try await withTaskCancellationHandler {
      try await finished.futureResult.get()
    } onCancel: {
      eventLoop.execute { worker.value?.drain(within: TimeSpan(drainTime)) }
    }
    await client.close()
    return refusal
  }

  /// This is separate from the program's other event loops, so that they cannot delay a heartbeat.
  private static let group = MultiThreadedEventLoopGroup(numberOfThreads: 1)
}
