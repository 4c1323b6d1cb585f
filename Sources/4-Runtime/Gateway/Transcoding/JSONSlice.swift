import Messages
import Units

/// A value within a validated JSON text. No tree is built, so a payload keeps its exact bytes and
/// needs no more memory than its size.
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
    var cursor = JSONCursor(text)
    self.init(text, cursor.skipValue())
  }

  private init(_ text: Bytes, _ range: Range<Int>) {
    self.text = text
    self.range = range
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

  /// The unescaped content of a string, or the source text of any other value.
  var content: String {
    guard kind == .string else { return String(decoding: bytes, as: UTF8.self) }
    let inner = bytes.dropFirst().dropLast()
    guard inner.contains(UInt8(ascii: "\\")) else { return String(decoding: inner, as: UTF8.self) }
    return (try? JSON(parsing: Bytes(bytes)))?.text ?? ""
  }

  /// The elements of an array, or the alternating keys and values of an object.
  var parts: Parts { Parts(text: text, cursor: JSONCursor(text, at: range.lowerBound + 1)) }

  struct Parts {
    fileprivate let text: Bytes
    fileprivate var cursor: JSONCursor

    mutating func next() -> JSONSlice? {
      let range = cursor.skipValue()
      guard !range.isEmpty else { return nil }
      _ = cursor.consume(":") || cursor.consume(",")
      return JSONSlice(text, range)
    }

    mutating func nextMember() -> (key: String, value: JSONSlice)? {
      guard let key = next(), let value = next() else { return nil }
      return (key.content, value)
    }
  }
}
