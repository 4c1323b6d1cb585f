/// Chooses the words that a person would use to name a command line, such as `certbot renew`.
enum CommandTitle {
  private static let maxDepth = 3
  /// Commands that only prepare or guard the main command.
  private static let preludes = Set(
    "cd test [ [[ sleep source . export command if elif umask ulimit set echo printf fi done } for"
      .words)
  private static let shells = Set("sh bash dash zsh su runuser flock".words)
  private static let interpreters = Set("php perl python ruby node".words)
  /// Maps each program that runs another program to its options that take a value.
  private static let wrappers: [String: [String]] = [
    "then": [], "else": [], "do": [], "{": [], "!": [], "exec": [], "time": [], "nohup": [],
    "setsid": [], "chronic": [], "cronic": [], "run-one": [], "nice": [], "ionice": [],
    "env": ["-u"], "sudo": ["-u", "-g"], "timeout": ["-s"], "sshpass": ["-p", "-f", "-P"],
    "systemd-cat": ["-t", "-p"], "runuser": ["-u"], "su": ["-s"], "php": ["-c", "-d"],
  ]
  /// Options that take no value and do not help to distinguish jobs.
  private static let noise = Set("-q -v --quiet --silent --verbose --cron".words)

  /// Returns the program and up to two arguments, or only the program if the command contains a
  /// password.
  static func words(of command: String) -> [String] {
    let passwords = CommandPasswords.find(in: command)
    let commands = ShellText(command).commands
    let words =
      title(ofAny: commands, depth: 0)
      ?? commands.first?.first { !$0.contains("=") }.map { [$0.fileName] } ?? []
    return passwords.isEmpty ? words : words.prefix(1).filter { !passwords.contains($0) }
  }

  /// Returns better words for a command whose program `words` cannot find, and which it would name after
  /// a mere prelude such as `sleep`. A variable's name stands for its value, which may be a password.
  static func substitute(for command: String, description: String) -> [String]? {
    let commands = ShellText(command).commands
    guard title(ofAny: commands, depth: 0) == nil, CommandPasswords.find(in: command).isEmpty
    else { return nil }
    let plain = commands.map { words in
      words.filter { !$0.hasPrefix("$(") && !$0.hasPrefix("`") }.map { word in
        guard let match = word.prefixMatch(of: /\$\{?(\w+)\}?/) else { return word }
        return match.1.lowercased() + word[match.range.upperBound...]
      }
    }
    return title(ofAny: plain, depth: 0)
      ?? (description.isEmpty ? nil : Array(description.words.prefix(4)))
  }

  private static func title(ofAny commands: [[String]], depth: Int) -> [String]? {
    commands.lazy.compactMap { title(of: $0[...], depth: depth) }.first
  }

  private static func title(of words: ArraySlice<String>, depth: Int) -> [String]? {
    var (rest, wrapper) = (words, "")
    while let word = rest.popFirst() {
      let file = word.fileName
      // `python3.11` is `python`.
      let family = String(file.prefix { !$0.isNumber })
      if word == "-c", shells.contains(wrapper) {
        guard depth < maxDepth else { return nil }
        return title(ofAny: ShellText(rest.first ?? "").commands, depth: depth + 1)
      } else if wrappers[wrapper]?.contains(word) == true {
        rest = rest.dropFirst()
      } else if ["-c", "-e", "-r"].contains(word), interpreters.contains(wrapper) {
        return nil
      } else if preludes.contains(file) {
        return nil
      } else if word.hasPrefix("-") || word.contains("=") || String(word.dropLast()).number != nil
        || word.number != nil
      {
        continue
      } else if wrappers[file] != nil || shells.contains(file) {
        wrapper = file
        // The first operand of these is a lock file or a user.
        if file == "flock" || file == "su",
          let operand = zip(rest.indices, zip([""] + rest, rest)).first(where: {
            !$1.1.hasPrefix("-") && $1.1.number == nil && !["-s", "-c"].contains($1.0)
          })
        {
          rest.remove(at: operand.0)
        }
      } else if interpreters.contains(family) {
        wrapper = family
      } else if file == "run-parts" {
        return [rest.last { !$0.hasPrefix("-") }?.fileName ?? file]
      } else if let program = file.parts(".").first(where: { !$0.isEmpty }), !word.contains("`"),
        !word.contains("$("), !program.contains("$")
      {
        return [program] + arguments(Array(rest.filter { !noise.contains($0) })).prefix(2)
      } else {
        return nil
      }
    }
    return nil
  }

  /// Returns the arguments that are safe to use in a name. Any argument could be a password, so
  /// these are limited to long options, paths, the host of a URL, and a first operand that is a
  /// plain word, such as a subcommand.
  private static func arguments(_ words: [String]) -> [String] {
    func isPlain(_ word: String, or marks: String) -> Bool {
      !word.isEmpty && word.allSatisfy { $0.isASCII && $0.isLowercase || marks.contains($0) }
    }
    return words.enumerated().compactMap { index, word in
      if let host = word.urlAuthority { return host.contains("@") ? nil : host.parts(":")[0] }
      if word.hasPrefix("--") {
        return isPlain(word, or: "-") && !word.hasPrefix("--no-") ? word : nil
      }
      if word.hasPrefix("/") {
        let isUseful = !word.hasPrefix("/dev/") && isPlain(word.fileName, or: "-_.0123456789")
        return isUseful ? word.fileName : nil
      }
      guard index == 0, !word.hasPrefix("-") else { return nil }
      return isPlain(word, or: "-_:") || word.count <= 3 && word.number != nil ? word : nil
    }
  }
}
