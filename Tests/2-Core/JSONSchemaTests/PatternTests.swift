import Testing
import Units

@testable import JSONSchema

@Suite struct PatternTests {
  private func occurs(_ pattern: String, in text: String, units: Int = 1_000_000) throws -> Bool {
    var budget = WorkBudget(units: units)
    return try Pattern(pattern).occurs(in: text, &budget)
  }

  /// A pattern, texts in which it occurs, and texts in which it does not.
  static let table: [(String, [String], [String])] = [
    ("", ["", "a"], []), ("b+", ["abc"], ["", "ac"]), ("^a$", ["a"], ["a\n", "\na", "aa"]),
    ("^(ab|c|){2,3}?$", ["", "abc", "ccab"], ["cccc", "a"]), ("^a{2,}$", ["aa", "aaaa"], ["a"]),
    ("^.$", ["🔔", "\u{0}"], ["\n", "\u{2028}", "e\u{301}"]),
    (#"^[^\d\s-]+$"#, ["aé", "٣"], ["1", "\u{A0}", "-"]), (#"^[\w.+-]+$"#, ["a.b+_-"], ["é", ","]),
    (#"^[\D]\W\S$"#, ["a-a"], ["1-a", "aaa", "a- "]), (#"\bb\B"#, ["a bc"], ["abc", "a b"]),
    (#"^\p{Lu}[\p{L}]\P{L}$"#, ["Éß1"], ["éß1", "Éßa"]), ("[^]", ["\n"], [""]), ("[]", [], ["a"]),
    (#"^\x41\u0042\u{1F514}\uD83D\uDD14\/\t$"#, ["AB🔔🔔/\t"], ["AB"]),
    ("^(?<year>a)(?:b*)*$", ["a", "abb"], ["b"]),
    ("a(?=bc$)", ["abc"], ["abcd", "acb", "a"]), ("^(?:(?!ab).)*$", ["", "ba", "aa"], ["bab"]),
    ("(?<=^a+)b(?<!aab)", ["ab"], ["aab", "cab", "b"]),
    (#"(?=\bé|\Bb(?<=ab)(?!c))"#, ["aé", "ab"], ["abc", "é"]),
    (
      "^(?=.{64}🔔$)", [String(repeating: "é", count: 64) + "🔔"],
      [String(repeating: "é", count: 65) + "🔔"]
    ),
    (#"^(?!^[-+.]*$)[+-]?0*\d*\.?\d*$"#, ["1.5", "-.5"], ["", "-.", "1.2.3"]),
    (#"^[\p{Extended_Pictographic}\p{Emoji_Component}]+$"#, ["🔔", "👩‍💻", "🇳🇴", "1️⃣"], ["a", "🔔é"]),
    (#"^\p{Letter}\P{ASCII}$"#, ["aé"], ["aa", "1é"]),
  ]

  @Test func findsWhatECMAScriptFinds() throws {
    for (pattern, found, missing) in PatternTests.table {
      for text in found { #expect(try occurs(pattern, in: text), "\(pattern) \(text)") }
      for text in missing { #expect(try !occurs(pattern, in: text), "\(pattern) \(text)") }
    }
  }

  @Test(arguments: [
    "(?=a", "(?=a)*", "(?<!a{99999})", #"(a)\1"#, "(?i)a", "a**", "a++", "*", "^*", "(", ")", "[a",
    "[b-a]",
    "a{2,1}",
    "a{", "a{,2}", #"\"#, #"\Z"#, #"\p{Greek}"#, #"\u12"#, "[[:alpha:]]", #"[a-\d]"#,
    "((a{999}){999}){999}", "((){999999999}){999999999}", String(repeating: "(", count: 100_000),
  ])
  func refusesWhatItCannotMatch(pattern: String) {
    #expect(throws: PatternError.self) { try Pattern(pattern) }
  }

  @Test func workIsLinearInTheText() throws {
    let text = String(repeating: "a", count: 5_000) + "!"
    for pattern in ["^(a+)+$", "(a|aa)*b", "^(a*)*$", "(?=(a+)+$)", "(?<=b.*)"] {
      #expect(try !occurs(pattern, in: text, units: 20 * 5_000))
    }
    #expect(throws: WorkBudget.Exceeded.work) { try occurs("a{1000}b", in: text) }
    #expect(throws: WorkBudget.Exceeded.work) { try occurs("(?=ba{1000})", in: text) }
  }

  /// Whatever is accepted means the same in a group, and with an alternative that never matches.
  @Test func randomPatternsAreRefusedOrConsistent() throws {
    let pieces = #"a b . * + ? | ( ) (?: [ ] [^ - ^ $ \ \d \b {2} {0,2} { \u \p{ é"#.split(
      separator: " ")
    var random = SeededGenerator(seed: 20)
    var accepted = 0
    for _ in 0..<4_000 {
      let source = (0...random.below(6)).map { _ in pieces[Int(random.below(UInt64(pieces.count)))]
      }
      .joined()
      guard (try? Pattern(source)) != nil else { continue }
      accepted += 1
      for text in ["", "a", "ab1", "bb aé"] {
        #expect(try occurs(source, in: text) == occurs("[]|(\(source)){1}", in: text), "\(source)")
        for look in ["(?=\(source))", "(?<=\(source))", "(?!(?!\(source)))"] {
          #expect(try occurs(source, in: text) == occurs(look, in: text), "\(look)")
        }
      }
    }
    #expect(accepted > 400)
  }
}
