import Testing
import Units

@Suite struct EncodingTests {
  /// RFC 4648, section 10.
  @Test(arguments: [
    ("", ""), ("f", "Zg=="), ("fo", "Zm8="), ("foo", "Zm9v"), ("foob", "Zm9vYg=="),
    ("fooba", "Zm9vYmE="), ("foobar", "Zm9vYmFy"),
  ])
  func base64MatchesTheStandard(_ plain: String, _ encoded: String) {
    let (bytes, padded) = (Bytes(plain.utf8), Bytes(encoded.utf8))
    let bare = padded.filter { $0 != UInt8(ascii: "=") }
    #expect(Base64.encode(bytes) == padded && Base64.encode(bytes, padded: false) == bare)
    #expect(Base64.decode(padded[...]) == bytes && Base64.decode(bare[...]) == bytes)
  }

  @Test(arguments: ["Z", "Zg=", "Zg===", "Z===", "====", "Zg==Zg==", "Z g=", "-_8="])
  func badBase64IsRefused(_ text: String) { #expect(Base64.decode(Bytes(text.utf8)[...]) == nil) }

  @Test func urlDigitsAreReadOnRequest() {
    #expect(Base64.decode(Bytes("-_8=".utf8)[...], allowsURLDigits: true) == [0xFB, 0xFF])
  }

  @Test func eachStyleOfStringKeepsItsBytes() {
    func written(_ style: JSONString.Style) -> String {
      var bytes = Bytes()
      let text = "a\"\\/\u{8}\t\n\u{C}\r\u{1F}\u{7F}\u{85}£…\u{2028}\u{2029}z"
      JSONString.append(text, style: style, to: &bytes)
      return String(decoding: bytes, as: UTF8.self)
    }
    let tail = "\u{85}£…\u{2028}\u{2029}z\""
    #expect(written(.standard) == #""a\"\\/\b\t\n\f\r\u001f\u007f"# + tail)
    #expect(written(.minimal) == #""a\"\\/\u0008\u0009\u000a\u000c\u000d\u001f"# + "\u{7F}" + tail)
    #expect(written(.logLine) == #""a\"\\/\b\t\n\f\r\u001f\u007f\u0085£…\u2028\u2029z""#)
    #expect(JSONString.quoted("") == "\"\"")
  }
}
