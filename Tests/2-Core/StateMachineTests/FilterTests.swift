import Messages
import Testing
import Units

@testable import Definitions
@testable import StateMachine

@Suite struct FilterTests {
  private func filter(_ text: String) throws(Failure) -> Filter {
    try Filter(parsing: text, fields: ["a", "b", "c", .init("t", .time), .init("error", .prose)])
  }

  /// Each field is 1 if the record has its name.
  @Test(arguments: [
    ("a=1 OR b=1 AND c=1", ["ac", "bc", "abc"]),
    ("a=1 OR (b=1 AND c=1)", ["a", "ab", "ac", "bc", "abc"]),
    ("a != '1' AND b != \"1\"", ["", "c"]),
    ("NOT (a=1 OR b=1)", ["", "c"]), ("-(a=1 AND b=1) AND c=1", ["c", "ac", "bc"]),
    ("NOT a=1 AND\n\t-b=1 AND((c=1))", ["c"]),
  ])
  func orBindsTighterThanAnd(text: String, matching: [String]) throws {
    let filter = try filter(text)
    let all = ["", "a", "b", "c", "ab", "ac", "bc", "abc"]
    var work = 0
    let found = all.filter { record in
      filter.matches(work: &work) { .text(record.contains($0) ? "1" : "0") }
    }
    #expect(found == matching)
  }

  @Test(arguments: [
    ("a=1 b=1", "at character 5: expected AND or OR between"),
    ("(a=1", "at character 5: expected AND, OR or a closing"),
    ("a=1)", "at character 4: unmatched closing parenthesis"),
    ("a=1 OR", "at character 7: cannot filter by ''"),
    ("a=\"ü\" AND d=1", "at character 11: cannot filter by 'd'"),
    ("t > \"2027-01-01T00:00:00\"", "invalid time"),
    (String(repeating: "(", count: 4_000), "nested too deeply: the limit is 16 levels"),
    (Array(repeating: "error:x", count: 9).joined(separator: " OR "), "can have at most 8 terms"),
    (
      Array(repeating: "a=1", count: 65).joined(separator: " OR "),
      "too many terms: the limit is 64"
    ),
  ])
  func refusalNamesThePlace(text: String, sentence: String) {
    let failure = #expect(throws: Failure.self) { try filter(text) }
    #expect(failure?.reason == .filterSyntax && failure?.message.contains(sentence) == true)
  }

  @Test(
    arguments: [
      ("2027-01-01T00:00:00Z", 0), ("2027-01-01t01:00:00+01:00", 0),
      ("2026-12-31T18:30:00.5-05:30", 500_000),
      ("2027-01-01T00:00:00.000001999z", 1), ("2027-01-01T00:00:00+0100", nil),
      ("2027-01-01T00:00+01:00", nil),
      ("2027-01-01T00:00:00+24:00", nil), ("2027-01-01T00:00:00.+01:00", nil),
    ] as [(String, Int64?)])
  func timeMayHaveAnOffset(text: String, microseconds: Int64?) {
    #expect(
      Instant(rfc3339: text)
        == microseconds.map { Instant(seconds: 1_798_761_600) + .microseconds($0) })
  }

  @Test func textSearchAgreesWithAPlainOne() {
    var random = SeededGenerator(seed: 1)
    func text(_ maximum: UInt64) -> String {
      (0..<random.below(maximum)).map { _ in ["a", "A", "b"][Int(random.below(3))] }.joined()
    }
    for _ in 0..<2_000 {
      let (wanted, whole) = (text(6) + "a", text(20))
      #expect(
        TextSearch(wanted).isFound(in: whole) == whole.lowercased().contains(wanted.lowercased()))
    }
  }

  /// The search by bytes must not show: `é` has two spellings, and CR LF is one character.
  @Test func containsComparesCharacters() throws {
    var random = SeededGenerator(seed: 3)
    let letters = ["e", "E", "\u{E9}", "\u{301}", "\r", "\n", "\u{2FF}", "K", "\u{212A}"]
    func text(_ maximum: UInt64) -> String {
      (0..<random.below(maximum)).map { _ in letters[Int(random.below(9))] }.joined()
    }
    for _ in 0..<10_000 {
      let (wanted, whole) = ("e" + text(3), text(8))
      let verdict = try filter("a:'\(wanted)'").verdict { _ in .text(whole) }
      #expect(
        verdict == whole.contains(wanted), "\(wanted.debugDescription) in \(whole.debugDescription)"
      )
    }
  }

  @Test func anyTextIsReadOrRefused() {
    var random = SeededGenerator(seed: 2)
    let words = [
      "a", "=", ":", "1", " AND ", " OR ", "NOT ", "-", "(", ")", "\"", "\\", " ", "é", "a=1", "t>",
    ]
    var read = 0
    for _ in 0..<10_000 {
      let text = (0..<random.below(9)).map { _ in words[Int(random.below(UInt64(words.count)))] }
        .joined()
      guard let filter = try? filter(text) else { continue }
      read += 1
      #expect(filter.verdict { _ in .text("1") } != nil)
    }
    #expect(read > 1_000)
  }
}
