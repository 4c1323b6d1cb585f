/// Base64 (RFC 4648). Events store what `encode` writes, so its result must never change.
public enum Base64 {
  private static let alphabet = Bytes(
    "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/".utf8)

  /// Maps each byte to its value as a digit, or to 64 if it is not a digit.
  private static let standardDigits: Bytes = {
    var table = Bytes(repeating: 64, count: 256)
    for (value, letter) in alphabet.enumerated() { table[Int(letter)] = UInt8(value) }
    return table
  }()

  private static let standardAndURLDigits: Bytes = {
    var table = standardDigits
    table[Int(UInt8(ascii: "-"))] = 62
    table[Int(UInt8(ascii: "_"))] = 63
    return table
  }()

  public static func encode(_ bytes: Bytes, padded: Bool = true) -> Bytes {
    var text = Bytes()
    text.reserveCapacity((bytes.count + 2) / 3 * 4)
    encode(bytes[...], padded: padded, into: &text)
    return text
  }

  public static func encode(_ bytes: ArraySlice<UInt8>, padded: Bool = true, into text: inout Bytes)
  {
    let alphabet = alphabet
    var index = bytes.startIndex
    while index < bytes.endIndex {
      let rest = bytes.endIndex - index
      var group = Int(bytes[index]) << 16
      if rest > 1 { group |= Int(bytes[index + 1]) << 8 }
      if rest > 2 { group |= Int(bytes[index + 2]) }
      text.append(alphabet[group >> 18])
      text.append(alphabet[group >> 12 & 63])
      if rest > 1 { text.append(alphabet[group >> 6 & 63]) }
      if rest > 2 { text.append(alphabet[group & 63]) }
      if rest < 3, padded { text += repeatElement(UInt8(ascii: "="), count: 3 - rest) }
      index += 3
    }
  }

  /// Encodes with the URL-safe alphabet of RFC 4648, without padding.
  public static func urlText(_ bytes: Bytes) -> String {
    let text = String(decoding: encode(bytes, padded: false), as: UTF8.self)
    return String(text.map { $0 == "+" ? "-" : $0 == "/" ? "_" : $0 })
  }

  /// Decodes a text with or without padding. Returns nil if it has an invalid character or an
  /// impossible length.
  ///
  /// - Parameter allowsURLDigits: Whether `-` and `_` are accepted in place of `+` and `/`.
  public static func decode(_ text: ArraySlice<UInt8>, allowsURLDigits: Bool = false) -> Bytes? {
    var text = text
    if text.count % 4 == 0 {
      for _ in 0..<2 where text.last == UInt8(ascii: "=") { text.removeLast() }
    }
    guard text.count % 4 != 1 else { return nil }
    let digits = allowsURLDigits ? standardAndURLDigits : standardDigits
    var (bytes, word, bits) = (Bytes(), UInt32(0), UInt32(0))
    bytes.reserveCapacity(text.count * 3 / 4)
    for letter in text {
      let digit = digits[Int(letter)]
      guard digit < 64 else { return nil }
      word = word << 6 | UInt32(digit)
      bits += 6
      guard bits >= 8 else { continue }
      bits -= 8
      bytes.append(UInt8(truncatingIfNeeded: word >> bits))
    }
    return bytes
  }
}
