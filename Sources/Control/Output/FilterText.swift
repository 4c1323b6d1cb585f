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
}
