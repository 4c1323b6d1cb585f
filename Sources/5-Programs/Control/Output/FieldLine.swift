/// Formats the lines of a record that is shown field by field.
package enum FieldLine {
  /// - Parameter width: the column of the value, if it must be wider than usual.
  static func text(_ key: String, _ value: String, width: Int = 0) -> String {
    "  " + key + String(repeating: " ", count: max(1, max(12, width) - key.count)) + value
  }

  /// Returns a line for each field that has a value.
  package static func all(_ fields: KeyValuePairs<String, String>) -> [String] {
    fields.filter { !$0.value.isEmpty }.map { text($0.key, $0.value) }
  }
}
