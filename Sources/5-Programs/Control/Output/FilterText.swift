/// Builds the terms of a list filter.
enum FilterText {
  /// Returns a term with the value quoted and escaped.
  static func term(_ field: String, _ value: String, by comparison: String = "=") -> String {
    var quoted = ""
    for scalar in value.unicodeScalars {
      if scalar == "\"" || scalar == "\\" { quoted += "\\" }
      quoted.unicodeScalars.append(scalar)
    }
    return "\(field) \(comparison) \"\(quoted)\""
  }

  /// Returns a term that matches any of the values, or an empty string if there are none.
  static func any(_ field: String, _ values: [String]) -> String {
    let terms = values.map { term(field, $0) }.joined(separator: " OR ")
    return values.count > 1 ? "(\(terms))" : terms
  }

  /// Joins the terms that are not blank. OR binds tighter than AND, so none needs parentheses.
  static func all(_ terms: [String]) -> String {
    terms.filter { !$0.allSatisfy(\.isWhitespace) }.joined(separator: " AND ")
  }

  /// Whether the text can be part of a field name, which is never quoted.
  static func isPlain(_ text: String) -> Bool {
    !text.utf8.contains { $0 <= 0x20 || "=!<>:\"'()\\".utf8.contains($0) }
  }
}

extension Problem {
  /// Makes a call and, if the cluster rejects the filter, marks the position of the mistake.
  static func showing<Value>(filter: String?, _ call: () async throws -> Value) async throws
    -> Value
  {
    do {
      return try await call()
    } catch let problem as Problem {
      throw filter.map { problem.showing(filter: $0, example: nil) } ?? problem
    }
  }

  /// Adds the rejected filter to the error, because flags may have generated part of it.
  func showing(filter: String, example: String? = #"state = FAILED AND job = "report""#) -> Problem
  {
    guard code.hasSuffix("FILTER_SYNTAX"), excerpt.isEmpty, filter.utf8.count <= 512 else {
      return self
    }
    var problem = self
    problem.excerpt = [filter]
    problem.hint = hint ?? example.map { "an example of a filter: \($0)" }
    if let index = filterPosition {
      let before = String(filter.unicodeScalars.prefix(index - 1))
      problem.excerpt.append(String(repeating: " ", count: before.count) + "^")
    }
    return problem
  }
}
