import Files
import Messages
import Units

/// A validated configuration file. It records the line of each key for error messages.
struct ConfigurationFile {
  struct Entry {
    /// The full key, such as `log.level`.
    var path: String
    /// The line number of the key, starting at 1.
    var line: Int
    var value: JSON
  }

  let path: String
  /// Every key that has a value.
  private(set) var entries: [Entry] = []

  static let sizeLimit = 1 << 20

  /// Reads the file at `path`, and rejects keys that are not in `known`.
  init(path: String, known: [String]) throws(UsageFailure) {
    self.path = path
    let bytes = try ConfigurationFile.read(path)
    let text: Bytes
    do {
      text = try TextFileDecoder.utf8(bytes)
    } catch {
      throw UsageFailure(.configuration, "\(path), \(error)")
    }
    var scanner = Scanner(bytes: JSONComments.blanked(text))
    do {
      entries = try scanner.scan()
    } catch {
      throw UsageFailure(.configuration, "\(path), line \(scanner.line): \(error.what)")
    }
    for (index, entry) in entries.enumerated() {
      guard known.contains(entry.path) else {
        let hint = Suggestion.nearest(to: entry.path, in: known).map {
          "did you mean '\($0)'? Otherwise, "
        }
        throw UsageFailure(
          .configuration,
          """
          \(path), line \(entry.line): unknown setting '\(entry.path)'; \(hint ?? "")remove it \
          or comment it out with //. 'clusterd check --keys' lists the settings of release \
          \(Version.text)
          """)
      }
      if let first = entries[..<index].first(where: { $0.path == entry.path }) {
        throw UsageFailure(
          .configuration,
          "\(path), line \(entry.line): '\(entry.path)' is already set on line \(first.line)")
      }
    }
  }

  /// Returns the line of a key, or nil if the file does not set it.
  func line(of path: String) -> Int? { entries.first { $0.path == path }?.line }

  /// Returns the value of a key. A null counts as not set.
  func value(of path: String) -> SettingReader.Value? {
    switch entries.first(where: { $0.path == path })?.value {
    case nil, .null?, .object?: return nil
    case .bool(let flag)?: return .bool(flag)
    case .string(let text)?: return .text(text)
    case .number(let text)?:
      guard let number = Double(text) else { return nil }
      return (Int(text) ?? Int(exactly: number)).map { .integer($0) } ?? .decimal(number)
    case .array(let elements)?: return .list(elements.map { $0.text ?? $0.encoded })
    }
  }

  private static func read(_ path: String) throws(UsageFailure) -> Bytes {
    do { return try Files.read(path, limit: sizeLimit) } catch {
      if error.isTooLarge {
        throw UsageFailure(.configuration, "\(path) is larger than \(ByteCount(sizeLimit))")
      }
      throw UsageFailure(
        .noInput, "cannot read \(path): \(error.reason); check the path given to --config")
    }
  }
}

/// Scans JSON for its keys and their lines, which a parsed tree does not contain.
private struct Scanner {
  struct SyntaxError: Error {
    var what: String
  }

  let bytes: [UInt8]
  private var position = 0
  private(set) var line = 1
  private var entries: [ConfigurationFile.Entry] = []

  init(bytes: [UInt8]) { self.bytes = bytes }

  mutating func scan() throws(SyntaxError) -> [ConfigurationFile.Entry] {
    skipSpace()
    guard peek() == UInt8(ascii: "{") else {
      throw SyntaxError(what: "the configuration must start with '{'")
    }
    try object("", depth: 0)
    skipSpace()
    guard peek() == nil else { throw SyntaxError(what: "unexpected text after the closing '}'") }
    return entries
  }

  /// The next character, for an error message.
  private var found: String {
    String(decoding: bytes[position...].prefix(4), as: UTF8.self).first.map { "'\($0)'" }
      ?? "the end of the file"
  }

  private func peek() -> UInt8? { position < bytes.count ? bytes[position] : nil }

  private mutating func skipSpace() {
    while let byte = peek(), byte == 32 || byte == 9 || byte == 10 || byte == 13 {
      if byte == 10 { line += 1 }
      position += 1
    }
  }

  private mutating func expect(_ letter: Character, _ after: String, orComma: Bool = false)
    throws(SyntaxError)
  {
    skipSpace()
    guard peek() == letter.asciiValue else {
      throw SyntaxError(
        what: "expected \(orComma ? "',' or " : "")'\(letter)' after \(after), but found \(found)")
    }
    position += 1
  }

  private mutating func object(_ prefix: String, depth: Int) throws(SyntaxError) {
    guard depth < 8 else { throw SyntaxError(what: "objects are nested too deeply") }
    try expect("{", "the key")
    skipSpace()
    if peek() == UInt8(ascii: "}") {
      position += 1
      return
    }
    while true {
      skipSpace()
      let keyLine = line
      let key = try string()
      let path = prefix.isEmpty ? key : prefix + "." + key
      try expect(":", "the key '\(key)'")
      skipSpace()
      if peek() == UInt8(ascii: "{") {
        try object(path, depth: depth + 1)
      } else {
        let start = position
        try value("the value of '\(key)'")
        entries.append(.init(path: path, line: keyLine, value: try read(start..<position)))
      }
      skipSpace()
      if peek() == UInt8(ascii: ",") {
        position += 1
        skipSpace()
        // Allow a trailing comma, which remains when the last key is commented out.
        if peek() != UInt8(ascii: "}") { continue }
      }
      try expect("}", "the value of '\(key)'", orComma: true)
      return
    }
  }

  private mutating func value(_ what: String) throws(SyntaxError) {
    skipSpace()
    switch peek() {
    case UInt8(ascii: "\""): _ = try string()
    case UInt8(ascii: "["):
      position += 1
      skipSpace()
      if peek() == UInt8(ascii: "]") {
        position += 1
        return
      }
      while true {
        try value("a list element")
        skipSpace()
        if peek() == UInt8(ascii: ",") {
          position += 1
          continue
        }
        return try expect("]", "a list element", orComma: true)
      }
    default:
      let start = position
      while let byte = peek(), !" \t\r\n,]}".utf8.contains(byte) { position += 1 }
      guard start < position else { throw SyntaxError(what: "\(what) is missing") }
      let word = String(decoding: bytes[start..<position], as: UTF8.self)
      guard ["true", "false", "null"].contains(word) || Double(word) != nil else {
        throw SyntaxError(what: "invalid value '\(word)': strings must be in double quotes")
      }
    }
  }

  /// Parses the value in `range`.
  private func read(_ range: Range<Int>) throws(SyntaxError) -> JSON {
    do throws(JSON.SyntaxError) {
      return try JSON(parsing: Bytes(bytes[range]))
    } catch {
      throw SyntaxError(what: error.what)
    }
  }

  private mutating func string() throws(SyntaxError) -> String {
    guard peek() == UInt8(ascii: "\"") else {
      throw SyntaxError(what: "expected a key in double quotes, but found \(found)")
    }
    position += 1
    let start = position
    while let byte = peek(), byte != UInt8(ascii: "\"") {
      if byte == 10 {
        throw SyntaxError(what: "a string is missing its closing quote on this line")
      }
      position += byte == UInt8(ascii: "\\") ? 2 : 1
    }
    guard position < bytes.count else {
      throw SyntaxError(what: "a string is missing its closing quote")
    }
    position += 1
    return try read((start - 1)..<position).text ?? ""
  }
}
