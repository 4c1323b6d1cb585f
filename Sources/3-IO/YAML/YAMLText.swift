public import Messages

/// Formats a JSON tree in YAML's block style. Strings that YAML 1.1 or 1.2 might read as another
/// type are quoted.
public struct YAMLText {
  /// Whether people will edit the text, which then has blocks and fewer quotes.
  private let isFile: Bool

  /// Returns lines for output, in which each scalar takes one line.
  public static func lines(_ value: JSON) -> [String] { YAMLText(isFile: false).lines(value) }

  /// Returns the text of a file, in which strings of several lines are blocks.
  public static func file(_ value: JSON) -> String {
    let writer = YAMLText(isFile: true)
    let lines = value.text.map { [writer.scalar($0)] } ?? writer.lines(value)
    return lines.joined(separator: "\n") + "\n"
  }

  private func lines(_ value: JSON) -> [String] {
    switch value {
    case .object(let members) where !members.isEmpty:
      let type = value["type"]
      return members.flatMap { lines($0, besideType: type) }
    case .array(let items) where !items.isEmpty: return items.flatMap { lines($0, after: "- ") }
    case .string(let text): return block(text) ?? [scalar(text)]
    default: return [value.encoded]
    }
  }

  private func lines(_ member: JSON.Member, besideType type: JSON?) -> [String] {
    var key = scalar(member.key)
    switch YAMLShape.keyword(member.key, type: type) {
    // If the object is a schema, a plain key would turn the value into text.
    case .text, .word: if isFile, !isAllText(member.value) { key = quoted(member.key) }
    default: break
    }
    // YAML limits a key to 1,024 characters, unless a question mark announces it.
    if key.utf8.count > 1_000 { return ["? \(key)"] + lines(member.value, after: ": ") }
    switch member.value {
    case .object([]), .array([]), .string, .number, .bool, .null:
      return lines(member.value, after: "\(key): ")
    case .object, .array: return ["\(key):"] + lines(member.value).map(indented)
    }
  }

  private func lines(_ value: JSON, after prefix: String) -> [String] {
    let inner = lines(value)
    return [prefix + (inner.first ?? "")] + inner.dropFirst().map(indented)
  }

  private func indented(_ line: String) -> String { line.isEmpty ? line : "  " + line }

  private func isAllText(_ value: JSON) -> Bool {
    switch value {
    case .string: true
    case .array(let items): items.allSatisfy(isAllText)
    case .object(let members): members.allSatisfy { isAllText($0.value) }
    case .null, .bool, .number: false
    }
  }

  /// Returns a literal block with its header, or nil if the text should not be a block.
  private func block(_ text: String) -> [String]? {
    let scalars = text.unicodeScalars
    guard isFile, scalars.contains("\n"), scalars.contains(where: { $0 > " " }),
      scalars.allSatisfy({ $0.isVisible || $0 == "\n" || $0 == "\t" })
    else { return nil }
    let lines = scalars.split(separator: "\n", omittingEmptySubsequences: false).map { String($0) }
    let finalBreaks = lines.reversed().prefix(while: \.isEmpty).count
    let indentation = scalars.prefix(1).contains { $0 <= " " } ? "2" : ""
    let chomping = finalBreaks == 0 ? "-" : finalBreaks == 1 ? "" : "+"
    return ["|\(indentation)\(chomping)"] + lines.dropLast(min(1, finalBreaks))
  }

  private func scalar(_ text: String) -> String {
    let marks = isFile ? "_-./ =@$+()" : "_-./"
    let isPlain =
      text.allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber || marks.contains($0)) }
      && text.first.map { $0.isLetter || $0 == "/" } ?? false && text.last != " "
      && !["true", "false", "null", "yes", "no", "on", "off", "y", "n"].contains(text.lowercased())
    if isPlain { return text }
    let scalars = text.unicodeScalars
    let avoidsEscapes =
      scalars.contains { $0 == "\"" || $0 == "\\" }
      && scalars.allSatisfy { $0.isVisible && $0 != "'" }
    return isFile && avoidsEscapes ? "'\(text)'" : quoted(text)
  }

  /// YAML accepts the escapes of JSON, but allows fewer characters without one.
  private func quoted(_ text: String) -> String {
    JSON.string(text).encoded.unicodeScalars.map { $0.isVisible ? "\($0)" : "\\u\($0.hexDigits)" }
      .joined()
  }
}

extension Unicode.Scalar {
  /// False for control characters, line separators, overrides of the writing direction, the byte
  /// order mark and the noncharacters that YAML forbids.
  fileprivate var isVisible: Bool {
    switch value {
    case ..<0x20, 0x7F...0x9F, 0x2028...0x202E, 0x2066...0x2069, 0xFEFF, 0xFFFE, 0xFFFF: false
    default: true
    }
  }

  /// The code point with at least four hexadecimal digits.
  var hexDigits: String {
    let digits = String(value, radix: 16, uppercase: true)
    return String(repeating: "0", count: Swift.max(0, 4 - digits.count)) + digits
  }
}
