import Messages

/// Validates the indexed labels that a job declares in a request or in a manifest.
package enum IndexedLabelValidation {
  static let maximum = 4
  /// The maximum length of a JSON pointer, in bytes.
  static let maxPointer = 256

  /// - Parameter member: returns the path of a field of the label at the given index.
  static func check(
    _ labels: [IndexedLabel], _ field: String, member: (Int, String) -> String
  ) throws(Refusal) {
    guard labels.count <= maximum else {
      throw .tooMany(field, count: labels.count, maximum: maximum)
    }
    for (index, label) in labels.enumerated() {
      guard (1...Bounds.labelKey).contains(label.key.utf8.count) else {
        throw .badLabelKey(member(index, "key"), key: label.key)
      }
      // Compares bytes, because Swift's string equality depends on its Unicode version.
      guard !labels[..<index].contains(where: { $0.key.utf8.elementsEqual(label.key.utf8) }) else {
        throw .givenTwice(member(index, "key"), name: label.key)
      }
      try check(pointer: label.pointer, member(index, "pointer"))
    }
  }

  package static func check(pointer: String, _ field: String) throws(Refusal) {
    try Bounds.check(text: pointer, field, maxPointer)
    guard isPointer(pointer) else { throw .badPointer(field, text: pointer) }
  }

  /// RFC 6901, section 3: each token begins with a slash, and `~` is followed by 0 or 1.
  private static func isPointer(_ text: String) -> Bool {
    guard text.isEmpty || text.utf8.first == UInt8(ascii: "/") else { return false }
    var isEscape = false
    for byte in text.utf8 {
      if isEscape && byte != UInt8(ascii: "0") && byte != UInt8(ascii: "1") { return false }
      isEscape = byte == UInt8(ascii: "~")
    }
    return !isEscape
  }
}
