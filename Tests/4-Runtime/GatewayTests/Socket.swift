import GRPC
import NIOCore
import NIOPosix
import Synchronization
import TestKit

/// A connection to a gateway that sends text as it is and gathers what comes back.
final class Socket: Sendable {
  private final class Gatherer: ChannelInboundHandler, Sendable {
    typealias InboundIn = ByteBuffer
    let text = Mutex("")

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
      let part = String(buffer: unwrapInboundIn(data))
      text.withLock { $0 += part }
    }
  }

  let channel: any Channel
  private let gatherer: Gatherer

  init(_ address: Address, sending text: String, reads: Bool = true) async throws {
    let gatherer = Gatherer()
    self.gatherer = gatherer
    channel = try await ClientBootstrap(group: MultiThreadedEventLoopGroup.singleton)
      .channelOption(.autoRead, value: reads)
      .channelInitializer { $0.pipeline.addHandler(gatherer) }
      .connect(host: address.host, port: address.port).get()
    try await channel.writeAndFlush(ByteBuffer(string: text))
  }

  /// - Parameter line: the request line without the prefix of the API and the version.
  convenience init(
    _ address: Address, _ line: String, headers: [String] = [], body: String = "",
    reads: Bool = true
  ) async throws {
    let head = [line.replacing(" /", with: " /api/v1/") + " HTTP/1.1", "Host: localhost"] + headers
    try await self.init(
      address, sending: head.joined(separator: "\r\n") + "\r\n\r\n" + body, reads: reads)
  }

  deinit { channel.close(promise: nil) }

  var text: String { gatherer.text.withLock { $0 } }

  @discardableResult
  func wait(for part: String) async throws -> String {
    try await eventually(part, else: { print(text) }) { text.contains(part) }
    return text
  }

  func waitForClose() async throws {
    try await eventually("a closed connection") { !channel.isActive }
  }
}
