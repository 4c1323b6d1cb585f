internal import Messages
internal import Units

/// Values of the API's enumerations as people type them: `failed`, `buffer-all`.
enum ChoiceText {
  static func name(_ value: some WireEnum) -> String {
    (value.protoName ?? "").lowercased().replacing("_", with: "-")
  }

  /// - Parameter noun: what the value is, for the error.
  static func read<Value: WireEnum>(
    _ text: String, _ noun: String, among all: [Value] = Array(Value.allCases.dropFirst())
  ) throws(Problem) -> Value {
    let wanted = text.lowercased().replacing("_", with: "-")
    if let value = all.first(where: { name($0) == wanted }) { return value }
    let names = all.map { name($0) }
    throw Problem(
      "there is no \(noun) '\(text)'",
      hint: Suggestion.nearest(to: wanted, in: names).map { "did you mean \($0)?" }
        ?? "one of \(names.joined(separator: ", "))", status: .usage)
  }

  /// The values of a flag that may be repeated, and may hold several with commas between them.
  static func split(_ values: [String]) -> [String] {
    values.flatMap { $0.split(separator: ",", omittingEmptySubsequences: false) }
      .map { String($0.drop { $0 == " " }) }
  }
}
