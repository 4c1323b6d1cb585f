package import Messages

extension JSON {
  package var isBlankText: Bool { text?.allSatisfy(\.isWhitespace) == true }

  /// The elements of an array, or nil for any other value.
  package var elements: [JSON]? {
    guard case .array(let elements) = self else { return nil }
    return elements
  }
}
