import Journal
import Units

/// Recovers the log when a node starts, and prepares it for further writes.
extension SimulatedLog {
  enum Found {
    /// The log is ready once the steps up to `opened` are done.
    case readable(RecoveredLog)
    case unreadable(RecoveryDecision.Damage)
  }

  /// Reads the whole log, and queues the steps that make it durable again. `applied` is the
  /// position of the state.
  mutating func open(applied: LogPosition) -> Found {
    var files: [LogRecovery.File] = []
    for number in directory.segments {
      guard let inode = directory.inode(of: .segment(number)) else { continue }
      files.append(
        LogRecovery.File(
          number: number,
          header: Bytes(directory.read(inode, 0..<SegmentHeader.span) ?? [])))
    }
    let ring = directory.inode(of: .ring).map { directory.contents($0) } ?? []
    var recovery = LogRecovery(segments: files, ring: ring)
    var newest: Bytes = []
    while let number = recovery.wanted {
      newest = directory.inode(of: .segment(number)).map { directory.contents($0) } ?? []
      recovery.read(newest)
    }
    switch recovery.finish() {
    case .unreadable(let damage): return .unreadable(damage)
    case .empty:
      make()
      return .readable(
        RecoveredLog(
          decision: .keep, hardState: HardState(), base: .zero, entries: []))
    case .readable(let restored): return resume(restored, newest, applied)
    }
  }

  private mutating func make() {
    log = generator.next()
    let name = SegmentName(number: 1, salt: generator.next())
    let header = SegmentHeader(name: name, size: UInt64(segmentSize), log: log)
    replay = LogReplay(header)
    encoder = LogEncoder(
      segment: name, offset: SegmentHeader.span, sequence: 1, chain: 0, syncedUpTo: 0)
    segments = []
    begin(header, tail: [], in: [])
    openRing()
    add(.opened)
  }

  private mutating func openRing() {
    if let inode = directory.inode(of: .ring) {
      ringInode = inode
    } else {
      ringInode = directory.create(.ring, size: ringSlots * HeaderRing.slotSize)
      add(.syncNames)
    }
  }

  private mutating func resume(
    _ restored: LogRecovery.Restored, _ newest: Bytes, _ applied: LogPosition
  ) -> Found {
    var recovered = restored.log
    let fit = recovered.fit(applied: applied)
    if fit == .gap {
      return .unreadable(
        RecoveryDecision.Damage(
          segment: 0, offset: 0,
          reason: "the log begins after \(recovered.base), but the state ends at \(applied)"))
    }
    log = restored.segments[0].log
    replay = restored.replay
    encoder = restored.end.encoder
    segments = restored.segments.compactMap { header in
      directory.inode(of: .segment(header.name.number)).map { Segment(header: header, inode: $0) }
    }
    // The last process may have died after it named a segment and before it synced the name.
    if !mutations.contains(.believesNames) { add(.syncNames) }
    for number in restored.stale { releaseSegment(number, size: segmentSize) }
    if restored.end.needsNewSegment {
      var header = restored.end.header
      header.name = SegmentName(number: header.name.number + 1, salt: generator.next())
      header.size = size(holding: restored.end.tail.reduce(0) { $0 + $1.record.span })
      begin(header, tail: restored.end.tail, in: newest)
    }
    openRing()
    writeRing()
    if isRingDirty {
      add(.sync(ringInode))
      isRingDirty = false
    }
    recycle()
    if fit == .resetLog {
      add(LogBatch(reset: applied))
      flush()
      recycle()
      recovered = recovered.reset(to: applied)
    }
    if mutations.contains(.believesBodies) { recovered.decision = .keep }
    if mutations.contains(.cutsDamage) { truncateDamage(&recovered) }
    compactDamage(&recovered, applied)
    add(.opened)
    return .readable(recovered)
  }

  /// A known bug: damage is treated as a torn tail.
  private mutating func truncateDamage(_ recovered: inout RecoveredLog) {
    guard case .bodiesDamaged(let indexes) = recovered.decision, let first = indexes.first else {
      return
    }
    add(LogBatch(truncateFrom: first))
    flush()
    recovered.entries.removeAll { $0.index >= first }
    recovered.decision = .keep
  }

  /// Damaged entries that the state already contains are not needed, so the log is compacted past
  /// them.
  private mutating func compactDamage(_ recovered: inout RecoveredLog, _ applied: LogPosition) {
    guard case .bodiesDamaged(let indexes) = recovered.decision,
      let last = indexes.last(where: { $0 <= applied.index }),
      let position = replay.location(of: last)?.header.position
    else { return }
    compactedDamage = max(compactedDamage, last)
    add(LogBatch(compactUpTo: position))
    flush()
    recycle()
    recovered.entries.removeAll { $0.index <= last }
    recovered.base = position
  }
}
