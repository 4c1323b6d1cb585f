import Messages

extension Failure {
  fileprivate static let conflict = """
    Another user changed this in the meantime, so nothing was saved. Your input is kept, and the \
    other fields show the current values. Review the form and submit it again.
    """

  func entry(_ key: String) -> String? { metadata.first { $0.key == key }?.value }

  /// A suggestion for what the user can do, if the message does not include one.
  var remedy: String {
    if let hint = hint ?? entry("hint"), !hint.isEmpty { return hint }
    if entry("outcome") == "unknown" {
      return """
        The action may have succeeded. You can safely submit this form again: it is applied \
        only once.
        """
    }
    switch code {
    case .unavailable, .deadlineExceeded:
      return "Try again. The Cluster page shows which nodes are up."
    default: return ""
    }
  }

  /// Returns the cron expression or filter, with the range of its invalid characters.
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
  /// Renders an error: its message, the position of the mistake if it is known, and a suggested
  /// fix.
  static func failure(_ failure: Failure, in filter: String = "", fields: [Field] = []) -> HTML {
    // The node's message tells programs to reload, which would discard a person's input.
    if failure.code == .aborted, failure.reason == .versionMismatch {
      return "<p>\(Failure.conflict)</p>"
    }
    let remedy = DisplayName.description(failure.remedy, of: failure, fields: fields)
    return """
      <p>\(advice(DisplayName.message(of: failure, fields: fields)))</p>\(mistake(failure, in: filter))\
      \(if: !remedy.isEmpty, "<p>\(remedy)</p>")
      """
  }

  /// Renders the cron expression or filter with its invalid characters highlighted.
  static func mistake(_ failure: Failure, in filter: String) -> HTML {
    guard let (text, range) = failure.mistake(in: filter), !text.isEmpty else { return "" }
    let wrong = String(text.dropFirst(range.lowerBound).prefix(range.count))
    return """
      <pre>\(String(text.prefix(range.lowerBound)))<mark>\(wrong.isEmpty ? " " : wrong)</mark>\
      \(String(text.dropFirst(range.upperBound)))</pre>
      """
  }
}
