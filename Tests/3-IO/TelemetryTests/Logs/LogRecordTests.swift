import Foundation
import Logging
import TestKit
import Testing
import Units

@testable import Telemetry

@Suite struct LogRecordTests {
  private func record(_ message: String, _ fields: [(key: String, value: String)] = []) -> LogRecord
  {
    LogRecord(
      time: Instant(microseconds: 1_120_000), level: .info, message: message, fields: fields)
  }

  @Test func textIsOneLine() {
    let line = record("leading", [("node", "n1"), ("why", "a b\nc")]).textLine
    #expect(
      String(decoding: line, as: UTF8.self)
        == "\(Instant(microseconds: 1_120_000)) info    leading node=n1 why=\"a b\\nc\"\n")
  }

  @Test func fieldsCannotReplaceTheFixedKeys() {
    let line = record("m", [("level", "a"), ("level_", "b"), ("message", "c")]).jsonLine
    #expect(
      String(decoding: line, as: UTF8.self).hasSuffix(
        #""level":"info","message":"m","level__":"a","level_":"b","message_":"c"}"# + "\n"))
  }

  @Test(arguments: [
    ("node", "CARILLON_NODE"), ("trace_id", "CARILLON_TRACE_ID"), ("_pid", "CARILLON__PID"),
    ("a.b=ü", "CARILLON_A_B___"), ("event", "CARILLON_EVENT_"),
  ])
  func journalNames(_ key: String, _ name: String) { #expect(LogRecord.journalName(key) == name) }

  @Test func journalEntryHasAReadableMessageAndExactFields() {
    let entry = record("caller\u{1B} refused", [("why", "a\nPRIORITY=0")]).journalEntry(
      identifier: "d")
    #expect(
      MockSocket.fields(of: entry) == [
        "MESSAGE": "caller\u{FFFD} refused why=a\\nPRIORITY=0", "PRIORITY": "6",
        "SYSLOG_IDENTIFIER": "d", "CARILLON_EVENT": "caller\u{1B} refused",
        "CARILLON_WHY": "a\nPRIORITY=0",
      ])
  }

  @Test(arguments: [1, 40])
  func largeEntriesAreCut(_ count: Int) throws {
    let value = String(repeating: "€", count: 5_000)
    let entry = record("m", (0..<count).map { ("k\($0)", value) }).journalEntry(identifier: "d")
    let fields = try #require(MockSocket.fields(of: entry))
    #expect(entry.count <= LogRecord.journalEntryLimit)
    #expect(fields["TRUNCATED"] == "1" && fields["PRIORITY"] == "6")
    #expect(fields["CARILLON_K0"] == String(repeating: "€", count: 2_730))
  }

  @Test func anyTextSurvivesEveryFormat() throws {
    let seed = Seed.chosen ?? 22
    var random = SeededGenerator(seed: seed)
    let pieces = [
      "\"", "\\", "\n", "\r", "\0", "\u{1F}", "\u{7F}", "\u{85}", "\u{2028}", "ü", "😀", "=", " ",
      "a", "}",
      "\\u0041", String(repeating: "long", count: 20),
    ]
    func text() -> String {
      (0..<random.below(8)).map { _ in pieces[Int(random.below(UInt64(pieces.count)))] }.joined()
    }
    for _ in 0..<500 {
      let (message, key, value) = (text(), text(), text())
      let record = record(message, [(key, value)])
      let line = record.jsonLine
      #expect(line.last == 10 && !line.dropLast().contains { $0 < 0x20 }, "seed \(seed)")
      let read = try JSONDecoder().decode([String: String].self, from: Data(line))
      #expect(read.count == 4 && read["message"] == message && read[key] == value, "seed \(seed)")
      let fields = MockSocket.fields(of: record.journalEntry(identifier: "d"))
      #expect(fields?[LogRecord.journalName(key)] == value, "seed \(seed)")
    }
  }
}
