package import Messages
package import Units
package import YAML

/// Reads handwritten JSON, such as manifests, payloads and context files. Errors quote the faulty
/// line.
package enum JSONFile {
  package static func tree(
    _ text: Bytes, of path: String, hint: String? = nil, status: ExitStatus = .data
  ) throws(Problem) -> JSON {
    do throws(JSON.SyntaxError) {
      return try JSON(parsing: text)
    } catch {
      throw problem(error, text, path, hint, status)
    }
  }

  /// Validates the syntax like `tree`, but allows duplicate keys.
  package static func check(_ text: Bytes, of path: String) throws(Problem) {
    do throws(JSON.SyntaxError) {
      try JSON.validate(text)
    } catch {
      throw problem(error, text, path, nil, .data)
    }
  }

  // MARK: The place

  private static let widest = 120

  private static func problem(
    _ error: JSON.SyntaxError, _ text: Bytes, _ path: String, _ hint: String?, _ status: ExitStatus
  ) -> Problem {
    let index = min(error.offset, text.count)
    let start = text[..<index].lastIndex(of: UInt8(ascii: "\n")).map { $0 + 1 } ?? 0
    let end = text[index...].firstIndex(of: UInt8(ascii: "\n")) ?? text.count
    let before = String(decoding: text[start..<index], as: UTF8.self)
    var after = String(decoding: text[index..<end], as: UTF8.self)
    if after.last == "\r" { after.removeLast() }
    return Problem(
      "\(path), line \(error.line), column \(before.count + 1): \(error.what)",
      excerpt: excerpt(before, after), hint: typographyHint(text[index...]) ?? hint, status: status)
  }

  /// Reports an error in a YAML file in the same form.
  package static func problem(_ error: YAMLError, in text: Bytes, of path: String) -> Problem {
    let (before, after) = error.position.surroundings(in: text)
    return Problem(
      "\(path), \(error.position): \(error.what)", excerpt: excerpt(before, after),
      hint: error.hint, status: .data)
  }

  /// Returns a line, and a caret under the start of its second part.
  private static func excerpt(_ before: String, _ after: String) -> [String] {
    // For a long line, show only the part around the error.
    let start = before.suffix(widest * 2 / 3)
    let shown = String(start + after.prefix(widest - start.count)).replacing("\t", with: " ")
    return shown.isEmpty
      ? [] : [PrintableText.line(shown), String(repeating: " ", count: start.count) + "^"]
  }

  /// Returns a hint if the error is a typographic quote or space, as inserted by word processors
  /// and web pages.
  private static func typographyHint(_ rest: ArraySlice<UInt8>) -> String? {
    guard let first = String(decoding: rest.prefix(4), as: UTF8.self).unicodeScalars.first else {
      return nil
    }
    switch first {
    case "“", "”", "„", "‘", "’", "«", "»":
      return "\(first) is a typographic quote; replace it with \""
    case "\u{A0}", "\u{202F}", "\u{200B}", "\u{FEFF}":
      let code = String(first.value, radix: 16, uppercase: true)
      return
        """
        delete the invisible character (U+\(code.count < 4 ? "00" : "")\(code)) at this position
        """
    default: return nil
    }
  }
}
