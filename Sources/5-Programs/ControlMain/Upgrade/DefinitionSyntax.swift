internal import Messages

/// A language in which jobs are defined.
enum DefinitionSyntax {
  case yaml, python, node

  /// Returns the findings' keys and values as lines of a definition, each with its text as a comment.
  func lines(_ findings: [JobFinding]) -> [String] {
    let ofSteps = findings.filter { !$0.step.isEmpty }
    let stepsByLine = Dictionary(grouping: ofSteps, by: line).mapValues { $0.map(\.step) }
    // A line that many steps need is shown once, so that a long flow does not hide its other lines.
    var blocks: [(steps: [String], lines: [String])] = []
    for finding in ofSteps {
      let text = line(finding)
      let sharing = stepsByLine[text] ?? []
      let steps = sharing.count > 2 ? sharing : [finding.step]
      if let index = blocks.firstIndex(where: { $0.steps == steps }) {
        if !blocks[index].lines.contains(text) { blocks[index].lines.append(text) }
      } else {
        blocks.append((steps, [text]))
      }
    }
    let head = findings.filter(\.step.isEmpty).map(line)
    guard self == .yaml else { return head + blocks.flatMap { [title($0.steps)] + $0.lines } }
    return head + (blocks.isEmpty ? [] : ["steps:"])
      + blocks.flatMap { ["  " + title($0.steps)] + $0.lines.map { "    " + $0 } }
  }

  private func title(_ steps: [String]) -> String {
    let names = steps.map { literal(.string($0)) }.joined(separator: ", ")
    if steps.count > 1 { return "\(comment) in each of the steps \(names):" }
    return self == .yaml ? "- name: \(names)" : "\(comment) in the step \(names):"
  }

  private var comment: String { self == .node ? "//" : "#" }

  private func line(_ finding: JobFinding) -> String {
    let path = finding.key.split(separator: ".").map(String.init)
    let value = path.dropFirst().reversed().reduce(finding.value ?? .null) {
      .object([JSON.Member($1, $0)])
    }
    let key = name(path.first ?? "")
    // In Python, a job's keys are arguments, and a step is a dictionary.
    let isArgument = self == .python && finding.step.isEmpty
    let text = isArgument ? "\(key)=\(literal(value))" : member(key, value)
    return "\(text)\(self == .yaml ? "" : ",")  \(comment) \(finding.text)"
  }

  private func name(_ key: String) -> String {
    self == .python ? key.map { $0.isUppercase ? "_" + $0.lowercased() : "\($0)" }.joined() : key
  }

  private func member(_ key: String, _ value: JSON) -> String {
    // The keys of a step's inputs are the user's own names.
    let isBare = self != .python && Self.isPlain(key) && !key.contains("-")
    return (isBare ? key : JSON.string(key).encoded) + ": " + literal(value)
  }

  private func literal(_ value: JSON) -> String {
    switch value {
    case .bool(let flag) where self == .python: flag ? "True" : "False"
    case .string(let text) where self == .yaml && Self.isPlain(text): text
    case .array(let items): "[" + items.map(literal).joined(separator: ", ") + "]"
    case .object(let members):
      "{" + members.map { member($0.key, $0.value) }.joined(separator: ", ") + "}"
    // All three languages accept the strings and numbers of JSON.
    default: value.encoded
    }
  }

  /// Whether YAML reads the text as a string without quotes.
  private static func isPlain(_ text: String) -> Bool {
    text.first?.isLetter == true
      && text.allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber || "-_".contains($0)) }
      && !["true", "false", "null", "yes", "no", "on", "off", "y", "n"].contains(text.lowercased())
  }
}
