import Testing
import Units

@Suite struct StringFieldTests {
  /// Scalars of one to four bytes, some of which form one character with their neighbours.
  static let text = "aü€😀e\u{301}👩\u{200D}👧\r\n"

  @Test(arguments: 0...text.utf8.count + 1)
  func prefixEndsBetweenScalars(maximum: Int) {
    var expected = Bytes()
    for scalar in StringFieldTests.text.unicodeScalars {
      let bytes = Bytes(String(scalar).utf8)
      guard expected.count + bytes.count <= maximum else { break }
      expected += bytes
    }
    #expect(Bytes(StringFieldTests.text.prefix(bytes: maximum).utf8) == expected)
  }

  @Test(arguments: [
    ("aZ-09", "aZ-09"), ("", "''"), ("a b", "'a b'"), ("`", "'`'"), ("é", "'é'"),
    ("it's", #"'it'\''s'"#), ("'\u{301}", "''\\''\u{301}'"),
  ])
  func shellWordIsQuotedUnlessItIsPlain(text: String, word: String) {
    #expect(text.shellWord(allowing: "-") == word)
  }
}
