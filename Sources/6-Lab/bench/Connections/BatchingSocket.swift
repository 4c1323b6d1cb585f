import GRPC
import NIOCore
import NIOPosix
import Units

/// A TCP connection that combines all output of an event loop turn into one write. Confined to that
/// event loop.
final class BatchingSocket: ChannelInboundHandler {
  typealias InboundIn = ByteBuffer

  /// Called with all unread bytes. Returns the number of bytes that it consumed.
  var onInput: ((Bytes) throws -> Int)?
  /// Called at most once when the connection fails, and never after `close`.
  var onFailure: ((String) -> Void)?

  private let turn: Turn
  private let address: Address
  private var channel: (any Channel)?
  private var input = Bytes()
  private var output = Bytes()
  private var isClosed = false

  init(turn: Turn, address: Address) {
    self.turn = turn
    self.address = address
  }

  func connect() {
    let handler = NIOLoopBound(self, eventLoop: turn.eventLoop)
    ClientBootstrap(group: turn.eventLoop)
      .channelInitializer { channel in
        channel.eventLoop.makeCompletedFuture {
          try channel.pipeline.syncOperations.addHandler(handler.value)
        }
      }
      .connect(host: address.host, port: address.port)
      .whenFailure { handler.value.fail("\($0)") }
  }

  func write(_ append: (inout Bytes) -> Void) {
    if output.isEmpty { turn.atEnd { [self] in flush() } }
    append(&output)
  }

  func close() {
    (onInput, onFailure, isClosed) = (nil, nil, true)
    channel.take()?.close(promise: nil)
  }

  func channelActive(context: ChannelHandlerContext) {
    channel = context.channel
    if isClosed { close() } else { flush() }
  }

  func channelRead(context: ChannelHandlerContext, data: NIOAny) {
    input += Bytes(buffer: unwrapInboundIn(data))
    do {
      let used = try onInput?(input) ?? input.count
      input.removeFirst(used)
    } catch {
      fail("\(error)")
    }
  }

  func channelInactive(context: ChannelHandlerContext) { fail("the connection was closed") }
  func errorCaught(context: ChannelHandlerContext, error: any Error) { fail("\(error)") }

  private func flush() {
    guard let channel, !output.isEmpty else { return }
    channel.writeAndFlush(ByteBuffer(bytes: output), promise: nil)
    output.removeAll(keepingCapacity: true)
  }

  private func fail(_ reason: String) {
    let report = onFailure
    close()
    report?("\(address): \(reason)")
  }
}
