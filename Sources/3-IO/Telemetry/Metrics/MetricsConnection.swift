import NIOCore
import NIOHTTP1
import Units

/// A connection of `MetricsServer`. It serves one request and closes, so that a client can queue
/// neither requests nor responses.
final class MetricsConnection: ChannelInboundHandler {
  typealias InboundIn = HTTPServerRequestPart

  /// The state that all connections share.
  final class Shared {
    let limits: MetricsServer.Limits
    fileprivate let tokens: [ContentHash]
    fileprivate let isOpen: (String) -> Bool
    fileprivate let tokenTests: SharedReading<MetricsServer.TokenTest, MetricsServer.TokenTest>
    fileprivate let probes: SharedReading<String?, String?>
    fileprivate let pages: SharedReading<MetricsServer.Printer, ByteBuffer>
    /// The open connections, oldest first.
    fileprivate var open: [MetricsConnection] = []

    init(
      _ source: MetricsServer.Source, _ limits: MetricsServer.Limits, tokens: [ContentHash],
      isOpen: @escaping (String) -> Bool, on loop: any EventLoop
    ) {
      (self.tokens, self.isOpen) = (tokens, isOpen)
      self.limits = limits
      let pause = TimeAmount.microseconds(limits.pause.microseconds)
      probes = SharedReading(on: loop, pause: pause, ask: source.probe) { $0 }
      tokenTests = SharedReading(on: loop, pause: pause, ask: source.tokens) { $0 }
      pages = SharedReading(on: loop, pause: pause, ask: source.read) { print in
        var text = MetricsText()
        print(&text)
        return ByteBuffer(bytes: text.bytes)
      }
    }

    func close() {
      probes.close()
      tokenTests.close()
      pages.close()
    }
  }

  private enum Phase { case reading, waiting, writing }

  private let channel: any Channel
  private let shared: Shared
  private var phase = Phase.reading
  private var isHead = false
  private var timers: [Scheduled<Void>] = []

  init(_ channel: any Channel, _ shared: Shared) {
    self.channel = channel
    self.shared = shared
  }

  func channelActive(context: ChannelHandlerContext) {
    if shared.open.count >= shared.limits.connections {
      // Clients that connect but send nothing must not lock out a probe.
      let index = shared.open.firstIndex { $0.phase == .reading } ?? 0
      shared.open.remove(at: index).close()
    }
    shared.open.append(self)
    after(shared.limits.connectionTime) { [self] in close() }
  }

  func channelInactive(context: ChannelHandlerContext) {
    shared.open.removeAll { $0 === self }
    shared.probes.cancel(ObjectIdentifier(self))
    shared.tokenTests.cancel(ObjectIdentifier(self))
    shared.pages.cancel(ObjectIdentifier(self))
    for timer in timers { timer.cancel() }
    timers = []
  }

  func channelRead(context: ChannelHandlerContext, data: NIOAny) {
    guard phase == .reading, case .head(let head) = unwrapInboundIn(data) else { return }
    phase = .waiting
    isHead = head.method == .HEAD
    _ = channel.setOption(.autoRead, value: false)
    guard head.method == .GET || isHead else {
      return answer(.methodNotAllowed, "only GET and HEAD requests are supported")
    }
    route(head.uri.prefix { $0 != "?" }, head.headers)
  }

  func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
    if phase == .reading, case ChannelEvent.inputClosed = event { close() }
  }

  func errorCaught(context: ChannelHandlerContext, error: any Error) {
    guard error is HTTPParserError else { return close() }
    guard phase == .reading else { return }
    _ = channel.setOption(.autoRead, value: false)
    answer(
      .badRequest,
      """
      this port only accepts unencrypted HTTP/1.1 with at most \(shared.limits.headerBytes) \
      bytes of headers
      """)
  }

  private func authorize(_ headers: HTTPHeaders) {
    if shared.tokens.isEmpty, shared.isOpen(channel.remoteAddress?.ipAddress ?? "") {
      return serveMetrics(isAuthorized: true)
    }
    let words = headers.first(name: "Authorization")?.split(separator: " ") ?? []
    guard words.count == 2, words[0].lowercased() == "bearer" else {
      return serveMetrics(isAuthorized: false)
    }
    // Hashes are compared, so that the timing reveals nothing about a token.
    let hash = ContentHash(of: Bytes(words[1].utf8))
    if shared.tokens.contains(hash) { return serveMetrics(isAuthorized: true) }
    shared.tokenTests.wait(ObjectIdentifier(self)) { [self] isValid in
      serveMetrics(isAuthorized: isValid(hash))
    }
  }

  private func serveMetrics(isAuthorized: Bool) {
    guard phase == .waiting else { return }
    guard isAuthorized else {
      return answer(
        .unauthorized,
        """
        metrics need 'Authorization: Bearer TOKEN': send a token from the node's --metrics-token-file, \
        or the token of a viewer of the whole cluster
        """)
    }
    shared.pages.wait(ObjectIdentifier(self)) { [self] page in
      answer(.ok, page, MetricsText.contentType)
    }
  }

  private func route(_ path: Substring, _ headers: HTTPHeaders) {
    let id = ObjectIdentifier(self)
    switch path {
    case "/metrics": authorize(headers)
    case "/livez": shared.probes.wait(id) { [self] _ in answer(.ok, "ok") }
    case "/readyz":
      shared.probes.wait(id) { [self] why in
        answer(why == nil ? .ok : .serviceUnavailable, why ?? "ok")
      }
    default: return answer(.notFound, "not found: use /metrics, /livez or /readyz")
    }
    let limit = shared.limits.sourceTime
    after(limit) { [self] in
      answer(.serviceUnavailable, "the event loop did not respond within \(limit)")
    }
  }

  private func answer(_ status: HTTPResponseStatus, _ line: String) {
    answer(status, ByteBuffer(string: line + "\n"), "text/plain; charset=utf-8")
  }

  private func answer(_ status: HTTPResponseStatus, _ body: ByteBuffer, _ type: String) {
    guard phase != .writing else { return }
    phase = .writing
    var headers: HTTPHeaders = [
      "Content-Type": type, "Content-Length": "\(body.readableBytes)", "Connection": "close",
    ]
    if status == .methodNotAllowed { headers.add(name: "Allow", value: "GET, HEAD") }
    if status == .unauthorized { headers.add(name: "WWW-Authenticate", value: "Bearer") }
    let head = HTTPResponseHead(version: .http1_1, status: status, headers: headers)
    channel.write(HTTPServerResponsePart.head(head), promise: nil)
    if !isHead { channel.write(HTTPServerResponsePart.body(.byteBuffer(body)), promise: nil) }
    channel.writeAndFlush(HTTPServerResponsePart.end(nil)).whenComplete { [channel] _ in
      channel.close(promise: nil)
    }
  }

  private func after(_ delay: TimeSpan, _ body: @escaping () -> Void) {
    let loop = channel.eventLoop.assumeIsolated()
    timers.append(loop.scheduleTask(in: .microseconds(delay.microseconds), body))
  }

  private func close() { channel.close(promise: nil) }
}
