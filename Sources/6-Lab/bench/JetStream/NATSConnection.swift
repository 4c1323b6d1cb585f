import GRPC
import Units

/// A minimal NATS client that supports only requests and responses. Confined to one event loop.
final class NATSConnection {
  struct Message {
    /// The tag of the request that this message responds to. Nil for a delivery, which has its own
    /// subject.
    var tag: Int?
    var reply: ArraySlice<UInt8>
    var headers: ArraySlice<UInt8>
    var payload: ArraySlice<UInt8>

    /// Whether this is a status message from the server, such as `NATS/1.0 503`.
    var isStatus: Bool { headers.dropFirst("NATS/1.0".utf8.count).first == UInt8(ascii: " ") }
    var text: String {
      String(decoding: isStatus ? headers.prefix { $0 >= 32 } : payload, as: UTF8.self)
    }
  }

  private static let lineEnd = Bytes("\r\n".utf8)
  private static let verb = Bytes("PUB ".utf8)
  private static let keyHeader = Bytes("NATS/1.0\r\nNats-Msg-Id: ".utf8)

  private let socket: BatchingSocket
  private let inbox = Bytes("_I.\(String(UInt32.random(in: 0 ... .max), radix: 36)).".utf8)
  private var keys: RandomKeys?
  private var words: [Range<Int>] = []

  init(
    turn: Turn, address: Address, hasKeys: Bool = false,
    onMessage: @escaping (Message) -> Void, onFailure: @escaping (String) -> Void
  ) {
    keys = hasKeys ? RandomKeys() : nil
    socket = BatchingSocket(turn: turn, address: address)
    socket.onInput = { [self] in try read($0, onMessage) }
    socket.onFailure = onFailure
    socket.write {
      $0 += #"CONNECT {"verbose":false,"pedantic":false,"headers":true,"no_responders":true}"#.utf8
      $0 += "\r\nSUB \(String(decoding: inbox, as: UTF8.self))* 1\r\n".utf8
    }
    socket.connect()
  }

  func request(_ subject: ArraySlice<UInt8>, tag: Int, _ payload: Bytes) {
    let space = UInt8(ascii: " ")
    let headerSize = keys == nil ? 0 : Self.keyHeader.count + RandomKeys.length + 4
    socket.write {
      if headerSize > 0 { $0.append(UInt8(ascii: "H")) }
      $0 += Self.verb
      $0 += subject
      $0.append(space)
      $0 += inbox
      Self.append(tag, to: &$0)
      $0.append(space)
      if headerSize > 0 {
        Self.append(headerSize, to: &$0)
        $0.append(space)
      }
      Self.append(headerSize + payload.count, to: &$0)
      $0 += Self.lineEnd
      if headerSize > 0 {
        $0 += Self.keyHeader
        keys?.append(to: &$0)
        $0 += Self.lineEnd
        $0 += Self.lineEnd
      }
      $0 += payload
      $0 += Self.lineEnd
    }
  }

  func close() { socket.close() }

  /// Messages are `MSG subject sid [reply] size` and `HMSG subject sid [reply] header-size size`.
  private func read(_ input: Bytes, _ deliver: (Message) -> Void) throws -> Int {
    var start = 0
    while let body = splitLine(input, from: start) {
      var line: String { String(decoding: input[start..<body].dropLast(2), as: UTF8.self) }
      let hasHeaders = input[start] == UInt8(ascii: "H")
      guard hasHeaders || input[start] == UInt8(ascii: "M") else {
        if line.hasPrefix("-ERR") { throw BenchFailure(line) }
        if line == "PING" { socket.write { $0 += "PONG\r\n".utf8 } }
        start = body
        continue
      }
      let minWords = hasHeaders ? 5 : 4
      guard words.count >= minWords, let size = Self.number(input[words[words.count - 1]]),
        let headerSize = hasHeaders ? Self.number(input[words[words.count - 2]]) : 0,
        headerSize <= size
      else { throw BenchFailure("invalid NATS message '\(line)'") }
      guard body + size + 2 <= input.count else { break }
      let subject = input[words[1]]
      deliver(
        Message(
          tag: subject.first == inbox.first ? Self.number(subject.dropFirst(inbox.count)) : nil,
          reply: words.count > minWords ? input[words[3]] : [],
          headers: input[body..<body + headerSize], payload: input[body + headerSize..<body + size])
      )
      start = body + size + 2
    }
    return start
  }

  /// Splits a line into `words`. Returns the start of the next line, or nil if this line is
  /// incomplete.
  private func splitLine(_ input: Bytes, from start: Int) -> Int? {
    words.removeAll(keepingCapacity: true)
    var word = start
    for index in start..<input.count where input[index] <= UInt8(ascii: " ") {
      if input[index] == UInt8(ascii: "\n") { return index + 1 }
      if index > word { words.append(word..<index) }
      word = index + 1
    }
    return nil
  }

  private static func number(_ digits: ArraySlice<UInt8>) -> Int? {
    let zero = UInt8(ascii: "0")
    guard (1...9).contains(digits.count), digits.allSatisfy({ $0 &- zero < 10 }) else { return nil }
    return digits.reduce(0) { $0 * 10 + Int($1 - zero) }
  }

  private static func append(_ number: Int, to bytes: inout Bytes) {
    if number >= 10 { append(number / 10, to: &bytes) }
    bytes.append(UInt8(ascii: "0") + UInt8(number % 10))
  }
}
