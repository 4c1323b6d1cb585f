import Testing
import Units

@testable import Definitions
@testable import StateMachine

/// Events are stored with these texts, so every build has to write the same bytes.
@Suite struct JSONTextTests {
  static func text(_ write: (inout JSONText) -> Void) -> String {
    var text = JSONText()
    write(&text)
    return String(decoding: text.closed(), as: UTF8.self)
  }

  @Test func membersKeepTheirOrder() {
    let id = RecordID(index: LogIndex(77), position: 5)
    let text = JSONTextTests.text {
      $0.member("job", "sync")
      $0.member("id", id)
      $0.member("count", 0)
      $0.raw("payload", Bytes("[1]".utf8))
      $0.list("chain", ["a", "\"b\""])
      $0.list("none", [])
    }
    let ids = #""job":"sync","id":"\#(id.text)""#
    #expect(text == "{" + ids + #","count":0,"payload":[1],"chain":["a","\"b\""],"none":[]}"#)
    #expect(JSONTextTests.text { _ in } == "{}")
  }

  @Test(arguments: [
    ("", ""), ("plain", "plain"), ("größer €", "größer €"), ("a\"b", #"a\"b"#),
    ("\\", #"\\"#), ("\"\"", #"\"\""#), ("line\nnext\u{1f}", #"line\u000anext\u001f"#),
    ("ü\tü", #"ü\u0009ü"#), ("\u{7f}", "\u{7f}"),
  ])
  func textIsEscaped(text: String, escaped: String) {
    #expect(JSONTextTests.text { $0.member("t", text) } == "{\"t\":\"\(escaped)\"}")
  }

  @Test(arguments: [0, 9, 10, 99, 100, 1_000_000, UInt64.max])
  func numbersAreDecimal(number: UInt64) {
    #expect(JSONTextTests.text { $0.member("n", number) } == "{\"n\":\(number)}")
  }

  @Test func timesAreWrittenAsEverywhere() {
    var times = [
      Instant.epoch, .distantFuture, Instant(microseconds: .min), Instant(microseconds: -1),
      Instant(seconds: 951_782_400), Instant(microseconds: 1_800_000_000_000_001),
      // The first and the last microsecond of the years with four digits, and their neighbours.
      Instant(microseconds: -62_167_219_200_000_001), Instant(seconds: -62_167_219_200),
      Instant(microseconds: 253_402_300_799_999_999), Instant(seconds: 253_402_300_800),
    ]
    var generator = SeededGenerator(seed: 3)
    for bits in 1...63 {
      times.append(Instant(microseconds: Int64(generator.next() >> UInt64(64 - bits))))
    }
    for time in times {
      #expect(JSONTextTests.text { $0.member("t", time) } == "{\"t\":\"\(time)\"}")
    }
  }
}
