import Messages
import Units

/// A JSON pointer (RFC 6901) that reads one value from a payload. It skips all else without decoding
/// it, because it runs in apply and a payload may have megabytes.
struct PayloadPointer: Sendable {
  private let steps: [Bytes]

  init(_ text: String) {
    steps = Bytes(text.utf8).split(separator: UInt8(ascii: "/"), omittingEmptySubsequences: false)
      .dropFirst().map(PayloadPointer.unescaped)
  }

  private static func unescaped(_ step: ArraySlice<UInt8>) -> Bytes {
    var plain = Bytes()
    var isEscaped = false
    for byte in step {
      if isEscaped {
        plain.append(byte == UInt8(ascii: "1") ? UInt8(ascii: "/") : UInt8(ascii: "~"))
      } else if byte != UInt8(ascii: "~") {
        plain.append(byte)
      }
      isEscaped = !isEscaped && byte == UInt8(ascii: "~")
    }
    return plain
  }

  /// The string at the pointer, or a number or boolean as it is written. Nil for anything else, and
  /// for what is too long for a label. Of equal members the first counts.
  func label(in payload: Bytes) -> String? {
    var cursor = JSONCursor(payload)
    for step in steps where !cursor.enter(step) { return nil }
    let value = cursor.skipValue()
    // An escape takes up to six bytes for one.
    guard value.count <= 6 * Bounds.labelValue + 2, let json = try? JSON(parsing: Bytes(value))
    else {
      return nil
    }
    switch json {
    case .object, .array, .null: return nil
    default:
      let text = json.text ?? String(decoding: value, as: UTF8.self)
      return text.utf8.count <= Bounds.labelValue && !text.utf8.contains(0) ? text : nil
    }
  }
}

/// Walks over JSON. On bytes that are none it finds nothing or something arbitrary, but it ends.
private struct JSONCursor {
  private let bytes: Bytes
  private var position = 0

  init(_ bytes: Bytes) { self.bytes = bytes }

  /// Moves to a member of the object, or an element of the array, that begins here.
  mutating func enter(_ step: Bytes) -> Bool {
    if consume("{") {
      repeat {
        let key = skipValue()
        guard consume(":") else { return false }
        if JSONCursor.isKey(key, step) { return true }
        _ = skipValue()
      } while consume(",")
      return false
    }
    let digits = String(decoding: step, as: UTF8.self)
    guard consume("["), let place = Int(digits), place >= 0, String(place) == digits else {
      return false
    }
    for _ in 0..<place {
      _ = skipValue()
      guard consume(",") else { return false }
    }
    return true
  }

  /// Compares while it unescapes: a payload may have a hundred thousand keys with escapes.
  private static func isKey(_ quoted: ArraySlice<UInt8>, _ wanted: Bytes) -> Bool {
    var (rest, wanted) = (quoted.dropFirst().dropLast(), wanted[...])
    while let byte = rest.popFirst() {
      guard byte == UInt8(ascii: "\\") else {
        if wanted.popFirst() != byte { return false }
        continue
      }
      guard let scalar = escaped(&rest) else { return false }
      for unit in scalar.utf8 where wanted.popFirst() != unit { return false }
    }
    return wanted.isEmpty
  }

  /// Reads what follows a backslash.
  private static func escaped(_ rest: inout ArraySlice<UInt8>) -> Unicode.Scalar? {
    switch rest.popFirst().map({ Unicode.Scalar($0) }) {
    case "b": return "\u{8}"
    case "f": return "\u{C}"
    case "n": return "\n"
    case "r": return "\r"
    case "t": return "\t"
    case "u":
      guard let high = codeUnit(&rest) else { return nil }
      guard (0xD800..<0xDC00).contains(high) else { return Unicode.Scalar(high) }
      rest = rest.dropFirst(2)
      return codeUnit(&rest).flatMap { Unicode.Scalar(0x10000 + (high & 0x3FF) << 10 + $0 & 0x3FF) }
    case let other: return other
    }
  }

  private static func codeUnit(_ rest: inout ArraySlice<UInt8>) -> UInt32? {
    defer { rest = rest.dropFirst(4) }
    return UInt32(String(decoding: rest.prefix(4), as: UTF8.self), radix: 16)
  }

  mutating func skipValue() -> ArraySlice<UInt8> {
    skipSpace()
    let start = position
    var depth = 0
    scanning: while position < bytes.count {
      switch bytes[position] {
      case UInt8(ascii: "\""): skipString()
      case UInt8(ascii: "{"), UInt8(ascii: "["): depth += 1
      case UInt8(ascii: "}"), UInt8(ascii: "]"):
        if depth == 0 { break scanning }
        depth -= 1
      case UInt8(ascii: ","), UInt8(ascii: ":"), 0...0x20: if depth == 0 { break scanning }
      default: break
      }
      position += 1
    }
    position = min(position, bytes.count)
    return bytes[start..<position]
  }

  /// Moves to the closing quote.
  private mutating func skipString() {
    position += 1
    while position < bytes.count, bytes[position] != UInt8(ascii: "\"") {
      position += bytes[position] == UInt8(ascii: "\\") ? 2 : 1
    }
  }

  private mutating func skipSpace() {
    while position < bytes.count, bytes[position] <= 0x20 { position += 1 }
  }

  private mutating func consume(_ mark: Unicode.Scalar) -> Bool {
    skipSpace()
    guard position < bytes.count, bytes[position] == UInt8(ascii: mark) else { return false }
    position += 1
    return true
  }
}
