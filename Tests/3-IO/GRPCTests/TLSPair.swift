import Certificates
import NIOCore
import NIOEmbedded
import NIOSSL
import NIOTLS
import Testing
import Units

@testable import GRPC

/// Both ends of a TLS connection in memory. The test passes the bytes between them.
final class TLSPair {
  /// Takes the place of HTTP/2 above `TLSGate`, and notes what arrives there.
  final class End: ChannelInboundHandler, SecuredConnection {
    typealias InboundIn = ByteBuffer
    let channel = EmbeddedChannel()
    private(set) var isSecured = false
    private(set) var certificate: ParsedCertificate?
    private(set) var failure: TLSFailure?
    private(set) var received: Bytes = []
    private(set) var errors: [any Error] = []
    private(set) var isInputClosed = false

    func secured(by certificate: ParsedCertificate?) {
      isSecured = true
      self.certificate = certificate
    }
    func notSecured(_ failure: TLSFailure) { self.failure = failure }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
      received += Bytes(unwrapInboundIn(data).readableBytesView)
    }
    func errorCaught(context: ChannelHandlerContext, error: any Error) { errors.append(error) }
    func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
      if case ChannelEvent.inputClosed = event { isInputClosed = true }
    }

    func write(_ bytes: Bytes) {
      channel.writeAndFlush(ByteBuffer(bytes: bytes), promise: nil)
    }
  }

  let client = End()
  let server = End()

  init(
    client identity: TestIdentity, server serverIdentity: TestIdentity,
    expects expected: ExpectedPeer
  ) throws {
    let address = Address(host: "127.0.0.1", port: 7_600)
    let ours = try identity.credentials.contexts
    let theirs = try serverIdentity.credentials.contexts
    let serverPeer = TLSPeer(
      server: TLSPeer.Server(address: address, expected: expected),
      authorities: ours.set.authorities)
    let clientPeer = TLSPeer(server: nil, authorities: theirs.set.authorities)
    let context = try #require(theirs.server)
    let clientGate = TLSGate(serverPeer, for: client)
    let serverGate = TLSGate(clientPeer, for: server)
    try client.channel.pipeline.syncOperations.addHandlers([
      clientGate.verification.clientHandler(ours.client, serverName: address.serverName),
      clientGate, client,
    ])
    try server.channel.pipeline.syncOperations.addHandlers([
      serverGate.verification.serverHandler(context), serverGate, server,
    ])
    for end in [client, server] { end.channel.allowRemoteHalfClosure = true }
    let anywhere = try SocketAddress(ipAddress: "127.0.0.1", port: 7_600)
    server.channel.connect(to: anywhere, promise: nil)
    client.channel.connect(to: anywhere, promise: nil)
  }

  /// Passes on what both have written, in pieces of `size` bytes, until neither writes any more.
  func exchange(size: Int = .max) throws {
    var isMoving = true
    while isMoving {
      isMoving = false
      for (sender, receiver) in [(client, server), (server, client)] {
        while var bytes = try sender.channel.readOutbound(as: ByteBuffer.self) {
          isMoving = true
          while let part = bytes.readSlice(length: min(size, bytes.readableBytes)),
            part.readableBytes > 0, receiver.channel.isActive
          {
            try receiver.channel.writeInbound(part)
          }
        }
      }
    }
  }

  /// Embedded channels have to be closed before they are released.
  func close() {
    for end in [client, server] { end.channel.close(promise: nil) }
    _ = try? exchange()
    for end in [client, server] {
      // NIOSSL waits for a while until the peer closes the connection too.
      end.channel.embeddedEventLoop.advanceTime(by: .seconds(1))
      _ = try? end.channel.finish(acceptAlreadyClosed: true)
    }
  }
}
