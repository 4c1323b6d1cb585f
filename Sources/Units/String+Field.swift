/// Prepares text from outside for a field of a message.
extension String {
  /// A text field with a NUL character cannot be decoded.
  public var containsNUL: Bool { utf8.contains(0) }

  /// The text with U+FFFD in place of each NUL character.
  public var withoutNUL: String {
    guard containsNUL else { return self }
    return String(UnicodeScalarView(unicodeScalars.map { $0.value == 0 ? "\u{FFFD}" : $0 }))
  }

  /// The longest prefix of at most `maximum` bytes that ends with a whole Unicode scalar. Where a
  /// `Character` ends depends on the toolchain's Unicode tables, and replicated state must not.
  public func prefix(bytes maximum: Int) -> String {
    guard utf8.count > maximum else { return self }
    var end = utf8.index(utf8.startIndex, offsetBy: maximum)
    while end.samePosition(in: unicodeScalars) == nil { end = utf8.index(before: end) }
    return String(unicodeScalars[..<end])
  }
}
