import NIOCore
import NIOHTTP1

/// Recognizes a request after which the connection cannot go on, and makes its answer the last one.
///
/// SwiftNIO's decoder reads nothing after an offer of another protocol, such as the `Upgrade: h2c` of
/// Java and curl. A client of HTTP/1.0 knows no chunks, and reads to the end of the connection.
final class LastRequest: ChannelDuplexHandler {
  typealias InboundIn = HTTPServerRequestPart
  typealias InboundOut = HTTPServerRequestPart
  typealias OutboundIn = HTTPServerResponsePart
  typealias OutboundOut = HTTPServerResponsePart

  /// Requests may be pipelined, so the last one is known by its number.
  private var last: (number: Int, version: HTTPVersion)?
  private var requests = 0
  private var answers = 0

  func channelRead(context: ChannelHandlerContext, data: NIOAny) {
    guard case .head(var head) = unwrapInboundIn(data) else { return context.fireChannelRead(data) }
    requests += 1
    let isOld = head.version == .http1_0
    let offersProtocol = head.headers.contains(name: "upgrade") || head.method == .CONNECT
    guard last == nil, isOld || offersProtocol || !head.isKeepAlive else {
      return context.fireChannelRead(data)
    }
    last = (requests, isOld ? .http1_0 : .http1_1)
    // Hummingbird ends the connection for exactly this value, after it has written the whole answer.
    head.headers.replaceOrAdd(name: "connection", value: "close")
    if isOld {
      // RFC 9110, 10.1.1.
      head.headers.remove(name: "expect")
      // Browsers, against which the name is checked, always send it.
      if !head.headers.contains(name: "host") { head.headers.add(name: "host", value: "localhost") }
    }
    context.fireChannelRead(wrapInboundOut(.head(head)))
  }

  func write(context: ChannelHandlerContext, data: NIOAny, promise: EventLoopPromise<Void>?) {
    guard case .head(var head) = unwrapOutboundIn(data), head.status.code >= 200 else {
      return context.write(data, promise: promise)
    }
    answers += 1
    guard let last, last.number == answers else { return context.write(data, promise: promise) }
    // The encoder chooses chunks by the version.
    head.version = last.version
    head.headers.replaceOrAdd(name: "Connection", value: "close")
    context.write(wrapOutboundOut(.head(head)), promise: promise)
  }
}
