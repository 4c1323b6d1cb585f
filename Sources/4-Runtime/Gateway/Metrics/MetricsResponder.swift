import HTTPTypes
import HummingbirdCore
import NIOCore
import Telemetry
import Units

/// Answers the requests of `MetricsServer`.
struct MetricsResponder: Sendable {
  static let plainText = "text/plain; charset=utf-8"

  private let sourceTime: TimeSpan
  private let tokens: [ContentHash]
  private let isOpen: @Sendable (String) -> Bool
  private let tokenTests: SharedReading<MetricsSource.TokenTest, MetricsSource.TokenTest>
  private let probes: SharedReading<String?, String?>
  private let pages: SharedReading<MetricsSource.Printer, ByteBuffer>

  init(
    _ source: MetricsSource, _ limits: MetricsServer.Limits, tokens: [ContentHash],
    isOpen: @escaping @Sendable (String) -> Bool, on loop: any EventLoop
  ) {
    (sourceTime, self.tokens, self.isOpen) = (limits.sourceTime, tokens, isOpen)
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

  func respond(to request: Request, _ writer: consuming ResponseWriter, on channel: any Channel)
    async throws
  {
    var response =
      (try? await route(request, channel))
      ?? text(.serviceUnavailable, "the event loop did not respond within \(sourceTime)")
    response.headers[.connection] = "close"
    let head = response.head
    try await writer.write(response: head, body: request.method == .head ? .init() : response.body)
  }

  private func route(_ request: Request, _ channel: any Channel) async throws -> Response {
    guard request.method == .get || request.method == .head else {
      return text(
        .methodNotAllowed, "only GET and HEAD requests are supported", [.allow: "GET, HEAD"])
    }
    let end = channel.eventLoop.now + .microseconds(sourceTime.microseconds)
    switch request.head.path?.prefix(while: { $0 != "?" }) {
    case "/metrics":
      guard try await isAuthorized(request, channel, until: end) else {
        let advice = """
          metrics need 'Authorization: Bearer TOKEN': send a token from the node's --metrics-token-file, \
          or the token of a viewer of the whole cluster
          """
        return text(.unauthorized, advice, [.wwwAuthenticate: "Bearer"])
      }
      let page = try await pages.value(for: channel, until: end)
      return Response(
        status: .ok, headers: [.contentType: MetricsText.contentType], body: .init(byteBuffer: page)
      )
    case "/livez":
      _ = try await probes.value(for: channel, until: end)
      return text(.ok, "ok")
    case "/readyz":
      let why = try await probes.value(for: channel, until: end)
      return text(why == nil ? .ok : .serviceUnavailable, why ?? "ok")
    default: return text(.notFound, "not found: use /metrics, /livez or /readyz")
    }
  }

  private func isAuthorized(_ request: Request, _ channel: any Channel, until end: NIODeadline)
    async throws -> Bool
  {
    if tokens.isEmpty, isOpen(channel.remoteAddress?.ipAddress ?? "") { return true }
    let words = request.headers[values: .authorization].first?.split(separator: " ") ?? []
    guard words.count == 2, words[0].lowercased() == "bearer" else { return false }
    // Hashes are compared, so that the timing reveals nothing about a token.
    let hash = ContentHash(of: Bytes(words[1].utf8))
    if tokens.contains(hash) { return true }
    return try await tokenTests.value(for: channel, until: end)(hash)
  }

  private func text(_ status: HTTPResponse.Status, _ line: String, _ headers: HTTPFields = [:])
    -> Response
  {
    Response(
      status: status, headers: headers + [.contentType: MetricsResponder.plainText],
      body: .init(byteBuffer: ByteBuffer(string: line + "\n")))
  }
}
