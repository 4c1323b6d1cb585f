public import Units

/// `//` comments in a configuration file.
public enum JSONComments {
  /// The text with spaces in place of its comments, so that every line keeps its number.
  public static func blanked(_ text: Bytes) -> Bytes {
    enum Place { case between, string, escape, comment }
    let slash = UInt8(ascii: "/")
    let quote = UInt8(ascii: "\"")
    var result = text
    var place = Place.between
    for (index, byte) in text.enumerated() {
      // A string that is not ended is an error of its own line.
      if byte == 10 || byte == 13 {
        place = .between
        continue
      }
      switch place {
      case .between where byte == quote: place = .string
      case .between where byte == slash && index + 1 < text.count && text[index + 1] == slash:
        place = .comment
      case .string where byte == quote: place = .between
      case .string where byte == UInt8(ascii: "\\"): place = .escape
      case .escape: place = .string
      default: break
      }
      if place == .comment { result[index] = UInt8(ascii: " ") }
    }
    return result
  }
}
