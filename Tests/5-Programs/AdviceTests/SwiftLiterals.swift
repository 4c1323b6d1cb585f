/// A string literal of a Swift file, joined with the literals that `+` appends to it.
struct Literal {
  /// Stands for an appended expression whose text is unknown.
  static let unknownEnd = "‹+›"

  let line: Int
  /// The code between the previous literal and this one, without white space.
  let code: String
  /// The texts that the literal can have. Each branch of `condition ? "a" : "b"` appears in at least
  /// one of them. Any other interpolation appears as a placeholder such as `‹job.name›`.
  var texts = [""]

  mutating func append(_ choices: [String]) {
    let old = texts
    texts = (0..<max(old.count, choices.count)).map {
      old[min($0, old.count - 1)] + choices[min($0, choices.count - 1)]
    }
  }
}

/// Reads the string literals of a Swift file.
struct SwiftLiterals {
  struct UnterminatedLiteral: Error { let line: Int }

  private let source: [UInt8]
  private var index = 0
  private var line = 1
  private var nested: [Literal] = []

  /// Returns the literals in the order of the file, followed by those within interpolations.
  static func all(in text: String) throws -> [Literal] {
    var reader = SwiftLiterals(source: Array(text.utf8))
    let outer = try reader.readCode(isNested: false).literals
    return outer + reader.nested
  }

  private init(source: [UInt8]) { self.source = source }

  /// Reads to the end of the file, or through the parenthesis that ends a nested expression.
  private mutating func readCode(isNested: Bool) throws -> (literals: [Literal], rest: [UInt8]) {
    var (literals, code, depth) = ([Literal](), [UInt8](), 0)
    // Whether `code` begins with a `+` that appends to the last literal.
    var isAppending: Bool { code.first == Byte.plus && !literals.isEmpty }
    while index < source.count {
      let byte = source[index]
      index += 1
      if byte == Byte.space { continue }
      if byte == Byte.newline {
        line += 1
      } else if byte == Byte.slash, peek() == Byte.slash {
        while index < source.count, source[index] != Byte.newline { index += 1 }
      } else if byte == Byte.hash, skip("/") {
        while index < source.count, !skip("/#") { advance() }
      } else if byte == Byte.slash, peek() != Byte.space, "(,:=[".utf8.contains(code.last ?? 0) {
        while index < source.count, !skip("/") { index += peek() == Byte.backslash ? 2 : 1 }
      } else if byte == Byte.quote || byte == Byte.hash && startsRawLiteral {
        index -= 1
        let literal = try readLiteral(after: code)
        if isAppending {
          literals[literals.count - 1].append(
            code.count == 1 ? literal.texts : [Literal.unknownEnd])
        }
        if !isAppending || code.count > 1 { literals.append(literal) }
        code = []
      } else if byte == Byte.open, code.count == 1, isAppending {
        literals[literals.count - 1].append(try readBranches() ?? [Literal.unknownEnd])
        code = []
      } else {
        if byte == Byte.open { depth += 1 } else if byte == Byte.close { depth -= 1 }
        if isNested, depth < 0 { break }
        code.append(byte)
      }
    }
    if isAppending { literals[literals.count - 1].append([Literal.unknownEnd]) }
    return (literals, code)
  }

  /// Reads an expression in parentheses. Returns its texts if it only chooses between literals.
  private mutating func readBranches() throws -> [String]? {
    let (literals, rest) = try readCode(isNested: true)
    guard rest.isEmpty, let last = literals.last, last.code == ":",
      literals.dropLast().last?.code.hasSuffix("?") == true
    else {
      nested += literals
      return nil
    }
    return literals.filter { $0.code.hasSuffix("?") }.flatMap(\.texts) + last.texts
  }

  private mutating func readLiteral(after code: [UInt8]) throws -> Literal {
    var literal = Literal(line: line, code: String(decoding: code, as: UTF8.self))
    var hashes = ""
    while skip("#") { hashes += "#" }
    let isMultiline = skip("\"\"\"")
    if !isMultiline { index += 1 }
    let (end, escape) = ((isMultiline ? "\"\"\"" : "\"") + hashes, "\\" + hashes)
    var text: [UInt8] = []
    while true {
      guard index < source.count, isMultiline || source[index] != Byte.newline else {
        throw UnterminatedLiteral(line: literal.line)
      }
      let byte = source[index]
      if byte == Byte.quote, skip(end) { break }
      guard byte == Byte.backslash, skip(escape) else {
        text.append(advance())
        continue
      }
      switch advance() {
      case Byte.open:
        let start = index
        literal.append([String(decoding: text, as: UTF8.self)])
        literal.append(try readBranches() ?? [placeholder(from: start)])
        text = []
      case Byte.newline: while peek() == Byte.space { index += 1 }
      case UInt8(ascii: "n"): text.append(Byte.newline)
      case UInt8(ascii: "t"): text.append(Byte.space)
      case let escaped: text.append(escaped)
      }
    }
    literal.append([String(decoding: text, as: UTF8.self)])
    return literal
  }

  /// Names the expression that was just read, without the characters that a shell would interpret.
  private func placeholder(from start: Int) -> String {
    let name = String(decoding: source[start..<index], as: UTF8.self)
    return "‹\(name.prefix { $0.isLetter || $0 == "." })›"
  }

  private var startsRawLiteral: Bool { source[index...].first { $0 != Byte.hash } == Byte.quote }

  private func peek() -> UInt8? { index < source.count ? source[index] : nil }

  @discardableResult private mutating func advance() -> UInt8 {
    let byte = peek() ?? 0
    if byte == Byte.newline { line += 1 }
    index += 1
    return byte
  }

  private mutating func skip(_ text: String) -> Bool {
    guard source[index...].starts(with: text.utf8) else { return false }
    index += text.utf8.count
    return true
  }
}

private enum Byte {
  static let (space, newline) = (UInt8(ascii: " "), UInt8(ascii: "\n"))
  static let (slash, backslash) = (UInt8(ascii: "/"), UInt8(ascii: "\\"))
  static let (open, close) = (UInt8(ascii: "("), UInt8(ascii: ")"))
  static let (quote, hash) = (UInt8(ascii: "\""), UInt8(ascii: "#"))
  static let plus = UInt8(ascii: "+")
}
