import Logging
import NIOCore
import NIOPosix
import Node
import Telemetry
import TraceExport
import Units
import Worker

/// The process's tracer and its exporter. Both are nil if tracing is disabled.
struct RunningTraces {
  /// How long to wait for the collector at shutdown.
  private static let flushTime = TimeSpan.seconds(2)

  private var tracer: Tracer?
  private var exporter: SpanExporter?
  private var headersFile: String?

  init(_ settings: TraceSettings?, instance: String, logger: Logger) {
    guard let settings else { return }
    let tracer = Tracer(ratio: settings.ratio)
    // The loop is never shut down, because a DNS lookup of the collector cannot be cancelled and
    // needs its loop when it returns.
    let loop = MultiThreadedEventLoopGroup(numberOfThreads: 1).next()
    let resource = TraceResource(
      service: settings.service, instance: instance, version: Version.text)
    (self.tracer, headersFile) = (tracer, settings.headersFile)
    exporter = SpanExporter(tracer, of: resource, to: settings.collector, on: loop, logger: logger)
    logger.info(
      "tracing", metadata: ["collector": "\(settings.collector)", "sample": "\(settings.ratio)"])
  }

  func attach(to options: inout NodeOptions) { options.tracer = tracer }
  func attach(to options: inout WorkerOptions) {
    options.tracer = tracer
    if let headersFile { options.hidden.append(headersFile) }
  }
  func stop() async { await exporter?.stop(within: RunningTraces.flushTime) }
}
