import NIOCore
import NIOHTTP1
import Units

/// Lets a connection of `MetricsServer` make one request, so that a client can queue neither requests
/// nor responses. It also limits the number and the lifetime of these connections.
final class OnlyRequest: ChannelInboundHandler {
  typealias InboundIn = HTTPServerRequestPart
  typealias InboundOut = HTTPServerRequestPart
  typealias OutboundOut = HTTPServerResponsePart

  let channel: any Channel
  private let limits: MetricsServer.Limits
  /// The server's open connections, oldest first.
  private let open: NIOLoopBoundBox<[OnlyRequest]?>
  private var isSilent = true

  init(
    _ channel: any Channel, _ limits: MetricsServer.Limits,
    among open: NIOLoopBoundBox<[OnlyRequest]?>
  ) {
    (self.channel, self.limits, self.open) = (channel, limits, open)
  }

  func channelActive(context: ChannelHandlerContext) {
    guard let others = open.value else { return context.close(promise: nil) }
    if others.count >= limits.connections {
      // Clients that connect but send nothing must not lock out a probe.
      open.value?.remove(at: others.firstIndex(where: \.isSilent) ?? 0).channel.close(promise: nil)
    }
    open.value?.append(self)
    let end = context.eventLoop.scheduleTask(in: .microseconds(limits.connectionTime.microseconds))
    {
      [channel] in channel.close(promise: nil)
    }
    channel.closeFuture.assumeIsolated().whenComplete { [self] _ in
      end.cancel()
      open.value?.removeAll { $0 === self }
    }
    context.fireChannelActive()
  }

  func channelRead(context: ChannelHandlerContext, data: NIOAny) {
    guard isSilent, case .head(var head) = unwrapInboundIn(data) else { return }
    isSilent = false
    _ = channel.setOption(.autoRead, value: false)
    head.headers.replaceOrAdd(name: "connection", value: "close")
    context.fireChannelRead(wrapInboundOut(.head(head)))
  }

  func errorCaught(context: ChannelHandlerContext, error: any Error) {
    guard error is HTTPParserError else { return context.close(promise: nil) }
    guard isSilent else { return }
    isSilent = false
    let text = """
      this port only accepts unencrypted HTTP/1.1 with at most \(limits.headerBytes) bytes of headers

      """
    let headers: HTTPHeaders = [
      "Content-Type": MetricsResponder.plainText, "Content-Length": "\(text.utf8.count)",
      "Connection": "close",
    ]
    let head = HTTPResponseHead(version: .http1_1, status: .badRequest, headers: headers)
    context.write(wrapOutboundOut(.head(head)), promise: nil)
    context.write(wrapOutboundOut(.body(.byteBuffer(ByteBuffer(string: text)))), promise: nil)
    context.writeAndFlush(wrapOutboundOut(.end(nil))).whenComplete { [channel] _ in
      channel.close(promise: nil)
    }
  }
}
