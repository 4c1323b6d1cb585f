import Units

/// Percent-encoding, such as `%2F` for `/`, for places where only some bytes are allowed.
enum PercentCoding {
  private static let digits = Bytes("0123456789ABCDEF".utf8)

  static func encode(_ text: String, where isAllowed: (UInt8) -> Bool) -> String {
    var encoded = Bytes()
    for byte in text.utf8 {
      if isAllowed(byte) {
        encoded.append(byte)
      } else {
        encoded += [UInt8(ascii: "%"), digits[Int(byte >> 4)], digits[Int(byte & 15)]]
      }
    }
    return String(decoding: encoded, as: UTF8.self)
  }

  /// Returns nil if a `%` is not followed by two hexadecimal digits, or if the result is not valid
  /// UTF-8.
  static func decode(_ text: some StringProtocol) -> String? {
    var decoded = Bytes()
    var rest = Bytes(text.utf8)[...]
    while let byte = rest.popFirst() {
      if byte == UInt8(ascii: "%") {
        guard let high = rest.popFirst(), let low = rest.popFirst(), let first = digit(high),
          let second = digit(low)
        else { return nil }
        decoded.append(first << 4 | second)
      } else {
        decoded.append(byte)
      }
    }
    return String(validating: decoded, as: UTF8.self)
  }

  private static func digit(_ byte: UInt8) -> UInt8? {
    Character(Unicode.Scalar(byte)).hexDigitValue.map { UInt8($0) }
  }
}
