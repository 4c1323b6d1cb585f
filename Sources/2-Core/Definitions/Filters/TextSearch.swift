import Units

/// A substring search over bytes. It runs in linear time (Knuth, Morris and Pratt), because clients
/// choose both the pattern and the text.
package struct TextSearch: Sendable, Hashable {
  private let wanted: Bytes
  /// For each prefix of `wanted`, the length of its longest proper prefix that is also its suffix.
  private let borders: [Int]
  private let ignoresCase: Bool

  /// - Parameter ignoresCase: whether to ignore the case of ASCII letters.
  package init(_ text: String, ignoresCase: Bool = true) {
    self.ignoresCase = ignoresCase
    let wanted = text.utf8.map { ignoresCase ? TextSearch.folded($0) : $0 }
    var borders = [Int](repeating: 0, count: wanted.count)
    var length = 0
    for index in wanted.indices.dropFirst() {
      while length > 0, wanted[index] != wanted[length] { length = borders[length - 1] }
      if wanted[index] == wanted[length] { length += 1 }
      borders[index] = length
    }
    self.wanted = wanted
    self.borders = borders
  }

  package func isFound(in text: String) -> Bool {
    if wanted.isEmpty { return true }
    var length = 0
    for raw in text.utf8 {
      let byte = ignoresCase ? TextSearch.folded(raw) : raw
      while length > 0, byte != wanted[length] { length = borders[length - 1] }
      if byte == wanted[length] { length += 1 }
      if length == wanted.count { return true }
    }
    return false
  }

  /// Returns whether every scalar in `text` is a character of its own with no equivalent spelling:
  /// all scalars are below U+0300, and none is a carriage return. For such texts this search agrees
  /// with `String.contains`, which is twenty times slower.
  static func isSimple(_ text: String) -> Bool { text.utf8.allSatisfy { $0 < 0xCC && $0 != 0x0D } }

  private static func folded(_ byte: UInt8) -> UInt8 {
    (UInt8(ascii: "A")...UInt8(ascii: "Z")).contains(byte) ? byte | 0x20 : byte
  }
}
