import Masking

/// Finds literal passwords in a command line.
enum CommandPasswords {
  /// Limits the work for scripts that nest commands or repeat a program's name.
  private static let (maxDepth, maxArguments) = (3, 64)
  private static let otherNames = Set("pass pw sshpass rediscli_auth".words)

  /// The short options that take a password, by program. The value may be the next word.
  private static let options: [String: [String]] = {
    let table: KeyValuePairs = [
      "mongo mongosh mongodump mongorestore mongoexport mongoimport": "-p",
      "redis-cli valkey-cli": "-a", "zip unzip ipmitool sqlcmd bcp mosquitto_pub": "-P",
      "ldapsearch ldapadd ldapmodify ldapdelete": "-w", "ncftpput ncftpget": "-p",
      "snmpget snmpwalk": "-c -A -X",
    ]
    return Dictionary(table.flatMap { names, flags in names.words.map { ($0, flags.words) } }) {
      $1
    }
  }()

  static func isPasswordName(_ name: String) -> Bool {
    PasswordName(name) != nil || otherNames.contains(name.lowercased())
  }

  /// Returns the passwords. A value that comes from a variable or a command does not count.
  static func find(in text: String, depth: Int = 0) -> [String] {
    var found: [String] = []
    for words in ShellText(text).commands {
      for (index, word) in words.enumerated() {
        let following = Array(words[(index + 1)...].prefix(maxArguments))
        found += passwords(in: word, before: following.first)
        found += passwords(of: word.fileName, following)
        // The word may itself be a command, such as after `sh -c` or `ssh HOST`, or inside `$(…)`.
        guard depth < maxDepth, word.unicodeScalars.contains(where: \.isBlank) else { continue }
        found += find(
          in: word.replacing("$(", with: ";").replacing("`", with: ";"), depth: depth + 1)
      }
    }
    return found.filter { !$0.isEmpty && !$0.hasPrefix("$") && !$0.hasPrefix("`") }
  }

  /// Returns the passwords in forms that do not depend on the program.
  private static func passwords(in word: String, before next: String?) -> [String] {
    if let (name, value) = word.cut(at: "="), isPasswordName(String(name.drop { $0 == "-" })) {
      return [value]
    }
    if word.hasPrefix("--"), !word.hasPrefix("--no-"), !word.hasPrefix("--ask-"),
      isPasswordName(String(word.dropFirst(2))), let next, !next.hasPrefix("-")
    {
      return [next]
    }
    guard let (user, _) = word.urlAuthority?.cut(at: "@"), let (_, password) = user.cut(at: ":")
    else { return [] }
    return [password]
  }

  private static func passwords(of program: String, _ words: [String]) -> [String] {
    func parts(after separator: Unicode.Scalar, _ values: [String]) -> [String] {
      values.compactMap { $0.cut(at: separator)?.1 }
    }
    // These programs prompt for the password if -p is followed by a space.
    let attached = { words.filter { $0.hasPrefix("-p") }.map { String($0.dropFirst(2)) } }
    switch program {
    case _ where program.hasPrefix("mysql") || program.hasPrefix("mariadb"):
      // The word may instead be a directory name that is followed by options of find(1).
      return attached().filter { !["rint", "rint0", "rintf", "rune", "ath", "erm"].contains($0) }
        + zip(words, words.dropFirst()).filter { $0.0 == "password" }.map(\.1)
    case "7z", "7za", "rar", "unrar": return attached()
    case "sshpass": return values(of: ["-p"], in: Array(words.drop { $0 == "-v" }.prefix(2)))
    case "curl":
      // Short options can be combined, as in `-fsu`.
      let plain = words.map { $0.wholeMatch(of: /-[a-zA-Z]+u/) == nil ? $0 : "-u" }
      return parts(after: ":", values(of: ["-u", "-U", "--user", "--proxy-user"], in: plain))
    case "smbclient", "rpcclient":
      return parts(after: "%", values(of: ["-U", "--user"], in: words))
    case "lftp": return parts(after: ",", values(of: ["-u"], in: words))
    case "docker", "podman": return words.first == "login" ? values(of: ["-p"], in: words) : []
    case "htpasswd": return words.first?.contains("b") == true ? Array(words.suffix(1)) : []
    case "sqlplus", "expdp", "impdp":
      return parts(after: "/", Array(words.filter { !$0.hasPrefix("-") }.prefix(1)))
    case "openssl":
      return values(of: ["-k"], in: words.filter { !$0.hasPrefix("-k") || $0 == "-k" })
        + parts(after: ":", words.filter { $0.hasPrefix("pass:") })
    default: return options[program].map { values(of: $0, in: words) } ?? []
    }
  }

  /// Reads `-u VALUE`, `-uVALUE`, `--user VALUE` and `--user=VALUE`.
  private static func values(of options: [String], in words: [String]) -> [String] {
    zip(words, words.dropFirst() + [""]).compactMap { word, next in
      if options.contains(word) { return next }
      let prefixes = options.map { $0.hasPrefix("--") ? $0 + "=" : $0 }
      return prefixes.first(where: word.hasPrefix).map { String(word.dropFirst($0.count)) }
    }
  }
}
