import Journal
import Units

/// Switches and recycles segments in the same order as `LogCore`.
extension SimulatedLog {
  private var capacity: Int { segmentSize - SegmentHeader.span }

  /// Returns the size of a new segment that must hold `span` bytes of records. A real segment holds the
  /// largest possible entry. Simulated ones are tiny so that they fill up often, and grow when necessary.
  func size(holding span: Int) -> UInt64 { UInt64(max(segmentSize, SegmentHeader.span + span)) }

  mutating func add(_ batch: LogBatch) {
    for record in records(of: batch) {
      let span = LogEncoder.span(of: record)
      if encoder.offset + span > segmentSize { switchSegment(for: span) }
      let first = encoder.slots.count
      encoder.append(record)
      apply(encoder.slots[first...])
    }
  }

  /// Splits a batch that is larger than a segment. A crash may leave the first parts without the others.
  func records(of batch: LogBatch) -> [LogBatch] {
    LogEncoder.span(of: batch) > capacity ? batch.pieces : [batch]
  }

  private mutating func apply(_ slots: ArraySlice<HeaderRing.Slot>) {
    for slot in slots {
      let wrong = replay.apply(
        slot.header, isWhole: true, segment: slot.segment.number, offset: slot.offset)
      if let wrong { mismatch = mismatch ?? wrong }
    }
  }

  mutating func flush() {
    guard !encoder.buffer.isEmpty else { return }
    let inode = segments[segments.count - 1].inode
    add(.write(inode, encoder.buffer, at: encoder.start))
    add(.sync(inode))
    note(encoder.slots)
    waitingSlots.append(contentsOf: encoder.slots)
    encoder.synced()
  }

  mutating func writeRing() {
    if waitingSlots.count > ringSlots { waitingSlots.removeFirst(waitingSlots.count - ringSlots) }
    for slot in waitingSlots {
      var bytes: Bytes = []
      slot.append(to: &bytes, log: log)
      add(
        .write(
          ringInode, bytes,
          at: Int(slot.header.sequence % UInt64(ringSlots)) * HeaderRing.slotSize))
    }
    if !waitingSlots.isEmpty { isRingDirty = true }
    waitingSlots.removeAll(keepingCapacity: true)
  }

  private mutating func switchSegment(for span: Int) {
    flush()
    let current = segments[segments.count - 1].header
    begin(
      SegmentHeader(
        name: SegmentName(number: current.name.number + 1, salt: generator.next()),
        size: size(holding: span), log: current.log, sequence: encoder.sequence,
        previousEnd: UInt64(encoder.offset), hardState: replay.hardState, base: replay.base,
        last: replay.last, chain: encoder.chain),
      tail: [], in: [])
  }

  /// Begins a segment: writes the records first, then the header, and the name last.
  mutating func begin(_ header: SegmentHeader, tail: [LogRecovery.Found], in bytes: Bytes) {
    let (number, inode) = takeSpare(size: Int(header.size))
    encoder.begin(header.name)
    if !tail.isEmpty {
      for item in tail {
        let start = item.offset + RecordHeader.size
        encoder.appendAgain(item.record, payload: bytes[start..<start + Int(item.record.length)])
      }
      add(.write(inode, encoder.buffer, at: encoder.start))
      add(.sync(inode))
    }
    add(.write(inode, header.encoded(), at: 0))
    add(.sync(inode))
    add(.rename(.spare(number), .segment(header.name.number)))
    if !mutations.contains(.writesBeforeName) { add(.syncNames) }
    segments.append(Segment(header: header, inode: inode))
    apply(encoder.slots[...])
    note(encoder.slots)
    waitingSlots.append(contentsOf: encoder.slots)
    encoder.synced()
  }

  /// Returns a file for a new segment, either zeroed or recycled. Files that a pending step already
  /// uses are skipped.
  private mutating func takeSpare(size: Int) -> (Int, Int) {
    var taken: [Int] = []
    for case .rename(.spare(let number), _) in steps { taken.append(number) }
    for number in directory.spares where size == segmentSize && !taken.contains(number) {
      if let inode = directory.inode(of: .spare(number)) { return (number, inode) }
    }
    let number = ((taken + directory.spares).max() ?? 0) + 1
    return (number, directory.create(.spare(number), size: size))
  }

  /// Releases the segments that contain no entry of the log, oldest first.
  mutating func recycle() {
    let first = replay.entries.first?.home ?? encoder.segment.number
    while segments.count > 1, segments[0].header.name.number < first {
      let segment = segments.removeFirst()
      releaseSegment(segment.header.name.number, size: Int(segment.header.size))
    }
    forgetSegments(before: segments[0].header.name.number)
  }

  /// Whether another spare file is needed. At most one is kept, and a spare that a pending step
  /// will create counts too.
  func needsSpare() -> Bool {
    directory.spares.isEmpty
      && !steps.contains { if case .rename(_, .spare) = $0 { true } else { false } }
  }

  mutating func releaseSegment(_ number: UInt64, size: Int) {
    if size == segmentSize, needsSpare() {
      add(.rename(.segment(number), .spare(Int(number) + 1_000)))
      add(.syncNames)
    } else {
      add(.remove(.segment(number)))
    }
  }
}

extension LogBatch {
  /// The parts of a batch that is larger than a segment, in the order in which they are written.
  /// Every prefix of them leaves a valid log.
  var pieces: [LogBatch] {
    var pieces = [LogBatch(reset: reset, hardState: hardState, truncateFrom: truncateFrom)]
    pieces += entries.map { LogBatch(entries: [$0]) }
    pieces += repaired.map { LogBatch(repaired: [$0]) }
    pieces.append(LogBatch(compactUpTo: compactUpTo))
    return pieces.filter { !$0.isEmpty }
  }
}
