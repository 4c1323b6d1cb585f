import Units

/// Parses the kinds of values in a unit file.
enum UnitValue {
  /// The length of each time unit, in microseconds.
  private static let timeUnits = table([
    "us usec µs μs": 1, "ms msec": 1e3, " s sec second seconds": 1e6, "m min minute minutes": 60e6,
    "h hr hour hours": 3_600e6, "d day days": 86_400e6, "w week weeks": 604_800e6,
    "M month months": 2_629_800e6, "y year years": 31_557_600e6,
  ])
  private static let sizeUnits = table([
    " B": 1, "K": 0x1p10, "M": 0x1p20, "G": 0x1p30, "T": 0x1p40,
  ])
  private static let escapes = Dictionary(
    uniqueKeysWithValues: zip("abfnrtvs\\\"'".utf8, "\u{7}\u{8}\u{C}\n\r\t\u{B} \\\"'".utf8))

  private static func table(_ rows: [String: Double]) -> [String: Double] {
    Dictionary(
      uniqueKeysWithValues: rows.flatMap { row in row.key.parts(" ").map { ($0, row.value) } })
  }

  /// Parses a duration such as `1h 30min`, rounded up to seconds. Returns nil for `infinity`.
  static func seconds(_ text: String) throws(Unimportable) -> Int64? {
    if text == "infinity" { return nil }
    guard let microseconds = sum(text, timeUnits) else {
      throw Unimportable("invalid duration \(text.cited); use a value such as 1h 30min")
    }
    return (microseconds + 999_999) / 1_000_000
  }

  static func boolean(_ text: String) -> Bool? {
    if ["1", "yes", "y", "true", "t", "on"].contains(text.lowercased()) { return true }
    return ["0", "no", "n", "false", "f", "off"].contains(text.lowercased()) ? false : nil
  }

  /// Whether `text` is an octal file mode, such as `0750`.
  static func isMode(_ text: String) -> Bool {
    text.number != nil && UInt16(text, radix: 8).map { $0 <= 0o7777 } == true
  }

  /// Parses a size such as `512M`, or a count. Returns 0 for `infinity`.
  static func size(_ text: String) -> Int64? { text == "infinity" ? 0 : sum(text, sizeUnits) }

  private static func sum(_ text: String, _ units: [String: Double]) -> Int64? {
    var (rest, total) = (text.unicodeScalars[...], 0.0)
    repeat {
      let digits = rest.prefix { $0.isDigit || $0 == "." }
      let unit = rest[digits.endIndex...].prefix { !$0.isDigit }
      guard let count = Double(String(digits)), let size = units[String(unit).trimmed] else {
        return nil
      }
      total += count * size
      rest = rest[unit.endIndex...]
    } while !rest.isEmpty
    return total < 1e18 ? Int64(total) : nil
  }

  /// Splits a line at whitespace, and resolves quotes and C escapes. `raw` is the word as it was
  /// written.
  static func words(_ line: String) throws(Unimportable) -> [(text: String, raw: String)] {
    var words: [(text: String, raw: String)] = []
    var rest = Bytes(line.trimmed.utf8)[...]
    while !rest.isEmpty {
      let start = rest
      var (word, quote) = (Bytes(), UInt8?.none)
      while let byte = rest.first, quote != nil || !Unicode.Scalar(byte).isBlank {
        rest.removeFirst()
        if byte == UInt8(ascii: "\\") {
          word += unescape(&rest)
        } else if byte == quote || quote == nil && Unicode.Scalar(byte).isQuote {
          quote = quote == nil ? byte : nil
        } else {
          word.append(byte)
        }
      }
      guard quote == nil else { throw Unimportable("a closing quote is missing") }
      guard let text = String(validating: word, as: UTF8.self), !word.contains(0) else {
        throw Unimportable("an escape sequence produces a NUL byte or invalid UTF-8")
      }
      words.append((text, String(decoding: start[..<rest.startIndex], as: UTF8.self)))
      rest = rest.drop { Unicode.Scalar($0).isBlank }
    }
    return words
  }

  /// Reads what follows a backslash. An unknown escape stays as it is.
  static func unescape(_ rest: inout ArraySlice<UInt8>) -> Bytes {
    guard let first = rest.popFirst() else { return [UInt8(ascii: "\\")] }
    if let known = escapes[first] { return [known] }
    let kind = Unicode.Scalar(first)
    let length = kind == "u" ? 4 : kind == "U" ? 8 : 2
    let digits = String(
      decoding: (kind.isDigit ? [first] : []) + rest.prefix(length), as: UTF8.self)
    guard kind.isDigit || "xuU".utf8.contains(first), rest.count >= length,
      let value = UInt32(digits, radix: kind.isDigit ? 8 : 16), value > 0,
      length > 2 || value < 256,
      let scalar = Unicode.Scalar(value)
    else { return [UInt8(ascii: "\\"), first] }
    rest.removeFirst(length)
    return length == 2 ? [UInt8(value)] : Bytes(String(scalar).utf8)
  }
}
