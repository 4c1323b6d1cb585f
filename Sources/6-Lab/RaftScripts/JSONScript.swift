import Messages
package import Raft

/// The Raft core's interface for external checkers. Commands and events are JSON objects, one per
/// line; docs/internals/histories.md#interfaces-for-external-checkers lists both.
package struct JSONScript {
  /// A line that is not a valid command, or a command that cannot be run. The line had no effect.
  package struct Failure: Error, CustomStringConvertible {
    /// The line number, starting at 1.
    package var line: Int
    package var what: String

    package var description: String { "line \(line): \(what)" }
  }

  /// Maximum length of a command in bytes.
  package static let lineLimit = 1 << 20

  private let cluster: ScriptCluster
  private var line = 0

  /// If `traces` is true, each change of a core's state is reported on a separate line.
  package init(traces: Bool = false, mutations: RaftMutations = []) {
    cluster = ScriptCluster(mutations: mutations)
    cluster.traces = traces
  }

  /// Runs the command on the next line and returns the lines to print. Empty lines do nothing.
  package mutating func run(_ text: String) throws(Failure) -> [String] {
    line += 1
    guard text.utf8.count <= JSONScript.lineLimit else {
      throw Failure(line: line, what: "the line is longer than \(JSONScript.lineLimit) bytes")
    }
    if text.allSatisfy({ $0 == " " }) { return [] }
    let command = try command(text)
    if command.verb == "status" { return cluster.statusLines() }
    if command.verb == "add", cluster.hasNodes {
      throw Failure(line: line, what: "nodes were already added: use 'add' only once")
    }
    cluster.run(command.words)
    var lines: [String] = []
    for event in cluster.drainOutput() {
      switch event {
      case .refused(let why):
        // Some commands have different names in text scripts, so put the JSON name into the
        // message.
        let own = command.words.first ?? ""
        throw Failure(line: line, what: why.replacing("'\(own)'", with: "'\(command.verb)'"))
      case .shown(let text) where text == "no alarm is set":
        throw Failure(line: line, what: "no alarm is set at this node")
      case .shown: break
      default: lines.append(event.json)
      }
    }
    return lines
  }

  private func command(_ text: String) throws(Failure) -> (verb: String, words: [String]) {
    let json: JSON
    do { json = try JSON(parsing: text) } catch {
      throw Failure(line: line, what: "invalid JSON at column \(error.column): \(error.what)")
    }
    guard case .object(let members) = json, case .string(let name)? = json["do"] else {
      throw Failure(line: line, what: "a command must be an object with a member \"do\"")
    }
    guard let verb = ScriptCommand.all.first(where: { $0.name == name }) else {
      let names = ScriptCommand.all.map(\.name).joined(separator: ", ")
      throw Failure(line: line, what: "unknown command '\(name)': use one of \(names)")
    }
    var fields = ScriptFields()
    for member in members where member.key != "do" {
      guard let field = verb.fields.first(where: { $0.name == member.key }) else {
        let names = verb.fields.map(\.name).joined(separator: ", ")
        throw Failure(
          line: line,
          what: "'\(name)' has no field '\(member.key)'"
            + (names.isEmpty ? "" : "; its fields are \(names)"))
      }
      guard fields.store(field, member.value) else {
        throw Failure(line: line, what: "'\(member.key)' of '\(name)' must be \(field.kind.text)")
      }
    }
    for field in verb.fields where field.isRequired && !fields.has(field.name) {
      throw Failure(line: line, what: "'\(name)' requires the field '\(field.name)'")
    }
    return (name, verb.words(fields))
  }
}

/// The values of a command's fields, by name.
struct ScriptFields {
  private var numbers: [String: [UInt64]] = [:]
  private var texts: [String: String] = [:]

  func has(_ name: String) -> Bool { numbers[name] != nil || texts[name] != nil }

  /// Stores the value. Returns false if it does not have the field's type.
  mutating func store(_ field: ScriptCommand.Field, _ value: JSON) -> Bool {
    switch (field.kind, value) {
    case (.number(let maximum), .number(let text)):
      guard let number = UInt64(text), number <= maximum else { return false }
      numbers[field.name] = [number]
    case (.numbers, .array(let elements)):
      guard elements.count <= 4_096 else { return false }
      var list: [UInt64] = []
      for element in elements {
        guard case .number(let text) = element, let number = UInt64(text) else { return false }
        list.append(number)
      }
      numbers[field.name] = list
    case (.flag, .bool(let isSet)): numbers[field.name] = [isSet ? 1 : 0]
    case (.choice(let words), .string(let text)):
      guard words.contains(text) else { return false }
      texts[field.name] = text
    default: return false
    }
    return true
  }

  func number(_ name: String) -> UInt64? { numbers[name]?.first }

  func words(_ name: String) -> [String] {
    if let text = texts[name] { return [text] }
    return numbers[name].map { $0.map(String.init) } ?? []
  }

  func node(_ name: String) -> [String] { numbers[name].map { $0.map { "n\($0)" } } ?? [] }

  /// The link as a text script writes it: `n1>n2`, or `#3` for an index among the messages in
  /// flight.
  var link: [String] {
    if let index = number("place") { return ["#\(index)"] }
    guard let from = number("from"), let to = number("to") else { return [] }
    return ["n\(from)>n\(to)"]
  }
}
