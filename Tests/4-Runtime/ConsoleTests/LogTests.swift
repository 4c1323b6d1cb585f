import Messages
import Testing
import Units

@testable import Console

@Suite struct LogTests {
  @Test(arguments: [
    ("\u{1B}[1;31m<\u{1B}[0m b\r\n", #"<span class="c1"><b>&lt;</b></span> b"#),
    ("\u{1B}[2K\u{1B}[?25la", "a"), ("\u{1B}[38;5;31ma", "a"),
    ("\u{1B}[38;2;1;31;1;32ma", #"<span class="c2">a</span>"#),
    ("a\u{1B}", "a␛"), ("\u{1B}[31", "␛[31"), ("\u{1B}]0;title\u{7}", "␛]0;title␇"),
  ])
  func coloursBecomeClasses(_ text: String, _ expected: String) {
    #expect(LogText.coloured(text).string == expected)
  }

  @Test func aLineHasNoMarkupButItsOwn() {
    for text in awkwardTexts(seed: 5, count: 2_000) {
      var rest = LogText.coloured(text).bytes
      for tag in [#"<span class="c1">"#, "</span>", "<b>", "</b>"] {
        rest.replace(tag.utf8, with: [])
      }
      #expect(!rest.contains { "<>\"\u{1B}".utf8.contains($0) }, "\(text.debugDescription)")
    }
  }

  /// A piece without a newline is directly followed by the next piece of the same line.
  @Test(arguments: [
    (["10%\r50%\r100%\n"], ["100%"]), (["10%\r", "50%\r", "100%\n", "done\n"], ["100%", "done"]),
    (["\r10%", "\r100%", " done\n"], ["100%", " done"]), (["a\r\n", "b\r\n"], ["a", "b"]),
    (["100%\r", "\n"], ["100%", ""]),
  ])
  func aProgressBarShowsOnlyItsLastState(_ pieces: [String], _ expected: [String]) {
    var offset: UInt64 = 0
    let lines = pieces.map { piece in
      defer { offset += UInt64(piece.utf8.count) }
      return LogLine(
        offset: offset, text: String(decoding: piece.utf8.prefix { $0 != 10 }, as: UTF8.self))
    }
    let shown = LogText.blocks(lines).string.split(separator: "</time>").dropFirst()
    #expect(shown.map { String($0.prefix { $0 != "\n" }) } == expected)
  }

  @Test func theClockHasMilliseconds() {
    #expect(LogText.clock(Instant(stamp: "2027-03-28T20:01:09.010999Z")) == "20:01:09.010")
  }

  /// ListLogs with `tail`: a token is the number of chunks before the page's end.
  static func page(_ chunks: [[LogLine]], _ token: String, _ size: UInt32) -> ListLogsResponse {
    let end = Int(token) ?? chunks.count
    let start = max(0, end - Int(size))
    return ListLogsResponse(
      lines: Array(chunks[start..<end].joined()), nextPageToken: start > 0 ? "\(start)" : "")
  }

  @Test(arguments: 0..<40 as Range<UInt64>)
  func pagingBackGivesEachLineOnceWhileTheLogGrows(seed: UInt64) async throws {
    var random = SeededGenerator(seed: seed)
    var (chunks, offset) = ([[LogLine]](), UInt64(0))
    func grow() {
      for _ in 0..<random.next() % 30 {
        chunks.append(
          (0..<random.next() % [2, 40][Int(seed % 2)]).map { _ in
            offset += 10
            return LogLine(offset: offset, text: "123456789")
          })
      }
    }
    grow()
    let expected = Array(chunks.joined())
    var (lines, place) = ([LogLine](), Optional(LogTail.Place()))
    while let before = place {
      let tail = try await LogTail(before: before, maximum: 25, bytes: 200) {
        LogTests.page(chunks, $0, $1)
      }
      #expect(tail.lines.count <= 25)
      lines.insert(contentsOf: tail.lines, at: 0)
      place = tail.earlier
      grow()
    }
    #expect(lines == expected)
  }
}
