import Foundation
import Synchronization

@testable import ArgumentParser
@testable import Control
@testable import ControlMain
@testable import clusterd

/// Passes a command to the parser of `clusterctl` or `clusterd`, and never runs it.
struct Program {
  static let all = [Program(root: Clusterctl.self), Program(root: Clusterd.self)]

  /// The names of the top-level commands, as alternatives of a regular expression.
  static let firstWords = all.flatMap { $0.root.configuration.subcommands }.map { $0._commandName }
    .joined(separator: "|")

  let root: any ParsableCommand.Type

  /// Returns what is wrong with a command, or nil if it is valid.
  static func problem(of mention: Mention, allowsAliases: Bool = false) async -> String? {
    guard mention.form != .cutOff, !mention.arguments.contains(Literal.unknownEnd),
      !mention.arguments.contains("›‹")
    else { return "cannot read the whole command: write it in one string" }
    let words = mention.words
    var problems: [String] = []
    for program in all {
      let isMeant =
        mention.program.map { $0 == program.root._commandName }
        ?? (child(words.first, of: program.root) != nil)
      guard isMeant else { continue }
      do {
        try await program.check(words, form: mention.form, allowsAliases: allowsAliases)
        return nil
      } catch {
        problems.append((error as? Invalid)?.reason ?? program.root.message(for: error))
      }
    }
    return problems.first ?? "unknown command"
  }

  private struct Invalid: Error { let reason: String }

  private static func child(_ word: String?, of command: any ParsableCommand.Type)
    -> (any ParsableCommand.Type)?
  {
    guard let word else { return nil }
    return command.configuration.subcommands.first {
      $0._commandName == word || $0.configuration.aliases.contains(word)
    }
  }

  private func check(_ written: [String], form: Mention.Form, allowsAliases: Bool) async throws {
    // A request for help would hide every other mistake from the parser.
    let typed = written.first == "help" ? Array(written.dropFirst()) : written
    var words = Array(typed.prefix { !["--help", "-h", "--version"].contains($0) })
    if words.last == "…" { words.removeLast() }
    let isShortened = words != written
    if root == Clusterctl.self {
      let ordered = Control.movingGlobalOptionsLast(words)
      let expanded = Synonyms.expanded(ordered)
      if expanded != ordered, !allowsAliases { throw alias(for: expanded.joined(separator: " ")) }
      words = Control.normalized(words)
    }
    var command = root
    while let child = Self.child(words.first, of: command) {
      let word = words.removeFirst()
      if word != child._commandName, !allowsAliases { throw alias(for: child._commandName) }
      command = child
    }
    let group = command.configuration
    if !group.subcommands.isEmpty {
      guard let word = words.first else { return }
      guard let leaf = group.defaultSubcommand,
        try word.hasPrefix("-") || Declared.all(of: leaf).contains(where: \.isOperand)
      else { throw Invalid(reason: "unknown command '\(word)'") }
      command = leaf
    }

    var line = try Line(words, declared: Declared.all(of: command))
    if let name = line.aliases.first, !allowsAliases { throw alias(for: name) }
    let isReference = isShortened || form == .quoted && line.operands == 0
    let isPartial = isReference && line.complete()
    guard let parser = command as? any AsyncParsableCommand.Type else {
      _ = try command.parseAsRoot(line.words)
      return
    }
    if root == Clusterctl.self, await DirectParse.parse(line.words, as: parser) != nil { return }
    do {
      _ = try await parser.asyncParseAsRoot(line.words)
    } catch let error as CommandError {
      // A reference need not say everything that the command requires. The parser checks these
      // requirements before it looks for unknown options.
      guard isPartial, case .userValidationError = error.parserError else { throw error }
      if let name = line.unknown.first { throw Invalid(reason: "Unknown option '\(name)'") }
    }
  }

  private func alias(for name: String) -> Invalid {
    Invalid(reason: "use the documented name: \(name)")
  }
}

/// An argument as its command declares it.
private struct Declared: Decodable {
  struct Name: Decodable {
    let kind: String
    let name: String
  }

  let kind: String
  let names: [Name]?
  let valueName: String?
  let allValues: [String]?
  let isOptional: Bool
  let shouldDisplay: Bool
  let parsingStrategy: String

  var isOperand: Bool { kind == "positional" && parsingStrategy != "postTerminator" }
  var spellings: [String] { (names ?? []).map { ($0.kind == "long" ? "--" : "-") + $0.name } }
  /// The help shows the first long name.
  var name: String { spellings.first { $0.hasPrefix("--") } ?? spellings.first ?? "" }

  /// A value that the parser accepts.
  var sample: String {
    if let value = allValues?.first { return value }
    if name == "--endpoint" { return "127.0.0.1:1" }
    return valueName == "duration" ? "1m" : valueName?.contains("=") == true ? "a=1" : "1"
  }

  private static let cache = Mutex<[ObjectIdentifier: [Declared]]>([:])

  static func all(of command: any ParsableCommand.Type) throws -> [Declared] {
    struct Dump: Decodable {
      struct Command: Decodable { let arguments: [Declared]? }
      let command: Command
    }
    let key = ObjectIdentifier(command)
    if let known = cache.withLock({ $0[key] }) { return known }
    let dump = try JSONDecoder().decode(Dump.self, from: Data(command._dumpHelp().utf8))
    let all = dump.command.arguments ?? []
    cache.withLock { $0[key] = all }
    return all
  }
}

/// The arguments of a command, with sample values in place of placeholders.
private struct Line {
  /// An interpolation, a variable of the shell, or a word such as `NAME`, `HOST:PORT` or `…`.
  private static let placeholder = Pattern(#"‹|\$|…|^[A-Z][A-Z_:]*(\.\.\.)?$"#)

  private(set) var words: [String] = []
  private(set) var operands = 0
  private(set) var unknown: [String] = []
  /// The documented names of the options that were given by another name.
  private(set) var aliases: [String] = []
  private let declared: [Declared]
  private var given: Set<String> = []
  private var hasValues = false
  /// The options without a value, and the places where their values belong.
  private var gaps: [(index: Int, option: Declared)] = []

  init(_ written: [String], declared: [Declared]) {
    self.declared = declared
    let positions = declared.filter(\.isOperand)
    var rest = written[...]
    while let word = rest.popFirst() {
      if word == "--" {
        words += [word] + rest
        operands += rest.count
        return
      }
      guard word.hasPrefix("-"), word != "-" else {
        append(word, for: positions.dropFirst(operands).first ?? positions.last)
        operands += 1
        continue
      }
      words.append(word)
      let name = String(word.prefix { $0 != "=" })
      guard let option = declared.first(where: { $0.spellings.contains(name) }) else {
        unknown.append(name)
        continue
      }
      given.insert(option.name)
      if !option.shouldDisplay {
        aliases.append("\(name) is hidden")
      } else if name.hasPrefix("--"), name != option.name {
        aliases.append(option.name)
      }
      guard option.kind == "option", name == word else { continue }
      if let value = rest.first, !value.hasPrefix("--") {
        append(rest.removeFirst(), for: option)
      } else {
        gaps.append((words.count, option))
      }
    }
  }

  private mutating func append(_ word: String, for argument: Declared?) {
    hasValues = true
    words.append(Self.placeholder.occurs(in: word) ? argument?.sample ?? word : word)
  }

  /// Adds the required values that a reference omits. Returns false if it has values and lacks none.
  mutating func complete() -> Bool {
    let count = words.count
    for gap in gaps.reversed() { words.insert(gap.option.sample, at: gap.index) }
    let missing = declared.filter(\.isOperand).dropFirst(operands).filter { !$0.isOptional }
    words.insert(contentsOf: missing.map(\.sample), at: 0)
    for option in declared where option.kind == "option" && !option.isOptional {
      if !given.contains(option.name) { words += [option.name, option.sample] }
    }
    return !hasValues || words.count > count
  }
}
