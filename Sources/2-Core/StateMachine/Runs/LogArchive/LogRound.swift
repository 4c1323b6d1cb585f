package import Messages
package import Units

/// One round of the leader's work on the buckets: run `survey`, apply the command of `begin`, perform
/// the `transfers`, and apply the command of `finish`.
///
/// An object is listed in the trash before its upload, and leaves the trash when the chunks leave the
/// store. So however a round ends, the state knows every object.
package struct LogRound: Sendable {
  package struct Transfer: Sendable {
    package var bucket: UInt64
    package var object: String
    /// The bytes to upload and verify.
    package var content: Bytes?
    /// A transfer that neither uploads nor deletes only checks that the bucket responds.
    package var deletes = true
    var changesOnSuccess: [StoreRecord] = []
  }

  private static let maxItems = 128
  private static let maxUploads = 32
  private static let maxChunks = 1_000
  /// The logs of one round share 8 MiB, because the survey copies them on the event loop.
  private static func objectBytes(among logs: Int) -> Int { (8 << 20) / max(8, logs) }

  package private(set) var archive: LogArchive
  package let locations: [UInt64: LogBucket]
  /// The transfers with content come first, beginning with a probe that writes.
  package private(set) var transfers: [Transfer] = []
  private let setting: LogBucket

  /// Returns nil if there is no bucket, or while the cluster is held.
  package init?(_ machine: borrowing StateMachine) {
    guard !machine.logArchive.buckets.isEmpty, machine.heldSince == nil else { return nil }
    (archive, setting) = (machine.logArchive, machine.settings.logBucket)
    locations = machine.logLocations
  }

  private var current: Int? { archive.buckets.firstIndex { $0.isCurrent(setting) } }
  package var isFailing: Bool { current.map { !archive.buckets[$0].error.isEmpty } ?? false }

  private var writable: [LogArchive.Bucket] {
    archive.buckets.filter {
      locations[$0.id] != nil && (!$0.isInherited || setting.deleteInherited)
    }
  }

  /// - Parameter settled: a revision so old that no upload from before it can still arrive.
  package static func survey(settled: UInt64) -> Query {
    Query(.logSurvey, Keys.key(.logTrash, max(1, settled)))
  }

  /// Answers with the records that the round works on.
  func survey(settled: UInt64, now: Instant) -> QueryStep {
    @Sendable func scan(_ from: Bytes, _ to: Bytes, _ limit: Int, bytes: Int = 1 << 20) -> StoreRead
    {
      .scan(.init(lower: from, upper: to), reversed: false, limit: limit, bytes: bytes)
    }
    let (queue, first) = (Keys.all(.logQueue), Keys.key(.logQueue, 1))
    var reads = [scan(queue.lower, current == nil ? queue.upper : first, Self.maxItems)]
    if let current, archive.buckets[current].isReady {
      let (due, ids) = (now - (setting.moveAfter ?? .hours(1)), archive.unqueued)
      reads += [
        scan(first, LogArchive.queueKey(RecordID(.max), ended: due), Self.maxUploads),
        // These executions ended before the cluster's time was corrected.
        scan(LogArchive.queueKey(.none, ended: now + .hours(1)), queue.upper, Self.maxUploads),
      ]
      if !ids.isEmpty {
        reads.append(
          scan(Keys.key(.finished, ids.lowerBound), Keys.key(.finished, ids.upperBound), 1_000))
      }
    }
    reads += writable.map {
      scan(Keys.key(.logTrash, $0.id), Keys.key(.logTrash, $0.id, settled), Self.maxItems)
    }
    return .read(reads[...], perRound: 8) { found in
      let logs = found.dropFirst().joined().count { $0.kind == .logQueue }
      let parts = found.joined().compactMap { item -> StoreRead? in
        guard item.kind == .logQueue, let id = Keys.secondID(item.key) else { return nil }
        if Keys.number(item.key) == 0 {
          return scan(Keys.key(.logBlock, id), Keys.key(.logBlock, id.rawValue + 1), Self.maxItems)
        }
        let (end, size) = (Keys.key(.log, id.rawValue + 1), Self.objectBytes(among: logs))
        return current == nil ? nil : scan(Keys.attemptLog(id, 1), end, Self.maxChunks, bytes: size)
      }
      return .read(parts[...], perRound: 8, after: found) {
        .answer(StoreRecord.encode(Array($0.joined())))
      }
    }
  }

  /// Returns nil if the round has nothing to do except for probes.
  /// - Parameter nonce: makes the name of a probe unique, because buckets limit the versions of a name.
  package mutating func begin(_ survey: Bytes, cluster: String, probes: Bool, nonce: UInt64 = 0)
    -> Command?
  {
    // A failing bucket gets its deletions with each probe, because it may be failing for lack of space.
    let due = writable.filter { $0.isReady || probes }.map(\.id)
    var records = StoreRecord.list(survey[...]) ?? []
    records.removeAll { $0.kind == .logTrash && !due.contains(Keys.number($0.key) ?? 0) }
    let found = Dictionary(grouping: records, by: \.kind)
    let parts = Dictionary(grouping: found[.log, default: []] + found[.logBlock, default: []]) {
      Bytes($0.key.prefix(9))
    }
    let before = archive
    var changes = queueEarlier(found[.finished] ?? [])
    for item in found[.logQueue] ?? [] {
      let id = Keys.secondID(item.key) ?? .none
      if Keys.number(item.key) == 0 {
        let blocks = parts[Keys.key(.logBlock, id)] ?? []
        changes += (blocks + (blocks.count < Self.maxItems ? [item] : [])).map(\.deletion)
        changes += blocks.compactMap(LogBlock.decode).filter { $0.offset == 0 }
          .map { trash($0.object, in: $0.bucket, revision: 0) }
      } else if let current, let chunks = parts[Keys.key(.log, id)] {
        changes.append(
          upload(chunks, of: item, as: "\(cluster)/\(id)-\(archive.revision)", current))
      } else {
        changes.append(item.deletion)
      }
    }
    transfers += (found[.logTrash] ?? []).map {
      Transfer(
        bucket: Keys.number($0.key) ?? 0, object: String(decoding: $0.key[17...], as: UTF8.self),
        changesOnSuccess: [$0.deletion])
    }
    if current != nil || found.isEmpty {
      archive.buckets.removeAll { [setting] in $0.objects == 0 && !$0.isCurrent(setting) }
    }
    for bucket in writable where probes || !bucket.isReady && bucket.error.isEmpty {
      // A working bucket is only read, because each write or deletion may leave a version behind.
      let writes = bucket.isCurrent(setting) && !bucket.isReady
      let (name, content) = ("\(cluster)/probe-\(nonce)", writes ? Bytes("probe".utf8) : nil)
      let probe = Transfer(bucket: bucket.id, object: name, content: content, deletes: writes)
      transfers.insert(probe, at: writes ? 0 : transfers.count)
    }
    return found.isEmpty && archive == before ? nil : command(changes)
  }

  /// - Parameter errors: for each transfer, why it failed, or nil.
  package mutating func finish(errors: [String?]) -> Command? {
    var changes: [StoreRecord] = []
    let (before, active) = (archive, writable.map(\.id))
    for (index, var bucket) in archive.buckets.enumerated() {
      let own = zip(transfers, errors).filter { $0.0.bucket == bucket.id }
      for (transfer, error) in own where error == nil && !transfer.changesOnSuccess.isEmpty {
        changes += transfer.changesOnSuccess
        if transfer.deletes { bucket.objects -= 1 }
      }
      // A probe alone does not end the alert, because a full bucket may still accept it.
      let error = own.compactMap(\.1).first
      bucket.error = error ?? (bucket.isReady || !active.contains(bucket.id) ? "" : bucket.error)
      if let first = own.first { bucket.isReady = (bucket.isReady ? error : first.1) == nil }
      archive.buckets[index] = bucket
    }
    return changes.isEmpty && archive == before ? nil : command(changes)
  }

  private mutating func command(_ changes: [StoreRecord]) -> Command {
    let state = StoreRecord(key: [], value: archive.encoded())
    archive.revision += 1
    return Command(CommandHeader(.archiveLogs), body: StoreRecord.encode([state] + changes))
  }

  private func trash(_ object: String, in bucket: UInt64, revision: UInt64) -> StoreRecord {
    StoreRecord(key: Keys.key(.logTrash, bucket, revision) + object.utf8, value: [1])
  }

  private mutating func queueEarlier(_ finished: [StoreRecord]) -> [StoreRecord] {
    guard let current, archive.buckets[current].isReady else { return [] }
    let next = finished.last.flatMap { Keys.number($0.key) }.map { $0 + 1 } ?? .max
    archive.unqueued = (next..<UInt64.max).clamped(to: archive.unqueued)
    return finished.compactMap {
      guard let id = Keys.id($0.key), let run = FinishedExecution($0.value),
        run.last.logged >= LogArchive.minBytes || run.last.number != 1
      else { return nil }
      return StoreRecord(key: LogArchive.queueKey(id, ended: run.ended), value: [1])
    }
  }

  /// Adds the transfer of one object, and returns its entry in the trash.
  private mutating func upload(
    _ chunks: [StoreRecord], of item: StoreRecord, as name: String, _ index: Int
  ) -> StoreRecord {
    let bucket = archive.buckets[index].id
    let entry = trash(name, in: bucket, revision: archive.revision)
    let isSmall = chunks.storedBytes < Self.objectBytes(among: 2 * Self.maxUploads)
    var changes = (chunks + [entry]).map(\.deletion)
    if isSmall, chunks.count < Self.maxChunks { changes.append(item.deletion) }
    var (content, rest) = (Bytes(), chunks[...])
    while let first = rest.popFirst() {
      var (group, size) = ([first], first.value.count)
      while let next = rest.first, size + next.value.count <= LogBlock.maxBytes {
        size += [next].storedBytes
        group.append(rest.removeFirst())
      }
      let bytes = StoreRecord.encode(group)
      let block = LogBlock(
        bucket: bucket, object: name, offset: content.count, size: bytes.count,
        hash: ContentHash(of: bytes), chunks: group.count, firstKey: first.key)
      changes.append(
        StoreRecord(key: LogBlock.key(ofChunk: (group.last ?? first).key), value: block.encoded()))
      content += bytes
    }
    archive.buckets[index].objects += 1
    transfers.append(
      Transfer(
        bucket: bucket, object: name, content: content, deletes: false, changesOnSuccess: changes))
    return entry
  }
}
