internal import Journal
internal import Units

/// The implementation of `RaftLog`, which holds the only instance. It is a separate type because,
/// in Swift 6.3, the initialiser of a noncopyable type cannot throw once it has set a field.
struct LogCore {
  struct Segment {
    var header: SegmentHeader
    var file: OpenFile
  }

  /// The contents of the log when it was opened.
  let recovered: RecoveredLog
  private(set) var counters = RaftLog.Counters()
  /// The number of segments in use. Each takes `Options.segmentSize` on disk, and spares take
  /// additional space.
  var segmentCount: Int { segments.count }

  let directory: String
  let options: RaftLog.Options
  private(set) var segments: [Segment]
  private var replay: LogReplay
  private var encoder: LogEncoder
  private var ring: HeaderRingFile
  private let spares: SparePoolOwner
  private var failure: StorageError?
  private var batchFailpoints = BatchFailpoints([])

  /// The failpoints for the parts of the current batches other than entries. Empty while no
  /// failpoint is armed.
  private struct BatchFailpoints {
    var written: [Failpoint] = []
    var synced: [Failpoint] = []

    init(_ batches: [LogBatch]) {
      for batch in batches {
        if batch.hardState?.vote != nil { add(.voteWritten, .voteSynced) }
        if batch.truncateFrom != nil { add(.truncationWritten, .truncationSynced) }
        if batch.compactUpTo != nil { add(.compactionWritten, .compactionSynced) }
        if batch.reset != nil { add(.resetWritten, .resetSynced) }
        if !batch.repaired.isEmpty { add(.repairWritten, .repairSynced) }
      }
    }

    private mutating func add(_ before: Failpoint, _ after: Failpoint) {
      guard !written.contains(before) else { return }
      written.append(before)
      synced.append(after)
    }
  }

  /// Opens the log in `directory`, or creates an empty one there.
  ///
  /// - Throws: `StorageError`, with code `unreadable` if recovery finds damage that no other node
  ///   can repair, or `foreign` if the log belongs to another node.
  init(
    directory: String, options: RaftLog.Options, owner: Incarnation, isExpected: Bool = false
  ) throws(StorageError) {
    precondition(
      options.segmentSize >= .kibibytes(64), "the segment size \(options.segmentSize) is too small")
    precondition(options.ringSlots > 0, "the ring cannot have \(options.ringSlots) slots")
    let found = try DirectoryContents(directory, owner, isExpected)
    let pool = try SparePool(
      directory: directory, size: Int(options.segmentSize.rawValue), keep: options.spares)
    self.directory = directory
    self.options = options
    recovered = found.recovered
    replay = found.replay
    encoder = found.encoder
    segments = []
    ring = HeaderRingFile(directory: directory, log: found.log, slots: options.ringSlots)
    spares = SparePoolOwner(pool)
    if let restored = found.restored {
      try resume(restored, found.newest)
    } else {
      let header = SegmentHeader(
        name: encoder.segment, size: options.segmentSize.rawValue, log: found.log)
      try begin(header, tail: nil)
      try ring.open()
    }
  }

  /// The log found in a directory, and the position at which writing continues.
  private struct DirectoryContents {
    var recovered: RecoveredLog
    var replay: LogReplay
    var encoder: LogEncoder
    var log: UInt64
    /// The result of recovery, or nil for a new log.
    var restored: LogRecovery.Restored?
    /// The contents of the last segment.
    var newest: Bytes = []

    init(
      _ directory: String, _ owner: Incarnation, _ isExpected: Bool
    ) throws(StorageError) {
      try System.makeDirectories(directory)
      let files = try LogFiles(directory: directory).files
      var recovery = LogRecovery(segments: files, ring: try HeaderRingFile.contents(directory))
      while let number = recovery.wanted {
        newest = try LogFiles.contents(directory, number)
        recovery.read(newest)
      }
      switch recovery.finish() {
      case .unreadable(let damage):
        throw StorageError(
          code: .unreadable, what: "cannot read the log in", path: directory,
          cause: damage.description,
          advice: StorageError.rejoinOrRestore)
      case .empty:
        if isExpected {
          throw StorageError(
            code: .unreadable, what: "the log is missing from", path: directory,
            advice: StorageError.rejoinOrRestore)
        }
        let name = SegmentName(number: 1, salt: System.random())
        log = owner.rawValue
        replay = LogReplay(SegmentHeader(name: name, size: 0, log: log))
        recovered = RecoveredLog(
          decision: .keep, hardState: HardState(), base: .zero, entries: [])
        encoder = LogEncoder(
          segment: name, offset: SegmentHeader.span, sequence: 1, chain: 0, syncedUpTo: 0)
      case .readable(let found):
        restored = found
        log = found.segments[0].log
        try owner.checkOwns("log", of: Incarnation(log), in: directory)
        replay = found.replay
        recovered = found.log
        encoder = found.end.encoder
      }
    }
  }

  /// Continues an existing log in its last segment or, if that is not safe, in a new one.
  private mutating func resume(
    _ restored: LogRecovery.Restored, _ newest: Bytes
  ) throws(StorageError) {
    for header in restored.segments {
      let path = LogFiles.path(directory, header.name.number)
      segments.append(Segment(header: header, file: try OpenFile(path, .update)))
    }
    // The previous process may have ended after it renamed a segment but before it synced the
    // directory. Without this sync, a power loss could undo the rename and lose everything written
    // to the segment.
    try System.syncDirectory(directory)
    for number in restored.stale { try spares.pool.recycle(LogFiles.path(directory, number)) }
    if restored.end.needsNewSegment {
      var header = restored.end.header
      header.name = SegmentName(number: header.name.number + 1, salt: System.random())
      header.size = options.segmentSize.rawValue
      try begin(header, tail: (restored.end.tail, newest))
    }
    try ring.open()
    try syncRing()
    try recycle()
  }

  /// The position of the last entry, or the base if there are no entries.
  var last: LogPosition { replay.last }
  /// The position just before the first entry.
  var base: LogPosition { replay.base }
  var hardState: HardState { replay.hardState }
  /// Returns the header of the entry at `index`, or nil if the log does not have it. O(1).
  func header(at index: LogIndex) -> JournalEntryHeader? { replay.location(of: index)?.header }
  /// Returns the payload's checksum (CRC32C) from the entry's header. O(1).
  func checksum(at index: LogIndex) -> UInt32? { replay.location(of: index)?.checksum }

  var spareFailure: StorageError? { spares.pool.diskFailure }
  func onSpareFailure(_ body: @escaping @Sendable () -> Void) { spares.pool.onDiskFailure(body) }

  // MARK: Appending

  /// Writes the batches in order and returns when they are durable. This takes one write and one
  /// sync, plus one more for each segment that fills up. After a crash, the log contains either all
  /// of a batch or none of it, except that a batch larger than a segment may end after any of its
  /// entries.
  ///
  /// - Throws: `StorageError`. The error is fatal, except for `tooLarge`, which is thrown before
  ///   anything is written.
  mutating func append(_ batches: [LogBatch]) throws(StorageError) {
    if let failure { throw failure }
    for batch in batches { try checkSizes(batch) }
    do throws(StorageError) {
      if let spareFailure { throw spareFailure }
      for batch in batches where !batch.isEmpty { try add(batch) }
      if Failpoint.isArmed { batchFailpoints = BatchFailpoints(batches) }
      try flush()
      if batches.contains(where: { $0.compactUpTo != nil || $0.reset != nil }) { try recycle() }
    } catch {
      throw fail(error)
    }
  }

  private var capacity: Int { Int(segments[segments.count - 1].header.size) - SegmentHeader.span }

  private func checkSizes(_ batch: LogBatch) throws(StorageError) {
    let limit = min(capacity, Int(options.segmentSize.rawValue) - SegmentHeader.span)
    for entry in batch.entries { try checkSize(entry, limit) }
    for entry in batch.repaired { try checkSize(entry, limit) }
  }

  private func checkSize(_ entry: JournalEntry, _ limit: Int) throws(StorageError) {
    guard entry.payload.count + RecordHeader.size + 8 > limit else { return }
    throw StorageError(
      code: .tooLarge,
      what:
        "entry \(entry.header) is too large for the \(options.segmentSize) segments of the log in",
      path: directory)
  }

  private mutating func add(_ batch: LogBatch) throws(StorageError) {
    let size = LogEncoder.span(of: batch)
    if size > capacity {
      for piece in batch.pieces(upTo: capacity) { try add(piece) }
      return
    }
    if encoder.offset + size > SegmentHeader.span + capacity { try switchSegment() }
    let first = encoder.slots.count
    encoder.append(batch)
    counters.batches += 1
    for slot in encoder.slots[first...] {
      let wrong = replay.apply(
        slot.header, isWhole: true, segment: slot.segment.number, offset: slot.offset)
      if let wrong { preconditionFailure("the batch is inconsistent with the log: \(wrong)") }
    }
  }

  /// Writes and syncs the encoded records.
  private mutating func flush() throws(StorageError) {
    guard !encoder.buffer.isEmpty else { return }
    let file = segments[segments.count - 1].file
    try Failpoint.hit(.logWrite, file.path)
    try file.write(encoder.buffer, at: encoder.start)
    try Failpoint.hit(.logWritten, file.path)
    for point in batchFailpoints.written { try Failpoint.hit(point, file.path) }
    try file.sync()
    try Failpoint.hit(.logSynced, file.path)
    for point in batchFailpoints.synced { try Failpoint.hit(point, file.path) }
    batchFailpoints = BatchFailpoints([])
    counters.syncs += 1
    counters.bytes += UInt64(encoder.buffer.count)
    counters.records += UInt64(encoder.slots.count)
    ring.add(encoder.slots)
    encoder.synced()
  }

  private mutating func fail(_ error: StorageError) -> StorageError {
    failure = error.laterError("the log accepts no more writes")
    return error
  }

  // MARK: Segments

  private mutating func switchSegment() throws(StorageError) {
    try flush()
    let current = segments[segments.count - 1].header
    counters.segmentSwitches += 1
    try begin(
      SegmentHeader(
        name: SegmentName(number: current.name.number + 1, salt: System.random()),
        size: options.segmentSize.rawValue, log: current.log, sequence: encoder.sequence,
        previousEnd: UInt64(encoder.offset), hardState: replay.hardState, base: replay.base,
        last: replay.last, chain: encoder.chain),
      tail: nil)
  }

  /// Starts a new segment. Writes the records of `tail` (taken from the bytes of the previous
  /// segment), then the header, and gives the file its name last. After a crash at any point, the
  /// log therefore either ends as before or continues in the new segment.
  private mutating func begin(
    _ header: SegmentHeader, tail: ([LogRecovery.Found], Bytes)?
  ) throws(StorageError) {
    let spare = try spares.pool.next(countingStalls: &counters.segmentStalls)
    let file = try OpenFile(spare, .update)
    encoder.begin(header.name)
    if let (records, bytes) = tail {
      for item in records {
        let start = item.offset + RecordHeader.size
        encoder.appendAgain(item.record, payload: bytes[start..<start + Int(item.record.length)])
      }
      try file.write(encoder.buffer, at: encoder.start)
      try file.sync()
      try Failpoint.hit(.segmentTail, directory)
    }
    try file.write(header.encoded(), at: 0)
    try file.sync()
    try Failpoint.hit(.segmentHeader, directory)
    let path = LogFiles.path(directory, header.name.number)
    try System.rename(spare, to: path)
    try Failpoint.hit(.segmentRenamed, directory)
    try System.syncDirectory(directory)
    try Failpoint.hit(.segmentReady, directory)
    segments.append(Segment(header: header, file: try OpenFile(path, .update)))
    for slot in encoder.slots {
      let wrong = replay.apply(
        slot.header, isWhole: true, segment: slot.segment.number, offset: slot.offset)
      if let wrong { preconditionFailure("the old tail is inconsistent with the log: \(wrong)") }
    }
    ring.add(encoder.slots)
    encoder.synced()
  }

  /// Recycles the oldest segments, up to the first one that still holds an entry of the log.
  private mutating func recycle() throws(StorageError) {
    let first = replay.entries.first?.home ?? encoder.segment.number
    var count = 0
    while count < segments.count - 1 && segments[count].header.name.number < first { count += 1 }
    for segment in segments.prefix(count) {
      try spares.pool.recycle(segment.file.path)
      try Failpoint.hit(.segmentRecycled, directory)
    }
    segments.removeFirst(count)
  }

  // MARK: Reading

  /// Returns the entries `first ... last` in order. Stops when their payloads reach `maxBytes`, but
  /// always returns at least one entry. Verifies the checksum of each payload.
  ///
  /// - Throws: `missing` if `first` is compacted or not in the log, or `damaged` if a payload is
  ///   damaged.
  func read(
    from first: LogIndex, through last: LogIndex, maxBytes: Int
  ) throws(StorageError) -> [JournalEntry] {
    guard var position = replay.location(of: first), first <= last else {
      throw StorageError(
        code: .missing,
        what:
          "entry \(first) is outside the range (after \(base), up to \(self.last)) of the log in",
        path: directory)
    }
    var entries: [JournalEntry] = []
    var total = 0
    var run: [EntryLocation] = []
    while true {
      run.append(position)
      total += Int(position.header.size)
      let index = position.header.index.next()
      guard index <= last, let next = replay.location(of: index),
        total + Int(next.header.size) <= maxBytes
      else { break }
      let end = position.offset + (Int(position.header.size) + 7) & ~7
      if next.segment != position.segment || next.offset < end || next.offset > end + 4_096 {
        try read(run, into: &entries)
        run.removeAll(keepingCapacity: true)
      }
      position = next
    }
    try read(run, into: &entries)
    return entries
  }

  /// Reads adjacent entries with a single call.
  private func read(_ run: [EntryLocation], into entries: inout [JournalEntry]) throws(StorageError)
  {
    guard let first = run.first, let last = run.last else { return }
    guard let segment = segments.first(where: { $0.header.name.number == first.segment }) else {
      preconditionFailure(
        "entry \(first.header) is in segment \(first.segment), which no longer exists")
    }
    let count = last.offset + Int(last.header.size) - first.offset
    let bytes = try segment.file.read(count: count, at: first.offset)
    for location in run {
      let start = location.offset - first.offset
      let end = start + Int(location.header.size)
      let payload = end <= bytes.count ? Bytes(bytes[start..<end]) : []
      guard end <= bytes.count, CRC32C(payload).value == location.checksum else {
        throw StorageError(
          code: .damaged,
          what: "log entry \(location.header) is damaged at byte \(location.offset) of",
          path: segment.file.path,
          advice: "restart the node, which then fetches the entry from the other nodes")
      }
      entries.append(
        JournalEntry(
          term: location.header.term, index: location.header.index, kind: location.header.kind,
          payload: payload))
    }
  }

  // MARK: The ring

  /// Writes the newest headers to the ring without a sync, if enough are pending or if `isDue`.
  /// Call this after the responses to an append have been sent.
  /// - Returns: Whether the headers were written.
  mutating func writeRing(isDue: Bool) throws(StorageError) -> Bool {
    guard failure == nil, ring.waiting >= (isDue ? 1 : 128) else { return false }
    do throws(StorageError) { try ring.write() } catch { throw fail(error) }
    return true
  }

  /// Whether `syncRing` has something to do.
  var needsRingSync: Bool { ring.needsSync }

  /// Writes the newest headers, which also record how far the log was synced, to the header ring
  /// and syncs it. Call this after 100 ms without a write, so that no response has to wait for it.
  mutating func syncRing() throws(StorageError) {
    if let failure { throw failure }
    do throws(StorageError) {
      try ring.write()
      try ring.sync()
    } catch { throw fail(error) }
  }
}

extension LogBatch {
  /// Splits this batch into batches of at most `limit` bytes, to be written in order. The hard
  /// state and the truncation come first, so that the log is valid after each of them.
  fileprivate func pieces(upTo limit: Int) -> [LogBatch] {
    var pieces = [
      LogBatch(reset: reset, hardState: hardState, truncateFrom: truncateFrom)
    ]
    for entry in entries {
      pieces.append(LogBatch(entries: [entry]))
    }
    for entry in repaired { pieces.append(LogBatch(repaired: [entry])) }
    pieces.append(LogBatch(compactUpTo: compactUpTo))
    return pieces.filter { !$0.isEmpty }
  }
}
