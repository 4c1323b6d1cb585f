import Units

/// The outputs that a shell command visibly writes, and the variables that it cannot do without. A script
/// that the command starts may use others. Apply relies on these results from machine version 12 on.
public struct CommandNames: Hashable, Sendable {
  /// The names in statements such as `echo "tag=$1" >> "$CARILLON_OUTPUT"`.
  public private(set) var written: Set<String> = []
  /// The names in `$name` and `${name}`, unless the command sets the variable, tests it with `[` or
  /// `case`, or gives it a default as in `${name:-none}`.
  public private(set) var required: Set<String> = []

  public init(_ command: String) {
    let output = FlowStep.outputVariable
    var (optional, writesOutputs) = (Set<String>(), false)
    for statement in Bytes(command.utf8).split(whereSeparator: "\n;&|(".utf8.contains) {
      var words = statement.split(whereSeparator: " \t\"'".utf8.contains)
        .drop { word in Self.keywords.contains { $0.utf8.elementsEqual(word) } }
      guard let first = words.popFirst(), first.first != UInt8(ascii: "#") else { continue }
      func begins(with names: String...) -> Bool { names.contains { $0.utf8.elementsEqual(first) } }
      var used: Set<String> = []
      let isTest = begins(with: "[", "[[", "test", "case")
      for (name, hasDefault) in ([first] + words).flatMap(Self.variables) {
        used.insert(name)
        if isTest || hasDefault { optional.insert(name) }
      }
      required.formUnion(used)
      writesOutputs = writesOutputs || used.contains(output)
      if let name = Self.name(in: first, before: "=") { optional.insert(name) }
      if begins(with: "read", "for") {
        let names = begins(with: "for") ? words.prefix(1) : words
        optional.formUnion(names.map { String(decoding: $0, as: UTF8.self) })
      } else if begins(with: "echo", "printf"),
        used.contains(output) || !statement.contains(UInt8(ascii: ">")),
        let text = words.first(where: { $0.first != UInt8(ascii: "-") }),
        let name = Self.name(in: text, before: "=") ?? Self.name(in: text, before: "<<")
      {
        written.insert(name)
      }
    }
    required.subtract(optional)
    if !writesOutputs { written = [] }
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
