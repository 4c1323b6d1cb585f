import Definitions
package import Units

/// What each job remembers of the reports about its runs.
package struct ReportTable: Sendable {
  package struct Record: Hashable, Sendable {
    /// The hashes of the latest runs whose end was reported, to recognize a repeated report.
    var ended: [UInt64] = []
    /// The latest start by a host's clock. The scheduled times up to this one need no further report.
    var lastStart = Instant.epoch
    /// When a scheduled time last turned out to need no further report.
    var settled = Instant.epoch
    /// When the job stopped being watched.
    var handedOver = Instant.epoch
    /// The start and the host of the latest run that was reported although the job is not watched.
    package var duplicate = Instant.epoch
    package var duplicateHost = ""
  }

  /// This exceeds the number of reports that `clusterctl watch` keeps, and so could repeat.
  static let maxEnded = 128

  private var records: [RecordID: Record] = [:]

  package subscript(job: RecordID) -> Record { records[job] ?? Record() }

  mutating func update(
    _ job: RecordID, _ output: inout ApplyOutput, _ change: (inout Record) -> Void
  ) {
    var new = self[job]
    change(&new)
    guard new != self[job] else { return }
    records[job] = new == Record() ? nil : new
    guard new != Record() else { return output.delete(Keys.key(.reports, job)) }
    var record = RecordWriter()
    record.byte(1)
    record.numbers(new.ended)
    for time in [new.lastStart, new.settled, new.handedOver, new.duplicate] { record.time(time) }
    record.text(new.duplicateHost)
    output.put(Keys.key(.reports, job), record.bytes)
  }

  mutating func load(_ key: RecordReader.KeyReader, _ value: Bytes) -> Bool {
    var record = RecordReader(value)
    guard let job = key.number(), record.byte() == 1 else { return false }
    records[RecordID(job)] = Record(
      ended: record.numbers(), lastStart: record.time(), settled: record.time(),
      handedOver: record.time(), duplicate: record.time(), duplicateHost: record.text())
    return !record.isDamaged
  }

  var memoryLines: [String] { records.map { "reports \($0) \($1)" }.sorted() }

  mutating func correct(_ rewind: Rewind, _ output: inout ApplyOutput) {
    for job in records.keys.sorted() {
      update(job, &output) {
        for time in [\Record.lastStart, \.settled, \.handedOver, \.duplicate] {
          rewind.clamp(&$0[keyPath: time])
        }
      }
    }
  }
}
