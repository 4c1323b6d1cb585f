import Checkers
import Foundation
import HistoryReader
import Testing
import Units

/// Histories as `failover run --history` wrote them: a schedule of every second, a worker, a few
/// enqueues, and one kill of the leader (`harness.jsonl`) or all nodes down for six seconds
/// (`outage.jsonl`).
@Suite struct HarnessHistoryTests {
  static func lines(_ name: String) throws -> [String] {
    try HistoryCaseTests.lines(name).filter { !$0.isEmpty }
  }

  static func check(
    _ lines: [String], outages: [ClosedRange<Instant>]? = nil
  ) throws -> CheckerSuite.Finding {
    let recording = try Recording(jsonLines: Bytes(lines.joined(separator: "\n").utf8))
    var end = Instant.epoch
    for entry in recording.observations {
      if case .event(let event) = entry.observation { end = max(end, event.time) }
    }
    return CheckerSuite(schedules: ScheduleReconstruction(outages: outages), end: end).check(
      recording)
  }

  static func texts(_ lines: [String]) throws -> [String] {
    try check(lines).violations.map(\.description)
  }

  @Test(arguments: ["harness.jsonl", "outage.jsonl"]) func recordedHistoryPasses(_ name: String)
    throws
  {
    let finding = try HarnessHistoryTests.check(HarnessHistoryTests.lines(name))
    #expect(finding.violations == [])
    #expect(finding.undecided == 0)
    #expect(finding.uncheckedSchedules == [])
  }

  /// The moments that the schedule decided, as its events name them.
  static func due(_ lines: [String]) throws -> [String] {
    var found: [String] = []
    for line in lines where line.contains(#""schedule.fired""#) {
      let rest = try #require(line.range(of: #"\"due\":\""#)).upperBound
      let due = String(line[rest...].prefix { $0 != "\\" })
      if !found.contains(due) { found.append(due) }
    }
    return found
  }

  @Test func dueTimeDecidedTwiceIsReported() throws {
    let lines = try HarnessHistoryTests.lines("harness.jsonl")
    let due = try HarnessHistoryTests.due(lines)
    try #require(due.count >= 3)
    let bad = lines.map { $0.replacing(due[2], with: due[1]) }
    let found = try HarnessHistoryTests.texts(bad)
    #expect(found.contains { $0.contains("decided \(due[1]) 2 times") }, "\(found)")
    #expect(found.contains { $0.contains("never decided \(due[2])") }, "\(found)")
  }

  /// The second of two calls with the same idempotency key is answered with another execution.
  @Test func repeatedCallWithAnotherAnswerIsReported() throws {
    let lines = try HarnessHistoryTests.lines("harness.jsonl")
    var calls: [Substring: [Substring]] = [:]
    for line in lines {
      if let match = line.firstMatch(of: /"call":([0-9]+),"idempotency_key":"([^"]*-again-[0-9]+)"/)
      {
        calls[match.2, default: []].append(match.1)
      }
    }
    let again = try #require(calls.values.first { $0.count == 2 })
    let bad = lines.map { line in
      guard line.hasPrefix(#"{"type":"ok""#), line.contains(#""call":\#(again[1]),"#) else {
        return line
      }
      return line.replacing(/"execution":"[^"]*"/, with: #""execution":"0000000010001""#)
    }
    #expect(bad != lines)
    let found = try HarnessHistoryTests.texts(bad)
    #expect(found.contains { $0.hasPrefix("idempotency: key ") }, "\(found)")
  }

  /// The definition gets another name than the schedule's events have, so no definition explains
  /// the events.
  @Test func undefinedScheduleIsReported() throws {
    let lines = try HarnessHistoryTests.lines("harness.jsonl")
    let bad = lines.map {
      guard $0.contains(#""f":"create-schedule""#) || $0.contains(#""f":"pause-schedule""#) else {
        return $0
      }
      return $0.replacing(/"name":"[^"\/]*\//, with: #""name":""#)
    }
    #expect(bad != lines)
    let found = try HarnessHistoryTests.texts(bad)
    #expect(
      found.contains { $0.contains("fired, but no client in the history defined it") }, "\(found)")
  }

  /// Without the answers to the calls that create it, the schedule's version is unknown. This makes
  /// the schedule undecided, which is not a violation.
  @Test func scheduleOfUnknownVersionIsUndecided() throws {
    let lines = try HarnessHistoryTests.lines("harness.jsonl")
    let unknown = lines.filter {
      !$0.contains(#""f":"create-schedule""#) || $0.contains(#""type":"invoke""#)
    }
    let finding = try HarnessHistoryTests.check(unknown)
    #expect(finding.violations == [])
    #expect(finding.undecided == 1)
    #expect(finding.uncheckedSchedules.count == 1)
  }

  /// The history passes because nothing could be decided during its outage. If the same events are
  /// checked without an outage, they are late.
  @Test func decisionsDelayedByAnOutageAreNotLate() throws {
    let lines = try HarnessHistoryTests.lines("outage.jsonl")
    let found = try HarnessHistoryTests.check(lines, outages: []).violations
    #expect(found.contains { $0.text.contains(" late, at ") }, "\(found)")
    #expect(found.allSatisfy { $0.promise == .scheduleExactness })
  }

  /// If the cluster acknowledges a write during the gap, it was not out, so the missing decisions
  /// are late.
  @Test func gapWithAnAcknowledgedWriteIsNoOutage() throws {
    let lines = try HarnessHistoryTests.lines("outage.jsonl")
    func time(_ line: String) -> Int64 {
      line.firstMatch(of: /"time":([0-9]+)/).flatMap { Int64($0.1) } ?? 0
    }
    // The longest time without an acknowledgement.
    let answers = lines.filter { $0.hasPrefix(#"{"type":"ok""#) }.map(time)
    let gap = try #require(
      zip(answers, answers.dropFirst()).max { $0.1 - $0.0 < $1.1 - $1.0 })
    let middle = (gap.0 + gap.1) / 2
    let index = try #require(lines.firstIndex { time($0) > middle })
    var bad = lines
    bad.insert(
      contentsOf: [
        #"{"type":"invoke","process":90,"time":\#(middle),"f":"open-session","call":9001}"#,
        #"{"type":"ok","process":90,"time":\#(middle),"f":"open-session","call":9001,"#
          + #""session":"000000002Y001"}"#,
      ], at: index)
    let found = try HarnessHistoryTests.texts(bad)
    #expect(found.contains { $0.contains(" late, at ") }, "\(found)")
  }
}
