import Units

/// Recognizes an error message that follows `password:` or a similar name. It uses a fixed
/// vocabulary, because the shape of a word does not distinguish `swordfish` from `rejected`.
enum MessageWords {
  private static let maxWordBytes = 24
  /// Words that form a complete message, as in MySQL's `(using password: NO)`.
  private static let answers = set(
    """
    yes no true false null nil none ok empty unset undefined missing required invalid incorrect wrong
    expired revoked denied rejected failed unauthorized forbidden unchanged changed updated
    """)
  /// Words that begin a message. If nothing follows such a word, it may well be a password.
  private static let openers = set(
    """
    a an the is was has must may can cannot can't could couldn't does not too at for to in of and or
    access argument authentication authorization bad command connection context device error exit
    failure fatal field file illegal inappropriate input insufficient internal interrupted key malformed
    network operation option parameter password passwords permission please read request resource
    server signature sorry timed timeout token unable unexpected unknown unsupported user value warning
    """)
  private static let passwd = Bytes("passwd".utf8)
  private static let prompt = Bytes("enter password".utf8)
  private static let shortPrompt = Bytes("Password".utf8)

  private static func set(_ text: String) -> Set<Bytes> {
    Set(text.utf8.split(whereSeparator: \.isWhitespace).map { Bytes($0) })
  }

  /// Whether the text at `start` is a message rather than the value of the name at `name`.
  static func beginMessage(at start: Int, after name: Range<Int>, _ text: MarkedText)
    throws(MarkedText.Undecided) -> Bool
  {
    // `passwd`, `chpasswd` and `htpasswd` are programs that prefix each message with their name.
    let isProgram =
      text.bytes.has(passwd, before: name.upperBound)
      && text.bytes[name].allSatisfy { $0.isAlphanumeric && $0 == $0.lowercased }
    var (word, end) = (Bytes(), start)
    if isProgram, try text.byte(at: start) == UInt8(ascii: "(") { end += 1 }
    while word.count < maxWordBytes {
      let byte = try text.byte(at: end)
      guard byte.isAlphanumeric && !byte.isDigit || byte == .apostrophe || byte == .underscore
      else { break }
      word.append(byte.lowercased)
      end += 1
    }
    guard !word.isEmpty else { return false }
    let hasColon = try text.byte(at: end) == .colon
    for _ in 0..<4 where try text.byte(at: end).isOne(of: #".,:;)]}""#) { end += 1 }
    let next = try text.byte(at: end)
    guard next.isWhitespace else { return false }
    if answers.contains(word) { return true }
    guard next == .space, try !text.byte(at: end + 1).isWhitespace else { return false }
    // A prompt has no line break, so the next message follows on the same line: `Password: su:
    // Authentication failure`.
    let isPrompt =
      text.bytes.has(prompt, before: name.upperBound) || text.bytes[name].elementsEqual(shortPrompt)
    return openers.contains(word) || isProgram && !word.contains(.underscore)
      || isPrompt && hasColon
  }
}
