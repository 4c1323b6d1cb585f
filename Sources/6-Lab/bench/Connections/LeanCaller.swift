import GRPC
import Units

/// Calls one method without TLS, using prebuilt HTTP/2 frames (RFC 9113). The load generator shares
/// the processors with the nodes, so it should use as little CPU as the generator for a peer system
/// with a simpler protocol.
///
/// Headers are not decoded: a call succeeds if a message arrives before the trailers. `Runner`
/// compares the number of successful calls with the cluster's own count.
final class LeanCaller: Caller {
  /// Small enough that a request fits into one frame, and that the requests of all clients on a
  /// connection fit into the node's flow-control window.
  static let maxPayload = 16_000
  private static let window = 1 << 24
  private static let endStream: UInt8 = 1, acknowledgement: UInt8 = 1, endHeaders: UInt8 = 4

  private enum Frame: UInt8 {
    case data = 0, headers = 1, reset = 3, settings = 4, ping = 6, goAway = 7, windowUpdate = 8
  }

  private let turn: Turn
  private let address: Address
  private let socket: BatchingSocket
  private var keys: RandomKeys?
  private var calls: [Int: (completion: Completion, body: Bytes)] = [:]
  private var nextStream = 1
  private var unreturnedWindow = 0
  private var failure: BenchFailure?
  /// The headers of every call after the first, encoded as references to the node's HPACK table.
  /// They end just before the value of the idempotency key.
  private var indexedHeaders: Bytes?
  /// Calls that wait for the node's SETTINGS frame. The node opens its flow-control window at the
  /// same time.
  private var waiting: [(String, Bytes, Completion)]? = []

  init(turn: Turn, address: Address, hasKeys: Bool) {
    self.turn = turn
    self.address = address
    keys = hasKeys ? RandomKeys() : nil
    socket = BatchingSocket(turn: turn, address: address)
    socket.onInput = { [self] in try read($0) }
    socket.onFailure = { [self] in fail(BenchFailure($0)) }
    socket.write {
      $0 += "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".utf8
      Self.begin(.settings, length: 0, in: &$0)
    }
    openWindow(by: Self.window)
    socket.connect()
  }

  func call(_ path: String, _ request: Bytes, completion: @escaping Completion) {
    if let failure { return turn.atEnd { completion(.failure(failure)) } }
    guard waiting == nil else {
      waiting?.append((path, request, completion))
      return
    }
    let (stream, headers) = (nextStream, indexedHeaders ?? firstHeaders(path))
    nextStream += 2
    calls[stream] = (completion, [])
    socket.write {
      let length = headers.count + (keys == nil ? 0 : RandomKeys.length)
      Self.begin(.headers, length: length, flags: Self.endHeaders, stream: stream, in: &$0)
      $0 += headers
      keys?.append(to: &$0)
      Self.begin(.data, length: 5 + request.count, flags: Self.endStream, stream: stream, in: &$0)
      Self.append(request.count, width: 5, to: &$0)
      $0 += request
    }
  }

  func close() { socket.close() }

  /// Encodes the headers of the first call (RFC 7541, 6.1 and 6.2). Strings must be shorter than
  /// 127 bytes. The newest entry of the dynamic table has index 62.
  private func firstHeaders(_ path: String) -> Bytes {
    func text(_ text: String) -> Bytes { [UInt8(clamping: text.utf8.count)] + text.utf8 }
    let fields = [
      (":method", "POST"), (":scheme", "http"), (":path", path), (":authority", "\(address)"),
      ("content-type", "application/grpc"), ("te", "trailers"),
      ("user-agent", ClientOptions().userAgent),
    ]
    let key: Bytes = keys == nil ? [] : [0] + text(RandomKeys.header) + [UInt8(RandomKeys.length)]
    indexedHeaders = fields.indices.reversed().map { 0x80 | UInt8(62 + $0) } + key
    return fields.flatMap { name, value -> Bytes in [0x40] + text(name) + text(value) } + key
  }

  private func read(_ input: Bytes) throws -> Int {
    var start = 0
    func number(_ offsets: Range<Int>) -> Int {
      offsets.reduce(0) { $0 << 8 | Int(input[start + $1]) }
    }
    while start + 9 <= input.count, case let end = start + 9 + number(0..<3), end <= input.count {
      if let frame = Frame(rawValue: input[start + 3]) {
        try received(frame, flags: input[start + 4], stream: number(5..<9), input[start + 9..<end])
      }
      start = end
    }
    if unreturnedWindow > Self.window / 2 { openWindow(by: exchange(&unreturnedWindow, with: 0)) }
    return start
  }

  private func received(_ frame: Frame, flags: UInt8, stream: Int, _ body: ArraySlice<UInt8>) throws
  {
    switch frame {
    case .data:
      unreturnedWindow += body.count
      calls[stream]?.body += body
    case .headers where flags & Self.endStream != 0, .reset:
      guard let call = calls.removeValue(forKey: stream) else { return }
      call.completion(
        frame == .headers && call.body.count >= 5
          ? .success(call.body[5...])
          : .failure(
            BenchFailure(
              "a call failed: use --client library to see the reason",
              cause: frame == .headers ? .undecodedStatus : .other)))
    case .settings where flags & Self.acknowledgement == 0:
      socket.write { Self.begin(.settings, length: 0, flags: Self.acknowledgement, in: &$0) }
      for (path, request, completion) in waiting.take() ?? [] {
        call(path, request, completion: completion)
      }
    case .ping where flags & Self.acknowledgement == 0:
      socket.write {
        Self.begin(.ping, length: body.count, flags: Self.acknowledgement, in: &$0)
        $0 += body
      }
    case .goAway:
      throw BenchFailure("GOAWAY: \(String(decoding: body.dropFirst(8), as: UTF8.self))")
    case .headers, .settings, .ping, .windowUpdate: break
    }
  }

  private func fail(_ reason: BenchFailure) {
    failure = reason
    for call in exchange(&calls, with: [:]).values { call.completion(.failure(reason)) }
    for (_, _, completion) in waiting.take() ?? [] { completion(.failure(reason)) }
  }

  private func openWindow(by count: Int) {
    socket.write {
      Self.begin(.windowUpdate, length: 4, in: &$0)
      Self.append(count, width: 4, to: &$0)
    }
  }

  private static func begin(
    _ frame: Frame, length: Int, flags: UInt8 = 0, stream: Int = 0, in bytes: inout Bytes
  ) {
    append(length << 16 | Int(frame.rawValue) << 8 | Int(flags), width: 5, to: &bytes)
    append(stream, width: 4, to: &bytes)
  }

  private static func append(_ number: Int, width: Int, to bytes: inout Bytes) {
    for index in (0..<width).reversed() {
      bytes.append(UInt8(truncatingIfNeeded: number >> (8 * index)))
    }
  }
}
