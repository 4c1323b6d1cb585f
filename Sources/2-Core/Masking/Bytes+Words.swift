import Units

extension UInt8 {
  static var newline: UInt8 { 0x0A }
  static var carriageReturn: UInt8 { 0x0D }
  static var space: UInt8 { 0x20 }
  static var quote: UInt8 { 0x22 }
  static var apostrophe: UInt8 { 0x27 }
  static var dash: UInt8 { 0x2D }
  static var slash: UInt8 { 0x2F }
  static var colon: UInt8 { 0x3A }
  static var equals: UInt8 { 0x3D }
  static var backslash: UInt8 { 0x5C }
  static var underscore: UInt8 { 0x5F }

  var isLineEnd: Bool { self == .newline || self == .carriageReturn }
  var isBlank: Bool { self == .space || self == 0x09 }
  var isWhitespace: Bool { isBlank || isLineEnd }
  var isQuote: Bool { self == .quote || self == .apostrophe }
  var isDigit: Bool { self >= 0x30 && self <= 0x39 }
  var isAlphanumeric: Bool { isDigit || lowercased >= 0x61 && lowercased <= 0x7A }
  var isInName: Bool { isAlphanumeric || self == .dash || self == .underscore }
  /// Whether the byte belongs to either base64 alphabet of RFC 4648.
  var isBase64: Bool { isInName || self == .slash || self == UInt8(ascii: "+") }
  var lowercased: UInt8 { self >= 0x41 && self <= 0x5A ? self | 0x20 : self }

  func isOne(of characters: String) -> Bool { characters.utf8.contains(self) }
}

extension Bytes {
  /// Whether `word` ends at the index `end`, ignoring case. `word` must be lower case.
  @inline(__always)
  func has(_ word: Bytes, before end: Int) -> Bool {
    var rest = word.count
    let start = end - rest
    guard start >= 0 else { return false }
    while rest > 0, self[start + rest - 1].lowercased == word[rest - 1] { rest -= 1 }
    return rest == 0
  }

  /// Returns the start of the run of bytes before `end` that satisfy `belongs`. The run has at most
  /// `limit` bytes.
  func start(before end: Int, limit: Int, while belongs: (UInt8) -> Bool) -> Int {
    var start = end
    while start > 0, end - start < limit, belongs(self[start - 1]) { start -= 1 }
    return start
  }
}
