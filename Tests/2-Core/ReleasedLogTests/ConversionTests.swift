import Conversion
import Foundation
import Messages
import Queries
import ReleasedLog
import StateMachine
import Testing
import Units

/// A conversion gives the acceptances, IDs, fencing tokens and event offsets that the earlier release
/// gave. The whole log is replayed, as after a crash before the first flush.
@Suite struct ConversionTests {
  static let logs = RecordedLogs.names.filter { RecordedLogs.trace(of: $0) != nil }

  @Test func everyLogOfAnEarlierVersionHasItsTrace() {
    #expect(Set(RecordedLogs.names).subtracting(Self.logs).allSatisfy { $0.hasPrefix("0.6.0/") })
  }

  @Test(arguments: logs) func aReplayGivesTheReleasedResults(name: String) throws {
    let expected = try #require(RecordedLogs.trace(of: name))
    let size = 2 * Trace.Aspect.allCases.count
    var converter = Converter(StateMachine())
    var (trace, output, store) = (Trace(), ApplyOutput(wantsAnswers: false), [Bytes: Bytes]())
    func apply(_ index: LogIndex, _ term: Term, _ batch: Bytes?) {
      output.removeAll()
      converter.apply(index: index, term: term, batch: batch, into: &output)
      for change in output.changes where change.key[0] < Keys.decisions.upper[0] {
        store[change.key] = change.value
      }
    }
    for (number, entry) in try RecordedLogs.read(name).entries.prefix(expected.count / size)
      .enumerated()
    {
      apply(entry.index, entry.term, entry.batch)
      let lines = trace.lines(of: output, converter.machine)
      let (found, wanted) = (
        Trace.encoded(lines), Bytes(expected.dropFirst(number * size).prefix(size))
      )
      for aspect in Trace.Aspect.allCases
      where found.dropFirst(2 * aspect.rawValue).prefix(2)
        != wanted.dropFirst(2 * aspect.rawValue).prefix(2)
      {
        let outcomes = output.outcomes.prefix(5).map(OutcomeRecord.text)
        Issue.record(
          """
          \(name), entry \(entry.index) (\(entry.commands)): other \(aspect) than released; now \
          \(lines[aspect.rawValue].prefix(12)), \(outcomes)
          """)
        return
      }
    }
    #expect(converter.difference == nil)

    let last = converter.machine
    apply(last.index.next(), last.term, CommandBatch.barrier(after: last.time))
    store[Keys.meta] = converter.machine.metaRecord()
    let loaded = try ReleasedLog.load(store)
    #expect(loaded.version == StateMachine.oldestVersion && !loaded.needsConversion)
    #expect(loaded.counts == converter.machine.counts)
  }

  /// A further command at the start of an entry shifts its IDs, as an unknown difference would.
  @Test(arguments: [(CommandKind.enqueue, "did not create"), (.grant, "did not grant")])
  func aShiftedIDIsFound(before kind: CommandKind, sign: String) throws {
    var converter = Converter(StateMachine())
    var output = ApplyOutput(wantsAnswers: false)
    for var entry in try RecordedLogs.read("one-node.log").entries where converter.difference == nil
    {
      if ReleasedLog.kinds(in: entry.batch).first == kind, let bytes = entry.batch,
        let reader = CommandBatchReader(bytes)
      {
        var batch = CommandBatch()
        let event = PublishEventsRequest(events: [EventDraft(name: "further")])
        batch.append(CommandHeader(.publishEvents), body: event.encoded())
        var items = reader
        while let item = items.next(), let kind = CommandKind(rawValue: item.kind) {
          batch.append(CommandHeader(kind, session: item.session), body: Bytes(item.body))
        }
        batch.stamp(time: reader.time, seed: reader.seed)
        entry.batch = batch.bytes
      }
      output.removeAll()
      converter.apply(index: entry.index, term: entry.term, batch: entry.batch, into: &output)
    }
    #expect(
      converter.difference?.contains(sign) == true, "\(converter.difference ?? "no difference")")
  }
}
