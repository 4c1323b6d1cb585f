/// A line of a record that is shown field by field.
enum FieldLine {
  static func text(_ key: String, _ value: String) -> String {
    "  " + key + String(repeating: " ", count: max(1, 12 - key.count)) + value
  }

  /// Leaves out those without a value.
  static func all(_ fields: KeyValuePairs<String, String>) -> [String] {
    fields.filter { !$0.value.isEmpty }.map { text($0.key, $0.value) }
  }
}
