import Definitions
import GRPC
import Leader
import Messages
import NIOCore
import NIOEmbedded
import Queries
import StateMachine
import Units

extension FuzzTarget {
  /// An input is all that a client sends to a gRPC server in memory.
  static func frames() -> FuzzTarget {
    let loop = EmbeddedEventLoop()
    var received = 0
    var router = Router()
    router.unary("/t.S/One") { request, call in
      received += 1
      call.respond(request + call.metadata.binaryValues("a-bin").joined())
    }
    router.stream("/t.S/Many") { call in
      call.onMessage {
        received += 1
        call.send($0)
      }
      call.onHalfClose { call.finish() }
      call.onCancel { _ in call.fail(Status(.cancelled)) }
    }
    let server = Server(turn: Turn(eventLoop: loop), router: router)
    return FuzzTarget(seeds: ClientBytes.valid, repair: ClientBytes.repair) { input in
      received = 0
      let channel = EmbeddedChannel(loop: loop)
      try server.accept(channel)
      try channel.connect(to: SocketAddress(ipAddress: "127.0.0.1", port: 1)).wait()
      for piece in input.pieces where channel.isActive {
        _ = try? channel.writeInbound(ByteBuffer(bytes: piece))
        loop.run()
      }
      var sent = 0
      while let part = try channel.readOutbound(as: ByteBuffer.self) { sent += part.readableBytes }
      channel.close(promise: nil)
      loop.advanceTime(by: .seconds(1))
      let counters = server.counters
      require(
        counters.connectionsOpen == 0 && counters.callsRunning == 0,
        "a connection leaves nothing behind")
      return received > 0 ? .accepted("\(received) \(sent)") : .refused("no message")
    }
  }

  /// An input is two bytes that select a type of `proto/`, and a message.
  static func messages() -> FuzzTarget {
    let types = Registry.messages
    let samples: [any WireMessage] = [
      EnqueueRequest(job: "j", payload: Bytes("{}".utf8), labels: [Label("a", "b")]),
      WorkRequest(
        sequence: 300, message: .hello(Hello(name: "w", queues: ["q"], ttl: .seconds(3)))),
      LogLines(lines: [LogLine(offset: .max, time: Instant(seconds: 1 << 31), stream: .stderr)]),
    ]
    let seeds = samples.map { sample in
      var input: Bytes = []
      input.append(littleEndian: UInt16(types.firstIndex { $0 == type(of: sample) } ?? 0))
      return input + sample.encoded()
    }
    return FuzzTarget(seeds: seeds) { input in
      let type = types[Int(input.number(UInt16.self, at: 0)) % types.count]
      let bytes = Bytes(input.dropFirst(2))
      _ = type.rules.unsupportedFields(in: bytes, at: StateMachine.newestVersion)
      _ = (type.rules.kept(bytes, at: 3), type.rules.oversizedMap(bytes, maximum: 1))
      try? type.rules.checkFieldCount(bytes)
      do throws(Failure) {
        let message = try type.init(decoding: bytes)
        let encoded = message.encoded()
        require(
          (try? type.init(decoding: encoded))?.encoded() == encoded, "what is written is read back")
        require((try? JSON(parsing: message.json)) != nil, "its JSON is JSON")
        return .accepted("\(type.typeName) \(min(encoded.count / 4, 16))")
      } catch {
        return .refused(error.message)
      }
    }
  }
}

/// HTTP/2 as a client writes it, bare and with the checksums that nodes use.
private enum ClientBytes {
  static let magic = Bytes("CARSEAL1".utf8)

  enum Kind: UInt8 {
    case data, headers, priority, reset, settings, push, ping, goAway, window, continuation
  }

  static var valid: [Bytes] {
    let start =
      Bytes("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".utf8) + frame(.settings, 0, [0, 4, 0, 0, 1, 0])
    let message: Bytes = [0, 0, 0, 0, 2, 8, 1]
    let packed = Gzip.compress(Bytes(repeating: 7, count: 600))
    let head = headers("/t.S/Many")
    let unary = [
      start, frame(.headers, 1, headers("/t.S/One"), flags: 4), frame(.data, 1, message, flags: 1),
    ]
    let stream: [Bytes] = [
      frame(.headers, 3, Bytes(head.prefix(9))),
      frame(.continuation, 3, Bytes(head.dropFirst(9)), flags: 4),
      frame(.data, 3, message + [1, 0, 0, 0, UInt8(packed.count)]),
      frame(.data, 3, [1] + packed + [0], flags: 8),
      frame(.window, 3, [0, 0, 1, 0]), frame(.ping, 0, Bytes(1...8)),
      frame(.priority, 3, [0, 0, 0, 1, 9]),
      frame(.reset, 3, [0, 0, 0, 8]), frame(.goAway, 0, Bytes(repeating: 0, count: 8)),
    ]
    var sealed = magic
    for part in unary {
      sealed.append(littleEndian: UInt32(part.count))
      sealed += Bytes(repeating: 0, count: 8) + part
    }
    repair(&sealed)
    return [Bytes(unary.joined()), Bytes((unary + stream).joined()), sealed]
  }

  static func repair(_ input: inout Bytes) {
    guard input.starts(with: magic) else { return }
    var (index, running) = (magic.count, UInt32(0))
    while index < input.count {
      let length = Int(input.number(UInt32.self, at: index))
      running = input.checksum(from: index + 12, count: length, continuing: running)
      input.put(running, at: index + 4)
      input.put(input.checksum(from: index, count: 8), at: index + 8)
      index += 12 + length
    }
  }

  private static func frame(_ kind: Kind, _ stream: UInt32, _ payload: Bytes, flags: UInt8 = 0)
    -> Bytes
  {
    var bytes: Bytes = []
    bytes.append(bigEndian: UInt32(payload.count) << 8 | UInt32(kind.rawValue))
    bytes.append(flags)
    bytes.append(bigEndian: stream)
    return bytes + payload
  }

  private static func headers(_ path: String) -> Bytes {
    let fields: KeyValuePairs = [
      ":method": "POST", ":scheme": "http", ":path": path, ":authority": "a", "te": "trailers",
      "content-type": "application/grpc", "grpc-timeout": "99999999H", "grpc-encoding": "gzip",
      "grpc-accept-encoding": "gzip", "a-bin": "AQI,Aw==",
    ]
    func literal(_ text: String) -> Bytes { [UInt8(text.utf8.count)] + text.utf8 }
    return fields.flatMap { [0x40] + literal($0.key) + literal($0.value) }
  }
}
