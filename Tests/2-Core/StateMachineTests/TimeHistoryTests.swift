import Testing
import Units

@testable import StateMachine

/// Compares the ranges with a dictionary that has one entry for each time.
@Suite struct TimeHistoryTests {
  private static let entries = [
    TimeEntry(.done), TimeEntry(.skipped, reason: .overlap),
    TimeEntry(.missed, duty: .lasting, reason: .missed),
  ]

  private func at(_ second: UInt64) -> Instant { Instant(seconds: 1 + Int64(second)) }

  @Test(arguments: UInt64(0)..<20) func rangesAndTheirRecordsHoldEveryEntry(seed: UInt64) {
    var (random, history, model) = (
      SeededGenerator(seed: seed), TimeHistory(), [Instant: TimeEntry]()
    )
    var stored: [Instant: StateRange] = [:]
    for _ in 0..<40 {
      let (start, entry) = (at(random.below(60)), Self.entries[Int(random.below(3))])
      switch random.below(3) {
      case 0:
        history.set(start, to: entry)
        model[start] = entry
      case 1:
        let (step, count) = (
          TimeSpan.seconds(1 + Int64(random.below(4))), 1 + Int64(random.below(9))
        )
        history.add(StateRange(TimeSeries(start, step: step, count: Int(count)), entry))
        model.merge((0..<count).map { (start + step * $0, entry) }) { old, _ in old }
      default:
        let period = start..<start + .seconds(Int64(random.below(20)))
        history.change(from: start, before: period.upperBound) { $0.state == .done ? nil : entry }
        for (time, old) in model where period.contains(time) {
          model[time] = old.state == .done ? nil : entry
        }
      }
      for (range, isAdded) in history.edits { stored[range.times.first] = isAdded ? range : nil }
      history.edits = []
      #expect((0..<100).allSatisfy { history.entry(at: at($0)) == model[at($0)] })
      #expect(stored.values.sorted { $0.times.first < $1.times.first } == history.ranges)
      let owed = history.owed(at: at(100)).reduce(0) { $0 + $1.times.count }
      #expect(owed == model.values.count { $0.state == .missed })
    }
  }

  @Test func theLimitForgetsOnlyWhatIsNotOwed() {
    var history = TimeHistory()
    for second in UInt64(0)..<3_000 {
      history.set(at(second), to: Self.entries[Int(second % 3)])
      history.trim(at: at(second))
    }
    #expect(history.owed(at: at(3_000)).count == 1_000 && history.ranges.count == 2_000)
    #expect(
      (0..<3_000).allSatisfy { history.entry(at: at($0)) != nil || history.isUnknown(at($0)) })
    #expect(!history.isUnknown(at(2_000)))
  }
}
