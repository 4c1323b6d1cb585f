internal import NIOCore

/// Forwards the events of the channel's pipeline to the connection, and decides nothing itself.
final class WireHandler: ChannelDuplexHandler {
  typealias InboundIn = ByteBuffer
  typealias OutboundIn = ByteBuffer
  typealias OutboundOut = ByteBuffer

  private let connection: Connection
  /// Whether a read was postponed because the peer is not accepting our output.
  private var isReadPostponed = false

  init(_ connection: Connection) { self.connection = connection }

  func handlerAdded(context: ChannelHandlerContext) {
    connection.context = context
    if context.channel.isActive { begin() }
  }

  func handlerRemoved(context: ChannelHandlerContext) { connection.lost(.endOfFile) }

  func channelActive(context: ChannelHandlerContext) {
    begin()
    context.fireChannelActive()
  }

  /// A client writes first. A server sends its SETTINGS only after it has received the first bytes,
  /// so that an HTTP/1 client gets a response that it can read. No HTTP/2 client waits for these
  /// SETTINGS.
  private func begin() {
    if !connection.isServer { connection.wantsFlush() }
  }

  func channelRead(context: ChannelHandlerContext, data: NIOAny) {
    connection.received(unwrapInboundIn(data))
  }

  func channelReadComplete(context: ChannelHandlerContext) { connection.burstEnded() }

  /// A server does not read from a client that does not read its output. This limits how much
  /// output the client can cause. Clients always read, or both ends could wait for each other for
  /// ever.
  func read(context: ChannelHandlerContext) {
    if !connection.isServer || context.channel.isWritable {
      context.read()
    } else {
      isReadPostponed = true
    }
  }

  func channelWritabilityChanged(context: ChannelHandlerContext) {
    if context.channel.isWritable {
      connection.wantsFlush()
      if isReadPostponed {
        isReadPostponed = false
        context.read()
      }
    }
  }

  func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
    if case ChannelEvent.inputClosed = event { connection.inputClosed() }
    context.fireUserInboundEventTriggered(event)
  }

  func errorCaught(context: ChannelHandlerContext, error: any Error) {
    connection.lost(error is AlteredBytes ? .altered : .failed("\(error)"))
    context.close(promise: nil)
  }

  func channelInactive(context: ChannelHandlerContext) {
    connection.lost(.endOfFile)
    context.fireChannelInactive()
  }
}
