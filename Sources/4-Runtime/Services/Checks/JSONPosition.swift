internal import Units

/// The position of a value in a JSON text, which helps users to find an error in their file.
struct JSONPosition: Hashable {
  /// Lines and columns start at 1. Columns count bytes.
  var line = 1
  var column = 1

  /// Finds the value at `pointer` or, if it is missing, the innermost value that would contain it.
  ///
  /// - Precondition: the text is valid JSON. Otherwise the result is the start of the text.
  init(of pointer: String, in text: Bytes) {
    var cursor = JSONCursor(text)
    var offset = cursor.skipValue().lowerBound
    for step in JSONCursor.steps(ofPointer: pointer) {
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
