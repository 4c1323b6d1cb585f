/// Percent-encoding, such as `%2F` for `/`, for places where only some bytes are allowed.
package enum PercentCoding {
  private static let digits = Bytes("0123456789ABCDEF".utf8)

  /// Encodes all but the unreserved characters of RFC 3986 and the ASCII characters in `kept`.
  package static func encode(_ bytes: some Sequence<UInt8>, keeping kept: String = "") -> String {
    encode(bytes) { byte in
      (0x61...0x7A).contains(byte | 0x20) || "0123456789-._~".utf8.contains(byte)
        || kept.utf8.contains(byte)
    }
  }

  package static func encode(_ bytes: some Sequence<UInt8>, where isAllowed: (UInt8) -> Bool)
    -> String
  {
    var encoded = Bytes()
    for byte in bytes {
      if isAllowed(byte) {
        encoded.append(byte)
      } else {
        encoded += [UInt8(ascii: "%"), digits[Int(byte >> 4)], digits[Int(byte & 15)]]
      }
    }
    return String(decoding: encoded, as: UTF8.self)
  }

  /// Returns nil if the text is not well formed, or if the result is not valid UTF-8.
  package static func decode(_ text: some StringProtocol) -> String? {
    let (bytes, isWellFormed) = decode(bytes: Bytes(text.utf8)[...])
    return isWellFormed ? String(validating: bytes, as: UTF8.self) : nil
  }

  /// The input is well formed if two hexadecimal digits follow each `%`. Any other `%` is kept.
  package static func decode(bytes: ArraySlice<UInt8>) -> (bytes: Bytes, isWellFormed: Bool) {
    var (rest, decoded, isWellFormed) = (bytes, Bytes(), true)
    decoded.reserveCapacity(bytes.count)
    while var byte = rest.popFirst() {
      if byte == UInt8(ascii: "%") {
        if let high = digit(rest.first), let low = digit(rest.dropFirst().first) {
          (byte, rest) = (high << 4 | low, rest.dropFirst(2))
        } else {
          isWellFormed = false
        }
      }
      decoded.append(byte)
    }
    return (decoded, isWellFormed)
  }

  private static func digit(_ byte: UInt8?) -> UInt8? {
    byte.flatMap { Character(Unicode.Scalar($0)).hexDigitValue }.map { UInt8($0) }
  }
}
