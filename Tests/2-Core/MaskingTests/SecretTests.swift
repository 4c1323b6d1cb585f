import Masking
import Messages
import Testing
import Units

@Suite struct SecretTests {
  @Test(arguments: [
    #"a«s3 c/r"é'&t»b"#, "«s3%20c%2Fr%22%C3%A9%27%26t»", "«s3+c%2Fr%22%C3%A9%27%26t»",
    "«s3%20c/r%22%C3%A9%27%26t»",
    "«s3%20c%2Fr%22%C3%A9'%26t»", "«s3%20c%2fr%22%c3%a9%27%26t»", #"«s3 c/r\"é'&t»"#,
    #"«s3 c\/r\"\u00e9'&t»"#,
    #"«s3 c/r\"é'\u0026t»"#, #"+ echo '«s3 c/r"é'\''&t»'"#, "s3 c/r",
    "x«abcdefgh»x «abcde»f «abcdeabcde»",
    "«first line»\n«two»\n«last line»\n", "1: «first line»\r\n3: «last line»",
    #"«first line\ntwo\nlast line»"#,
    "«password»=«other»", "xyz two",
  ])
  func forms(marked: String) {
    let sample = Sample(marked)
    #expect(Self.masker.mask(sample.text) == sample.masked)
    #expect(Self.masker.mask(sample.text) { 1 } == sample.masked)
  }

  private static let masker = Masker(
    values: ["s3 c/r\"é'&t\n", "abcde", "defgh", "first line\ntwo\nlast line", "password", "xyz"])

  /// The texts are what bash 5.2 and dash 0.5 print.
  @Test(arguments: [
    (#"a$b"c\d`e"#, #"declare -x A="«a\$b\"c\\d\`e»""#), ("#a b,c#~=~", ##"«\#a\ b\,c#~=\~»"##),
    ("it''s", #"export A='«it'"''"'s»'"#), ("its'", #"export A='«its'"'»""#),
    ("a'b\tcé", #"$'«a\'b\tcé»'"#), ("a'b\tcé", #"$'«a\'b\tc\303\251»'"#),
  ])
  func valuesThatAShellHasQuotedAreFound(value: String, marked: String) {
    let sample = Sample(marked)
    #expect(Masker(values: [value]).mask(sample.text) { 1 } == sample.masked)
  }

  @Test func endedLinesDoNotWaitAndACutHidesTheBeginningOfAValue() {
    var stream = MaskedStream(Self.masker)
    for line in ["abc\n", String(repeating: "0a", count: 32) + "\n", "password:\n"] {
      #expect(stream.append(Bytes(line.utf8)[...]).last == 10)
    }
    #expect(Self.masker.mask("got abcd", isCut: true) == "got ***")
    #expect(Self.masker.mask("x://me:hunt", isCut: true) == "x://me:***")
  }

  @Test(arguments: UInt64(1)...40)
  func base64AtAnyOffsetAndWidth(seed: UInt64) {
    var random = SeededGenerator(seed: seed)
    func bytes(_ count: UInt64) -> Bytes { (0..<count).map { _ in 33 + UInt8(random.below(223)) } }
    let value = bytes(8 + random.below(seed % 4 == 0 ? 300 : 20))
    let masker = Masker(secrets: [value + [10]])
    for width in [64, 76, 1_000] {
      let before = bytes(40 + random.below(20))
      var digits = Base64.encode(before + value + bytes(random.below(4)))
      if seed % 2 == 1 { digits = digits.map { $0 == 43 ? 45 : $0 == 47 ? 95 : $0 } }
      let text = stride(from: 0, to: digits.count, by: width)
        .map { String(decoding: digits[$0...].prefix(width), as: UTF8.self) }
        .joined(separator: seed % 3 == 0 ? "\r\n" : "\n")
      let shown = masker.mask(text) { 1 + Int(random.below(5)) }
      let left = shown.utf8.filter { $0 > 42 }
      let own = (before.count * 8 + 5) / 6..<(before.count + value.count) * 8 / 6
      #expect(
        left.starts(with: digits[..<own.lowerBound]) && left.count <= digits.count - own.count,
        "\(shown)")
    }
  }

  @Test(arguments: UInt64(1)...30)
  func chunkingChangesNothing(seed: UInt64) {
    var random = SeededGenerator(seed: seed)
    let secrets = ["aabaab", "abab", "hunter2\nsecond", String(repeating: "Long-", count: 30)]
    let masker = Masker(
      secrets: secrets.map { Bytes($0.utf8) }, rules: seed % 2 == 0 ? [#"b\d+"#] : [])
    let small = secrets + ["a", "b", "1", "\n", "\r", "\\", "\"", " ", ":"]
    let words = PatternTests.cases.map { Sample($0).text } + small + small + small
    let text = (0..<150).map { _ in
      let word = words[Int(random.below(UInt64(words.count)))]
      return word.prefix(Int(random.below(UInt64(3 * word.count))))
    }.joined()
    let whole = masker.mask(text)
    #expect(!secrets.contains { whole.contains($0) })
    for size in [1, 7, 700] as [UInt64] {
      #expect(masker.mask(text) { 1 + Int(random.below(size)) } == whole)
    }
  }

  @Test(arguments: [
    (#"{ "a": "is hunter2!", "n": 1.50 }"#, true), (#"[{"a":["h\u0075nter2"]}]"#, true),
    ("[-123456.5]", true), (#"{"hunter2":1}"#, true), (#"{"h\u0075nter2":1}"#, true),
    (#""\nested""#, true), (#"[{"id":7,"password":"inner"},7]"#, true),
    (#"[12345, "\u0075", "***"]"#, false), (#"{"password":"Bearer abcdefghij"}"#, false),
    ("", false),
  ])
  func findsASecretInJSON(text: String, expected: Bool) {
    let masker = Masker(values: ["hunter2", "123456", "nested", #"{"id": 7, "password": "inner"}"#])
    #expect(masker.secrets.occur(inJSON: Bytes(text.utf8)) == expected)
  }
}
