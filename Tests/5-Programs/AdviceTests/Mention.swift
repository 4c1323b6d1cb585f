import Foundation

/// A command that a text mentions.
struct Mention: Hashable {
  enum Form {
    /// A line that is meant to be run as it stands.
    case line
    /// A command in quotes within a sentence. Without an operand, it may only name a command and some of
    /// its options, as in "see `job create --retries`".
    case quoted
    /// The beginning of a command, whose end cannot be found.
    case cutOff
  }

  /// Nil if the text omits the program's name.
  var program: String?
  /// The arguments as they are written, with their quotes.
  var arguments: String
  var form: Form

  var text: String { (program.map { $0 + " " } ?? "") + arguments }

  /// The arguments as a shell would pass them. Lists such as `"$@"` count as empty.
  var words: [String] {
    Self.words.matches(in: arguments).map { $0.groups[0] }.filter { !Self.list.occurs(in: $0) }
      .map { Self.quotes.replacing(in: $0, with: "$1$2") }
  }

  /// The words that show that `clusterctl` or `clusterd` is a noun in a sentence. Any other word after
  /// these names begins a command.
  static let proseWords = """
    also and are as before can cannot creates does exits for from has if in inside is need not of on or \
    outside prints reaps retries runs takes than that to uses was when will with without
    """.split(separator: " ").joined(separator: "|")

  /// A word of the shell: plain or escaped characters, parentheses, and quoted strings.
  private static let word =
    #"(?!#|\d?>)(?:[^\s`'"|;&<>()\\]|\\.|\((?:[^()]|\([^()]*+\))*+\)"#
    + #"|(?<![^\s=])(?:'[^']*+'|"(?:\\.|\$\([^()]*+\)|[^"\\])*+"))++"#
  /// A quoted command may continue on the next line, which may be a comment.
  private static let lineBreak = #"[\r\n] *+(?:#|//|\*)?"#
  private static let quotedWords = #"((?:(?: |\#(lineBreak))++\#(word))*+)"#
  /// On a line, `\r` stands for a backslash and a line break. A wide gap precedes a description.
  private static let lineWords = #"((?:(?: *+\r *+| ++(?=-)| {1,2}+)\#(word))++)"#
  private static let quotedEnd = #" *+(\1|[|;&<>#]|2>)?"#

  // Each pattern consumes only the start of a command, so that nested commands are found too.
  private static let named = Pattern(
    #"(['`])(clusterctl|clusterd)(?=[ \r\n‹])(?=\#(quotedWords)\#(quotedEnd))"#)
  private static let unnamed = Pattern(
    #"(?<![\w'`])(['`])(\#(Program.firstWords))(?=[ \n]++[^\s=!<>])"#
      + #"(?=\#(quotedWords)\#(quotedEnd))"#)
  private static let line = Pattern(
    #"(xargs(?: -\S+)* )?(?<![\w.$'`-])(clusterctl|clusterd)"#
      + #"(?! (?:\#(proseWords))\b| \d)(?=\#(lineWords)|‹)"#)
  /// A name whose arguments are in another string, or options for a command that is in another string.
  private static let fragment = Pattern(
    #"(?<![\w.$-])cluster(?:ctl|d) \z|(?<!\w)['`]‹[^›]*›(?: [\w‹›.-]+)* --(?!help)\w[^'`\n]*"#)

  private static let words = Pattern(word)
  private static let lineBreaks = Pattern(#"(?: *+\#(lineBreak) *+)++"#)
  private static let list = Pattern(#"^[\\"]*\$(@|\{\w+\[@\]\})[\\"]*$"#)
  private static let quotes = Pattern(#"(?s)'([^']*)'|"((?:\\.|[^"\\])*)""#)
  private static let continuation = Pattern(#"\\\n"#)
  private static let codeTag = Pattern("</?code>")

  /// Returns the commands in a text, each with the text's length before it in UTF-16 units.
  ///
  /// - Parameter quotes: The quotation marks in which a command may omit the program's name.
  static func all(in text: String, unnamedIn quotes: String) -> [(offset: Int, mention: Mention)] {
    // The replacements keep the offsets, except within the few strings that contain HTML.
    let text = codeTag.replacing(in: continuation.replacing(in: text, with: " \r"), with: "`")
    func joined(_ words: String) -> String {
      String(lineBreaks.replacing(in: words, with: " ").drop { $0 == " " })
    }
    var found: [(offset: Int, mention: Mention)] = []
    for (offset, groups) in named.matches(in: text) {
      let form: Form = groups[4].isEmpty ? .cutOff : .quoted
      found.append((offset, Mention(program: groups[2], arguments: joined(groups[3]), form: form)))
    }
    for (offset, groups) in unnamed.matches(in: text) where quotes.contains(groups[1]) {
      let form: Form = groups[4].isEmpty ? .cutOff : .quoted
      found.append((offset, Mention(arguments: joined(groups[2] + groups[3]), form: form)))
    }
    for (offset, groups) in line.matches(in: text) {
      let arguments = joined(groups[3]) + (groups[1].isEmpty ? "" : " ‹input›")
      let form: Form = arguments.isEmpty ? .cutOff : .line
      found.append((offset, Mention(program: groups[2], arguments: arguments, form: form)))
    }
    for (offset, groups) in fragment.matches(in: text) {
      found.append((offset, Mention(arguments: groups[0], form: .cutOff)))
    }
    return found
  }
}
