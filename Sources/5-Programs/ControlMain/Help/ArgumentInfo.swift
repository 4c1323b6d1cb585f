internal import ArgumentParser
internal import Control
internal import Messages

/// Describes an argument or option, as ArgumentParser reports it for `--experimental-dump-help`.
struct ArgumentInfo: Hashable, Sendable {
  enum Kind: String { case positional, option, flag }

  let kind: Kind
  /// All spellings with their dashes, in the order of their declaration.
  let names: [String]
  let valueName: String
  /// The help text, including the allowed values and the default.
  let meaning: String
  /// The title of the option group, if it has one.
  let title: String?
  let isOptional: Bool
  let isRepeating: Bool
  let isHidden: Bool
  /// Whether the values must follow `--`.
  let followsTerminator: Bool
  /// The spellings with `--no-` that switch this flag off.
  private(set) var negations: [String] = []

  static let globals = all(of: GlobalOptions.self)

  /// Returns the arguments of a command without subcommands, except `--help` and `--version`.
  static func all(of command: any ParsableArguments.Type) -> [ArgumentInfo] {
    let dump = try? JSON(parsing: command._dumpHelp())
    var all: [ArgumentInfo] = []
    for json in dump?["command"]?["arguments"]?.elements ?? [] {
      let next = ArgumentInfo(json)
      if next.names.contains("--help") { continue }
      // A flag and its negation are reported as two arguments.
      if let last = all.last, last.kind == .flag, next.kind == .flag,
        next.name == "--no-" + last.name.dropFirst(2)
      {
        all[all.count - 1].negations = next.names
      } else {
        all.append(next)
      }
    }
    return all
  }

  private init(_ json: JSON) {
    let kind = Kind(rawValue: json["kind"]?.text ?? "") ?? .option
    self.kind = kind
    names = (json["names"]?.elements ?? []).map {
      ($0["kind"]?.text == "long" ? "--" : "-") + ($0["name"]?.text ?? "")
    }
    valueName = json["valueName"]?.text ?? ""
    title = json["sectionTitle"]?.text
    isOptional = json["isOptional"] == .bool(true)
    isRepeating = json["isRepeating"] == .bool(true)
    isHidden = json["shouldDisplay"] == .bool(false)
    followsTerminator = json["parsingStrategy"]?.text == "postTerminator"

    var parts = ["abstract", "discussion"].compactMap { json[$0]?.text }.filter { !$0.isEmpty }
    let given = parts.joined(separator: " ")
    let values = json["allValues"]?.elements?.compactMap(\.text) ?? []
    if !values.allSatisfy({ given.contains($0) }) {
      parts.append("One of \(values.joined(separator: ", ")).")
    }
    if kind == .option, !isOptional { parts.append("Required.") }
    if kind != .flag, let value = json["defaultValue"]?.text, !value.isEmpty,
      !given.lowercased().contains("default")
    {
      parts.append("Default: \(value).")
    }
    meaning = parts.joined(separator: " ")
  }

  /// The documented spelling, which is the first long name. Empty for a positional argument.
  var name: String { names.first { $0.hasPrefix("--") } ?? names.first ?? "" }

  /// The other long names, which work but do not appear in the help.
  var aliases: [String] { names.filter { $0.hasPrefix("--") && $0 != name } }

  var isGlobal: Bool { Self.globals.contains(self) }

  /// Returns a label such as `-n, --limit N`, `--[no-]enable` or `[JOB...]`.
  var label: String {
    let value = valueName.uppercased()
    guard kind != .positional else {
      let text = (followsTerminator ? "-- " : "") + value + (isRepeating ? "..." : "")
      return isOptional ? "[\(text)]" : text
    }
    let short = names.filter { !$0.hasPrefix("--") && $0 != name }
    let long = negations.isEmpty ? name : "--[no-]" + name.dropFirst(2)
    return (short + [long]).joined(separator: ", ") + (kind == .option ? " " + value : "")
  }
}
