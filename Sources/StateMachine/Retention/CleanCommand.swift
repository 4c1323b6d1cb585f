import Units

/// One step of retention from machine version 9 on, as `RetentionPlanner` found it outside apply.
struct CleanCommand: Hashable, Sendable {
  /// The oldest executions of a series.
  struct Removal: Hashable, Sendable {
    var series: Ledger.SeriesID
    /// Of the definition whose rule was followed; 0 for a deleted job.
    var jobVersion: UInt64
    var entries: [LedgerEntry] = []
    /// Keys of attempts and log chunks. An execution with too many for one step loses them first.
    var keys: [Bytes] = []
    /// When the oldest execution that stays ended.
    var oldest: Instant
  }

  struct Item: Hashable, Sendable {
    var job: RecordID
    var entry: LedgerEntry
  }

  /// Of the ledger and of the settings that the leader saw. Under others the command is void.
  var revision: UInt64
  var settings: UInt64

  // What it removes.
  var removals: [Removal] = []
  /// Audit events and minutes with outcomes. Stored logs may also have events here.
  var history = RetainCommand()
  /// The size of those of its events that the ledger has counted.
  var trimmedEventBytes: UInt64 = 0
  var events: EventCleaning?

  // What it counts.
  /// Opens the ledger, and its count of events if a bound needs that.
  var opens = false
  var entered: [Item] = []
  /// Entries of executions that clients deleted.
  var withdrawn: [Item] = []
  /// How far it has worked off `Ledger.notes` and `Ledger.uncounted`; 0 if it did not.
  var notesEnd: UInt64 = 0
  var countedEnd: UInt64 = 0
  /// The offset back to which it has counted events, or 0, and their size.
  var firstCountedEvent: UInt64 = 0
  var countedEventBytes: UInt64 = 0

  init(revision: UInt64, settings: UInt64) {
    self.revision = revision
    self.settings = settings
  }

  var isEmpty: Bool { self == CleanCommand(revision: revision, settings: settings) }

  func encoded() -> Bytes {
    var record = RecordWriter(capacity: 1_024)
    record.byte(1)
    record.number(revision)
    record.number(settings)
    record.number(removals.count)
    for removal in removals {
      record.id(removal.series.job)
      record.byte(removal.series.group.rawValue)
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

  /// Nil if the bytes are not such a command.
  init?(_ bytes: ArraySlice<UInt8>) {
    var record = RecordReader(bytes)
    guard record.byte() == 1 else { return nil }
    self.init(revision: record.number(), settings: record.number())
    for _ in 0..<record.items() {
      var removal = Removal(
        series: Ledger.SeriesID(job: record.id(), group: record.value()),
        jobVersion: record.number(), oldest: record.time())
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
