public import Units

/// The location of an entry on disk.
public struct EntryLocation: Hashable, Sendable {
  public var header: JournalEntryHeader
  /// The CRC32C of the payload, from the entry's header.
  public var checksum: UInt32
  /// Whether the payload on disk does not match `checksum`.
  public var isDamaged: Bool
  /// The segment that holds the entry's original record. It must be kept as long as the entry.
  public var home: UInt64
  /// The segment that holds the payload. It differs from `home` after a repair.
  public var segment: UInt64
  /// The offset of the payload in `segment`.
  public var offset: Int

  public init(
    header: JournalEntryHeader, checksum: UInt32, isDamaged: Bool = false, home: UInt64,
    segment: UInt64, offset: Int
  ) {
    self.header = header
    self.checksum = checksum
    self.isDamaged = isDamaged
    self.home = home
    self.segment = segment
    self.offset = offset
  }
}

/// The state of the log after a sequence of records. This type is the only place that defines what
/// each kind of record means. The writer keeps an instance to track the log's contents, and
/// recovery builds a new one.
///
/// Invariant: `entries` are consecutive and end at `last`.
public struct LogReplay: Sendable {
  public private(set) var hardState: HardState
  public private(set) var base: LogPosition
  public private(set) var last: LogPosition
  /// The entries of the log. They may begin before `base.index + 1` only during `apply`.
  public private(set) var entries: [EntryLocation] = []

  /// Creates the state before the first record of a segment.
  public init(_ header: SegmentHeader) {
    hardState = header.hardState
    base = header.base
    last = header.last
  }

  /// Returns the location of the entry at `index`, or nil if the log does not have it. O(1).
  public func location(of index: LogIndex) -> EntryLocation? {
    guard let slot = slot(of: index) else { return nil }
    return entries[slot]
  }

  private func slot(of index: LogIndex) -> Int? {
    guard let first = entries.first else { return nil }
    let slot = index.distance(from: first.header.index)
    return slot >= 0 && slot < entries.count ? slot : nil
  }

  /// Applies a record whose header is at `offset` in `segment`. `isWhole` says whether its payload
  /// matches its checksum. Returns an error message if the record cannot follow the earlier ones,
  /// and nil otherwise. O(1), or O(entries) for a compaction.
  @discardableResult
  public mutating func apply(
    _ record: RecordHeader, isWhole: Bool, segment: UInt64, offset: Int
  ) -> String? {
    switch record.kind {
    case .hardState:
      hardState = HardState(
        term: record.term, vote: record.hasVote ? NodeID(record.index.rawValue) : nil)
    case .entry:
      guard record.index == last.index.next() else {
        return "entry \(record.position) is out of order after entry \(last)"
      }
      last = record.position
      entries.append(
        EntryLocation(
          header: JournalEntryHeader(
            term: record.term, index: record.index, kind: record.entryKind, size: record.length),
          checksum: record.payloadChecksum, isDamaged: !isWhole, home: segment, segment: segment,
          offset: offset + RecordHeader.size))
    case .truncate: return truncate(from: record.index)
    case .repair:
      guard let slot = slot(of: record.index), entries[slot].header.term == record.term,
        entries[slot].checksum == record.payloadChecksum,
        entries[slot].header.size == record.length, isWhole
      else { return nil }
      entries[slot].isDamaged = false
      entries[slot].segment = segment
      entries[slot].offset = offset + RecordHeader.size
    case .compact: return compact(upTo: record.position)
    case .reset:
      guard record.index.rawValue <= SegmentHeader.maxCounter else {
        return "a reset record has the impossible position \(record.position)"
      }
      entries.removeAll()
      base = record.position
      last = record.position
    }
    return nil
  }

  private mutating func truncate(from index: LogIndex) -> String? {
    guard index > base.index else {
      return "a truncation from index \(index) reaches back before the start of the log at \(base)"
    }
    guard index <= last.index else { return nil }
    if let slot = slot(of: index) {
      entries.removeLast(entries.count - slot)
    } else {
      // These entries were in segments that have been removed, which a later compaction record
      // permits.
      entries.removeAll()
    }
    if let entry = entries.last {
      last = entry.header.position
    } else {
      let term = index.previous() == base.index ? base.term : .zero
      last = LogPosition(term: term, index: index.previous())
    }
    return nil
  }

  private mutating func compact(upTo position: LogPosition) -> String? {
    guard position.index >= base.index else { return nil }
    guard position.index <= last.index else {
      return "a compaction up to \(position) reaches past the last entry \(last)"
    }
    if let slot = slot(of: position.index) {
      guard entries[slot].header.term == position.term else {
        return """
          a compaction up to \(position) does not match that entry's term \
          \(entries[slot].header.term)
          """
      }
      entries.removeFirst(slot + 1)
    }
    base = position
    if last.index == base.index { last = base }
    return nil
  }

  /// A description of the gap between `base` and the first entry, or nil if there is no gap.
  public var gap: String? {
    let next = entries.first?.header.index ?? last.index.next()
    return next == base.index.next()
      ? nil
      : """
      entries are missing: the log should continue after \(base), but its first entry is \
      \(next)
      """
  }
}
