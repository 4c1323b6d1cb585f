import Units

/// The result of a connection test: the words of a JSON string.
struct HostReport {
  private static let maxKeyBytes = 4_096

  let bootID: Bytes
  let uptime: TimeSpan
  /// The type and the text of the key that the launcher has verified, if the launcher reports it.
  let hostKey: String?

  init?(_ result: Bytes) {
    let words = result.split { " \"\n".utf8.contains($0) }
    guard words.count >= 2,
      let seconds = UInt32(String(decoding: words[1], as: UTF8.self))
    else { return nil }
    (bootID, uptime) = (Bytes(words[0]), .seconds(Int64(seconds)))
    let key = Bytes(words.dropFirst(2).joined(separator: " ".utf8))
    let isKey =
      words.count == 4 && key.count <= Self.maxKeyBytes
      && key.allSatisfy { (0x20..<0x7F).contains($0) }
    hostKey = isKey ? String(decoding: key, as: UTF8.self) : nil
  }
}
