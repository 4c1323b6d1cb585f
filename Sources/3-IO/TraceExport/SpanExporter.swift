public import Logging
public import NIOCore
public import Telemetry
public import Units

/// Sends a tracer's spans to a collector, one batch at a time.
public struct SpanExporter: Sendable {
  public struct Options: Sendable {
    /// How often the exporter checks for queued spans.
    public var interval = TimeSpan.milliseconds(500)
    /// The maximum number of spans in a request.
    public var batch = 1_024
    /// The time limit of one request, from connecting to the end of the response.
    public var timeout = TimeSpan.seconds(10)
    /// The delay before the first retry. It doubles with each retry, up to `maxBackoff`.
    public var firstBackoff = TimeSpan.milliseconds(500)
    public var maxBackoff = TimeSpan.seconds(30)
    /// A batch is given up after this many requests.
    public var attempts = 8
    /// The minimum time between two warnings.
    public var warningInterval = TimeSpan.minutes(1)

    public init() {}
  }

  private let loop: any EventLoop
  private let sender: EventLoopFuture<NIOLoopBound<BatchSender>>

  /// Starts exporting.
  /// - Parameter loop: the event loop that encodes the spans. It must not be a node's loop.
  public init(
    _ tracer: Tracer, of resource: TraceResource, to collector: Collector, on loop: any EventLoop,
    options: Options = Options(), logger: Logger
  ) {
    self.loop = loop
    sender = loop.submit {
      let sender = BatchSender(tracer, resource, collector, loop, options, logger)
      sender.sendNext()
      return NIOLoopBound(sender, eventLoop: loop)
    }
  }

  /// Sends the queued spans without retries, gives up after `duration`, and closes the connection. Call
  /// this method only once.
  public func stop(within duration: TimeSpan) async {
    let stopped = loop.makePromise(of: Void.self)
    sender.map { $0.value.stop(within: duration) { stopped.succeed() } }.cascadeFailure(to: stopped)
    _ = try? await stopped.futureResult.get()
  }
}
