/// A line of a record that is shown field by field.
enum FieldLine {
  static func text(_ key: String, _ value: String) -> String {
    "  " + key + String(repeating: " ", count: max(1, 12 - key.count)) + value
  }
}
