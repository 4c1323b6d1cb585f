/// Writes JSON strings (RFC 8259, section 7). The replicated state contains strings of the styles
/// `standard` and `minimal`, so their bytes must never change.
public enum JSONString {
  public enum Style: Sendable {
    /// Escapes control characters and DEL, in the short form where JSON has one.
    case standard
    /// Escapes only what JSON requires, and every control character as `\u00XX`.
    case minimal
    /// Like `standard`, but also escapes U+0080 to U+009F, U+2028 and U+2029, which some log
    /// readers treat as line breaks or control sequences.
    case logLine
  }

  /// Appends `text` in quotes.
  public static func append(_ text: String, style: Style = .standard, to bytes: inout Bytes) {
    var text = text
    text.withUTF8 { unsafe append(buffer: $0, style, to: &bytes) }
  }

  public static func append(_ text: String, style: Style, to arena: inout ByteArena) {
    var text = text
    guard text.withUTF8({ unsafe $0.allSatisfy(isPlain) }) else {
      var bytes = Bytes()
      append(text, style: style, to: &bytes)
      return arena.append(bytes)
    }
    arena.append(UInt8(ascii: "\""))
    arena.append(utf8: text)
    arena.append(UInt8(ascii: "\""))
  }

  /// Returns whether every style leaves the byte unescaped.
  private static func isPlain(_ byte: UInt8) -> Bool {
    byte >= 0x20 && byte < 0x7F && byte != 0x22 && byte != 0x5C
  }

  /// Appends valid UTF-8 in quotes.
  public static func append(utf8 text: ArraySlice<UInt8>, to bytes: inout Bytes) {
    unsafe text.withUnsafeBufferPointer { unsafe append(buffer: $0, .standard, to: &bytes) }
  }

  public static func quoted(_ text: String) -> String {
    var bytes = Bytes()
    append(text, to: &bytes)
    return String(decoding: bytes, as: UTF8.self)
  }

  /// Appends the text in quotes. Few characters need escaping, so the runs between them are copied
  /// in bulk.
  private static func append(
    buffer text: UnsafeBufferPointer<UInt8>, _ style: Style, to bytes: inout Bytes
  ) {
    bytes.append(UInt8(ascii: "\""))
    var (runStart, index) = (0, 0)
    while index < text.count {
      let byte = unsafe text[index]
      index += 1
      if isPlain(byte) { continue }
      let runEnd = index - 1
      var scalar = UInt16(byte)
      switch (byte, style) {
      case (..<0x7F, _), (0x7F, .standard), (0x7F, .logLine): break
      case (0xC2, .logLine) where unsafe text[index] < 0xA0:
        scalar = unsafe UInt16(text[index])
        index += 1
      case (0xE2, .logLine) where unsafe text[index] == 0x80 && text[index + 1] | 1 == 0xA9:
        scalar = unsafe 0x2028 + UInt16(text[index + 1] & 1)
        index += 2
      default: continue
      }
      unsafe bytes.append(contentsOf: UnsafeBufferPointer(rebasing: text[runStart..<runEnd]))
      escape(scalar, usesLetters: style != .minimal, to: &bytes)
      runStart = index
    }
    unsafe bytes.append(contentsOf: UnsafeBufferPointer(rebasing: text[runStart...]))
    bytes.append(UInt8(ascii: "\""))
  }

  private static func escape(_ scalar: UInt16, usesLetters: Bool, to bytes: inout Bytes) {
    bytes.append(UInt8(ascii: "\\"))
    switch scalar {
    case 0x22, 0x5C: bytes.append(UInt8(scalar))
    case 0x08 where usesLetters: bytes.append(UInt8(ascii: "b"))
    case 0x09 where usesLetters: bytes.append(UInt8(ascii: "t"))
    case 0x0A where usesLetters: bytes.append(UInt8(ascii: "n"))
    case 0x0C where usesLetters: bytes.append(UInt8(ascii: "f"))
    case 0x0D where usesLetters: bytes.append(UInt8(ascii: "r"))
    default:
      bytes.append(UInt8(ascii: "u"))
      for shift in stride(from: 12, through: 0, by: -4) {
        let digit = UInt8(scalar >> shift & 15)
        bytes.append(digit + (digit < 10 ? UInt8(ascii: "0") : UInt8(ascii: "a") - 10))
      }
    }
  }
}
