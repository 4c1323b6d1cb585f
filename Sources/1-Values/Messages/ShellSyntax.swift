/// Finds the statements and pipelines of a command for a POSIX shell or bash (decision 0096).
public struct ShellSyntax {
  /// Whether a failure could keep a later part of the command from running.
  public private(set) var hasSeveralStatements = false
  public private(set) var hasPipeline = false
  /// The byte ranges of the commands that are followed by `|`. One range may contain others.
  public private(set) var writers: [Range<Int>] = []
  public private(set) var hasBackgroundCommand = false
  /// Where each `cd` ends that begins a top-level statement such as `cd a && b`, without any `||`.
  /// `set -e` ignores its failure, so the later statements would run in the wrong directory.
  public private(set) var uncheckedDirectoryChanges: [Int] = []

  private struct Unrecognized: Error {}
  private typealias HereDocument = (marker: [UInt8], isQuoted: Bool, ignoresTabs: Bool)

  private var text: ArraySlice<UInt8>
  private var hereDocuments: [HereDocument] = []
  private var depth = 0

  /// A command with invalid or unknown syntax has several statements, no writers, and a pipeline if it
  /// contains `|`.
  public init(_ command: String) {
    text = Array(command.utf8)[...]
    let hasBar = text.contains(UInt8(ascii: "|"))
    guard (try? list(until: [""])) == nil else { return }
    (hasSeveralStatements, hasPipeline) = (true, hasBar)
    (writers, uncheckedDirectoryChanges) = ([], [])
  }

  /// Reads commands up to one of the `ends`, and returns it. The empty string is the end of the text.
  @discardableResult
  private mutating func list(until ends: [String]) throws(Unrecognized) -> String {
    try descend()
    defer { depth -= 1 }
    // `command` is the part of the current command that has been read. A statement is an AND-OR list.
    var (command, allowsKeyword, statements, isInStatement) = (Range<Int>?.none, true, 0, false)
    var (runsText, changesDirectory, directoryChange) = (false, false, Int?.none)
    var isNegated = false
    func endStatement() {
      if let directoryChange { uncheckedDirectoryChanges.append(directoryChange) }
      (changesDirectory, directoryChange) = (false, nil)
    }
    while true {
      skipBlanks()
      let (start, isFirst) = (text.startIndex, command == nil)
      var word = text.isEmpty ? "" : take(";;&", ";;", ";&") != nil ? ";;" : take(")")
      if let word {
        guard ends.contains(word) else { throw Unrecognized() }
        endStatement()
        return word
      } else if let sign = take("&&", "||", "|&", "|") {
        guard let left = command else { throw Unrecognized() }
        if sign == "||" { directoryChange = nil }
        if sign == "&&", changesDirectory { directoryChange = left.upperBound }
        changesDirectory = false
        if sign == "&&" || sign == "||" {
          hasSeveralStatements = hasSeveralStatements || hasPipeline
        } else {
          hasPipeline = true
          writers.append(left)
        }
        (command, allowsKeyword) = (nil, true)
        continue
      } else if !text.starts(with: "&>".utf8),
        let end = take(";", "&") ?? (takeLineEnd() ? "\n" : nil)
      {
        hasBackgroundCommand = hasBackgroundCommand || end == "&"
        if !isFirst { endStatement() }
        (isInStatement, command, allowsKeyword) = (isInStatement && isFirst, nil, true)
        continue
      } else if take("<(", ">(") != nil {
        try substitution()
      } else if let sign = take("<<<", "<<-", "<<", "<&", ">&", ">|", "&>", "<", ">") {
        if sign == "<<" || sign == "<<-" { try hereDocument(ignoresTabs: sign == "<<-") }
        allowsKeyword = false
      } else if take("(") != nil {
        skipBlanks()
        if take(")") != nil {
          // The body of a function follows.
          (command, allowsKeyword) = (nil, true)
          continue
        }
        guard allowsKeyword else { throw Unrecognized() }
        let isArithmetic = text.startIndex == start + 1 && take("(") != nil
        if isArithmetic { try arithmetic() } else { try list(until: [")"]) }
      } else {
        word = try self.word()
      }
      if allowsKeyword, let word {
        if ends.contains(word) { return word }
        if ["then", "elif", "else", "do", "!"].contains(word) {
          (command, isNegated) = (nil, word == "!")
          continue
        }
        allowsKeyword = try compound(word)
      }
      if isFirst { runsText = ["eval", ".", "source"].contains(word) }
      if runsText {
        hasSeveralStatements = true
        hasPipeline = hasPipeline || word?.utf8.contains(UInt8(ascii: "|")) == true
      }
      command = (command?.lowerBound ?? start)..<text.startIndex
      if !isInStatement {
        (statements, isInStatement) = (statements + 1, true)
        changesDirectory = depth == 1 && word == "cd" && !isNegated
      }
      isNegated = false
      if statements > 1 { hasSeveralStatements = true }
    }
  }

  /// Reads the rest of the command that `keyword` begins. Returns false if it is an ordinary word.
  private mutating func compound(_ keyword: String) throws(Unrecognized) -> Bool {
    switch keyword {
    case "time": break
    case "{": try list(until: ["}"])
    case "if": try list(until: ["fi"])
    case "while", "until": try list(until: ["done"])
    case "for", "select":
      skipBlanks()
      if take("((") != nil { try arithmetic() } else { try word() }
      try list(until: ["done"])
      hasSeveralStatements = true
    case "function": try nextWord()
    case "[[": while try nextWord(skipping: "()<>|&") != "]]" {}
    case "case":
      try nextWord()
      guard try nextWord() == "in" else { throw Unrecognized() }
      hasSeveralStatements = true
      while try nextWord(skipping: "(") != "esac" {
        skipBlanks()
        while take(")") == nil {
          try nextWord(skipping: "|")
          skipBlanks()
        }
        if try list(until: [";;", "esac"]) == "esac" { break }
      }
    case "}", "fi", "done", "esac", "coproc": throw Unrecognized()
    default: return false
    }
    return true
  }

  @discardableResult
  private mutating func nextWord(skipping signs: String = "") throws(Unrecognized) -> String {
    while true {
      skipBlanks()
      if takeLineEnd() { continue }
      guard let next = text.first, signs.utf8.contains(next) else { return try word() }
      text.removeFirst()
    }
  }

  /// Reads a word, and returns it as it is written.
  @discardableResult
  private mutating func word() throws(Unrecognized) -> String {
    let rest = text
    while let next = text.first, !" \t\n;&|<>()".utf8.contains(next) {
      if take("=(") != nil {
        try list(until: [")"])
      } else if take("?(", "*(", "+(", "@(") != nil {
        try skip(to: ")")
      } else {
        try skipPart()
      }
    }
    guard text.startIndex > rest.startIndex else { throw Unrecognized() }
    return String(decoding: rest[..<text.startIndex], as: UTF8.self)
  }

  /// Skips one character, quotation or expansion.
  private mutating func skipPart(isQuoted: Bool = false) throws(Unrecognized) {
    if let sign = take("\\", "$$") {
      if sign == "\\" { text = text.dropFirst() }
    } else if take("$((") != nil {
      try arithmetic()
    } else if take("$(") != nil {
      try substitution()
    } else if take("${") != nil {
      try skip(to: "}", isQuoted: isQuoted)
    } else if take("\"") != nil {
      try skip(to: "\"", isQuoted: true)
    } else if take("`") != nil {
      let (inner, hasEscapes) = try literal(to: "`", allowsEscapes: true)
      // The shell removes some backslashes before it reads these commands.
      guard !hasEscapes || !inner.contains(UInt8(ascii: "|")) else { throw Unrecognized() }
      let outer = (text, hereDocuments)
      (text, hereDocuments) = (inner, [])
      if hasEscapes { hasSeveralStatements = true } else { try list(until: [""]) }
      (text, hereDocuments) = outer
    } else if !isQuoted, let sign = take("$'", "'") {
      try literal(to: "'", allowsEscapes: sign == "$'")
    } else if text.starts(with: "$[".utf8) || text.popFirst() == nil {
      throw Unrecognized()
    }
  }

  private mutating func skip(to end: String, isQuoted: Bool = false) throws(Unrecognized) {
    try descend()
    defer { depth -= 1 }
    while take(end) == nil {
      if end == "}", isQuoted, take("'") != nil {
        // Shells disagree about whether this is a quotation mark, so that must not matter.
        let inner = try literal(to: "'", allowsEscapes: false).text
        if inner.contains(where: "}\"`$".utf8.contains) || inner.last == 0x5C {
          throw Unrecognized()
        }
      } else if end == ")", take("(") != nil {
        try skip(to: ")")
      } else {
        try skipPart(isQuoted: isQuoted)
      }
    }
  }

  @discardableResult
  private mutating func literal(to end: String, allowsEscapes: Bool) throws(Unrecognized)
    -> (text: ArraySlice<UInt8>, hasEscapes: Bool)
  {
    let rest = text
    var hasEscapes = false
    while take(end) == nil {
      guard let byte = text.popFirst() else { throw Unrecognized() }
      if allowsEscapes, byte == UInt8(ascii: "\\"), let next = text.popFirst() {
        hasEscapes = hasEscapes || "\\`$\"".utf8.contains(next)
      }
    }
    return (rest[..<(text.startIndex - 1)], hasEscapes)
  }

  private mutating func arithmetic() throws(Unrecognized) {
    try skip(to: ")")
    guard take(")") != nil else { throw Unrecognized() }
  }

  private mutating func substitution() throws(Unrecognized) {
    let outer = hereDocuments
    hereDocuments = []
    try list(until: [")"])
    guard hereDocuments.isEmpty else { throw Unrecognized() }
    hereDocuments = outer
  }

  private mutating func hereDocument(ignoresTabs: Bool) throws(Unrecognized) {
    skipBlanks()
    let written = try word().utf8
    let marker = written.filter { !"'\"\\".utf8.contains($0) }
    hereDocuments.append((marker, marker.count < written.count, ignoresTabs))
  }

  /// Skips a line end, and the here-documents that begin after it.
  private mutating func takeLineEnd() -> Bool {
    guard take("\n") != nil else { return false }
    for document in hereDocuments {
      var isContinued = false
      while !text.isEmpty {
        let line = text.prefix { $0 != 0x0A }
        text = text[line.endIndex...].dropFirst()
        let content = line.drop { document.ignoresTabs && $0 == 0x09 }
        if !isContinued, content.elementsEqual(document.marker) { break }
        let backslashes = line.reversed().prefix { $0 == UInt8(ascii: "\\") }
        isContinued = !document.isQuoted && backslashes.count % 2 == 1
      }
    }
    hereDocuments = []
    return true
  }

  private mutating func skipBlanks() {
    while take(" ", "\t", "\\\n") != nil {}
    if take("#") != nil { text = text.drop { $0 != 0x0A } }
  }

  /// Skips the first of the signs with which the text continues, and returns it.
  private mutating func take(_ signs: String...) -> String? {
    guard let sign = signs.first(where: { text.starts(with: $0.utf8) }) else { return nil }
    text.removeFirst(sign.utf8.count)
    return sign
  }

  /// Limits the recursion, because a thread may have a small stack.
  private mutating func descend() throws(Unrecognized) {
    depth += 1
    if depth > 40 { throw Unrecognized() }
  }
}

extension String {
  /// A final CR is what `"$(cat FILE)"` leaves of the last line end.
  public var hasWindowsLineEnds: Bool {
    utf8.last == 13 || zip(utf8, utf8.dropFirst()).contains { $0 == 13 && $1 == 10 }
  }
}
