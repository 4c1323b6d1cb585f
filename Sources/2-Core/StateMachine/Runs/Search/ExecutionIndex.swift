package import Definitions
package import Units

/// The indexes of ended executions: the format of their keys, and the id from which each index is
/// complete. Below that id, a search has to read the executions themselves.
///
/// An execution gets its index keys once, when it ends: one for its state, one for its host, and
/// one for each indexed label. The keys of `NewExecutionRecord` serve as the index by job.
package struct ExecutionIndex: Sendable {
  /// The id at which indexing took effect.
  package var since = RecordID.none
  /// The newest execution that was created with a label whose key was not indexed.
  private(set) var newestUnindexed = RecordID.none
  /// Maps the hash of a label key to the first execution for which the key is indexed. A key that
  /// one job declares is indexed for all jobs, because a search through the index would otherwise
  /// miss executions.
  package private(set) var labelKeys: [UInt64: RecordID] = [:]

  static let maxLabelKeys = 1_024

  // MARK: Labels

  package static func hash(key: ArraySlice<UInt8>) -> UInt64 { Hash128(of: key).low }

  package static func hash(value: ArraySlice<UInt8>, ofKey key: UInt64) -> UInt64 {
    Hash128(of: value, seed: key).low
  }

  /// Starts to index a label key. If the table is full, this evicts the oldest key, which is added
  /// again the next time it is used.
  mutating func declare(_ key: UInt64, _ output: inout ApplyOutput) {
    guard labelKeys[key] == nil else { return }
    declare(key, from: max(since, RecordID(newestUnindexed.rawValue + 1)), &output)
  }

  private mutating func declare(_ key: UInt64, from first: RecordID, _ output: inout ApplyOutput) {
    if labelKeys.count >= ExecutionIndex.maxLabelKeys,
      let oldest = labelKeys.min(by: { ($0.value, $0.key) < ($1.value, $1.key) })
    {
      labelKeys[oldest.key] = nil
      output.delete(Keys.key(.indexedLabel, oldest.key))
    }
    labelKeys[key] = first
    var record = RecordWriter(capacity: 12)
    record.id(first)
    output.put(Keys.key(.indexedLabel, key), record.bytes)
  }

  /// Adds the hash of a new execution's label to `hashes`, if its key is indexed.
  mutating func note(
    key: ArraySlice<UInt8>, value: ArraySlice<UInt8>, of id: RecordID, into hashes: inout [UInt64]
  ) {
    let key = ExecutionIndex.hash(key: key)
    guard labelKeys[key] != nil else { return noteUnindexed(id) }
    hashes.append(ExecutionIndex.hash(value: value, ofKey: key))
  }

  mutating func noteUnindexed(_ id: RecordID) { newestUnindexed = max(newestUnindexed, id) }

  // MARK: Hosts

  /// The pseudo label key under which the host of the last attempt is indexed. No real label has
  /// this key, because it is not valid UTF-8.
  package static let hostKey = hash(key: [0xFF])

  package static func hash(host: String) -> UInt64 {
    hash(value: Bytes(host.utf8)[...], ofKey: hostKey)
  }

  /// Returns the hash under which to index the host of an execution that ends in `entry`.
  mutating func note(host: String, in entry: LogIndex, _ output: inout ApplyOutput) -> UInt64 {
    if labelKeys[ExecutionIndex.hostKey] == nil {
      declare(ExecutionIndex.hostKey, from: RecordID(index: entry.next(), position: 0), &output)
    }
    return ExecutionIndex.hash(host: host)
  }

  /// The pseudo label under which the flows that completed with failed parts are indexed.
  package static let ignoredFailures = hash(key: [0xFE])

  // MARK: Keys

  package static func key(_ state: ExecutionState, _ id: RecordID) -> Bytes {
    Keys.key(.byState, UInt64(state.rawValue), id.rawValue)
  }

  package static func key(label: UInt64, _ id: RecordID) -> Bytes {
    Keys.key(.byLabel, label, id.rawValue)
  }

  package static func keys(of id: RecordID, _ ended: FinishedExecution) -> [Bytes] {
    ended.isIndexed ? [key(ended.state, id)] + ended.labelHashes.map { key(label: $0, id) } : []
  }

  /// Returns the key of the marker which records that executions with this job name may belong to a
  /// deleted job.
  package static func key(removedJob name: String) -> Bytes {
    Keys.key(.removedJob, Hash128(of: Bytes(name.utf8)).low)
  }

  /// Writes the index entries of an ended execution. Each entry contains the job and the state, so
  /// that a search can check both without another read.
  func insert(
    _ id: RecordID, _ ended: borrowing FinishedExecution, _ output: inout ApplyOutput
  ) {
    let (job, state) = (ended.job, ended.state.rawValue)
    func writeEntry(to record: inout RecordWriter) {
      record.id(job)
      record.byte(state)
    }
    output.insert(.byState, UInt64(state), id, writeEntry)
    for label in ended.labelHashes {
      output.write(.put, key: { $0.key(.byLabel, label, id) }, value: writeEntry)
    }
  }

  package static func entry(_ value: Bytes) -> (job: RecordID, state: ExecutionState)? {
    var record = RecordReader(value)
    let job = record.id()
    return ExecutionState(rawValue: record.byte()).map { (job, $0) }
  }

  // MARK: Storage

  func write(to record: inout RecordWriter) {
    record.id(since)
    record.id(newestUnindexed)
  }

  mutating func read(from record: inout RecordReader) {
    since = record.id()
    newestUnindexed = record.id()
  }

  mutating func load(labelKey key: UInt64, _ value: Bytes) -> Bool {
    var record = RecordReader(value)
    labelKeys[key] = record.id()
    return !record.isDamaged
  }
}
