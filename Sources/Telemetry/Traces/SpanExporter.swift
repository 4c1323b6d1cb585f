public import Logging
public import NIOCore
public import Units

/// Sends a tracer's spans to a collector, one batch at a time.
public struct SpanExporter: Sendable {
  public struct Options: Sendable {
    /// How often spans that wait are looked for.
    public var interval = TimeSpan.milliseconds(500)
    /// The most spans in a request.
    public var batch = 1_024
    /// Of one request, from connecting to the end of the answer.
    public var timeout = TimeSpan.seconds(10)
    /// The pause before a retry doubles from the first to the longest.
    public var firstBackoff = TimeSpan.milliseconds(500)
    public var maxBackoff = TimeSpan.seconds(30)
    /// A batch is given up after this many requests.
    public var attempts = 8
    /// The least time between two warnings.
    public var warningInterval = TimeSpan.minutes(1)

    public init() {}
  }

  private let loop: any EventLoop
  private let sender: EventLoopFuture<NIOLoopBound<BatchSender>>

  /// Starts to send.
  /// - Parameter loop: encodes, and does the work of TLS; not the loop of a node.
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

  /// Sends what waits, without retries, and returns after `span` at the latest. Call it once.
  public func stop(within span: TimeSpan) async {
    let stopped = loop.makePromise(of: Void.self)
    sender.map { $0.value.stop(within: span) { stopped.succeed() } }.cascadeFailure(to: stopped)
    _ = try? await stopped.futureResult.get()
  }
}
