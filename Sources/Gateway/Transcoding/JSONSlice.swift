import Messages
import Units

/// A value in a JSON text that has been validated. No tree is built, so a payload keeps its bytes and
/// costs no more than its size.
struct JSONSlice {
  enum Kind: String {
    case null
    case bool = "true or false"
    case number = "a number"
    case string = "a string"
    case array = "an array"
    case object = "an object"
  }

  private let text: Bytes
  private let range: Range<Int>

  init(validating text: Bytes) throws(JSON.SyntaxError) {
    try JSON.validate(text)
    self.init(text, at: JSONSlice.skipSpace(text, from: 0))
  }

  private init(_ text: Bytes, at start: Int) {
    self.text = text
    range = start..<JSONSlice.end(ofValueAt: start, in: text)
  }

  var bytes: ArraySlice<UInt8> { text[range] }

  var kind: Kind {
    switch text[range.lowerBound] {
    case UInt8(ascii: "{"): .object
    case UInt8(ascii: "["): .array
    case UInt8(ascii: "\""): .string
    case UInt8(ascii: "n"): .null
    case UInt8(ascii: "t"), UInt8(ascii: "f"): .bool
    default: .number
    }
  }

  /// The content of a string, or any other value as it is written.
  var content: String {
    guard kind == .string else { return String(decoding: bytes, as: UTF8.self) }
    let inner = bytes.dropFirst().dropLast()
    guard inner.contains(UInt8(ascii: "\\")) else { return String(decoding: inner, as: UTF8.self) }
    return (try? JSON(parsing: Bytes(bytes)))?.text ?? ""
  }

  /// The elements of an array; of an object, its keys and values in turn.
  var parts: Parts { Parts(text: text, position: range.lowerBound + 1, end: range.upperBound - 1) }

  struct Parts {
    fileprivate let text: Bytes
    fileprivate var position: Int
    fileprivate let end: Int

    mutating func next() -> JSONSlice? {
      position = JSONSlice.skipSpace(text, from: position)
      guard position < end else { return nil }
      let part = JSONSlice(text, at: position)
      // Past the comma or the colon.
      position = JSONSlice.skipSpace(text, from: part.range.upperBound) + 1
      return part
    }

    mutating func nextMember() -> (key: String, value: JSONSlice)? {
      guard let key = next(), let value = next() else { return nil }
      return (key.content, value)
    }
  }

  private static func skipSpace(_ text: Bytes, from start: Int) -> Int {
    var position = start
    while position < text.count, text[position] <= 0x20 { position += 1 }
    return position
  }

  private static func end(ofValueAt start: Int, in text: Bytes) -> Int {
    var (position, depth) = (start, 0)
    while position < text.count {
      switch text[position] {
      case UInt8(ascii: "\""):
        position += 1
        while text[position] != UInt8(ascii: "\"") {
          position += text[position] == UInt8(ascii: "\\") ? 2 : 1
        }
        if depth == 0 { return position + 1 }
      case UInt8(ascii: "{"), UInt8(ascii: "["): depth += 1
      case UInt8(ascii: "}"), UInt8(ascii: "]"):
        if depth <= 1 { return position + depth }
        depth -= 1
      case UInt8(ascii: ","), 0...0x20: if depth == 0 { return position }
      default: break
      }
      position += 1
    }
    return position
  }
}
