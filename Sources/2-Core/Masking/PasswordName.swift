import Units

/// The kind of credential that the suffix of a name indicates, as in `DB_PASSWORD` or `apiKey`.
public enum PasswordName: Sendable {
  case password
  /// A name that ends in "secret", which is also an ordinary word before a colon.
  case secret
  /// A name that ends in "token", which parsers and fencing tokens also use.
  case token

  /// The known suffixes, indexed by their last byte.
  private static let endings: [[(word: Bytes, name: PasswordName)]] = {
    let keys = ["api", "access", "secret", "private", "account"].flatMap {
      ["\($0)key", "\($0)_key", "\($0)-key"]
    }
    let passwords = ["password", "passwd", "passphrase", "_pass", "_pwd", ";pwd"] + keys
    var table = [[(word: Bytes, name: PasswordName)]](repeating: [], count: 256)
    for (word, name) in passwords.map({ ($0, password) }) + [("secret", secret), ("token", token)] {
      table[Int(word.utf8.last ?? 0)].append((Bytes(word.utf8), name))
    }
    return table
  }()

  public init?(_ name: String) { self.init(in: Bytes(name.utf8), before: name.utf8.count) }

  init?(in bytes: Bytes, before end: Int) {
    guard end > 0,
      let found = PasswordName.endings[Int(bytes[end - 1].lowercased)].first(where: {
        bytes.has($0.word, before: end)
      })
    else { return nil }
    self = found.name
  }
}
