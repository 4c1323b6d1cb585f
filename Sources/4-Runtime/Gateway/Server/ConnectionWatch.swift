import NIOCore

/// Closes a connection whose client has disconnected or stopped reading. Closing cancels the
/// request, so a stream or a long poll does not outlive its client.
final class ConnectionWatch: ChannelInboundHandler {
  typealias InboundIn = NIOAny

  /// How long a connection stays open after a half-close, because the client may still be waiting
  /// for a short response.
  private static let afterHalfClose = TimeAmount.seconds(2)

  private let stallTime: TimeAmount
  private var stall: Scheduled<Void>?
  private var halfClose: Scheduled<Void>?

  init(stallTime: TimeAmount) { self.stallTime = stallTime }

  func channelWritabilityChanged(context: ChannelHandlerContext) {
    stall?.cancel()
    stall = context.channel.isWritable ? nil : close(context, in: stallTime)
    context.fireChannelWritabilityChanged()
  }

  func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
    if case ChannelEvent.inputClosed? = event as? ChannelEvent, halfClose == nil {
      halfClose = close(context, in: ConnectionWatch.afterHalfClose)
    }
    context.fireUserInboundEventTriggered(event)
  }

  func handlerRemoved(context: ChannelHandlerContext) {
    stall?.cancel()
    halfClose?.cancel()
  }

  private func close(_ context: ChannelHandlerContext, in wait: TimeAmount) -> Scheduled<Void> {
    let channel = context.channel
    return context.eventLoop.scheduleTask(in: wait) { channel.close(promise: nil) }
  }
}
