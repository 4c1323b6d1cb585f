internal import Units

/// The value of a `-bin` field: Base64 that is written without padding, and read with or without.
enum BinaryField {
  static func encode(_ bytes: Bytes) -> Bytes { Base64.encode(bytes, padded: false) }

  /// Ignores blanks around the text, which a proxy leaves when it joins fields with commas.
  static func decode(_ text: ArraySlice<UInt8>) -> Bytes? {
    var text = text.drop { $0 == UInt8(ascii: " ") }
    while text.last == UInt8(ascii: " ") { text.removeLast() }
    return Base64.decode(text)
  }
}
