import Units

/// The outputs that a shell command visibly writes, and the variables that it cannot do without. A script
/// that the command starts may use others. Apply relies on these results, so they must not change.
public struct CommandNames: Hashable, Sendable {
  /// The names in statements such as `echo "tag=$1" >> "$CARILLON_OUTPUT"`.
  public private(set) var written: Set<String> = []
  /// The names in `$name` and `${name}`, unless the command sets the variable, tests it with `[` or
  /// `case`, or gives it a default as in `${name:-none}`.
  public private(set) var required: Set<String> = []

  /// The names of all variables that the command expands.
  public private(set) var expanded: Set<String> = []

  /// The required names in lower case that only the environment can supply: the shell itself expands
  /// them, and nothing in the command could have set them.
  public private(set) var external: Set<String> = []

  public init(_ command: String) {
    let output = FlowStep.outputVariable
    var (optional, printed) = (Set<String>(), Set<String>())
    var (redirectsGroup, isOpaque) = (false, command.utf8.starts(with: "#!".utf8))
    for statement in Bytes(command.utf8).split(whereSeparator: "\n;&|(".utf8.contains) {
      let all = statement.split(whereSeparator: " \t\"'".utf8.contains)
      var words = all.drop { word in Self.keywords.contains { $0.utf8.elementsEqual(word) } }
      guard let first = words.popFirst(), first.first != UInt8(ascii: "#") else { continue }
      func begins(with names: String...) -> Bool { names.contains { $0.utf8.elementsEqual(first) } }
      var used: Set<String> = []
      let isTest = begins(with: "[", "[[", "test", "case")
      for (name, hasDefault) in ([first] + words).flatMap(Self.variables) {
        used.insert(name)
        if isTest || hasDefault { optional.insert(name) }
      }
      required.formUnion(used)
      if used.contains(output), !begins(with: "echo", "printf") { redirectsGroup = true }
      // What is left of `export $(cat FILE)` ends with `$`.
      let exportsAny =
        all[..<words.startIndex].contains { $0.elementsEqual("export".utf8) }
        && ([first] + words).contains { $0.elementsEqual("$".utf8) || $0.starts(with: "`".utf8) }
      if begins(with: ".", "source", "eval") || exportsAny { isOpaque = true }
      if let name = Self.name(in: first, before: "=") { optional.insert(name) }
      if begins(with: "read", "for") {
        let names = begins(with: "for") ? words.prefix(1) : words
        optional.formUnion(names.map { String(decoding: $0, as: UTF8.self) })
      } else if begins(with: "echo", "printf"),
        used.contains(output) || !statement.contains(UInt8(ascii: ">")),
        let text = words.first(where: { $0.first != UInt8(ascii: "-") }),
        let name = Self.name(in: text, before: "=") ?? Self.name(in: text, before: "<<")
      {
        if used.contains(output) { written.insert(name) } else { printed.insert(name) }
      }
    }
    expanded = required
    required.subtract(optional)
    if redirectsGroup { written.formUnion(printed) }
    if !isOpaque, !required.isEmpty {
      external = required.intersection(Self.externalNames(in: Bytes(command.utf8)))
    }
  }

  private static func externalNames(in text: Bytes) -> Set<String> {
    var (expanded, others, quote, index) = (Set<String>(), Set<String>(), UInt8(0), 0)
    while index < text.count {
      let (byte, name) = (text[index], identifier(at: text[index...]))
      if !name.isEmpty {
        let before = text[..<index].suffix(2)
        let isVariable = before.last == UInt8(ascii: "$") || before.elementsEqual("${".utf8)
        let word = String(decoding: name, as: UTF8.self)
        if !isVariable {
          others.insert(word)
        } else if quote != UInt8(ascii: "'"), name.allSatisfy({ $0 &- 0x41 >= 26 }),
          byte &- 0x61 < 26,
          !name.reversed().starts(with: "_proxy".utf8.reversed())
        {
          expanded.insert(word)
        }
      } else if byte == UInt8(ascii: "\\"), quote != UInt8(ascii: "'") {
        index += 1
      } else if text[index...].starts(with: "<<".utf8)
        || quote == UInt8(ascii: "\"") && byte == UInt8(ascii: "(")
      {
        // Quotes have other rules in a here-document, and in a substitution between double quotes.
        return []
      } else if byte == quote {
        quote = 0
      } else if quote == 0, "'\"".utf8.contains(byte) {
        quote = byte
      }
      index += max(1, name.count)
    }
    return expanded.subtracting(others)
  }

  private static let keywords = [
    "{", "!", "if", "elif", "then", "else", "while", "do", "export", "local",
  ]

  private static func identifier(at text: ArraySlice<UInt8>) -> ArraySlice<UInt8> {
    text.prefix { ($0 | 0x20) &- 0x61 < 26 || $0 &- 0x30 < 10 || $0 == UInt8(ascii: "_") }
  }

  private static func name(in word: ArraySlice<UInt8>, before sign: String) -> String? {
    let name = identifier(at: word)
    guard !name.isEmpty, word[name.endIndex...].starts(with: sign.utf8) else { return nil }
    return String(decoding: name, as: UTF8.self)
  }

  private static func variables(in word: ArraySlice<UInt8>) -> [(name: String, hasDefault: Bool)] {
    word.indices.compactMap { index in
      guard word[index] == UInt8(ascii: "$"), word[..<index].last != UInt8(ascii: "\\") else {
        return nil
      }
      let hasBrace = word[(index + 1)...].first == UInt8(ascii: "{")
      let name = identifier(at: word[(index + (hasBrace ? 2 : 1))...])
      let sign = word[name.endIndex...].first { $0 != UInt8(ascii: ":") } ?? 0
      let hasDefault = hasBrace && "-=+".utf8.contains(sign)
      return name.isEmpty ? nil : (String(decoding: name, as: UTF8.self), hasDefault)
    }
  }
}
