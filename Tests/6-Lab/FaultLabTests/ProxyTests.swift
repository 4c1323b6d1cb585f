import GRPC
import NIOCore
import NIOPosix
import Synchronization
import TestKit
import Testing
import Units

@testable import FaultLab

/// What a proxy between a client and an echo server does to each direction of a link.
@Suite(.tags(.waits)) struct ProxyTests {
  /// Sends back what it receives.
  private final class Echo: ChannelInboundHandler {
    typealias InboundIn = ByteBuffer

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
      context.writeAndFlush(data, promise: nil)
    }
  }

  /// Passes on what the client receives.
  private final class Receiver: ChannelInboundHandler, Sendable {
    typealias InboundIn = ByteBuffer
    let bytes: AsyncStream<Bytes>.Continuation
    init(_ bytes: AsyncStream<Bytes>.Continuation) { self.bytes = bytes }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
      bytes.yield(Bytes(unwrapInboundIn(data).readableBytesView))
    }

    func channelInactive(context: ChannelHandlerContext) { bytes.finish() }
    func errorCaught(context: ChannelHandlerContext, error: any Error) {
      context.close(promise: nil)
    }
  }

  /// An echo server behind a proxy.
  private struct EchoServer {
    var proxies: LabProxies
    var address: Address
    var loop: any EventLoop

    func dial() async throws -> (any Channel, AsyncStream<Bytes>) {
      let (stream, continuation) = AsyncStream.makeStream(of: Bytes.self)
      let receiver = Receiver(continuation)
      let channel = try await ClientBootstrap(group: loop)
        .channelInitializer { $0.pipeline.addHandler(receiver) }
        .connect(host: address.host, port: address.port).get()
      return (channel, stream)
    }
  }

  private func send(_ bytes: Bytes, _ channel: any Channel) async throws {
    try await channel.writeAndFlush(ByteBuffer(bytes: bytes))
  }

  /// Starts an echo server as node 1. All clients are node 0.
  private func withEchoServer(_ body: (EchoServer) async throws -> Void) async throws {
    let loop = MultiThreadedEventLoopGroup.singleton.next()
    let echo = try await ServerBootstrap(group: loop)
      .childChannelInitializer { channel in
        channel.eventLoop.makeCompletedFuture {
          try channel.pipeline.syncOperations.addHandler(Echo())
        }
      }
      .bind(host: "127.0.0.1", port: 0).get()
    let target = Address(host: "127.0.0.1", port: echo.localAddress?.port ?? 0)
    let proxies = LabProxies(on: loop, seed: 1) { _ in 0 }
    let address = try await proxies.listen(
      at: Address(host: "127.0.0.1", port: 0), for: 1, target: target)
    try await body(EchoServer(proxies: proxies, address: address, loop: loop))
    await proxies.close()
    try await echo.close()
  }

  private static let toServer = [LabNetwork.Link(from: 0, to: 1)]
  private static let toClient = [LabNetwork.Link(from: 1, to: 0)]

  @Test func delaysOnlyTheChosenDirection() async throws {
    try await withEchoServer { server in
      let (channel, stream) = try await server.dial()
      var answers = stream.makeAsyncIterator()
      try await send([1, 2, 3], channel)
      #expect(await answers.next() == [1, 2, 3])
      try await server.proxies.set(.delay(.milliseconds(60)), on: Self.toClient)
      let began = System.now
      try await send([4], channel)
      #expect(await answers.next() == [4])
      #expect(System.now - began >= .milliseconds(60))
      #expect(try await server.proxies.appliedCount(.delay, Self.toClient) == 1)
      #expect(try await server.proxies.appliedCount(.delay, Self.toServer) == 0)
      try await channel.close()
    }
  }

  @Test func holdsBytesOfAStalledLinkUntilItIsHealed() async throws {
    try await withEchoServer { server in
      let (channel, stream) = try await server.dial()
      var answers = stream.makeAsyncIterator()
      try await send([1], channel)
      #expect(await answers.next() == [1])
      try await server.proxies.set(.stall, on: Self.toServer)
      #expect(try await server.proxies.appliedCount(.stall, Self.toServer) == 0)
      try await send([2], channel)
      let began = System.now
      let healing = Task {
        try await eventually("held bytes") {
          try await server.proxies.appliedCount(.stall, Self.toServer) == 1
        }
        try await server.loop.scheduleTask(in: .milliseconds(50)) {}.futureResult.get()
        try await server.proxies.heal()
      }
      #expect(await answers.next() == [2])
      #expect(System.now - began >= .milliseconds(50))
      #expect(try await server.proxies.appliedCount(.stall, Self.toServer) == 1)
      try await healing.value
      try await channel.close()
    }
  }

  @Test func forwardsThrottledBytesAtOnceWhenHealed() async throws {
    try await withEchoServer { server in
      let (channel, stream) = try await server.dial()
      var answers = stream.makeAsyncIterator()
      try await server.proxies.set(.throttle(bytesPerSecond: 1), on: Self.toServer)
      // These bytes are due after five minutes.
      try await send(Bytes(repeating: 1, count: 300), channel)
      try await eventually("throttled bytes") {
        try await server.proxies.appliedCount(.throttle, Self.toServer) == 1
      }
      let began = System.now
      try await server.proxies.heal()
      #expect(await answers.next()?.count == 300)
      try await send([2], channel)
      #expect(await answers.next() == [2])
      #expect(System.now - began < .minutes(2))
      try await channel.close()
    }
  }

  @Test func resetsOpenConnectionsAndSwallowsNewOnes() async throws {
    try await withEchoServer { server in
      let (channel, stream) = try await server.dial()
      var answers = stream.makeAsyncIterator()
      try await send([1], channel)
      #expect(await answers.next() == [1])
      try await server.proxies.set(.reset, on: Self.toServer)
      #expect(await answers.next() == nil)
      try await server.proxies.set(.swallow, on: Self.toServer)
      let (silent, nothing) = try await server.dial()
      try await send([2], silent)
      // The kernel accepts the connection before the proxy does. If the link were healed too early,
      // the proxy would serve this connection and never end it.
      while try await server.proxies.appliedCount(.swallow, Self.toServer + Self.toClient) == 0 {
        try await server.loop.scheduleTask(in: .milliseconds(1)) {}.futureResult.get()
      }
      try await server.proxies.heal()
      // The connection ends without an echo.
      for await bytes in nothing { Issue.record("\(bytes)") }
      for kind in [ProxyFault.Kind.reset, .swallow] {
        #expect(
          try await server.proxies.appliedCount(kind, Self.toServer + Self.toClient) == 1, "\(kind)"
        )
      }
    }
  }

  @Test func corruptsBytesWithoutChangingTheirNumber() async throws {
    try await withEchoServer { server in
      let (channel, stream) = try await server.dial()
      try await server.proxies.set(.corrupt(oneIn: 100), on: Self.toServer)
      let sent = Bytes(repeating: 0, count: 10_000)
      try await send(sent, channel)
      var received: Bytes = []
      for await bytes in stream {
        received += bytes
        if received.count >= sent.count { break }
      }
      #expect(received.count == sent.count)
      let wrong = received.count { $0 != 0 }
      #expect((30...300).contains(wrong), "\(wrong)")
      #expect(try await server.proxies.appliedCount(.corrupt, Self.toServer) == wrong)
      try await channel.close()
    }
  }
}
