import Units

/// Hides everything between the BEGIN and END lines of a private key (RFC 7468, OpenSSH, OpenPGP).
struct PrivateKeyScanner: Sendable {
  private static let labels = ["private key-----", "private key block-----"].map { Bytes($0.utf8) }
  private static let begin = Bytes("-----begin".utf8)
  private static let end = Bytes("-----END".utf8)
  /// A key without an END line is considered finished after this many lines without key data, so
  /// that it does not hide the rest of the log.
  private static let maxPlainLines = 8
  private static let minDataBytes = 40

  var position = 0
  private var isInKey = false
  private var plainLines = 0
  private var dataBytes = 0

  mutating func scan(_ text: inout MarkedText) {
    do throws(MarkedText.Undecided) {
      while position < text.bytes.count {
        if isInKey { try hideKey(&text) } else { search(text.bytes) }
      }
    } catch {
      // More input is needed. The next call continues at `position`.
    }
  }

  private mutating func search(_ bytes: Bytes) {
    var index = position
    let count = bytes.count
    defer { position = index }
    while index < count {
      index += 1
      guard bytes[index - 1] == .dash, index > 6, bytes[index - 5] == .dash,
        bytes[index - 6] != .dash,
        let label = Self.labels.first(where: { bytes.has($0, before: index) })
      else { continue }
      let start = bytes.start(before: index - label.count, limit: 32) { $0 != .dash }
      if bytes.has(Self.begin, before: start + 5) {
        (isInKey, plainLines, dataBytes) = (true, 0, 0)
        return
      }
    }
  }

  private mutating func hideKey(_ text: inout MarkedText) throws(MarkedText.Undecided) {
    let start = position
    defer { text.hide(start..<position) }
    while position < text.bytes.count {
      guard plainLines < Self.maxPlainLines, try !isAtLastLine(text) else {
        isInKey = false
        return
      }
      let byte = text.bytes[position]
      dataBytes = byte.isBase64 ? dataBytes + 1 : 0
      if dataBytes >= Self.minDataBytes { plainLines = 0 }
      if byte == .newline { plainLines += 1 }
      position += 1
    }
  }

  private func isAtLastLine(_ text: MarkedText) throws(MarkedText.Undecided) -> Bool {
    var length = 0
    while length < Self.end.count, try text.byte(at: position + length) == Self.end[length] {
      length += 1
    }
    return length == Self.end.count
  }
}
