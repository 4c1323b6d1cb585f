import Definitions
package import Units

/// The scheduled times that ran while the cluster's time was ahead, and must not run again.
package struct EarlyRuns: Hashable, Sendable {
  /// Beyond this limit, a schedule's two closest ranges are merged. The long gaps that the jumps of the
  /// clock have left therefore stay open.
  private static let maxRanges = 8

  private var bySchedule: [RecordID: [ClosedRange<Instant>]] = [:]

  var isEmpty: Bool { bySchedule.isEmpty }

  package subscript(schedule: RecordID) -> [ClosedRange<Instant>] { bySchedule[schedule] ?? [] }

  package mutating func add(_ range: ClosedRange<Instant>, of schedule: RecordID) {
    var ranges = self[schedule]
    ranges.insert(range, at: ranges.lowerBound(where: { $0.lowerBound < range.lowerBound }))
    func gap(_ index: Int) -> TimeSpan { ranges[index].lowerBound - ranges[index - 1].upperBound }
    if ranges.count > EarlyRuns.maxRanges,
      let index = ranges.indices.dropFirst().min(by: { gap($0) < gap($1) })
    {
      let (first, second) = (ranges[index - 1], ranges.remove(at: index))
      ranges[index - 1] = first.lowerBound...max(first.upperBound, second.upperBound)
    }
    bySchedule[schedule] = ranges
  }

  func write(to record: inout RecordWriter) {
    record.number(bySchedule.count)
    for schedule in bySchedule.keys.sorted() {
      record.id(schedule)
      record.number(self[schedule].count)
      for range in self[schedule] {
        record.time(range.lowerBound)
        record.duration(range.upperBound - range.lowerBound)
      }
    }
  }

  mutating func read(from record: inout RecordReader) {
    for _ in 0..<record.items() {
      let schedule = record.id()
      bySchedule[schedule] = (0..<record.items()).map { _ in
        let first = record.time()
        return first...max(first, first + record.duration())
      }
    }
  }
}
