import Definitions
package import Units

/// The amount of data that a live execution has stored so far.
package struct Footprint: Hashable, Sendable {
  /// The bytes that are counted for each execution in addition to its payload, result and logs.
  static let overhead: UInt64 = 300

  package var logBytes: UInt64 = 0
  package var payloadBytes: UInt32 = 0
  /// The number of log chunks, capped at 255.
  package var logChunks: UInt8 = 0

  mutating func addLogChunk(bytes: UInt64) {
    logBytes += bytes
    if logChunks < .max { logChunks += 1 }
  }

  func write(to record: inout RecordWriter) {
    record.number(UInt64(payloadBytes))
    record.byte(logChunks)
    if logChunks > 0 { record.number(logBytes) }
  }

  package init(logBytes: UInt64 = 0, payloadBytes: UInt32 = 0, logChunks: UInt8 = 0) {
    self.logBytes = logBytes
    self.payloadBytes = payloadBytes
    self.logChunks = logChunks
  }
}

extension Footprint {
  init(from record: inout RecordReader) {
    payloadBytes = UInt32(truncatingIfNeeded: record.number())
    logChunks = record.byte()
    if logChunks > 0 { logBytes = record.number() }
  }
}

/// The ledger's entry for an ended execution: its size, and enough information to delete its
/// records without reading them.
package struct LedgerEntry: Hashable, Sendable {
  /// The optional records that an execution has in addition to those that every execution has.
  package struct Parts: OptionSet, Hashable, Sendable {
    package let rawValue: UInt8

    /// The execution has keys in `ExecutionIndex`.
    static let index = Parts(rawValue: 1)
    static let payload = Parts(rawValue: 2)
    static let result = Parts(rawValue: 4)
    /// The whole log is one chunk of the first attempt.
    static let oneLogChunk = Parts(rawValue: 8)
    /// The keys of `logChunks` and `attempts` cannot be derived, so they have to be read from the
    /// store.
    package static let logChunks = Parts(rawValue: 16)
    package static let attempts = Parts(rawValue: 32)
    static let flow = Parts(rawValue: 64)

    package init(rawValue: UInt8) { self.rawValue = rawValue }
  }

  package var id: RecordID
  package var ended: Instant
  var state = ExecutionState.completed
  var root = RecordID.none
  var labelHashes: [UInt64] = []
  package var parts: Parts = []
  /// The execution's total size, including `logBytes`.
  var bytes: UInt64 = 0
  package var logBytes: UInt64 = 0

  package var volume: Volume { Volume(count: 1, bytes: bytes) }

  /// - Parameter parts: the parts that cannot be derived from `finished` and `footprint`.
  package init(
    _ id: RecordID, _ finished: borrowing FinishedExecution, _ footprint: Footprint, parts: Parts
  ) {
    self.id = id
    self.parts = parts
    ended = finished.ended
    state = finished.state
    root = finished.root
    labelHashes = finished.labelHashes
    logBytes = footprint.logBytes
    bytes = Footprint.overhead + UInt64(footprint.payloadBytes) + finished.resultSize + logBytes
    if let flow = finished.flow {
      self.parts.insert(.flow)
      bytes += UInt64(flow.value.bytes)
    }
    if finished.isIndexed { self.parts.insert(.index) }
    if footprint.payloadBytes > NewExecutionRecord.inlineLimit { self.parts.insert(.payload) }
    if finished.resultSize > 0, finished.result == nil { self.parts.insert(.result) }
  }

  // MARK: Storage

  private static let keyLength = 26

  package static func key(_ series: Ledger.SeriesID, ended: Instant, _ id: RecordID) -> Bytes {
    var key = RecordWriter(capacity: keyLength)
    writeKey(series, ended: ended, id, to: &key)
    return key.bytes
  }

  static func writeKey(
    _ series: Ledger.SeriesID, ended: Instant, _ id: RecordID, to key: inout RecordWriter
  ) {
    key.key(.ledgerEntry, series.job.rawValue)
    key.byte(series.group.rawValue)
    key.keyPart(UInt64(clamping: ended.microseconds))
    key.keyPart(id.rawValue)
  }

  package static func key(_ id: RecordID, _ finished: FinishedExecution) -> Bytes {
    key(Ledger.SeriesID(finished), ended: finished.ended, id)
  }

  static func isKey(_ key: Bytes) -> Bool {
    key.count == keyLength && key[0] == Keys.Kind.ledgerEntry.rawValue
  }

  package func key(job: RecordID) -> Bytes {
    LedgerEntry.key(Ledger.SeriesID(job: job, group: OutcomeGroup(state)), ended: ended, id)
  }

  /// Writes the entry's record, which omits the fields that are in its key.
  func writeRecord(to record: inout RecordWriter) {
    record.byte(1)
    writeValue(to: &record)
  }

  package init?(_ stored: StoreRecord) {
    guard LedgerEntry.isKey(stored.key) else { return nil }
    var key = ByteReader(stored.key[10...])
    ended = Instant(microseconds: Int64(clamping: key.bigEndian(UInt64.self) ?? 0))
    id = RecordID(key.bigEndian(UInt64.self) ?? 0)
    var record = RecordReader(stored.value)
    guard record.byte() == 1 else { return nil }
    readValue(from: &record)
    if record.isDamaged { return nil }
  }

  /// Writes the whole entry as part of a command.
  func write(to record: inout RecordWriter) {
    record.id(id)
    record.time(ended)
    writeValue(to: &record)
  }

  init(from record: inout RecordReader) {
    id = record.id()
    ended = record.time()
    readValue(from: &record)
  }

  private func writeValue(to record: inout RecordWriter) {
    record.byte(state.rawValue)
    record.byte(parts.rawValue)
    record.number(bytes)
    record.number(logBytes)
    record.id(root)
    record.numbers(labelHashes)
  }

  private mutating func readValue(from record: inout RecordReader) {
    state = record.value()
    parts = Parts(rawValue: record.byte())
    bytes = record.number()
    logBytes = record.number()
    root = record.id()
    labelHashes = record.numbers()
  }
}

/// A pending change to the ledger that apply cannot make, because it requires reading the store.
/// The leader processes the notes in order.
package enum LedgerNote: Hashable, Sendable {
  /// The execution must be added to the ledger, but its size is unknown.
  case unmeasured(RecordID)
  /// A client deleted an execution. Its ledger entry, if there is one, is under this key.
  case deleted(key: Bytes)
  /// A run was removed, so its parts must be removed too.
  case runRemoved(RecordID, job: RecordID)

  func encoded() -> Bytes {
    var record = RecordWriter(capacity: 32)
    switch self {
    case .unmeasured(let id):
      record.byte(1)
      record.id(id)
    case .deleted(let key):
      record.byte(2)
      record.blob(key)
    case .runRemoved(let id, let job):
      record.byte(3)
      record.id(id)
      record.id(job)
    }
    return record.bytes
  }

  package init?(_ bytes: Bytes) {
    var record = RecordReader(bytes)
    switch record.byte() {
    case 1: self = .unmeasured(record.id())
    case 2: self = .deleted(key: record.blob())
    case 3: self = .runRemoved(record.id(), job: record.id())
    default: return nil
    }
    if record.isDamaged { return nil }
  }
}
