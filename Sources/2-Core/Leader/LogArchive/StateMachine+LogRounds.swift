package import Queries
package import StateMachine
package import Units

extension LogRound {
  package var isFailing: Bool { current.map { !archive.buckets[$0].error.isEmpty } ?? false }

  /// - Parameter settled: a revision so old that no upload from before it can still arrive.
  package static func survey(settled: UInt64) -> Query {
    Query(.logSurvey, Keys.key(.logTrash, max(1, settled)))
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
