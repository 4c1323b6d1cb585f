import Definitions
package import Units

/// One step of retention. `RetentionPlanner` computes it outside of apply.
package struct CleanCommand: Hashable, Sendable {
  /// The oldest executions of one series, which the step removes.
  package struct Removal: Hashable, Sendable {
    package var series: Ledger.SeriesID
    /// The version of the job definition whose retention rule was used; 0 for a deleted job.
    package var jobVersion: UInt64
    package var entries: [LedgerEntry] = []
    /// The keys of attempts and log chunks to delete. If an execution has too many for one step,
    /// they are deleted over several steps before the execution itself.
    package var keys: [Bytes] = []
    /// The end time of the oldest execution that is kept.
    package var oldest: Instant
    /// If set, the entries are parts of this removed run, and `series` only names their job.
    package var run = RecordID.none

    /// Encoded in place of the outcome group when a run follows.
    fileprivate static let runMark: UInt8 = 0xFF

    package init(
      series: Ledger.SeriesID, jobVersion: UInt64, entries: [LedgerEntry] = [], keys: [Bytes] = [],
      oldest: Instant, run: RecordID = RecordID.none
    ) {
      self.series = series
      self.jobVersion = jobVersion
      self.entries = entries
      self.keys = keys
      self.oldest = oldest
      self.run = run
    }
  }

  package struct Item: Hashable, Sendable {
    package var job: RecordID
    package var entry: LedgerEntry

    package init(job: RecordID, entry: LedgerEntry) {
      self.job = job
      self.entry = entry
    }
  }

  /// The revisions of the ledger and of the settings that the leader saw. The command has no effect
  /// if either has changed.
  var revision: UInt64
  var settings: UInt64

  // The next properties list the records that the step removes.
  package var removals: [Removal] = []
  /// The audit events and per-minute outcome counts to delete. Commands in older logs may also list
  /// events here.
  package var history = RetainCommand()
  /// The total size of the events in `history` that the ledger has counted.
  var trimmedEventBytes: UInt64 = 0
  package var events: EventCleaning?
  /// The job versions that no execution uses.
  package var versions: [ExpiredVersion] = []

  // The remaining properties update the ledger's counts.
  /// Whether to open the ledger, and to start counting event bytes if a size limit requires it.
  package var opens = false
  package var entered: [Item] = []
  /// The ledger entries of executions that clients have deleted.
  package var withdrawn: [Item] = []
  /// How far the step has processed `Ledger.notes` and `Ledger.uncounted`; 0 means no progress.
  package var notesEnd: UInt64 = 0
  package var countedEnd: UInt64 = 0
  /// The lowest offset of the events that the step has counted (0 if it counted none), and the
  /// total size of those events.
  package var firstCountedEvent: UInt64 = 0
  package var countedEventBytes: UInt64 = 0

  package init(revision: UInt64, settings: UInt64) {
    self.revision = revision
    self.settings = settings
  }

  package var isEmpty: Bool { self == CleanCommand(revision: revision, settings: settings) }

  package func encoded() -> Bytes {
    var record = RecordWriter(capacity: 1_024)
    // The events are optional and come last, so a second format has the versions first.
    record.byte(versions.isEmpty ? 1 : 2)
    if !versions.isEmpty { record.number(versions.count) }
    for version in versions {
      record.id(version.job)
      record.number(version.number)
    }
    record.number(revision)
    record.number(settings)
    record.number(removals.count)
    for removal in removals {
      record.id(removal.series.job)
      record.byte(removal.run == .none ? removal.series.group.rawValue : Removal.runMark)
      if removal.run != .none { record.id(removal.run) }
      record.number(removal.jobVersion)
      record.time(removal.oldest)
      record.number(removal.entries.count)
      for entry in removal.entries { entry.write(to: &record) }
      record.number(removal.keys.count)
      for key in removal.keys { record.blob(key) }
    }
    record.blob(history.encoded())
    record.number(trimmedEventBytes)
    record.flag(opens)
    for items in [entered, withdrawn] {
      record.number(items.count)
      for item in items {
        record.id(item.job)
        item.entry.write(to: &record)
      }
    }
    record.number(notesEnd)
    record.number(countedEnd)
    record.number(firstCountedEvent)
    record.number(countedEventBytes)
    events?.write(to: &record)
    return record.bytes
  }

  /// Returns nil if the bytes are not a valid command.
  init?(_ bytes: ArraySlice<UInt8>) {
    var record = RecordReader(bytes)
    let format = record.byte()
    guard format == 1 || format == 2 else { return nil }
    let unused = (0..<(format == 1 ? 0 : record.items())).map { _ in
      ExpiredVersion(job: record.id(), number: record.number())
    }
    self.init(revision: record.number(), settings: record.number())
    versions = unused
    for _ in 0..<record.items() {
      let (job, mark) = (record.id(), record.byte())
      let run = mark == Removal.runMark ? record.id() : RecordID.none
      guard let group = run == .none ? OutcomeGroup(rawValue: mark) : .completed else { return nil }
      var removal = Removal(
        series: Ledger.SeriesID(job: job, group: group), jobVersion: record.number(),
        oldest: record.time(), run: run)
      removal.entries = (0..<record.items()).map { _ in LedgerEntry(from: &record) }
      removal.keys = (0..<record.items()).map { _ in record.blob() }
      removals.append(removal)
    }
    guard let history = RetainCommand(record.slice(record.count())) else { return nil }
    self.history = history
    trimmedEventBytes = record.number()
    opens = record.flag()
    func items() -> [Item] {
      (0..<record.items()).map { _ in Item(job: record.id(), entry: LedgerEntry(from: &record)) }
    }
    entered = items()
    withdrawn = items()
    notesEnd = record.number()
    countedEnd = record.number()
    firstCountedEvent = record.number()
    countedEventBytes = record.number()
    if !record.isAtEnd { events = EventCleaning(from: &record) }
    if record.isDamaged || !record.isAtEnd { return nil }
  }
}
