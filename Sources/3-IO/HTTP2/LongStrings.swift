internal import Units

/// Shortens the strings of an HPACK block (RFC 7541) that libnghttp2 cannot read. The library
/// treats a name or value of more than 64 KiB as a compression error, which ends the connection for
/// all its calls.
///
/// The replacement is still too large for a call, so that call is rejected. Like the original, it
/// is larger than the dynamic table, so the tables of both sides stay equal (section 4.4).
enum LongStrings {
  /// NGHTTP2_HD_MAX_NV, which is not in the library's public header and has no option.
  static let maxBytes = 65_536

  /// The length 65,536 with a 7-bit prefix and without Huffman coding, and that many letters.
  private static var replacement: Bytes {
    [0x7F, 0x81, 0xFF, 0x03] + Bytes(repeating: UInt8(ascii: "x"), count: maxBytes)
  }

  /// Returns the block with its long strings replaced, which makes it shorter. Returns nil if no
  /// string is too long, or if the block is malformed, which libnghttp2 then reports.
  static func shortened(_ block: Bytes) -> Bytes? {
    guard block.count > maxBytes, let strings = find(in: block), !strings.isEmpty else {
      return nil
    }
    var result = block
    for range in strings.reversed() { result.replaceSubrange(range, with: replacement) }
    return result
  }

  /// Returns the ranges of the strings that are too long, each including its length prefix.
  private static func find(in block: Bytes) -> [Range<Int>]? {
    var found: [Range<Int>] = []
    var rest = block[...]
    while let first = rest.first {
      // Section 6: an indexed field, a literal that is indexed, a table size, any other literal.
      let (bits, isLiteral) =
        switch first {
        case 0x80...: (7, false)
        case 0x40...: (6, true)
        case 0x20...: (5, false)
        default: (4, true)
        }
      guard let index = integer(bits: bits, &rest) else { return nil }
      guard isLiteral else { continue }
      // Index 0 means that the name is a string too.
      for _ in 0..<(index == 0 ? 2 : 1) {
        let start = rest.startIndex
        guard let length = integer(bits: 7, &rest), length <= rest.count else { return nil }
        rest = rest.dropFirst(length)
        if length > maxBytes { found.append(start..<rest.startIndex) }
      }
    }
    return found
  }

  /// Decodes an integer (section 5.1). Returns nil if it is truncated or exceeds the 32 bits that
  /// libnghttp2 supports.
  private static func integer(bits: Int, _ rest: inout ArraySlice<UInt8>) -> Int? {
    let mask = (1 << bits) - 1
    guard var value = rest.popFirst().map({ Int($0) & mask }) else { return nil }
    if value < mask { return value }
    for shift in stride(from: 0, to: 32, by: 7) {
      guard let byte = rest.popFirst() else { return nil }
      value += Int(byte & 0x7F) << shift
      if byte < 0x80 { return value }
    }
    return nil
  }
}
