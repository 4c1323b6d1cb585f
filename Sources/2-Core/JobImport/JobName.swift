import Definitions
import StateMachine
import Units

/// Builds the names of jobs and sets.
enum JobName {
  private static let maxPartLength = 40
  /// Commands that only prepare for the main command.
  private static let preludes = Set("cd test [ [[ sleep source . export command if umask set".words)
  private static let wrappers = Set(
    "sh bash env nice ionice nohup exec sudo flock timeout chronic then php perl python python3 ruby node"
      .words)

  /// Returns the name that release 0.3.0 gave a line, such as `backup-full-1c9e04d7`. Imports
  /// recognize those jobs by this name, so the rules must not change.
  static func hashed(command: String, identity: [String]) -> String {
    let words = slug(keywords(command).joined(separator: " "))
    return
      "\(words.isEmpty ? "job" : words)-\(hash((identity + [command]).joined(separator: "\0")))"
  }

  /// Converts `text` to part of a name, and appends a hash if it had to be changed.
  static func distinct(_ text: String) -> String {
    let plain = slug(text, keeping: "._")
    if plain == text, stem(of: text) == text { return text }
    return plain.isEmpty ? hash(text) : "\(plain)-\(hash(text))"
  }

  static func numbered(_ stem: String, _ number: Int) -> String {
    number == 1 ? stem : "\(stem)_\(number)"
  }

  static func stem(of name: String) -> String {
    guard let mark = name.lastIndex(of: "_"), String(name[mark...].dropFirst()).number != nil
    else { return name }
    return String(name[..<mark])
  }

  static func hash(_ text: String) -> String { JobDefinition.importHash(text) }

  static func slug(_ text: String, keeping marks: String = "") -> String {
    let words = text.unicodeScalars.drop { !$0.isLetter && !$0.isDigit }.split {
      !$0.isLetter && !$0.isDigit && !marks.unicodeScalars.contains($0)
    }
    let slug = words.map { String($0) }.joined(separator: "-").prefix(maxPartLength)
    return slug.dropLast(slug.hasSuffix("-") ? 1 : 0).lowercased()
  }

  /// Returns the words of a hashed name: the program and its last two plain arguments.
  private static func keywords(_ command: String) -> [String] {
    for part in command.unicodeScalars.split(whereSeparator: { $0 == ";" || $0 == "&" || $0 == "|" }
    ) {
      let all = String(part.prefix { $0 != ">" && $0 != "<" && $0 != "#" }).words
      if preludes.contains(all.first?.parts("/").last ?? "") { continue }
      var found: [String] = []
      for (previous, word) in zip([""] + all, all) where !word.utf8.contains(UInt8(ascii: "=")) {
        let file = word.parts("/").last { !$0.isEmpty } ?? ""
        let base = file.parts(".").first { !$0.isEmpty } ?? ""
        if found.isEmpty {
          let isProgram =
            !word.hasPrefix("-") && !base.hasPrefix("$") && !wrappers.contains(base)
            && !file.hasSuffix(".lock")
            && base.unicodeScalars.contains { $0.isLetter } && String(base.dropLast()).number == nil
          if isProgram { found = [base] }
        } else if word.isAlphanumeric(or: "-_./:"), word != "2", !word.contains("://"),
          word.hasPrefix("/") || word.hasPrefix("--")
            || !(word.hasPrefix("-") || previous.hasPrefix("-"))
        {
          found.append(file)
        }
      }
      if !found.isEmpty { return [found[0]] + found.dropFirst().suffix(2) }
    }
    return []
  }
}
