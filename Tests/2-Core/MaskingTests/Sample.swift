import Masking
import Testing
import Units

/// A text in which « and » mark what has to be hidden.
struct Sample {
  let text: String
  let masked: String

  init(_ marked: String) {
    let parts = marked.split(omittingEmptySubsequences: false) { $0 == "«" || $0 == "»" }
    text = parts.joined()
    masked = parts.enumerated().map { $0 % 2 == 0 ? $1 : "***" }.joined()
  }
}

extension Masker {
  init(values: [String]) { self.init(secrets: values.map { Bytes($0.utf8) }) }

  /// Also checks the accounts on which a worker's flow control rests.
  func mask(_ text: String, inChunksOf size: () -> Int) -> String {
    var (stream, rest, shown) = (MaskedStream(self), Bytes(text.utf8)[...], Bytes())
    var held = 0
    while !rest.isEmpty {
      let chunk = rest.prefix(size())
      rest = rest.dropFirst(chunk.count)
      shown += stream.append(chunk)
      held = max(held, chunk.endIndex - shown.count - Int(stream.removedBytes))
    }
    shown += stream.close()
    #expect(held <= MaskedStream.maxHeldBytes)
    #expect(shown.count + Int(stream.removedBytes) == text.utf8.count)
    return String(decoding: shown, as: UTF8.self)
  }
}
