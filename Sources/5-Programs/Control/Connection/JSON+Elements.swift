package import Messages

extension JSON {
  /// The elements of an array, or nil for any other value.
  package var elements: [JSON]? {
    guard case .array(let elements) = self else { return nil }
    return elements
  }
}
