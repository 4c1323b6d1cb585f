import Definitions
import Messages
import StateMachine
import Units

/// Decides whether a job has become much slower. Only queries use it, so the rule may change.
enum Slowdown {
  static let minIncrease = TimeSpan.seconds(10)

  /// Returns what the job used to take, or nil unless it now takes at least twice as long.
  ///
  /// - Parameter days: the job's daily records, which reach further back than its runs.
  static func formerDuration(of statistics: JobStatistics, days: [StoreRecord]) -> TimeSpan? {
    let runs = statistics.history.runs.map { JobDay($0) }
    guard let usual = statistics.usualDuration, let first = runs.first else { return nil }
    let stored = days.map { day -> JobDay in
      var record = RecordReader(day.value)
      return JobDay(from: &record)
    }
    let newest = statistics.history.lastDay.number
    let older = stored.filter { $0.number < first.number && $0.number + 30 >= newest }
      .sorted { $0.number < $1.number }
    let samples = (older + runs).map(\.message).filter { $0.completed > 0 }
    let earliest = samples.dropLast(3).prefix(5)
    guard earliest.count >= 3 else { return nil }
    let former = earliest.compactMap(\.meanDuration).sorted()[earliest.count / 2]
    let peak = earliest.compactMap(\.maxDuration).sorted()[earliest.count / 2]
    // One fast run ends the report. A job that has always had slow hours needs a whole slow day.
    let fastest = samples.suffix(3).compactMap(\.meanDuration).min() ?? .zero
    let lastDay = older.last?.message.meanDuration ?? .zero
    guard usual >= max(former * 2, former + minIncrease), fastest * 2 > former * 3 else {
      return nil
    }
    return usual > peak || lastDay >= former * 2 ? former : nil
  }
}
