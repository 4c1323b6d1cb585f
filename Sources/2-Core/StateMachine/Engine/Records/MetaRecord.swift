import Definitions
public import Units

extension StateMachine {
  /// Encodes the record under `Keys.meta`: the state's log index, time and digest, and the totals
  /// that no other record contains. Every batch that is written to the store must include this
  /// record.
  public func metaRecord() -> Bytes {
    var record = RecordWriter(capacity: 128)
    record.byte(1)
    record.number(index.rawValue)
    record.number(term.rawValue)
    record.time(time)
    record.hash(digest)
    record.number(counts.created)
    record.number(counts.ended.count)
    for count in counts.ended { record.number(count) }
    record.number(events.next)
    record.number(events.first)
    events.write(to: &record)
    record.time(heldSince ?? .epoch)
    guard version > StateMachine.firstVersion else { return record.bytes }
    record.number(UInt64(version))
    record.text(versionSource)
    searchIndex.write(to: &record)
    outcomes.write(to: &record)
    if let lastBackup { record.time(lastBackup) }
    return record.bytes
  }

  mutating func loadMeta(_ bytes: Bytes) -> Bool {
    var record = RecordReader(bytes)
    guard record.byte() == 1 else { return false }
    index = LogIndex(record.number())
    term = Term(record.number())
    time = record.time()
    digest = record.hash()
    counts.created = record.number()
    guard record.items() == counts.ended.count else { return false }
    for state in counts.ended.indices { counts.ended[state] = record.number() }
    events.next = record.number()
    events.first = record.number()
    // The record has grown with the releases, so it may end after each of these parts.
    if !record.isAtEnd {
      guard events.read(from: &record) else { return false }
      let held = record.time()
      heldSince = held == .epoch ? nil : held
    }
    if !record.isAtEnd {
      guard let version = UInt32(exactly: record.number()) else { return false }
      self.version = version
    }
    if !record.isAtEnd { versionSource = record.text() }
    if !record.isAtEnd {
      searchIndex.read(from: &record)
      outcomes = OutcomeMinute(from: &record)
    }
    if !record.isAtEnd { lastBackup = record.time() }
    return !record.isDamaged
  }
}
