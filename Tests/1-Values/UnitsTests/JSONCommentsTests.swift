import Testing
import Units

@Suite struct JSONCommentsTests {
  private func blanked(_ text: String) -> String {
    String(decoding: JSONComments.blanked(Bytes(text.utf8)), as: UTF8.self)
  }

  @Test(arguments: [
    ("1 // a\n2", "1     \n2"), (#""http://a" //"#, #""http://a"   "#),
    (#""\"//" /"#, #""\"//" /"#),
    (#""\\"//""#, #""\\"   "#), ("//\"\n//a\r\n", "   \n   \r\n"), ("\"a\n//", "\"a\n  "), ("", ""),
  ])
  func examples(_ text: String, _ expected: String) { #expect(blanked(text) == expected) }

  /// Writes each text twice: with comments, and with spaces in their place.
  @Test func onlyCommentsChange() {
    let seed: UInt64 = 22
    var random = SeededGenerator(seed: seed)
    func some(_ pieces: [String]) -> String {
      (0..<random.below(5)).map { _ in pieces[Int(random.below(UInt64(pieces.count)))] }.joined()
    }
    for _ in 0..<1_000 {
      var (text, expected) = ("", "")
      for _ in 0..<4 {
        let code =
          some(["{", ":", " ", "1"]) + "\"\(some(["/", "//", "\\\"", "\\\\", "ü"]))\"" + some([","])
        let comment = random.below(2) == 0 ? "" : "//" + some(["\"", "\\", "/", "ü", " "])
        let end = random.below(2) == 0 ? "\n" : "\r\n"
        text += code + comment + end
        expected += code + String(repeating: " ", count: comment.utf8.count) + end
      }
      #expect(blanked(text) == expected, "seed \(seed)")
    }
  }
}
