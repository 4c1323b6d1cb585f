/// Splits a command line into commands and words. It follows shell syntax closely enough to find
/// programs and their arguments, but the result is never executed.
struct ShellText {
  /// The words of each simple command, without quotes and redirections. Expansions stay as written.
  private(set) var commands: [[String]] = []
  /// Whether a command is started with `&`, and whether such a command keeps the line's output open.
  private(set) var background = (exists: false, hasOutput: false)
  /// The descriptors that the current command redirects.
  private var redirected: Set<Int> = []
  private var words: [String] = []
  private var word: String?
  private var isRedirected = false

  init(_ text: String) {
    var rest = text.unicodeScalars[...]
    var quote: Unicode.Scalar?
    while let scalar = rest.popFirst() {
      if scalar == quote {
        quote = nil
      } else if quote == "'" {
        append(scalar)
      } else if scalar == "\\" {
        if let escaped = rest.popFirst(), escaped != "\n" { append(escaped) }
      } else if scalar == "`" || scalar == "$" && rest.first == "(" {
        appendSubstitution(scalar, &rest)
      } else if quote != nil {
        append(scalar)
      } else if scalar.isQuote {
        (quote, word) = (scalar, word ?? "")
      } else if scalar == "#", word == nil {
        rest = rest.drop { $0 != "\n" }
      } else if scalar == ">" || scalar == "<" || scalar == "&" && rest.first == ">" {
        // A number right before the operator is a file descriptor.
        if scalar != "<" { redirected.formUnion(scalar == "&" ? [1, 2] : [word?.number ?? 1]) }
        if word?.number != nil { word = nil }
        endWord()
        rest = rest.drop { $0 == ">" || $0 == "<" || $0 == "&" }
        isRedirected = true
      } else if ";&|()\n".unicodeScalars.contains(scalar) {
        if rest.first == "&", scalar == "&" || scalar == "|" {
          rest.removeFirst()
        } else if scalar == "&" {
          background = (true, background.hasOutput || !redirected.isSuperset(of: [1, 2]))
        }
        endCommand()
      } else if scalar.isBlank {
        endWord()
      } else {
        append(scalar)
      }
    }
    endCommand()
  }

  private mutating func append(_ scalar: Unicode.Scalar) {
    if word == nil { word = "" }
    word?.unicodeScalars.append(scalar)
  }

  private mutating func appendSubstitution(
    _ first: Unicode.Scalar, _ rest: inout Substring.UnicodeScalarView
  ) {
    append(first)
    var depth = 0
    while let scalar = rest.popFirst() {
      append(scalar)
      depth += scalar == "(" ? 1 : scalar == ")" ? -1 : 0
      if first == "`" ? scalar == "`" : depth == 0 { return }
    }
  }

  private mutating func endWord() {
    guard let finished = word else { return }
    if !isRedirected { words.append(finished) }
    (word, isRedirected) = (nil, false)
  }

  private mutating func endCommand() {
    endWord()
    if !words.isEmpty { commands.append(words) }
    (words, isRedirected, redirected) = ([], false, [])
  }
}
