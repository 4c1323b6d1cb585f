package import Units

extension JSON {
  /// Replaces the escapes of lone surrogates in a range with U+FFFD. Cutting a string in JavaScript can
  /// leave half of a surrogate pair.
  package static func repairEscapes(
    in range: Range<Int>, of text: inout Bytes, includingNUL: Bool = false
  ) {
    func unit(at index: Int) -> UInt16? {
      guard index + 6 <= text.count, text[index...].starts(with: #"\u"#.utf8) else { return nil }
      return UInt16(String(decoding: text[index + 2..<index + 6], as: UTF8.self), radix: 16)
    }
    var rest = range
    while let index = text[rest].firstIndex(of: UInt8(ascii: "\\")) {
      let code = unit(at: index) ?? 1
      let isPair = UTF16.isLeadSurrogate(code) && UTF16.isTrailSurrogate(unit(at: index + 6) ?? 0)
      if code == 0 && includingNUL || UTF16.isSurrogate(code) && !isPair {
        text.replaceSubrange(index + 2..<index + 6, with: "fffd".utf8)
      }
      rest = rest[index...].dropFirst(isPair ? 12 : 2)
    }
  }

  /// Returns the body of a hook without a byte order mark and lone surrogates. The user cannot change
  /// what a service sends, so rejecting these would lose the call.
  package static func repaired(hookBody body: Bytes) -> Bytes {
    var text = body.starts(with: [0xEF, 0xBB, 0xBF]) ? Bytes(body.dropFirst(3)) : body
    repairEscapes(in: text.indices, of: &text)
    return text
  }
}
