import Units

/// Finds a text in another, whatever the case of its ASCII letters. It takes linear time (Knuth,
/// Morris and Pratt), since clients choose both texts.
struct TextSearch: Sendable, Hashable {
  private let wanted: Bytes
  /// For each prefix of `wanted`, the length of its longest proper prefix that is also its suffix.
  private let borders: [Int]

  init(_ text: String) {
    let wanted = text.utf8.map(TextSearch.folded)
    var borders = [Int](repeating: 0, count: wanted.count)
    var length = 0
    for place in wanted.indices.dropFirst() {
      while length > 0, wanted[place] != wanted[length] { length = borders[length - 1] }
      if wanted[place] == wanted[length] { length += 1 }
      borders[place] = length
    }
    self.wanted = wanted
    self.borders = borders
  }

  func isFound(in text: String) -> Bool {
    if wanted.isEmpty { return true }
    var length = 0
    for byte in text.utf8.lazy.map(TextSearch.folded) {
      while length > 0, byte != wanted[length] { length = borders[length - 1] }
      if byte == wanted[length] { length += 1 }
      if length == wanted.count { return true }
    }
    return false
  }

  private static func folded(_ byte: UInt8) -> UInt8 {
    (UInt8(ascii: "A")...UInt8(ascii: "Z")).contains(byte) ? byte | 0x20 : byte
  }
}
