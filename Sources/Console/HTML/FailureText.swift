import Messages
import Units

extension Failure {
  func entry(_ key: String) -> String? { metadata.first { $0.key == key }?.value }

  /// What a person can do about it, where the message does not say.
  var remedy: String {
    if let hint = hint ?? entry("hint"), !hint.isEmpty { return hint }
    if entry("outcome") == "unknown" {
      return "Look whether it happened. Sending this form again does not do it twice."
    }
    switch code {
    case .aborted where reason == .versionMismatch:
      return "Somebody changed it meanwhile, so nothing was done. Your input is kept, and the rest "
        + "shows how it is. Check it and send it again."
    case .unavailable, .deadlineExceeded: return "Try again. The Cluster page shows who is up."
    default: return ""
    }
  }

  /// The characters of an expression or a filter that are wrong.
  func mistake(in filter: String) -> (text: String, range: Range<Int>)? {
    if let text = entry("expression"), let column = entry("column").flatMap({ UInt16($0) }) {
      let length = entry("length").flatMap { UInt16($0) } ?? 1
      return (text, Int(column)..<Int(column) + Int(length))
    }
    guard reason == .filterSyntax, let index = filterPosition else { return nil }
    return (filter, index - 1..<index)
  }
}

extension HTML {
  /// The message, the place where there is one, and the way out.
  static func failure(_ failure: Failure, in filter: String = "") -> HTML {
    """
    <p>\(failure.message)</p>\(mistake(failure, in: filter))\
    \(if: !failure.remedy.isEmpty, "<p>\(failure.remedy)</p>")
    """
  }

  /// The expression or the filter, with its wrong characters marked.
  static func mistake(_ failure: Failure, in filter: String) -> HTML {
    guard let (text, range) = failure.mistake(in: filter), !text.isEmpty else { return "" }
    let wrong = String(text.dropFirst(range.lowerBound).prefix(range.count))
    return """
      <pre>\(String(text.prefix(range.lowerBound)))<mark>\(wrong.isEmpty ? " " : wrong)</mark>\
      \(String(text.dropFirst(range.upperBound)))</pre>
      """
  }
}
