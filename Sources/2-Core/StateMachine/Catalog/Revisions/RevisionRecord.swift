package import Definitions
package import Messages
package import Units

/// Everything that one version of a job consists of.
package struct JobSnapshot: Hashable, Sendable {
  package var definition: JobDefinition
  /// The expression and the zone of the schedule named `default`, or nil if there is none.
  var schedule: Timing?
  var owner = ""
  var isDisabledByFile = false
  /// All of the job's schedules, or nil if they are not recorded.
  package var schedules: [ScheduleState]?

  struct Timing: Hashable, Sendable {
    var expression: String
    var zone: String
  }

  /// The job as it was written. Updates are applied to this message.
  var source: Job {
    var job = definition.message
    (job.name, job.enabled) = (definition.name, definition.isEnabled)
    if job.resources == nil, definition.limits != AttemptLimits() {
      job.resources = definition.resourceLimits
    }
    setTiming(of: &job)
    return job
  }

  /// The job with its defaults filled in, so that two versions differ only where they behave
  /// differently.
  package var effective: Job {
    var job = definition.effectiveMessage
    setTiming(of: &job)
    job.bundle = definition.bundle == .zero ? "" : definition.bundle.description
    (job.owner, job.importRecord, job.runtime, job.disabled, job.usedBy) = (owner, "", "", nil, [])
    return job
  }

  private func setTiming(of job: inout Job) {
    guard let schedule else { return }
    (job.schedule, job.zone) = (schedule.expression, schedule.zone == "UTC" ? "" : schedule.zone)
  }

  func write(to record: inout RecordWriter) {
    definition.write(to: &record)
    record.text(owner)
    record.flag(schedule != nil)
    if let schedule { record.texts([schedule.expression, schedule.zone]) }
  }
}

extension JobSnapshot {
  init(from record: inout RecordReader) {
    definition = JobDefinition(from: &record)
    owner = record.text()
    guard record.flag() else { return }
    let texts = record.texts()
    schedule = Timing(expression: texts.first ?? "", zone: texts.last ?? "")
  }
}

/// The stored form of one version of a job. It includes the previous version, so that its changes
/// can still be shown after retention has removed that version.
package struct RevisionRecord: Sendable {
  /// The number of a job's newest versions that are kept even if no execution uses them.
  static let keptCount: UInt64 = 20

  package var job: RecordID
  package var number: UInt64
  /// The epoch if the time is unknown.
  package var time = Instant.epoch
  package var author = ""
  var cause = JobRevision.Cause.unspecified
  var restored: UInt64 = 0
  var commit = ""
  /// Renames with a lower id came before this version. It is `none` if no job had been renamed.
  package var namedAt = RecordID.none
  package var snapshot: JobSnapshot
  var previous: JobSnapshot?

  package static func key(_ job: RecordID, _ number: UInt64) -> Bytes {
    Keys.key(.jobRevision, job.rawValue, number)
  }

  package static let maxScannedBytes = 2 << 20

  package var changes: [FieldChange] {
    previous.map { snapshot.changes(since: $0) } ?? []
  }

  package var message: JobRevision {
    JobRevision(
      version: number, createTime: Rendering.time(time), author: author, cause: cause,
      restoredVersion: restored, changes: changes, schedulesRecorded: snapshot.schedules != nil,
      commit: commit)
  }

  func encoded() -> Bytes {
    var record = RecordWriter(capacity: 512)
    let hasSchedules = (snapshot.schedules ?? previous?.schedules) != nil
    let extras: UInt8 = (commit.isEmpty ? 0 : 4) | (namedAt == .none ? 0 : 8)
    record.byte((hasSchedules ? 2 : 1) | extras)
    record.time(time)
    record.text(author)
    record.byte(UInt8(clamping: cause.rawValue))
    record.number(restored)
    if !commit.isEmpty { record.text(commit) }
    if namedAt != .none { record.id(namedAt) }
    for version in [snapshot, previous] {
      version?.write(to: &record)
      if hasSchedules { version?.writeSchedules(to: &record) }
    }
    return record.bytes
  }
}

extension RevisionRecord {
  package init?(_ stored: StoreRecord?) {
    guard let stored, let job = Keys.id(stored.key), let number = Keys.secondID(stored.key) else {
      return nil
    }
    var record = RecordReader(stored.value)
    let format = record.byte()
    guard [1, 2].contains(format & ~12) else { return nil }
    let (hasCommit, hasNamedAt) = (format & 4 != 0, format & 8 != 0)
    self.init(
      job: job, number: number.rawValue, time: record.time(), author: record.text(),
      cause: JobRevision.Cause(rawValue: Int32(record.byte())), restored: record.number(),
      commit: hasCommit ? record.text() : "", namedAt: hasNamedAt ? record.id() : .none,
      snapshot: JobSnapshot(from: &record))
    if format & 2 != 0 { snapshot.readSchedules(from: &record) }
    if !record.isAtEnd { previous = JobSnapshot(from: &record) }
    if format & 2 != 0 { previous?.readSchedules(from: &record) }
    if record.isDamaged { return nil }
  }
}

/// The range of ids that contains every execution that has used a version of a job. Each bound is a
/// record of its own, because apply writes them at different times and cannot read the first again.
package enum VersionUse: UInt8 {
  case start = 0
  /// Absent while the version is in memory.
  case end = 1

  package static func keys(_ job: RecordID, _ number: UInt64) -> Keys.Range {
    Keys.starting(with: Keys.key(.versionUse, job.rawValue, number))
  }

  func key(_ job: RecordID, _ number: UInt64) -> Bytes {
    Keys.key(.versionUse, job.rawValue, number) + [rawValue]
  }

  func put(_ bound: RecordID, _ job: RecordID, _ number: UInt64, _ output: inout ApplyOutput) {
    var record = RecordWriter(capacity: 12)
    record.id(bound)
    output.put(key(job, number), record.bytes)
  }

  package func bound(in records: [StoreRecord]) -> RecordID? {
    records.first { $0.key.last == rawValue }.map {
      var record = RecordReader($0.value)
      return record.id()
    }
  }
}
