import GRPC
import NIOCore
import NIOPosix
import Synchronization
import Testing
import Units

/// The client reads a large answer slowly. It has sent GOAWAY after its request, so the server
/// closes the connection once it has answered, but not before the client has everything.
@Test(arguments: TestSecurity.allCases)
func largeResponseArrivesCompletelyAfterGoAway(_ security: TestSecurity) async throws {
  try await LoopbackFixture.run(security: security) { (fixture) async throws -> Void in
    let address = try await fixture.on { $0.address }
    let counter = ByteCounter(whole: fixture.loop.makePromise(of: Int.self))
    let received = counter.whole.futureResult
    let reading = try await ClientBootstrap(group: fixture.loop)
      .channelOption(.autoRead, value: false)
      .channelOption(.maxMessagesPerRead, value: 1)
      .channelOption(.recvAllocator, value: FixedSizeRecvByteBufferAllocator(capacity: 32 << 10))
      .channelOption(.socketOption(.so_rcvbuf), value: 64 << 10)
      .channelInitializer { channel in
        channel.eventLoop.makeCompletedFuture {
          if security == .tls { try RawClient.addTLS(to: channel) }
          try channel.pipeline.syncOperations.addHandler(counter)
        }
      }
      .connect(host: address.host, port: address.port)
      // Written on the loop: while other tests keep all threads busy, the server would not wait for
      // it.
      .flatMap { channel in
        // Reads 3 MB a second. The buffers of the sockets alone hold more than that.
        let pause = TimeAmount.milliseconds(10)
        let reading = channel.eventLoop.scheduleRepeatedTask(initialDelay: pause, delay: pause) {
          _ in
          channel.read()
          // Clients send WINDOW_UPDATE while they read an answer. A closed socket would answer it
          // with a reset.
          let update = frame(8, 0, stream: 0, [0, 0, 0, 1])
          channel.writeAndFlush(ByteBuffer(bytes: update), promise: nil)
        }
        return channel.writeAndFlush(ByteBuffer(bytes: requestAndGoAway)).map { reading }
      }.get()
    #expect(try await received.get() > 12 << 20)
    reading.cancel()
  }
}

private final class ByteCounter: ChannelInboundHandler, Sendable {
  typealias InboundIn = ByteBuffer
  let whole: EventLoopPromise<Int>
  private let count = Atomic(0)

  init(whole: EventLoopPromise<Int>) { self.whole = whole }

  func channelRead(context: ChannelHandlerContext, data: NIOAny) {
    count.add(unwrapInboundIn(data).readableBytes, ordering: .relaxed)
  }

  func channelInactive(context: ChannelHandlerContext) {
    whole.succeed(count.load(ordering: .relaxed))
  }
}

/// Preface, SETTINGS and WINDOW_UPDATE with the largest windows, one call of `Large`, GOAWAY.
private let requestAndGoAway: Bytes = {
  // RFC 7541, section 6.2.2: literals without indexing, with new names.
  let fields = [
    (":method", "POST"), (":scheme", "http"), (":path", "/t.T/Large"), (":authority", "x"),
    ("te", "trailers"), ("content-type", "application/grpc"),
  ]
  let block = fields.reduce(into: Bytes()) { block, field in
    block += [0, UInt8(field.0.utf8.count)] + field.0.utf8
    block += [UInt8(field.1.utf8.count)] + field.1.utf8
  }
  return Bytes("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".utf8)
    + frame(4, 0, stream: 0, [0, 4, 0x7F, 0xFF, 0xFF, 0xFF])
    + frame(8, 0, stream: 0, [0x3F, 0xFF, 0, 0])
    + frame(1, 4, stream: 1, block)
    + frame(0, 1, stream: 1, Malformed.message([12]))
    + frame(7, 0, stream: 0, [0, 0, 0, 0, 0, 0, 0, 0])
}()

private func frame(_ kind: UInt8, _ flags: UInt8, stream: UInt32, _ payload: Bytes) -> Bytes {
  var frame: Bytes = []
  frame.append(bigEndian: UInt32(payload.count) << 8 | UInt32(kind))
  frame.append(flags)
  frame.append(bigEndian: stream)
  return frame + payload
}
