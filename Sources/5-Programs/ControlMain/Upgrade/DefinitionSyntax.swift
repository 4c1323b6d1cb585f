internal import Messages

/// A language in which jobs are defined.
enum DefinitionSyntax {
  case yaml, python, node

  /// Returns the findings' keys and values as lines of a definition, each with its text as a comment.
  func lines(_ findings: [JobFinding]) -> [String] {
    var lines = findings.filter(\.step.isEmpty).map(line)
    var step = ""
    let steps = findings.map(\.step)
    let ordered = findings.filter { !$0.step.isEmpty }.sorted {
      steps.firstIndex(of: $0.step) ?? 0 < steps.firstIndex(of: $1.step) ?? 0
    }
    for finding in ordered {
      if self == .yaml, step.isEmpty { lines.append("steps:") }
      if finding.step != step {
        step = finding.step
        let name = literal(.string(step))
        lines.append(self == .yaml ? "  - name: \(name)" : "\(comment) in the step \(name):")
      }
      lines.append((self == .yaml ? "    " : "") + line(finding))
    }
    return lines
  }

  private var comment: String { self == .node ? "//" : "#" }

  private func line(_ finding: JobFinding) -> String {
    let path = finding.key.split(separator: ".").map(String.init)
    let value = path.dropFirst().reversed().reduce(finding.value ?? .null) {
      .object([JSON.Member($1, $0)])
    }
    let key = path.first ?? ""
    // In Python, a job's keys are arguments, and a step is a dictionary.
    let isArgument = self == .python && finding.step.isEmpty
    let text = isArgument ? "\(name(key))=\(literal(value))" : member(key, value)
    return "\(text)\(self == .yaml ? "" : ",")  \(comment) \(finding.text)"
  }

  private func name(_ key: String) -> String {
    self == .python ? key.map { $0.isUppercase ? "_" + $0.lowercased() : "\($0)" }.joined() : key
  }

  private func member(_ key: String, _ value: JSON) -> String {
    (self == .python ? "\"\(name(key))\"" : key) + ": " + literal(value)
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
