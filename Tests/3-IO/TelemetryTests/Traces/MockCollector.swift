import Logging
import NIOCore
import NIOHTTP1
import NIOPosix
import Synchronization

@testable import TraceExport

/// A server on loopback that treats its requests as a script says, and later ones with 200.
final class MockCollector: Sendable {
  enum Answer: Sendable {
    /// These bytes, and then the end of the connection.
    case raw(String)
    case silence
    /// Status 200, after which the connection stays open.
    case keepAlive

    static func status(_ code: Int, _ body: String = "") -> Answer {
      .raw("HTTP/1.1 \(code) X\r\nContent-Length: \(body.utf8.count)\r\n\r\n\(body)")
    }
  }

  private struct State {
    var script: [Answer]
    var bodies: [[UInt8]] = []
    var heads: [HTTPRequestHead] = []
    var connections = 0
    var listener: (any Channel)?
  }

  private let state: Mutex<State>

  init(_ script: [Answer]) { state = Mutex(State(script: script)) }

  var bodies: [[UInt8]] { state.withLock { $0.bodies } }
  var heads: [HTTPRequestHead] { state.withLock { $0.heads } }
  var connections: Int { state.withLock { $0.connections } }

  func listen(path: String = "") async throws -> Collector {
    let listener = try await ServerBootstrap(group: MultiThreadedEventLoopGroup.singleton)
      .childChannelInitializer { [self] channel in
        state.withLock { $0.connections += 1 }
        return channel.eventLoop.makeCompletedFuture {
          try channel.pipeline.syncOperations.addHandlers(
            ByteToMessageHandler(HTTPRequestDecoder()), Handler(self))
        }
      }.bind(host: "127.0.0.1", port: 0).get()
    state.withLock { $0.listener = listener }
    return try Collector(url: "http://127.0.0.1:\(listener.localAddress?.port ?? 0)\(path)")
  }

  func close() async throws { try await state.withLock { $0.listener }?.close() }

  private func answer(_ body: [UInt8]) -> Answer {
    state.withLock { state in
      state.bodies.append(body)
      return state.script.isEmpty ? .status(200) : state.script.removeFirst()
    }
  }

  private final class Handler: ChannelInboundHandler {
    typealias InboundIn = HTTPServerRequestPart
    private let collector: MockCollector
    private var body: [UInt8] = []

    init(_ collector: MockCollector) { self.collector = collector }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
      switch Handler.unwrapInboundIn(data) {
      case .head(let head):
        body = []
        collector.state.withLock { $0.heads.append(head) }
      case .body(let part): body += part.readableBytesView
      case .end:
        let channel = context.channel
        switch collector.answer(body) {
        case .silence: break
        case .keepAlive:
          channel.writeAndFlush(ByteBuffer(string: "HTTP/1.1 204 X\r\n\r\n"), promise: nil)
        case .raw(let text):
          channel.writeAndFlush(ByteBuffer(string: text)).whenComplete { _ in
            channel.close(promise: nil)
          }
        }
      }
    }
  }
}

/// Keeps what an exporter logs: the reason of a line if it has one, else its message.
final class ExporterLog: Sendable {
  private let kept = Mutex<[String]>([])

  var lines: [String] { kept.withLock { $0 } }
  var logger: Logger { Logger(label: "test") { _ in Handler(owner: self) } }

  private struct Handler: LogHandler {
    let owner: ExporterLog
    var logLevel = Logger.Level.info
    var metadata: Logger.Metadata = [:]

    subscript(metadataKey key: String) -> Logger.Metadata.Value? {
      get { metadata[key] }
      set { metadata[key] = newValue }
    }

    func log(event: LogEvent) {
      let line = event.metadata?["why"]?.description ?? event.message.description
      owner.kept.withLock { $0.append(line) }
    }
  }
}
