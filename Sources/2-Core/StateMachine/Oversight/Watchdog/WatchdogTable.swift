import Definitions
package import Units

/// An operator's request to skip runs. The schedule's own copy shrinks as the scheduler consumes it.
package struct SkipRequest: Hashable, Sendable {
  package var schedule: RecordID
  /// `count` refers to the runs after this time.
  package var since: Instant
  package var count: Int
  package var times: [Instant]
}

/// The watchdog's replicated state. Most jobs have no record.
package struct WatchdogTable: Sendable {
  package struct Record: Hashable, Sendable {
    package var verdict = WatchdogVerdict()
    package var skips: [SkipRequest] = []
    /// When a schedule that owed a run was last triggered manually.
    var triggered = Instant.epoch
  }

  private var records: [RecordID: Record] = [:]
  /// The number of verdicts that blame the scheduler.
  private(set) var blameCount = 0
  /// The last upgrade, rewind or change of zone data. Earlier scheduled times cannot be judged.
  private(set) var since = Instant.epoch

  package subscript(job: RecordID) -> Record { records[job] ?? Record() }

  mutating func set(_ record: Record, of job: RecordID, _ output: inout ApplyOutput) {
    guard record != self[job] else { return }
    store(record, of: job)
    guard record != Record() else { return output.delete(Keys.key(.watchdog, job)) }
    var writer = RecordWriter()
    writer.byte(1)
    record.verdict.write(to: &writer)
    writer.time(record.triggered)
    writer.number(record.skips.count)
    for skip in record.skips {
      writer.id(skip.schedule)
      writer.time(skip.since)
      writer.number(skip.count)
      writer.number(skip.times.count)
      for time in skip.times { writer.time(time) }
    }
    output.put(Keys.key(.watchdog, job), writer.bytes)
  }

  private mutating func store(_ record: Record, of job: RecordID) {
    if self[job].verdict.blamesScheduler { blameCount -= 1 }
    if record.verdict.blamesScheduler { blameCount += 1 }
    records[job] = record == Record() ? nil : record
  }

  mutating func restart(at time: Instant, _ output: inout ApplyOutput) {
    since = time
    var writer = RecordWriter()
    writer.byte(1)
    writer.time(time)
    output.put(Keys.key(.watchdog, RecordID.none), writer.bytes)
  }

  mutating func load(_ key: RecordReader.KeyReader, _ value: Bytes) -> Bool {
    var reader = RecordReader(value)
    guard let job = key.number(), reader.byte() == 1 else { return false }
    if job == 0 {
      since = reader.time()
    } else {
      var record = Record(verdict: WatchdogVerdict(from: &reader))
      record.triggered = reader.time()
      record.skips = (0..<reader.items()).map { _ in
        SkipRequest(
          schedule: reader.id(), since: reader.time(), count: reader.count(),
          times: (0..<reader.items()).map { _ in reader.time() })
      }
      store(record, of: RecordID(job))
    }
    return !reader.isDamaged
  }

  var memoryLines: [String] {
    records.sorted { $0.key < $1.key }.map { "watchdog \($0.key) \($0.value)" }
      + ["watchdog \(since) \(blameCount)"]
  }

  /// The leader's next pass withdraws the verdicts that no longer hold.
  mutating func correct(_ rewind: Rewind, _ output: inout ApplyOutput) {
    for (job, var record) in records.sorted(by: { $0.key < $1.key }) {
      if let stop = record.verdict.stop { record.verdict.stop?.since = min(stop.since, rewind.to) }
      rewind.clamp(&record.triggered)
      set(record, of: job, &output)
    }
    if since > rewind.to { restart(at: rewind.to, &output) }
  }
}
