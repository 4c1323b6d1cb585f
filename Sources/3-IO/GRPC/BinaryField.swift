internal import Units

/// Encodes the value of a `-bin` field as Base64. Values are written without padding, and accepted
/// with or without it.
enum BinaryField {
  static func encode(_ bytes: Bytes) -> Bytes { Base64.encode(bytes, padded: false) }

  /// Ignores spaces around the text, which a proxy leaves when it joins fields with commas.
  static func decode(_ text: ArraySlice<UInt8>) -> Bytes? {
    var text = text.drop { $0 == UInt8(ascii: " ") }
    while text.last == UInt8(ascii: " ") { text.removeLast() }
    return Base64.decode(text)
  }
}
