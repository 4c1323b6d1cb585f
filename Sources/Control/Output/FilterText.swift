/// Writes terms of a list's filter.
enum FilterText {
  /// The value stays one value, whatever quotes it has.
  static func term(_ field: String, _ value: String, by comparison: String = "=") -> String {
    var quoted = ""
    for scalar in value.unicodeScalars {
      if scalar == "\"" || scalar == "\\" { quoted += "\\" }
      quoted.unicodeScalars.append(scalar)
    }
    return "\(field) \(comparison) \"\(quoted)\""
  }

  /// A term that holds for any of the values; empty without values.
  static func any(_ field: String, _ values: [String]) -> String {
    let terms = values.map { term(field, $0) }.joined(separator: " OR ")
    return values.count > 1 ? "(\(terms))" : terms
  }

  /// Joins the terms that are not blank. OR binds tighter than AND, so none needs parentheses.
  static func all(_ terms: [String]) -> String {
    terms.filter { !$0.allSatisfy(\.isWhitespace) }.joined(separator: " AND ")
  }

  /// Whether the text can be a part of a field's name, which has no quotes around it.
  static func isPlain(_ text: String) -> Bool {
    !text.utf8.contains { $0 <= 0x20 || "=!<>:\"'()\\".utf8.contains($0) }
  }
}

extension Problem {
  /// Makes a call, and marks the place in its filter if that is refused.
  static func showing<Value>(filter: String?, _ call: () async throws -> Value) async throws
    -> Value
  {
    do {
      return try await call()
    } catch let problem as Problem {
      throw filter.map { problem.showing(filter: $0, example: nil) } ?? problem
    }
  }

  /// Shows the filter that the cluster refused, since flags have written a part of it.
  func showing(filter: String, example: String? = #"state = FAILED AND job = "report""#) -> Problem
  {
    guard code.hasSuffix("FILTER_SYNTAX"), excerpt.isEmpty, filter.utf8.count <= 512 else {
      return self
    }
    var problem = self
    problem.excerpt = [filter]
    problem.hint = hint ?? example.map { "a filter reads like: \($0)" }
    if let index = filterPosition {
      let before = String(filter.unicodeScalars.prefix(index - 1))
      problem.excerpt.append(String(repeating: " ", count: before.count) + "^")
    }
    return problem
  }
}
