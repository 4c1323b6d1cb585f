import Definitions
package import Messages
package import Units

/// The buckets that hold logs, and the progress of moving logs there (decision 0078).
package struct LogArchive: Equatable, Sendable {
  package struct Bucket: Equatable, Sendable {
    package var id: UInt64
    package var location: LogBucket
    /// Whether the objects belong to the cluster that this one was restored from.
    package var isInherited = false
    /// The number of objects that exist or may exist.
    package var objects = 0
    /// Whether a probe has succeeded since the last failure or change of the settings.
    package var isReady = false
    package var error = ""

    package func isCurrent(_ setting: LogBucket) -> Bool {
      !isInherited && location.url == setting.url
    }
  }

  /// A smaller log stays in the cluster, where it costs less than the requests for an object.
  package static let minBytes: UInt64 = 1 << 10
  static let maxBuckets = 16

  /// Increases with every change, so that no command applies after the state that it was based on.
  package var revision: UInt64 = 0
  /// The current bucket, and former ones that still have objects.
  package var buckets: [Bucket] = []
  /// The ids of executions that may have ended, without being queued, before the bucket was set.
  package var unqueued: Range<UInt64> = 0..<0

  /// The queue is ordered by end time. Deleted executions come first, under the epoch.
  package static func queueKey(_ id: RecordID, ended: Instant = .epoch) -> Bytes {
    Keys.key(.logQueue, UInt64(clamping: ended.microseconds), id.rawValue)
  }

  package func encoded() -> Bytes {
    var record = RecordWriter()
    record.byte(1)
    for number in [revision, unqueued.lowerBound, unqueued.upperBound] { record.number(number) }
    record.number(buckets.count)
    for bucket in buckets {
      record.number(bucket.id)
      record.blob(bucket.location.encoded())
      record.flag(bucket.isInherited)
      record.number(bucket.objects)
      record.flag(bucket.isReady)
      record.text(bucket.error)
    }
    return record.bytes
  }

  mutating func load(_ bytes: Bytes) -> Bool {
    var record = RecordReader(bytes)
    guard record.byte() == 1 else { return false }
    revision = record.number()
    let lower = record.number()
    unqueued = lower..<max(lower, record.number())
    buckets = (0..<record.items()).map { _ in
      Bucket(
        id: record.number(), location: (try? LogBucket(decoding: record.blob())) ?? LogBucket(),
        isInherited: record.flag(), objects: record.count(), isReady: record.flag(),
        error: record.text())
    }
    return !record.isDamaged
  }

  mutating func write(_ output: inout ApplyOutput) {
    revision += 1
    output.put(Keys.key(.logArchive), encoded())
  }
}

extension StateMachine {
  /// Where each bucket's objects are. Deleting the secret of a former bucket retires that bucket, and
  /// its objects are then expected in the current one.
  package var logLocations: [UInt64: LogBucket] {
    logArchive.buckets.reduce(into: [:]) {
      let location = secrets[$1.location.secret] == nil ? settings.logBucket : $1.location
      if !location.url.isEmpty { $0[$1.id] = location }
    }
  }

  package var logBucket: LogBucket { settings.logBucket }
  package var bucketsWithLogs: [LogBucket] {
    logArchive.buckets.filter { $0.objects > 0 }.compactMap { logLocations[$0.id] }
  }

  func checkNew(_ bucket: LogBucket) throws(Refusal) {
    guard bucket != settings.logBucket, !bucket.url.isEmpty else { return }
    guard !bucket.secret.isEmpty else { throw .required("settings.log_bucket.secret") }
    guard secrets[bucket.secret] != nil else { throw .notFound(.secret, name: bucket.secret) }
    let count = Set(logArchive.buckets.map(\.location.url) + [bucket.url]).count
    guard count > LogArchive.maxBuckets else { return }
    throw .tooMany("settings.log_bucket", count: count, maximum: LogArchive.maxBuckets)
  }

  mutating func logBucketChanged(wasSet: Bool, _ output: inout ApplyOutput) {
    let new = settings.logBucket
    for (index, bucket) in logArchive.buckets.enumerated() where bucket.location.url == new.url {
      (logArchive.buckets[index].location, logArchive.buckets[index].isReady) = (new, false)
    }
    if !new.url.isEmpty, !logArchive.buckets.contains(where: { $0.isCurrent(new) }) {
      logArchive.buckets.append(LogArchive.Bucket(id: logArchive.revision, location: new))
    }
    if !wasSet { logArchive.unqueued = 0..<RecordID(index: index.next(), position: 0).rawValue }
    logArchive.write(&output)
  }

  /// After a restore, the original cluster may still be running and need its objects. A recovery
  /// abandons the original.
  mutating func inheritLogBuckets(after cause: RecoverCommand.Cause, _ output: inout ApplyOutput) {
    guard cause == .restore, !logArchive.buckets.isEmpty else { return }
    for index in logArchive.buckets.indices { logArchive.buckets[index].isInherited = true }
    settings.logBucket.deleteInherited = false
    output.put(Keys.key(.setting), settings.encoded())
    logBucketChanged(wasSet: true, &output)
  }

  /// Applies a command of a `LogRound`: the new archive, and changes in which an empty value deletes.
  mutating func archiveLogs(_ changes: [StoreRecord], _ output: inout ApplyOutput) throws(Refusal)
    -> CommandOutcome
  {
    var new = LogArchive()
    guard !logArchive.buckets.isEmpty, new.load(changes.first?.value ?? []),
      new.revision == logArchive.revision
    else {
      throw .versionMismatch(
        .settings, name: "log_bucket", has: logArchive.revision, expected: new.revision)
    }
    logArchive = new
    logArchive.write(&output)
    for change in changes where [.log, .logBlock, .logQueue, .logTrash].contains(change.kind) {
      change.value.isEmpty ? output.delete(change.key) : output.put(change.key, change.value)
    }
    return .success([])
  }
}

extension StoreRecord {
  package var kind: Keys.Kind? { key.first.flatMap(Keys.Kind.init) }

  package static func list(_ bytes: ArraySlice<UInt8>) -> [StoreRecord]? {
    var reader = RecordReader(bytes)
    let all = (0..<reader.items()).map { _ in StoreRecord(key: reader.blob(), value: reader.blob())
    }
    return reader.isDamaged ? nil : all
  }
}
