/// Navigates a JSON text without building a tree. On invalid JSON its results are arbitrary, but it
/// always terminates. Apply uses it to extract labels, so its results must never change.
public struct JSONCursor: Sendable {
  private let bytes: Bytes
  public private(set) var position: Int

  public init(_ bytes: Bytes, at position: Int = 0) {
    self.bytes = bytes
    self.position = position
  }

  /// Splits a JSON pointer (RFC 6901) into the keys and indexes that `enter` takes.
  public static func steps(ofPointer text: String) -> [Bytes] {
    Bytes(text.utf8).split(separator: UInt8(ascii: "/"), omittingEmptySubsequences: false)
      .dropFirst().map(unescaped)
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

  /// Moves into the object or array at the current position, to the member or element that `step`
  /// names. Returns false if there is none.
  public mutating func enter(_ step: Bytes) -> Bool {
    if consume("{") {
      repeat {
        let key = skipValue()
        guard consume(":") else { return false }
        if JSONCursor.isKey(bytes[key], step) { return true }
        _ = skipValue()
      } while consume(",")
      return false
    }
    let digits = String(decoding: step, as: UTF8.self)
    guard consume("["), let index = Int(digits), index >= 0, String(index) == digits else {
      return false
    }
    for _ in 0..<index {
      _ = skipValue()
      guard consume(",") else { return false }
    }
    return true
  }

  /// Compares a key while unescaping it. This avoids allocations, because a payload may have a
  /// hundred thousand keys with escapes.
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

  /// Moves past a value or a key, and returns its range. The range is empty at a closing bracket.
  public mutating func skipValue() -> Range<Int> {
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
    return start..<position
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

  /// Moves past `mark` if it comes next.
  public mutating func consume(_ mark: Unicode.Scalar) -> Bool {
    skipSpace()
    guard position < bytes.count, bytes[position] == UInt8(ascii: mark) else { return false }
    position += 1
    return true
  }
}
