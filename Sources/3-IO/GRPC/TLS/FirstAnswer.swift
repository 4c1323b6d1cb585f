internal import NIOCore

/// Sits below a client's TLS handler and detects whether the server supports TLS at all. A
/// plaintext server responds to a handshake with other bytes, or closes the connection. BoringSSL
/// would report the first as a damaged record, and the second like a stopped server.
final class FirstAnswer: ChannelInboundHandler, RemovableChannelHandler {
  typealias InboundIn = ByteBuffer
  typealias InboundOut = ByteBuffer

  /// The kinds of records that may come first: alert and handshake (RFC 8446, section 5.1).
  private static let records: ClosedRange<UInt8> = 0x15...0x16

  private let server: Address
  private var hasFailed = false

  init(from server: Address) { self.server = server }

  func channelRead(context: ChannelHandlerContext, data: NIOAny) {
    if hasFailed { return }
    guard let first = unwrapInboundIn(data).readableBytesView.first else { return }
    guard FirstAnswer.records.contains(first) else {
      return fail(context, "\(server) does not support TLS")
    }
    context.fireChannelRead(data)
    context.pipeline.syncOperations.removeHandler(context: context, promise: nil)
  }

  func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
    if case ChannelEvent.inputClosed = event { failWithoutAnswer(context) }
    context.fireUserInboundEventTriggered(event)
  }

  func errorCaught(context: ChannelHandlerContext, error: any Error) {
    failWithoutAnswer(context)
    context.fireErrorCaught(error)
  }

  func channelInactive(context: ChannelHandlerContext) {
    failWithoutAnswer(context)
    context.fireChannelInactive()
  }

  private func failWithoutAnswer(_ context: ChannelHandlerContext) {
    fail(
      context, "\(server) does not support TLS, or is not accepting connections", isUnanswered: true
    )
  }

  private func fail(
    _ context: ChannelHandlerContext, _ sentence: String, isUnanswered: Bool = false
  ) {
    if hasFailed { return }
    hasFailed = true
    var failure = TLSFailure.notTLS(sentence)
    failure.isUnanswered = isUnanswered
    context.fireErrorCaught(failure)
  }
}
