/// Converts text files to UTF-8 from the encodings in which editors, PowerShell and spreadsheets
/// save them.
///
/// UTF-16 is recognized by its byte order mark or, without one, by the first character, which is
/// ASCII in every format that is read here. Line ends stay as they are.
public enum TextFileDecoder {
  /// The reason why a file cannot be read as text, and how to fix it.
  public struct Unreadable: Error, Hashable, Sendable, CustomStringConvertible {
    /// The line number, counting from 1.
    public var line: Int
    public var what: String
    public var hint: String

    public var description: String { "line \(line): \(what); \(hint)" }
  }

  /// Returns the text as UTF-8 without a byte order mark.
  public static func utf8(_ bytes: Bytes) throws(Unreadable) -> Bytes {
    switch encoding(of: bytes) {
    case .utf8(let mark):
      let text = mark == 0 ? bytes : Bytes(bytes[mark...])
      guard String(validating: text, as: UTF8.self) != nil else { throw notUTF8(text) }
      return text
    case .utf16(let mark, let isBigEndian):
      guard let text = utf16(bytes[mark...], isBigEndian: isBigEndian) else {
        throw Unreadable(
          line: 1, what: "the file begins as UTF-16, but contains invalid UTF-16",
          hint: "save the file as UTF-8")
      }
      return text
    case .utf32:
      throw Unreadable(
        line: 1, what: "the file is encoded as UTF-32", hint: "save the file as UTF-8")
    }
  }

  /// Returns the password that a file of one line contains, without the byte order mark and the final
  /// line ends. Any other value, such as a PEM file or a binary key, is returned unchanged.
  public static func password(_ bytes: Bytes) -> Bytes {
    guard let text = try? utf8(bytes) else { return bytes }
    let line = text.prefix(text.count - text.reversed().prefix { $0 == 10 || $0 == 13 }.count)
    // Most random keys are valid UTF-16, but they have no line end, and grow when they are converted.
    if case .utf16(let mark, _) = encoding(of: bytes),
      mark == 0 || line.count == text.count && text.count >= bytes.count
    {
      return bytes
    }
    return line.allSatisfy { $0 >= 0x20 || $0 == 9 } ? Bytes(line) : bytes
  }

  enum Encoding: Hashable {
    /// `mark` is the length of the byte order mark.
    case utf8(mark: Int)
    case utf16(mark: Int, isBigEndian: Bool)
    case utf32
  }

  static func encoding(of bytes: Bytes) -> Encoding {
    if bytes.starts(with: [0xEF, 0xBB, 0xBF]) { return .utf8(mark: 3) }
    if bytes.starts(with: [0xFF, 0xFE, 0, 0]) || bytes.starts(with: [0, 0, 0xFE, 0xFF]) {
      return .utf32
    }
    if bytes.starts(with: [0xFF, 0xFE]) { return .utf16(mark: 2, isBigEndian: false) }
    if bytes.starts(with: [0xFE, 0xFF]) { return .utf16(mark: 2, isBigEndian: true) }
    guard bytes.count > 1, (bytes[0] == 0) != (bytes[1] == 0) else { return .utf8(mark: 0) }
    return .utf16(mark: 0, isBigEndian: bytes[0] == 0)
  }

  private static func utf16(_ bytes: ArraySlice<UInt8>, isBigEndian: Bool) -> Bytes? {
    guard bytes.count % 2 == 0 else { return nil }
    let high = isBigEndian ? 0 : 1
    let units = stride(from: bytes.startIndex, to: bytes.endIndex, by: 2).map { index in
      UInt16(bytes[index + high]) << 8 | UInt16(bytes[index + 1 - high])
    }
    return String(validating: units, as: UTF16.self).map { Bytes($0.utf8) }
  }

  private static func notUTF8(_ text: Bytes) -> Unreadable {
    var decoder = UTF8()
    var rest = text.makeIterator()
    var line = 1
    var index = 0
    while case .scalarValue(let scalar) = decoder.decode(&rest) {
      if scalar == "\n" { line += 1 }
      index += UTF8.width(scalar)
    }
    let byte =
      index < text.count ? "the byte 0x\(String(text[index], radix: 16))" : "the end of the file"
    return Unreadable(
      line: line,
      what: "\(byte) is not UTF-8; the file may use a code page such as Windows-1252",
      hint: "save the file as UTF-8")
  }
}
