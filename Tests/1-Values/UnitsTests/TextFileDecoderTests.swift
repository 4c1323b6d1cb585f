import Testing
import Units

/// Files as Notepad, PowerShell and spreadsheets write them.
@Suite struct TextFileDecoderTests {
  static let text = "{\"name\": \"München\"}\r\n"

  static func utf16(_ text: String, isBigEndian: Bool) -> Bytes {
    text.utf16.flatMap { unit in
      let (high, low) = (UInt8(unit >> 8), UInt8(unit & 0xFF))
      return isBigEndian ? [high, low] : [low, high]
    }
  }

  @Test(arguments: [
    Bytes(text.utf8), [0xEF, 0xBB, 0xBF] + Bytes(text.utf8),
    [0xFF, 0xFE] + utf16(text, isBigEndian: false), [0xFE, 0xFF] + utf16(text, isBigEndian: true),
    utf16(text, isBigEndian: false), utf16(text, isBigEndian: true),
  ])
  func everyUnicodeEncodingIsRead(_ bytes: Bytes) throws {
    #expect(try TextFileDecoder.utf8(bytes) == Bytes(TextFileDecoderTests.text.utf8))
  }

  @Test func shortTextsAreRead() throws {
    #expect(try TextFileDecoder.utf8([]) == [])
    #expect(try TextFileDecoder.utf8([0x31]) == [0x31])
    #expect(try TextFileDecoder.utf8([0xEF, 0xBB, 0xBF]) == [])
    #expect(try TextFileDecoder.utf8([0xFF, 0xFE]) == [])
  }

  @Test(
    arguments: [
      // A byte of a legacy code page, in the second line.
      (Bytes("{\n\"M".utf8) + [0xFC] + Bytes("nchen\"}".utf8), 2, "the byte 0xfc"),
      ([0x7B, 0xC3], 1, "the byte 0xc3"), ([0xFF, 0xFE, 0x7B], 1, "begins as UTF-16"),
      // Half of a surrogate pair.
      ([0xFF, 0xFE, 0x00, 0xD8], 1, "begins as UTF-16"),
      ([0xFF, 0xFE, 0, 0, 0x7B, 0, 0, 0], 1, "UTF-32"),
    ] as [(Bytes, Int, String)])
  func invalidEncodingIsReported(_ bytes: Bytes, _ line: Int, _ said: String) throws {
    let error = try #require(throws: TextFileDecoder.Unreadable.self) {
      try TextFileDecoder.utf8(bytes)
    }
    #expect(error.line == line)
    #expect(error.what.contains(said) && error.hint.contains("UTF-8"), "\(error)")
  }

  @Test func unstartableScriptsAreReported() {
    func problem(_ head: Bytes) -> String? { ScriptStart.problem(of: head)?.what }
    #expect(
      problem(Bytes("#!/bin/sh\r\necho\r\n".utf8))
        == "has Windows line endings, so its #! line names the interpreter '/bin/sh\\r'")
    #expect(
      problem([0xEF, 0xBB, 0xBF] + Bytes("#!/bin/sh\n".utf8))?.contains("byte order mark") == true)
    #expect(
      problem([0xFF, 0xFE] + TextFileDecoderTests.utf16("#!/bin/sh\n", isBigEndian: false))?
        .contains("UTF-16") == true)
    #expect(
      problem(TextFileDecoderTests.utf16("#!/bin/sh\n", isBigEndian: true))?.contains("UTF-16")
        == true)
    #expect(problem(Bytes("#!/bin/sh\recho\r".utf8))?.contains("classic Mac OS") == true)
    for fine in ["#!/bin/sh\necho\r\n", "echo\r\n", "#!/bin/sh", "", "\u{7F}ELF\u{2}\u{1}\u{1}\0"] {
      #expect(problem(Bytes(fine.utf8)) == nil, "\(fine)")
    }
  }

  @Test(
    arguments: [
      ("60s", 60_000_000), ("1.5s", 1_500_000), ("0.000001500s", 1), ("250ms", 250_000),
      ("1h30m", 5_400_000_000), ("7d", 604_800_000_000), ("15µs", 15),
    ] as [(String, Int64)])
  func durationsAreParsed(_ text: String, _ microseconds: Int64) {
    #expect(TimeSpan(text: text)?.microseconds == microseconds)
  }

  @Test(arguments: ["", "60", "s", "-5s", "1.5h", "1.s", ".5s", "5 s", "5S", "٣s", "1s5", "5s\n"])
  func invalidDurationsAreRejected(_ text: String) { #expect(TimeSpan(text: text) == nil) }
}
