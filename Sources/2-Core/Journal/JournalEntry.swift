public import Units

/// A stored log entry without its payload. Unlike `Raft.EntryHeader`, it keeps `kind` as a raw
/// number, because a log may contain kinds from a newer build. This build then refuses to start.
public struct JournalEntryHeader: Hashable, Sendable, CustomStringConvertible {
  public var term: Term
  public var index: LogIndex
  /// The raw value of a `Raft.EntryKind`.
  public var kind: UInt8
  /// The size of the payload in bytes.
  public var size: UInt32

  public init(term: Term, index: LogIndex, kind: UInt8, size: UInt32) {
    self.term = term
    self.index = index
    self.kind = kind
    self.size = size
  }

  public var position: LogPosition { LogPosition(term: term, index: index) }

  public var description: String { "\(index)/\(term) (kind \(kind), \(size) bytes)" }
}

/// An entry with its payload.
public struct JournalEntry: Hashable, Sendable {
  public var term: Term
  public var index: LogIndex
  public var kind: UInt8
  public var payload: Bytes

  public init(term: Term, index: LogIndex, kind: UInt8, payload: Bytes) {
    self.term = term
    self.index = index
    self.kind = kind
    self.payload = payload
  }

  public var header: JournalEntryHeader {
    JournalEntryHeader(term: term, index: index, kind: kind, size: UInt32(payload.count))
  }
}

/// Changes to the log that become durable together. They come from one `Raft.Persist`, or from the
/// node itself.
///
/// The parts take effect in the order of the fields. After a crash, the log contains either all of
/// a batch or none of it.
public struct LogBatch: Hashable, Sendable {
  /// Removes every entry because a snapshot has replaced them. The log continues after this
  /// position, and the hard state is kept.
  public var reset: LogPosition?
  /// The new term and vote.
  public var hardState: HardState?
  /// Removes every entry from this index on.
  public var truncateFrom: LogIndex?
  /// Consecutive entries to append. The first must directly follow the last entry in the log.
  public var entries: [JournalEntry]
  /// Refetched payloads for entries that were found damaged at startup. Each must match the
  /// checksum in the entry's header.
  public var repaired: [JournalEntry]
  /// Compacts the log up to and including this position, which must be in the log.
  public var compactUpTo: LogPosition?

  public init(
    reset: LogPosition? = nil, hardState: HardState? = nil,
    truncateFrom: LogIndex? = nil, entries: [JournalEntry] = [], repaired: [JournalEntry] = [],
    compactUpTo: LogPosition? = nil
  ) {
    self.reset = reset
    self.hardState = hardState
    self.truncateFrom = truncateFrom
    self.entries = entries
    self.repaired = repaired
    self.compactUpTo = compactUpTo
  }

  public var isEmpty: Bool {
    reset == nil && hardState == nil && truncateFrom == nil && entries.isEmpty
      && repaired.isEmpty && compactUpTo == nil
  }

  /// The size that counts against queue limits: the payload bytes plus 64 for each record.
  /// O(entries).
  public var byteCount: Int {
    var count = 64 * (4 + entries.count + repaired.count)
    for entry in entries { count += entry.payload.count }
    for entry in repaired { count += entry.payload.count }
    return count
  }
}
