import Cron
import Foundation
import TestKit
import Testing
import Units

@Suite struct CronCases {
  @Test func dueTimesMatchTheCases() throws {
    try CaseFiles.run("due.txt") { input in
      let parts = input.components(separatedBy: " | ")
      let after = time(parts[2])
      let recurrence = try Recurrence(
        parsing: parts[0], anchor: time("2026-01-31T01:30:00Z"))
      let entries = recurrence.preview(after: after, count: 4, in: try TestZones.zone(parts[1]))
      return entries.map { entry in
        entry.due.description.replacingOccurrences(of: ":00.000000Z", with: "Z")
          + " (\(entry.wallText)\(entry.note.isEmpty ? "" : ", " + entry.note))"
      }.joined(separator: " ")
    }
  }

  @Test func errorsMatchTheCases() throws {
    try CaseFiles.run("refused.txt") { input in
      do {
        let expression = try CronExpression(parsing: input)
        Issue.record("'\(input)' was read as \(expression.words)")
        return "read"
      } catch let error as CronError {
        // The carets must point into the expression.
        #expect(error.columns.lowerBound <= max(0, error.expression.count - 1))
        #expect(!error.hint.isEmpty)
        return "\(error.reason.rawValue) \(error.columns) \(error.message); \(error.hint)"
      }
    }
  }

  @Test func descriptionsMatchTheCases() throws {
    try CaseFiles.run("words.txt") { try CronExpression(parsing: $0).words }
  }

  @Test func refusalIsRenderedWithCarets() throws {
    let error = try #require(throws: CronError.self) { try CronExpression(parsing: "61 2 * * *") }
    #expect(
      error.rendered == """
        minute 61 is out of range 0–59
          61 2 * * *
          ^^
        hint: to run every day at 02:01, use '1 2 * * *'
        """)
    #expect(error.read == "61")
  }

  @Test func wrappingRangesMatchTheirLists() throws {
    func expression(_ text: String) throws -> CronExpression { try CronExpression(parsing: text) }
    // 2026-12-20 is a Sunday.
    let start = time("2026-12-20T00:00:00Z")
    for (round, plain) in [
      ("0 7 * * FRI-MON", "0 7 * * FRI,SAT,SUN,MON"), ("0 7 * * FRI-MON/2", "0 7 * * FRI,SUN"),
      ("0 7 * * SAT-WED/3", "0 7 * * SAT,TUE"), ("0 7 1 NOV-FEB *", "0 7 1 11,12,1,2 *"),
      ("0 7 1 OCT-MAR/3 *", "0 7 1 10,1 *"),
    ] {
      var after = start
      for _ in 0..<12 {
        let next = try expression(round).next(after: after, in: .utc)
        #expect(next == (try expression(plain).next(after: after, in: .utc)), "\(round)")
        after = try #require(next)
      }
    }
  }

  @Test func ambiguousIntervalIsRejectedOnlyWhenNew() throws {
    #expect(try Interval(parsing: "@every 1M").words == "every minute")
    let error = try #require(throws: CronError.self) {
      try Recurrence(checking: "@every 1M", anchor: .epoch)
    }
    #expect(error.hint == "use m for minutes or mo for months")
    #expect(error.read == "M")
    for text in ["@every 1m", "@every 1MO", "@every 5Min", "@every 2H", "@every 1 MONTH"] {
      #expect(throws: Never.self) {
        try Recurrence(checking: text, anchor: .epoch)
      }
    }
  }

  @Test(
    arguments: [
      ("0 0 12 ? * 2-6", "MON-FRI"), ("0 15 10 ? * 6L", "FRIL"), ("0 15 10 ? * 6#3", "FRI#3"),
      ("15 10 ? * 1,7/2", "SUN,SAT/2"), ("0 15 10 ? * MON-FRI", nil), ("0 15 10 ? * 0-5", nil),
      ("0 15 10 * * 6L", nil), ("0 12 5 * ?", nil),
    ] as [(String, String?)])
  func daysThatQuartzNumbersDifferentlyAreRejected(_ text: String, _ named: String?) throws {
    let stored = try Recurrence(parsing: text, anchor: .epoch)
    do throws(CronError) {
      let new = try Recurrence(checking: text, anchor: .epoch)
      #expect(named == nil && new == stored)
    } catch {
      #expect(error.hint.hasPrefix("write '\(named ?? "nothing")' for"))
      #expect(error.read[...] == text.split(separator: " ").last)
    }
  }

  @Test func invisibleCharacterIsReported() throws {
    for (text, code) in [("0 7 * * 1-5\r", "U+000D"), ("0 7 * *\u{A0}1", "U+00A0")] {
      let error = try #require(throws: CronError.self) { try CronExpression(parsing: text) }
      #expect(error.hint.contains(code), "\(error)")
    }
  }

  @Test func spreadIsStableAndWithinTheField() throws {
    var minutes: Set<String> = []
    for spread in UInt64(0)..<200 {
      let one = try CronExpression(parsing: "H H(1-5) H * *", spread: spread)
      #expect(one == (try CronExpression(parsing: "H H(1-5) H * *", spread: spread)))
      minutes.insert(one.words)
      let due = try #require(one.next(after: .epoch, in: .utc))
      #expect((1...5).contains(due.seconds / 3_600 % 24))
      let steps = try CronExpression(parsing: "H/15 * * * *", spread: spread)
      #expect(steps.count(after: .epoch, through: Instant(seconds: 86_400 * 10), in: .utc) == 960)
    }
    #expect(minutes.count > 100)
  }

  /// Changes a few characters of good expressions. Each result is due at some time, or is refused
  /// with a place in the text and a hint, and none crashes the parser.
  @Test func mistypedTextIsValidOrRejectedWithAHint() {
    var generator = SeededGenerator(seed: 1)
    func draw(_ count: Int) -> Int { Int(generator.below(UInt64(count))) }
    let alphabet = Array("0123456789*/,-?LW#H() \t\u{A0}@AMJ=é🕰")
    let good = [
      "*/5 9-17 * * MON-FRI", "0 7 L-3 * ?", "30 0 7 15W 1,7 *", "H H(1-5) * NOV-FEB 5L",
      "0 7 * * FRI-MON,2#1", "@hourly", "@every 1h30m",
    ]
    for _ in 0..<4_000 {
      var characters = Array(good[draw(good.count)])
      for _ in 0..<draw(5) {
        let start = draw(characters.count + 1)
        let end = min(start + draw(3), characters.count)
        characters.replaceSubrange(start..<end, with: [alphabet[draw(alphabet.count)]])
      }
      let text = String(characters)
      do throws(CronError) {
        let recurrence = try Recurrence(parsing: text, anchor: .epoch)
        #expect(recurrence.next(after: .epoch, in: .utc) != nil, "\(text)")
        #expect(!recurrence.words.isEmpty, "\(text)")
      } catch {
        #expect(error.columns.lowerBound <= error.expression.count, "\(text)")
        #expect(!error.hint.isEmpty, "\(text)")
      }
    }
    #expect(throws: CronError.self) {
      try CronExpression(parsing: String(repeating: "1,", count: 100_000))
    }
  }
}
