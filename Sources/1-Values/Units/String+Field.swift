/// Prepares external text for use in a field of a message.
extension String {
  /// Whether the text contains a NUL character, which the decoder rejects in a string field.
  public var containsNUL: Bool { utf8.contains(0) }

  /// The text with U+FFFD in place of each NUL character.
  public var withoutNUL: String {
    guard containsNUL else { return self }
    return String(UnicodeScalarView(unicodeScalars.map { $0.value == 0 ? "\u{FFFD}" : $0 }))
  }

  /// Returns the longest prefix of at most `maximum` bytes that ends at a Unicode scalar boundary.
  /// It does not use `Character` boundaries, because they depend on the toolchain's Unicode tables,
  /// and replicated state must not.
  public func prefix(bytes maximum: Int) -> String {
    guard utf8.count > maximum else { return self }
    var end = utf8.index(utf8.startIndex, offsetBy: maximum)
    while end.samePosition(in: unicodeScalars) == nil { end = utf8.index(before: end) }
    return String(unicodeScalars[..<end])
  }

  /// The first line that is not empty, which stands for an error with a stack trace in lists.
  public var firstLine: String {
    String(decoding: utf8.drop { $0 == 10 }.prefix { $0 != 10 }, as: UTF8.self)
  }
}
