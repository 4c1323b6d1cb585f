import NIOCore
import NIOHTTP1
import NIOPosix
import NIOSSL
import Units

/// How a request to the collector ended, in the terms of the OTLP specification ("OTLP/HTTP
/// Response").
enum ExportResult: Hashable, Sendable {
  /// The collector has taken all spans but `rejected`, which must not be sent again.
  case accepted(rejected: Int)
  case retryable(String, after: TimeSpan?)
  case refused(String)

  init(_ head: HTTPResponseHead, _ body: Bytes) {
    let answer = "it answers with HTTP status \(head.status.code)"
    switch head.status.code {
    case 200..<300: self = .accepted(rejected: OTLP.rejectedSpans(in: body))
    case 429, 502, 503, 504:
      // A date in place of the seconds leaves the pause to the backoff.
      let seconds = head.headers.first(name: "Retry-After").flatMap { UInt32($0) }
      self = .retryable(answer, after: seconds.map { .seconds(Int64($0)) })
    default: self = .refused(answer)
    }
  }
}

/// One request on a connection of its own, so that there is no idle one to go stale. Confined to its
/// event loop.
final class Export: ChannelInboundHandler {
  typealias InboundIn = HTTPClientResponsePart

  static let maxResponseBytes = 64 << 10

  private var completion: ((ExportResult) -> Void)?
  private var timer: Scheduled<Void>?
  private var channel: (any Channel)?
  private var head: HTTPResponseHead?
  private var response = Bytes()

  /// Sends `body`. `completion` is called once, within `timeout`.
  init(
    _ body: Bytes, to collector: Collector, on loop: any EventLoop, timeout: TimeSpan,
    completion: @escaping (ExportResult) -> Void
  ) {
    self.completion = completion
    let limit = TimeAmount.microseconds(timeout.microseconds)
    timer = loop.assumeIsolated().scheduleTask(in: limit) { [self] in
      end(.retryable("it has not answered within \(timeout)", after: nil))
    }
    // A name may have several addresses, which are tried side by side. So the handlers are added to
    // the connection that has won, and nothing is read before.
    ClientBootstrap(group: loop).connectTimeout(limit).channelOption(.autoRead, value: false)
      .connect(host: collector.host, port: collector.port).assumeIsolated()
      .whenComplete { [self] result in
        do {
          try send(body, to: collector, over: try result.get())
        } catch {
          end(.retryable("it cannot be reached: \(Export.describe(error))", after: nil))
        }
      }
  }

  private func send(_ body: Bytes, to collector: Collector, over channel: any Channel) throws {
    guard completion != nil else { return channel.close(promise: nil) }
    self.channel = channel
    let pipeline = channel.pipeline.syncOperations
    if let tls = collector.tls {
      try pipeline.addHandler(
        NIOSSLClientHandler(context: tls, serverHostname: collector.serverName))
    }
    try pipeline.addHTTPClientHandlers()
    try pipeline.addHandler(self)
    channel.write(HTTPClientRequestPart.head(collector.head(bodyLength: body.count)), promise: nil)
    channel.write(HTTPClientRequestPart.body(.byteBuffer(ByteBuffer(bytes: body))), promise: nil)
    channel.writeAndFlush(HTTPClientRequestPart.end(nil), promise: nil)
    try channel.syncOptions?.setOption(.autoRead, value: true)
  }

  /// Ends the request without a call of `completion`.
  func cancel() {
    completion = nil
    timer?.cancel()
    timer = nil
    let open = channel
    channel = nil
    open?.close(promise: nil)
  }

  private func end(_ result: ExportResult) {
    let completion = completion
    cancel()
    completion?(result)
  }

  func channelRead(context: ChannelHandlerContext, data: NIOAny) {
    guard completion != nil else { return }
    switch Export.unwrapInboundIn(data) {
    case .head(let head): self.head = head
    case .body(let part):
      guard response.count + part.readableBytes <= Export.maxResponseBytes else {
        return end(.refused("its answer is larger than \(ByteCount(Export.maxResponseBytes))"))
      }
      response += part.readableBytesView
    case .end: if let head { end(ExportResult(head, response)) }
    }
  }

  func errorCaught(context: ChannelHandlerContext, error: any Error) {
    if let head { return end(ExportResult(head, response)) }
    if let error = error as? HTTPParserError, error != .invalidEOFState {
      return end(.refused("its answer is not HTTP/1.1: is this the port of OTLP over gRPC?"))
    }
    end(.retryable("the connection failed: \(Export.describe(error))", after: nil))
  }

  func channelInactive(context: ChannelHandlerContext) {
    end(.retryable("it closed the connection without an answer", after: nil))
  }

  private static func describe(_ error: any Error) -> String {
    guard let error = error as? NIOConnectionError else { return "\(error)".prefix(bytes: 300) }
    return error.connectionErrors.first.map { describe($0.error) } ?? "its name has no address"
  }
}
