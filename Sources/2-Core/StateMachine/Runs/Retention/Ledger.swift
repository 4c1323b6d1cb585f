package import Definitions
package import Units

/// Retention's summary of the execution history, which lets it find what to remove without
/// scanning.
///
/// The ended executions of one job and one outcome group form a series. The store has a
/// `LedgerEntry` for each execution, ordered by end time, and the totals are in memory. A dead
/// letter joins its series when it is requeued or discarded.
package struct Ledger: Sendable {
  package struct SeriesID: Hashable, Sendable {
    package var job: RecordID
    package var group: OutcomeGroup

    var key: Bytes { Keys.key(.series, job.rawValue, UInt64(group.rawValue)) }

    package init(job: RecordID, group: OutcomeGroup) {
      self.job = job
      self.group = group
    }
  }

  package struct Series: Hashable, Sendable {
    package var id: SeriesID
    package var volume = Volume()
    /// No entry has an earlier end time. Scans start here, so they do not have to step over deleted
    /// keys.
    package var oldest: Instant
    fileprivate var isTouched = false
  }

  /// Whether executions are being measured and added to the ledger. The leader opens the ledger
  /// once.
  package private(set) var isOpen = false
  /// The number of `CleanCommand`s that have been applied.
  package private(set) var revision: UInt64 = 0
  /// The range of ids in which executions that ended before the ledger was opened may still lack an
  /// entry.
  package private(set) var uncounted: Range<UInt64> = 0..<0
  /// The sequence numbers of the stored `LedgerNote`s.
  package private(set) var notes: Range<UInt64> = 0..<0
  /// The total size of the events from offset `firstCountedEvent` on. That offset is 0 until a size
  /// limit requires events to be measured.
  package private(set) var eventBytes: UInt64 = 0
  package private(set) var firstCountedEvent: UInt64 = 0

  /// All series, in no particular order.
  package private(set) var series: [Series] = []
  /// The totals across all jobs, indexed by `OutcomeGroup.index`.
  package private(set) var totals = [Volume](
    repeating: Volume(), count: OutcomeGroup.allCases.count)
  /// A running total of the work that retention will have to do. It is not stored, because it only
  /// determines the size of the steps that a leader proposes.
  package private(set) var traffic = RetentionWork()

  private var seriesIndexes: [SeriesID: Int] = [:]
  /// The series that the current log entry has changed.
  private var touched: [SeriesID] = []
  private var isTouched = false

  init() {}

  func contains(_ id: SeriesID) -> Bool { seriesIndexes[id] != nil }

  // MARK: Executions

  mutating func open(uncounted: Range<UInt64>) {
    isOpen = true
    self.uncounted = uncounted
    isTouched = true
  }

  mutating func advanceRevision() {
    revision += 1
    isTouched = true
  }

  mutating func add(_ entry: LedgerEntry, job: RecordID, _ output: inout ApplyOutput) {
    let id = SeriesID(job: job, group: OutcomeGroup(entry.state))
    let index = seriesIndexes[id] ?? append(Series(id: id, oldest: entry.ended))
    series[index].volume.add(entry.volume)
    series[index].oldest = min(series[index].oldest, entry.ended)
    totals[id.group.index].add(entry.volume)
    touch(index)
    traffic.add(RetentionWork(executions: 1, bytes: entry.logBytes))
    output.write(
      .put, key: { LedgerEntry.writeKey(id, ended: entry.ended, entry.id, to: &$0) },
      value: { entry.writeRecord(to: &$0) })
  }

  /// Stores the entry of a run's part outside all series. See `PartSweep`.
  mutating func add(part entry: LedgerEntry, of run: RecordID, _ output: inout ApplyOutput) {
    traffic.add(RetentionWork(executions: 1, bytes: entry.logBytes))
    output.write(
      .put, key: { $0.append(entry.key(job: run)) }, value: { entry.writeRecord(to: &$0) })
  }

  mutating func remove(_ entry: LedgerEntry, job: RecordID, _ output: inout ApplyOutput) {
    let id = SeriesID(job: job, group: OutcomeGroup(entry.state))
    guard let index = seriesIndexes[id] else { return }
    series[index].volume.subtract(entry.volume)
    totals[series[index].id.group.index].subtract(entry.volume)
    touch(index)
    output.write(.delete, key: { LedgerEntry.writeKey(id, ended: entry.ended, entry.id, to: &$0) })
  }

  mutating func setOldest(of id: SeriesID, to time: Instant) {
    guard let index = seriesIndexes[id] else { return }
    series[index].oldest = time
    touch(index)
  }

  mutating func note(_ note: LedgerNote, _ output: inout ApplyOutput) {
    guard isOpen else { return }
    output.insert(Keys.key(.ledgerNote, notes.upperBound), note.encoded())
    notes = notes.lowerBound..<notes.upperBound + 1
    traffic.add(RetentionWork(executions: 1))
    isTouched = true
  }

  mutating func removeNotes(below end: UInt64, _ output: inout ApplyOutput) {
    let done = notes.clamped(to: 0..<max(end, notes.lowerBound))
    for number in done { output.delete(Keys.key(.ledgerNote, number)) }
    notes = notes.dropFirst(done.count)
  }

  mutating func markCounted(below id: UInt64) {
    uncounted = min(max(id, uncounted.lowerBound), uncounted.upperBound)..<uncounted.upperBound
  }

  private mutating func append(_ new: Series) -> Int {
    seriesIndexes[new.id] = series.count
    series.append(new)
    return series.count - 1
  }

  private mutating func touch(_ index: Int) {
    guard !series[index].isTouched else { return }
    series[index].isTouched = true
    touched.append(series[index].id)
  }

  // MARK: Events

  mutating func addEvent(bytes: Int) {
    traffic.add(RetentionWork(events: 1, bytes: UInt64(bytes)))
    guard firstCountedEvent > 0 else { return }
    eventBytes += UInt64(bytes)
    isTouched = true
  }

  /// Extends the counted range of events back to `offset`, and adds the size of the newly counted
  /// events.
  mutating func countEvents(from offset: UInt64, bytes: UInt64) {
    firstCountedEvent = offset
    eventBytes &+= bytes
  }

  mutating func removeEvents(bytes: UInt64) { eventBytes -= min(eventBytes, bytes) }

  // MARK: Storage

  /// Writes the changes of the current log entry, and drops the series that have become empty.
  mutating func writeChanges(_ output: inout ApplyOutput) {
    if isTouched { output.put(Keys.key(.ledger), encoded()) }
    isTouched = false
    guard !touched.isEmpty else { return }
    for id in touched {
      guard let index = seriesIndexes[id] else { continue }
      series[index].isTouched = false
      if series[index].volume.count > 0 {
        output.put(id.key, series[index].encoded())
        continue
      }
      output.delete(id.key)
      series.swapAt(index, series.count - 1)
      seriesIndexes[series[index].id] = index
      seriesIndexes[series.removeLast().id] = nil
    }
    touched.removeAll(keepingCapacity: true)
  }

  private func encoded() -> Bytes {
    var record = RecordWriter(capacity: 48)
    record.byte(1)
    record.number(revision)
    for range in [uncounted, notes] {
      record.number(range.lowerBound)
      record.number(range.upperBound)
    }
    record.number(eventBytes)
    record.number(firstCountedEvent)
    return record.bytes
  }

  mutating func load(_ bytes: Bytes) -> Bool {
    var record = RecordReader(bytes)
    guard record.byte() == 1 else { return false }
    func range() -> Range<UInt64> {
      let (lower, upper) = (record.number(), record.number())
      if lower > upper { record.fail() }
      return min(lower, upper)..<upper
    }
    isOpen = true
    revision = record.number()
    uncounted = range()
    notes = range()
    eventBytes = record.number()
    firstCountedEvent = record.number()
    return !record.isDamaged
  }

  mutating func load(series key: RecordReader.KeyReader, _ bytes: Bytes) -> Bool {
    var record = RecordReader(bytes)
    guard record.byte() == 1, let (job, number) = key.numbers(),
      let group = UInt8(exactly: number).flatMap(OutcomeGroup.init(rawValue:))
    else { return false }
    let volume = Volume(count: record.number(), bytes: record.number())
    let id = SeriesID(job: RecordID(job), group: group)
    _ = append(Series(id: id, volume: volume, oldest: record.time()))
    totals[group.index].add(volume)
    return !record.isDamaged
  }

  var memoryLines: [String] {
    guard isOpen else { return [] }
    return ["ledger \(encoded()) \(totals)"] + series.map { "series \($0)" }.sorted()
  }
}

extension Ledger.SeriesID {
  init(_ finished: FinishedExecution) {
    self.init(job: finished.job, group: OutcomeGroup(finished.state))
  }
}

extension Ledger.Series {
  fileprivate func encoded() -> Bytes {
    var record = RecordWriter(capacity: 32)
    record.byte(1)
    record.number(volume.count)
    record.number(volume.bytes)
    record.time(oldest)
    return record.bytes
  }
}
