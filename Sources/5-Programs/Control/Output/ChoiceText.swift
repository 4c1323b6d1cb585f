package import Messages
internal import Units

/// Parses and formats the API's enum values in their command-line spelling, such as `buffer-all`.
package enum ChoiceText {
  static func name(_ value: some WireEnum) -> String {
    (value.protoName ?? "").lowercased().replacing("_", with: "-")
  }

  /// - Parameter noun: the name of the value in an error.
  package static func read<Value: WireEnum>(
    _ text: String, _ noun: String, among all: [Value] = Array(Value.allCases.dropFirst())
  ) throws(Problem) -> Value {
    let wanted = text.lowercased().replacing("_", with: "-")
    if let value = all.first(where: { name($0) == wanted }) { return value }
    let names = all.map { name($0) }
    throw Problem(
      "invalid \(noun) '\(text)'",
      hint: Suggestion.nearest(to: wanted, in: names).map { "did you mean \($0)?" }
        ?? "use one of \(names.joined(separator: ", "))", status: .usage)
  }

  /// Splits the values of a repeatable flag at commas.
  static func split(_ values: [String]) -> [String] {
    values.flatMap { $0.split(separator: ",", omittingEmptySubsequences: false) }
      .map { String($0.drop { $0 == " " }) }
  }
}
