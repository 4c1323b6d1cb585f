import Messages
import Units

/// Checks the labels that a job declares for the index, in a request or in a manifest.
enum IndexedLabelValidation {
  static let maximum = 4
  /// In bytes.
  static let maxPointer = 256

  /// - Parameter member: the path of a member of the label at a place of the list.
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
      // By bytes, because which texts Swift takes as equal depends on its version of Unicode.
      guard !labels[..<index].contains(where: { $0.key.utf8.elementsEqual(label.key.utf8) }) else {
        throw .givenTwice(member(index, "key"), name: label.key)
      }
      try check(pointer: label.pointer, member(index, "pointer"))
    }
  }

  static func check(pointer: String, _ field: String) throws(Refusal) {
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
