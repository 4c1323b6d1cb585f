import Messages
public import Units

extension SecretValues {
  /// Masks valid JSON so that it stays valid. Tokens that contain no secret are copied unchanged.
  public func mask(json bytes: Bytes) -> Bytes {
    guard !isEmpty else { return bytes }
    var found = ranges(in: bytes)[...]
    guard !found.isEmpty || bytes.contains(.backslash) else { return bytes }
    var (shown, start, maskedKeys) = (Bytes(), 0, 0)
    while start < bytes.count {
      guard let end = Self.endOfScalar(at: start, bytes) else {
        shown.append(bytes[start])
        start += 1
        continue
      }
      found = found.drop { $0.upperBound <= start }
      let touching = found.prefix { $0.lowerBound < end }
      let isKey = bytes[end...].first { !$0.isWhitespace } == .colon
      // A secret that is itself JSON covers several tokens. Its keys stay visible.
      let isCovered = !isKey && touching.contains { $0.lowerBound <= start || $0.upperBound >= end }
      var text = isCovered ? Masker.marker : nil
      if text == nil, !touching.isEmpty || bytes[start..<end].contains(.backslash) {
        text = mask(string: Bytes(bytes[start..<end]))
      }
      if isKey, text != nil {
        // Number the masked keys, because keys must be unique.
        maskedKeys += 1
        if maskedKeys > 1 { text? += "\(maskedKeys)" }
      }
      if let text { shown += JSON.string(text).encoded.utf8 } else { shown += bytes[start..<end] }
      start = end
    }
    return shown
  }

  /// Returns the masked text of a string token, or nil if the token contains no secret.
  private func mask(string token: Bytes) -> String? {
    let text = (try? JSON(parsing: token))?.text ?? ""
    let masked = mask(text)
    let isChanged = masked != text
    // A secret that was inserted without escaping can only be found in the raw token.
    let written = isChanged ? Bytes(JSON.string(masked).encoded.utf8) : token
    guard ranges(in: written).isEmpty else { return Masker.marker }
    return isChanged ? masked : nil
  }

  private func ranges(in bytes: Bytes) -> [Range<Int>] {
    var text = MarkedText(bytes: bytes, ending: .complete)
    _ = scan(&text, from: 0)
    return text.hidden.sorted { $0.lowerBound < $1.lowerBound }
  }

  /// Returns the end of the string, number or literal that begins at `start`, or nil if none begins
  /// there.
  private static func endOfScalar(at start: Int, _ bytes: Bytes) -> Int? {
    guard bytes[start] == .quote else {
      let end = bytes[start...].prefix { $0.isInName || $0.isOne(of: "+.") }.endIndex
      return end > start ? end : nil
    }
    var index = start + 1
    while index < bytes.count, bytes[index] != .quote {
      index += bytes[index] == .backslash ? 2 : 1
    }
    return min(index + 1, bytes.count)
  }
}
