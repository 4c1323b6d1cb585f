import Client
import GRPC
import Messages
import NIOCore
import NIOPosix
import Units
import Worker

/// Runs closures as the handlers of jobs.
///
///     var worker = CarillonWorker("127.0.0.1:7601")
///     worker.handle("double") { context in try 2 * context.payload(as: Int.self) }
///     try await worker.run(concurrency: 8)
///
/// Handlers run on threads of their own and may block. One that throws fails its attempt. A trap ends
/// the program, and the cluster then gives its attempts to other workers.
public struct CarillonWorker: Sendable {
  public static let maxConcurrency = 1_024

  /// By default the host's name and the process id.
  public var name = ""
  /// The queues that it serves; empty means all.
  public var queues: [String] = []
  public var labels: [String: String] = [:]
  /// How long handlers may go on after a stop. Then they are cancelled, and run again elsewhere.
  public var drainTime = Duration.seconds(30)
  /// Whether SIGTERM and SIGINT stop it; a second one ends the drain. Turn it off in a program that
  /// handles signals itself.
  public var stopsAtSignals = true

  private let endpoints: String?
  private let options: ConnectionOptions
  private var handlers: [String: @concurrent @Sendable (HandlerContext) async throws -> Bytes] = [:]

  /// - Parameter endpoints: `host:port` of some nodes, with commas; else `CARILLON_ENDPOINTS`.
  public init(_ endpoints: String? = nil, options: ConnectionOptions = ConnectionOptions()) {
    self.endpoints = endpoints
    self.options = options
  }

  /// Sets what runs for the jobs whose `handler` is `name`. It returns the execution's result.
  public mutating func handle<Output: Encodable & SendableMetatype>(
    _ name: String, _ body: @escaping @concurrent @Sendable (HandlerContext) async throws -> Output
  ) {
    handlers[name] = { try JSONCoding.encode(await body($0), as: "result") }
  }

  /// The same for a handler without a result.
  public mutating func handle(
    _ name: String, _ body: @escaping @concurrent @Sendable (HandlerContext) async throws -> Void
  ) {
    handlers[name] = {
      try await body($0)
      return []
    }
  }

  /// Works until its task is cancelled or a signal comes, drains, and returns. It waits for a cluster
  /// that is absent, and says so in the log.
  ///
  /// - Throws: `CarillonError` if the options are wrong, or the cluster refuses its first session.
  public func run(concurrency: Int = 4) async throws {
    guard (1...Self.maxConcurrency).contains(concurrency) else {
      throw CarillonError(invalid: "concurrency is 1 to \(Self.maxConcurrency), not \(concurrency)")
    }
    guard !handlers.isEmpty else {
      throw CarillonError(invalid: "the worker has no handler: call 'handle'")
    }
    let (addresses, resolved) = try options.resolve(endpoints)
    let client = try await CarillonClient(endpoints, options: options)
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
    if let refusal { throw CarillonError(refusal) }
  }

  /// Apart from the program's other event loops, so that nothing there delays a heartbeat.
  private static let group = MultiThreadedEventLoopGroup(numberOfThreads: 1)
}
