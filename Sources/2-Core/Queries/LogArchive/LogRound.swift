package import Messages
package import StateMachine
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
    package var changesOnSuccess: [StoreRecord] = []

    package init(
      bucket: UInt64, object: String, content: Bytes? = nil, deletes: Bool = true,
      changesOnSuccess: [StoreRecord] = []
    ) {
      self.bucket = bucket
      self.object = object
      self.content = content
      self.deletes = deletes
      self.changesOnSuccess = changesOnSuccess
    }
  }

  package static let maxItems = 128
  package static let maxUploads = 32
  package static let maxChunks = 1_000
  /// The logs of one round share 8 MiB, because the survey copies them on the event loop.
  package static func objectBytes(among logs: Int) -> Int { (8 << 20) / max(8, logs) }

  package var archive: LogArchive
  package let locations: [UInt64: LogBucket]
  /// The transfers with content come first, beginning with a probe that writes.
  package var transfers: [Transfer] = []
  package let setting: LogBucket

  /// Returns nil if there is no bucket, or while the cluster is held.
  package init?(_ machine: borrowing StateMachine) {
    guard !machine.logArchive.buckets.isEmpty, machine.heldSince == nil else { return nil }
    (archive, setting) = (machine.logArchive, machine.settings.logBucket)
    locations = machine.logLocations
  }

  package var current: Int? { archive.buckets.firstIndex { $0.isCurrent(setting) } }

  package var writable: [LogArchive.Bucket] {
    archive.buckets.filter {
      locations[$0.id] != nil && (!$0.isInherited || setting.deleteInherited)
    }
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
}
