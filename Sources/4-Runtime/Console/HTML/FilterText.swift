import Units

/// Writes filters in the API's syntax.
enum FilterText {
  /// Returns `field = "value"`, or an empty string if the value is empty.
  static func term(_ field: String, _ value: String, _ relation: String = "=") -> String {
    guard !value.isEmpty else { return "" }
    var quoted = Bytes()
    for byte in value.utf8 {
      if byte == UInt8(ascii: "\"") || byte == UInt8(ascii: "\\") { quoted += "\\".utf8 }
      quoted.append(byte)
    }
    return "\(field) \(relation) \"\(String(decoding: quoted, as: UTF8.self))\""
  }

  /// Joins terms with AND. They need no parentheses, because OR binds more tightly than AND.
  static func all(_ terms: [String]) -> String {
    terms.filter { !$0.isEmpty }.joined(separator: " AND ")
  }

  static let waiting = "state = PENDING OR state = DELAYED OR state = BLOCKED"
  static let unsuccessful = "state = FAILED OR state = TIMEOUT OR state = EXPIRED"

  /// Splits a filter at its outermost ANDs.
  static func terms(of filter: String) -> [String] {
    let bytes = Bytes(filter.utf8)
    var (terms, start, index, depth) = ([String](), 0, 0, 0)
    var quote: UInt8?
    while index < bytes.count {
      let byte = bytes[index]
      if quote != nil {
        if byte == UInt8(ascii: "\\") { index += 1 } else if byte == quote { quote = nil }
      } else if "\"'".utf8.contains(byte) {
        quote = byte
      } else if "()".utf8.contains(byte) {
        depth += byte == UInt8(ascii: "(") ? 1 : -1
      } else if depth == 0, bytes[index...].starts(with: " AND ".utf8) {
        terms.append(String(decoding: bytes[start..<index], as: UTF8.self))
        start = index + 5
        index += 4
      }
      index += 1
    }
    terms.append(String(decoding: bytes[start...], as: UTF8.self))
    return terms.map(\.trimmed).filter { !$0.isEmpty }
  }

  /// Returns the filter with its conditions on the state replaced by `state`.
  static func replacingState(in filter: String, with state: String) -> String {
    let others = terms(of: filter).filter { term in
      !term.split(separator: " OR ").allSatisfy {
        $0.hasPrefix("state =") || $0.hasPrefix("dead_letter =")
      }
    }
    return all(others + [state])
  }

  /// Converts the text of a search box to a filter. Plain words match substrings of `field`.
  static func search(_ text: String, in field: String) -> String {
    let search = TypedSearch(text)
    return search.isFilter ? search.filter() : words(search.words, in: [field])
  }

  /// Returns a filter that requires each word in one of the fields. A word also matches in lower
  /// case, because most names are in lower case.
  static func words(_ words: [String], in fields: [String]) -> String {
    all(
      words.map { word in
        Set([word, word.lowercased()]).sorted()
          .flatMap { spelling in fields.map { term($0, spelling, ":") } }.joined(separator: " OR ")
      })
  }
}
