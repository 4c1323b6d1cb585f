internal import Units

/// The position of a value in a JSON text, so that users find a mistake in their file.
struct JSONPosition: Hashable {
  /// From 1; columns count bytes.
  var line = 1
  var column = 1

  /// The position of the value at `pointer` or, if it is missing, of the innermost value around it.
  ///
  /// - Precondition: the text is valid JSON; otherwise the result is the beginning.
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
