/// The position of a value in a JSON text, which helps users to find an error in their file.
public struct JSONPosition: Hashable, Sendable {
  /// Lines and columns start at 1. Columns count bytes.
  public var line = 1
  public var column = 1

  /// Finds the value at `pointer` or, if it is missing, the innermost value that would contain it.
  ///
  /// - Precondition: the text is valid JSON. Otherwise the result is the start of the text.
  public init(of pointer: String, in text: Bytes) {
    self.init(JSONCursor.steps(ofPointer: pointer), in: text)
  }

  /// - Parameter path: Object keys, and array indexes as strings.
  public init(path: [String], in text: Bytes) { self.init(path.map { Bytes($0.utf8) }, in: text) }

  private init(_ steps: [Bytes], in text: Bytes) {
    var cursor = JSONCursor(text)
    var offset = cursor.skipValue().lowerBound
    for step in steps {
      cursor = JSONCursor(text, at: offset)
      guard cursor.enter(step), let start = cursor.skipValue().first else { break }
      offset = start
    }
    for byte in text.prefix(offset) {
      column += 1
      if byte == UInt8(ascii: "\n") {
        line += 1
        column = 1
      }
    }
  }
}
