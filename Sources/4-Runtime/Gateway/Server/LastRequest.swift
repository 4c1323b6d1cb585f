import NIOCore
import NIOHTTP1

/// Detects a request after which the connection cannot be reused, and closes the connection after
/// its response.
///
/// SwiftNIO's decoder stops reading after a protocol upgrade offer, such as the `Upgrade: h2c` that
/// Java and curl send. An HTTP/1.0 client does not support chunked encoding, and reads until the
/// connection closes.
final class LastRequest: ChannelDuplexHandler {
  typealias InboundIn = HTTPServerRequestPart
  typealias InboundOut = HTTPServerRequestPart
  typealias OutboundIn = HTTPServerResponsePart
  typealias OutboundOut = HTTPServerResponsePart

  /// The last request. It is identified by its number because requests may be pipelined.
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
    // Hummingbird closes the connection only for exactly this value, after writing the whole
    // response.
    head.headers.replaceOrAdd(name: "connection", value: "close")
    if isOld {
      // A server must ignore this header in an HTTP/1.0 request (RFC 9110, 10.1.1).
      head.headers.remove(name: "expect")
      // A default is safe, because the `Host` check protects against browsers, which always send
      // it.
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
    // The encoder uses the version to decide on chunked encoding.
    head.version = last.version
    head.headers.replaceOrAdd(name: "Connection", value: "close")
    context.write(wrapOutboundOut(.head(head)), promise: promise)
  }
}
