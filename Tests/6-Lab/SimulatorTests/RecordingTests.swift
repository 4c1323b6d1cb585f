import Checkers
import HistoryReader
import Testing
import Units

@testable import Simulator

/// The recording of a run stays the same through JSON lines. If one line is missing, a checker
/// notices.
@Suite struct RecordingTests {
  static func run() -> Simulation {
    var options = SimulatorOptions()
    options.nodes = 3
    options.duration = .seconds(3)
    let simulation = Simulation(seed: 2, options: options)
    _ = simulation.run()
    return simulation
  }

  @Test func recordingIsReadAsWritten() throws {
    let simulation = RecordingTests.run()
    #expect(simulation.violation == nil)
    let recording = simulation.recording
    #expect(recording.calls.count > 50)
    let again = try Recording(jsonLines: recording.jsonLines)
    #expect(again.calls == recording.calls)
    #expect(again.observations == recording.observations)
    // Every kind of checker has data.
    let history = History(again)
    #expect(!history.enqueues.isEmpty && !history.finals.isEmpty && !history.grants.isEmpty)
    #expect(!history.reports.isEmpty && !history.effects.isEmpty && !history.publishes.isEmpty)
    #expect(history.subscribers.count == 3 && history.endings.count > 10)
  }

  /// Removes one line of each kind from a valid run. Some checker must notice it.
  @Test(arguments: [
    #""state":"completed","attempts""#, #""name":"execution.completed""#,
    #""name":"schedule.fired""#,
  ])
  func missingLineIsReported(_ kind: String) throws {
    let simulation = RecordingTests.run()
    #expect(simulation.violation == nil)
    var lines = String(decoding: simulation.recording.jsonLines, as: UTF8.self)
      .split(separator: "\n")
    // Removes a line of the final sweep, which saw everything.
    let index = try #require(
      lines.lastIndex { $0.contains(kind) && $0.contains(#""process":0,"#) })
    lines.remove(at: index)
    let spoiled = try Recording(jsonLines: Bytes(lines.joined(separator: "\n").utf8))
    let suite = simulation.checkers(until: simulation.latestTimestamp)
    #expect(suite.check(simulation.recording).violations.isEmpty)
    let finding = suite.check(spoiled)
    #expect(!finding.violations.isEmpty)
  }
}
