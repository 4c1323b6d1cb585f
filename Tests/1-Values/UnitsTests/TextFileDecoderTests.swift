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

  @Test(arguments: ["kettle", " a\tb ", "Größe", "пароль", "密码"])
  func passwordIsTheSameHoweverAnEditorHasSavedIt(_ password: String) {
    for end in ["", "\n", "\r\n", "\n\n", "\r\n\r\n", "\r"] {
      var files = [Bytes((password + end).utf8), Bytes(("\u{FEFF}" + password + end).utf8)]
      // Without a line end, these characters cannot be told from a random key.
      if password != "密码" || !end.isEmpty {
        files += [true, false].map { Self.utf16("\u{FEFF}" + password + end, isBigEndian: $0) }
      }
      for file in files {
        #expect(TextFileDecoder.password(file) == Bytes(password.utf8), "\(file)")
      }
    }
  }

  @Test func binaryKeysAndSeveralLinesStayExact() {
    var values = ["a\nb\n", "\u{FEFF}a\r\nb\r\n", "\na\n", "a\u{1}\n"].map { Bytes($0.utf8) }
    var state: UInt64 = 1
    // These beginnings make a random key look like UTF-16.
    for start in [[0xFF, 0xFE], [0xFE, 0xFF], [0x41, 0], [0, 0x41], [0xEF, 0xBB, 0xBF]] as [Bytes] {
      for _ in 0..<200 {
        let rest = (0..<30).map { _ -> UInt8 in
          state = state &* 6_364_136_223_846_793_005 &+ 1
          return UInt8(state >> 56)
        }
        values += [start + rest, start + rest.dropLast() + [10]]
      }
    }
    #expect(values.filter { TextFileDecoder.password($0) != $0 } == [])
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
