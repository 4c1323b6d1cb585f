public import Units

/// Decides at startup which part of a log is valid. The decision is a pure function of the bytes of
/// the log's files, which are passed in pieces.
///
/// Pass the headers of all segments and the ring, then the full contents of each `wanted` segment,
/// and then call `finish`.
///
/// Let M be the highest sequence that any intact record header, segment header or ring slot reports
/// as synced. A bad record above M is a torn tail, and the log is truncated at the start of that
/// record's batch. A bad record at or below M is damage. If only its payload is bad, the entry is
/// fetched again. If its header is bad and the ring has no copy, or if anything else is missing,
/// the log is unreadable.
public struct LogRecovery: Sendable {
  /// A segment file, given as the number in its name and its first 8,192 bytes.
  public struct File: Sendable {
    public var number: UInt64
    public var header: Bytes

    public init(number: UInt64, header: Bytes) {
      self.number = number
      self.header = header
    }
  }

  public enum Outcome: Sendable {
    /// There are no segments, so a new log must be created.
    case empty
    case readable(Restored)
    case unreadable(RecoveryDecision.Damage)
  }

  /// A readable log and how to continue it.
  public struct Restored: Sendable {
    public var log: RecoveredLog
    /// The state of the log before `end.tail`.
    public var replay: LogReplay
    public var segments: [SegmentHeader]
    /// The numbers of leftover segment files from a compaction that a crash interrupted. They are
    /// no longer part of the log.
    public var stale: [UInt64]
    public var end: End
  }

  /// Where and how to continue writing.
  public struct End: Sendable {
    /// The encoder for the next record in the last segment. Valid only if `needsNewSegment` is
    /// false.
    public var encoder: LogEncoder
    /// Whether writing must continue in a new segment, which receives `header` and then `tail`.
    /// This is the case if the rest of the last segment holds discarded records, or records that
    /// are not proven to be synced and may exist only in the page cache.
    public var needsNewSegment: Bool
    /// The header of the new segment, with the state before `tail`. The caller fills in the number
    /// and the salt.
    public var header: SegmentHeader
    /// The intact records above M, which must be rewritten, with their positions in the last
    /// segment.
    public var tail: [Found]
  }

  /// A record and the offset of its header.
  public struct Found: Sendable {
    public var record: RecordHeader
    public var offset: Int
    public var isWhole: Bool
  }

  private var headers: [SegmentHeader] = []
  private var stale: [UInt64] = []
  private var slots: [UInt64: HeaderRing.Slot] = [:]
  private var synced: UInt64 = 0
  private var damage: RecoveryDecision.Damage?
  private var next = 0
  private var replay: LogReplay?
  private var sequence: UInt64 = 0
  private var chain: UInt32 = 0
  /// The records of the last segment.
  private var found: [Found] = []
  private var endOffset = 0
  private var hasDiscardedRecords = false

  public init(segments files: [File], ring: Bytes) {
    let sorted = files.sorted { $0.number < $1.number }
    guard let newest = sorted.last else {
      // The first segment gets its name before the ring is created, so a ring without a segment
      // means lost data.
      if ring.contains(where: { $0 != 0 }) {
        damage = RecoveryDecision.Damage(
          segment: 0, offset: 0, reason: "the header ring exists, but all segments are missing")
      }
      return
    }
    // Segments before a gap in the numbers are left over from an interrupted compaction.
    var first = newest.number
    for file in sorted.reversed().dropFirst() {
      if file.number + 1 == first { first = file.number } else { break }
    }
    for file in sorted {
      if file.number < first {
        stale.append(file.number)
      } else if let header = SegmentHeader(decoding: file.header),
        header.name.number == file.number, header.log == headers.last?.log ?? header.log
      {
        headers.append(header)
      } else {
        damage = RecoveryDecision.Damage(
          segment: file.number, offset: 0,
          reason:
            "both copies of the segment header are damaged, or the segment belongs to another log")
        return
      }
    }
    readRing(ring)
  }

  private mutating func readRing(_ ring: Bytes) {
    guard let first = headers.first, let last = headers.last else { return }
    var salts: [UInt64: UInt64] = [:]
    for header in headers { salts[header.name.number] = header.name.salt }
    let decoded = HeaderRing.decode(ring, log: first.log, salts: salts)
    slots = decoded.slots
    synced = max(decoded.highest, last.sequence - 1)
    replay = LogReplay(first)
    sequence = first.sequence
    chain = first.chain
  }

  /// The number of the segment to pass next, or nil if no more segments are needed.
  public var wanted: UInt64? {
    damage == nil && next < headers.count ? headers[next].name.number : nil
  }

  /// Reads the full contents of the `wanted` segment.
  public mutating func read(_ bytes: Bytes) {
    precondition(wanted != nil, "no segment is wanted")
    let header = headers[next]
    let successor = next + 1 < headers.count ? headers[next + 1] : nil
    next += 1
    guard header.sequence == sequence, header.chain == chain else {
      return fail(
        header, 0,
        """
        the segment begins at record \(header.sequence), but does not continue the previous \
        segment, after which record \(sequence) is expected
        """)
    }
    // A segment has its full length before it gets its name, so a crash cannot leave it shorter.
    guard successor != nil || UInt64(bytes.count) >= header.size else {
      return fail(
        header, bytes.count,
        "the segment is truncated here, but its header declares \(header.size) bytes")
    }
    let end = successor.map { Int(truncatingIfNeeded: $0.previousEnd) }
    var offset = SegmentHeader.span
    while end.map({ offset < $0 }) ?? true {
      guard let record = record(in: bytes, of: header.name, at: offset) else {
        if end == nil { break }
        return fail(header, offset, "the header of record \(sequence) is unreadable")
      }
      let item = Found(record: record, offset: offset, isWhole: isWhole(record, bytes, offset))
      synced = max(synced, record.syncedUpTo)
      sequence += 1
      chain = record.chain
      offset += record.span
      if end == nil {
        found.append(item)
      } else if let wrong = apply(item, header.name.number) {
        return fail(header, item.offset, wrong)
      }
    }
    if let end, end != offset {
      return fail(
        header, offset, "the segment's records extend past their recorded end at byte \(end)")
    }
    endOffset = offset
    if end == nil { scan(bytes, of: header.name, from: offset) }
  }

  private mutating func fail(_ header: SegmentHeader, _ offset: Int, _ reason: String) {
    damage = RecoveryDecision.Damage(segment: header.name.number, offset: offset, reason: reason)
  }

  /// Returns the header of the next record, from the segment or, failing that, from the ring.
  private func record(in bytes: Bytes, of segment: SegmentName, at offset: Int) -> RecordHeader? {
    if let record = RecordHeader(in: bytes, at: offset, segment: segment, offset: offset),
      record.sequence == sequence, record.chained(after: chain) == record.chain
    {
      return record
    }
    guard let slot = slots[sequence], slot.segment == segment, slot.offset == offset,
      slot.header.chained(after: chain) == slot.header.chain
    else { return nil }
    return slot.header
  }

  private func isWhole(_ record: RecordHeader, _ bytes: Bytes, _ offset: Int) -> Bool {
    guard record.length > 0 else { return true }
    let start = offset + RecordHeader.size
    guard start + Int(record.length) <= bytes.count else { return false }
    var checksum = CRC32C()
    checksum.update(bytes[start..<start + Int(record.length)])
    return checksum.value == record.payloadChecksum
  }

  private mutating func apply(_ item: Found, _ segment: UInt64) -> String? {
    replay?.apply(item.record, isWhole: item.isWhole, segment: segment, offset: item.offset)
  }

  /// Looks for intact headers after the last record that belongs to the log. The synced sequences
  /// that they report count towards M, and their presence means that the rest of the segment must
  /// not be written to.
  private mutating func scan(_ bytes: Bytes, of segment: SegmentName, from start: Int) {
    let generation = segment.generation
    let low = UInt8(truncatingIfNeeded: generation)
    var offset = start
    while offset + RecordHeader.size <= bytes.count {
      if bytes[offset] == low, bytes.word32(at: offset) == generation,
        let record = RecordHeader(in: bytes, at: offset, segment: segment, offset: offset)
      {
        hasDiscardedRecords = true
        synced = max(synced, record.syncedUpTo)
      }
      offset += 8
    }
  }

  /// Returns the outcome. Call this after all wanted segments have been read.
  public consuming func finish() -> Outcome {
    if let damage { return .unreadable(damage) }
    guard var replay, let last = headers.last else { return .empty }
    precondition(next == headers.count, "\(headers.count - next) segments have not been read")
    if synced >= sequence {
      fail(last, endOffset, "record \(sequence) was synced to disk, but is now unreadable")
      if let damage { return .unreadable(damage) }
    }
    let kept = keptCount()
    guard let kept else {
      return .unreadable(
        RecoveryDecision.Damage(
          segment: last.name.number, offset: endOffset,
          reason: "a batch was synced to disk, but its end is now unreadable"))
    }
    let isTorn = hasDiscardedRecords || kept < found.count
    var before: LogReplay?
    var proven: (Int, UInt64, UInt32) = (SegmentHeader.span, last.sequence, last.chain)
    var tail: [Found] = []
    var validEnd = proven.0
    for item in found.prefix(kept) {
      if item.record.sequence > synced && before == nil { before = replay }
      if item.record.sequence > synced {
        tail.append(item)
      } else {
        proven = (item.offset + item.record.span, item.record.sequence + 1, item.record.chain)
      }
      validEnd = item.offset + item.record.span
      let wrong = replay.apply(
        item.record, isWhole: item.isWhole, segment: last.name.number, offset: item.offset)
      if let wrong {
        return .unreadable(
          RecoveryDecision.Damage(segment: last.name.number, offset: item.offset, reason: wrong))
      }
    }
    var header = state(of: before ?? replay, last)
    header.previousEnd = UInt64(proven.0)
    header.sequence = proven.1
    header.chain = proven.2
    if let gap = replay.gap {
      return .unreadable(
        RecoveryDecision.Damage(segment: headers[0].name.number, offset: 0, reason: gap))
    }
    let damaged = replay.entries.filter(\.isDamaged).map(\.header.index)
    var decision = RecoveryDecision.keep
    if isTorn { decision = .truncatedTornTail(.init(segment: last.name.number, offset: validEnd)) }
    if !damaged.isEmpty { decision = .bodiesDamaged(damaged) }
    return .readable(
      Restored(
        log: RecoveredLog(
          decision: decision, hardState: replay.hardState, base: replay.base,
          entries: replay.entries.map(\.header)),
        replay: before ?? replay, segments: headers, stale: stale,
        end: End(
          encoder: LogEncoder(
            segment: last.name, offset: proven.0, sequence: proven.1, chain: proven.2,
            syncedUpTo: proven.1 - 1),
          needsNewSegment: isTorn || !tail.isEmpty, header: header, tail: tail)))
  }

  /// Returns the number of valid records in the last segment: all complete batches before the first
  /// bad payload above M. A batch with any record at or below M was synced completely, so the
  /// result is nil if such a batch lacks its end.
  private mutating func keptCount() -> Int? {
    var start = 0
    for (index, item) in found.enumerated() where item.record.closesBatch {
      let batch = found[start...index]
      if found[start].record.sequence <= synced {
        synced = max(synced, item.record.sequence)
      } else if !batch.allSatisfy(\.isWhole) {
        return start
      }
      start = index + 1
    }
    if start < found.count && found[start].record.sequence <= synced { return nil }
    return start
  }

  private func state(of replay: LogReplay, _ last: SegmentHeader) -> SegmentHeader {
    var header = last
    header.hardState = replay.hardState
    header.base = replay.base
    header.last = replay.last
    return header
  }
}
