import Definitions
package import Units

/// A job, with its newest definition, its counters and its service state.
package struct JobState: Sendable {
  package var id = RecordID.none
  package var name = ""
  /// The slot of the newest definition, or -1 if this slot of the job table is free.
  package var current: Int32 = -1
  /// The job's version, which increases with every change.
  package var number: UInt64 = 1
  /// The version that introduced the newest definition, if only the job's schedule has changed
  /// since then.
  var definedAt: UInt64?
  /// Whether the job's versions are recorded. For a job from converted data, it is false until the
  /// first change.
  package var hasRevisions = false
  package var created = Instant.epoch
  package var updated = Instant.epoch
  package var creator = ""
  /// Nil unless a person with a narrowed role defined steps that run other jobs.
  var stepAuthor: Boxed<StepAuthor>?
  /// The authors of the newest definition's defaults, followed by those of its steps' payloads.
  var valueAuthors: Boxed<[String]>?
  /// Who last changed what the job runs while access control was on.
  var codeAuthor = ""
  /// The module that the job belongs to, if any. The waiting executions of such a job use its
  /// newest definition.
  package var module = RecordID.none
  /// Whether a request, rather than the manifest, added the job to `module`. No deploy could
  /// recreate such a job, so it keeps its name and stays editable while the module is disabled.
  var isAttached = false
  /// The owner that a client set when it applied a set of jobs, or empty.
  package var owner = ""
  /// Empty unless the upgrade has changed the job, or guards one of its keys.
  package var migration: MigrationMarks = []
  /// Oldest first.
  package var renames: [JobRename] = []
  package var deletion = Deletion.none
  /// Whether a job file disabled the job, and no user has disabled it since.
  package var isDisabledByFile = false
  /// Set if a user disabled the job. Nil if the job is enabled, or disabled only by its definition.
  package var disableRecord: DisableRecord?
  /// The last declaration of a job that its module's manifest now omits. When the job returns, it
  /// is used to distinguish manual changes from changes to the manifest.
  var lastDeclaration: Manifest.Handler?
  /// The slots of all versions in memory, in no particular order. There are usually few.
  package var versions: [Int32] = []
  package var live = 0
  package var running = 0
  /// The number of `live` executions that are hosts, items or command steps of a run. It is not stored.
  var liveParts = 0
  /// The number of references from fixed flows, which keep a deleted job. It is not stored.
  var pins = 0
  /// The ids of the job's schedules, sorted. The list is rebuilt from the schedules on loading.
  package var schedules: [RecordID] = []
  package var counts = JobCounts()
  /// Whether the current entry changed `counts`.
  var isTouched = false
  /// The position of the job's last start within its entry. It is not stored, because it only
  /// affects the order of a leader's proposals.
  var startPosition: UInt32 = 0
  /// The last start from the job's common groups, if later starts came from other groups. It is not
  /// stored.
  private(set) var keptTurn: ReadyIndex.LastStart?
  /// The limits of the newest definition. `JobTable` keeps them up to date.
  package var limits: JobLimits?
  /// Whether the job's rate limit, a hold or a full pool keeps all its executions from starting.
  var isGated = false
  /// Whether a freeze of selected jobs or modules covers the job. It is not stored.
  var isFrozen = false

  /// Whether the job is deleted or out of service, and what happens to its live executions.
  package enum Deletion: UInt8, Sendable, Hashable {
    case none = 0
    /// The job is deleted, but is kept until its last live execution has ended normally.
    case orphaning = 1
    /// The job is deleted, and its live executions are being cancelled in steps.
    case cancelling = 2
    /// The job's module is disabled. No execution starts, and the job returns unchanged when the
    /// module is enabled.
    case moduleDisabled = 3
    /// The module's manifest omits the job. Live executions continue. The job, its schedules and
    /// its history are kept in case a later version declares it again.
    case omitted = 4
    /// The job was deleted with its module. Waiting executions are cancelled in steps, and running
    /// ones are allowed to finish.
    case deletedWithModule = 5
    /// These follow a deletion that lets nothing start, once only cleanup remains of the job.
    case cleaningUp = 6
    case cleaningUpWithModule = 7

    var isCleaningUp: Bool { self == .cleaningUp || self == .cleaningUpWithModule }
    var isWithModule: Bool { self == .deletedWithModule || self == .cleaningUpWithModule }

    /// Whether the job's executions may start.
    var allowsStarts: Bool {
      switch self {
      case .none, .orphaning, .omitted, .cleaningUp, .cleaningUpWithModule: true
      case .cancelling, .moduleDisabled, .deletedWithModule: false
      }
    }

    /// Whether unsuccessful attempts are retried.
    var allowsRetries: Bool { self != .cancelling && self != .deletedWithModule }
  }

  /// Whether the job is out of service: either suspended, or deleted and kept for its last live
  /// executions.
  package var isDeleting: Bool { deletion != .none }

  /// Whether the job is out of service until its module restores it.
  var isSuspended: Bool { deletion == .moduleDisabled || deletion == .omitted }

  /// Whether a live execution or a fixed flow needs the job.
  var isInUse: Bool { live > 0 || pins > 0 }

  /// Whether the job is deleted and no longer in use.
  var isRemovable: Bool { isDeleting && !isSuspended && !isInUse }

  /// Whether the job is suspended and not in use. Only its module then knows about it,
  /// and its name is free.
  package var isHidden: Bool { isSuspended && !isInUse && !isAttached }

  /// Whether the job is in service, or attached to a disabled module.
  package var isEditable: Bool { deletion == .none || isAttached && deletion == .moduleDisabled }

  /// Returns whether a manifest of this module created the job.
  func isDeclared(by module: RecordID) -> Bool {
    module != .none && self.module == module && !isAttached
  }

  /// The bit for `isAttached` in the stored byte of `deletion`.
  private static let attachedBit: UInt8 = 0x80
  /// The bit that indicates that `definedAt` follows the stored byte of `deletion`.
  private static let definedAtBit: UInt8 = 0x40
  private static let revisionsBit: UInt8 = 0x20
  private static let permanentBit: UInt8 = 0x10
  private static let stepAuthorBit: UInt8 = 0x08

  var lastStart: ReadyIndex.LastStart {
    ReadyIndex.LastStart(time: counts.lastStarted, position: startPosition)
  }

  /// The position in the dispatch order of the job's common groups, whose executions have no
  /// placement or limits of their own.
  var turn: ReadyIndex.LastStart { keptTurn ?? lastStart }

  // `JobTable` updates its index after every access that changes a job, so these methods make all
  // their changes in one access.

  mutating func recordStart(at time: Instant, position: UInt32, keepsTurn: Bool = false) {
    keptTurn = keepsTurn ? turn : nil
    startPosition = position
    running += 1
    counts.lastStarted = time
  }

  mutating func correctCounts(_ rewind: Rewind) {
    keptTurn = nil
    rewind.clamp(&counts.lastStarted)
    rewind.clamp(&counts.lastEnded)
    counts.statistics.correct(rewind)
  }

  mutating func recordEnd(of execution: RecordID, _ state: ExecutionState, at time: Instant) {
    live -= 1
    counts.ended[Int(state.rawValue)] += 1
    counts.lastEnded = time
    counts.lastExecution = execution
    counts.lastState = state.rawValue
  }

  /// Encodes the job with its newest definition, whose version number is the job's.
  func encoded(_ definition: borrowing JobDefinition) -> Bytes {
    var record = RecordWriter(capacity: 256)
    record.byte(
      (isDisabledByFile ? 2 : 1) + (valueAuthors == nil ? 0 : 2) + (renames.isEmpty ? 0 : 8)
        + (codeAuthor.isEmpty ? 0 : 16) + (migration.isEmpty ? 0 : 32))
    if !migration.isEmpty { record.number(UInt64(migration.rawValue)) }
    if !codeAuthor.isEmpty { record.text(codeAuthor) }
    if !renames.isEmpty { JobRename.write(renames, to: &record) }
    if let valueAuthors { record.texts(valueAuthors.value) }
    record.number(number)
    record.time(created)
    record.time(updated)
    record.text(creator)
    record.id(module)
    record.text(owner)
    let authorship = stepAuthor == nil ? 0 : JobState.stepAuthorBit
    let permanence = disableRecord?.isPermanent == true ? JobState.permanentBit : 0
    record.byte(
      deletion.rawValue | (isAttached ? JobState.attachedBit : 0)
        | (definedAt == nil ? 0 : JobState.definedAtBit)
        | (hasRevisions ? JobState.revisionsBit : 0)
        | permanence | authorship)
    if let definedAt { record.number(definedAt) }
    stepAuthor?.value.write(to: &record)
    definition.write(to: &record)
    // Up to machine version 2, the record ends here.
    if disableRecord == nil && lastDeclaration == nil { return record.bytes }
    // The epoch means that no user has disabled the job.
    (disableRecord ?? DisableRecord(since: .epoch)).write(to: &record)
    if let lastDeclaration {
      lastDeclaration.write(to: &record)
      if !lastDeclaration.schedules.isEmpty { lastDeclaration.writeSchedules(to: &record) }
    }
    return record.bytes
  }

  init() {}

  /// Decodes a job and its newest definition. Returns nil if the bytes are not a valid job record.
  static func decode(
    _ id: RecordID, _ bytes: Bytes
  ) -> (job: JobState, definition: JobDefinition)? {
    var record = RecordReader(bytes)
    let head = record.byte()
    let format = head & ~56
    guard (1...4).contains(format) else { return nil }
    var job = JobState()
    if head & 32 != 0 {
      job.migration = MigrationMarks(rawValue: UInt32(truncatingIfNeeded: record.number()))
    }
    if head & 16 != 0 { job.codeAuthor = record.text() }
    if head & 8 != 0 { job.renames = JobRename.read(from: &record) }
    job.isDisabledByFile = format == 2 || format == 4
    if format > 2 { job.valueAuthors = Boxed(record.texts()) }
    job.id = id
    job.number = record.number()
    job.created = record.time()
    job.updated = record.time()
    job.creator = record.text()
    job.module = record.id()
    job.owner = record.text()
    let service = record.byte()
    job.deletion =
      Deletion(
        rawValue: service
          & ~(attachedBit | definedAtBit | revisionsBit | permanentBit | stepAuthorBit))
      ?? .none
    job.hasRevisions = service & revisionsBit != 0
    job.isAttached = service & attachedBit != 0
    if service & definedAtBit != 0 { job.definedAt = record.number() }
    if service & stepAuthorBit != 0 { job.stepAuthor = Boxed(StepAuthor(from: &record)) }
    let definition = JobDefinition(from: &record)
    job.name = definition.name
    if !record.isAtEnd {
      var disableRecord = DisableRecord(from: &record)
      disableRecord.isPermanent = service & permanentBit != 0
      if disableRecord.since != .epoch { job.disableRecord = disableRecord }
      if !record.isAtEnd { job.lastDeclaration = Manifest.Handler(from: &record) }
      if !record.isAtEnd { job.lastDeclaration?.readSchedules(from: &record) }
    }
    return record.isDamaged ? nil : (job, definition)
  }
}

/// Counters and statistics for a job's executions.
package struct JobCounts: Sendable, Hashable {
  /// The number of ended executions, indexed by the raw value of the terminal state.
  package var ended: [UInt64] = Array(repeating: 0, count: 10)
  package var created: UInt64 = 0
  package var lastStarted = Instant.epoch
  var lastEnded = Instant.epoch
  package var lastExecution = RecordID.none
  package var lastState: UInt8 = 0
  package var statistics = JobStatistics()

  func encoded() -> Bytes {
    var record = RecordWriter(capacity: 128)
    write(to: &record)
    return record.bytes
  }

  func write(to record: inout RecordWriter) {
    record.byte(1)
    record.number(created)
    for state in 1..<10 { record.number(ended[state]) }
    record.time(lastStarted)
    record.time(lastEnded)
    record.id(lastExecution)
    record.byte(lastState)
    if !statistics.isEmpty { statistics.write(to: &record) }
  }

  init() {}

  init?(_ bytes: Bytes) {
    var record = RecordReader(bytes)
    guard record.byte() == 1 else { return nil }
    created = record.number()
    for state in 1..<10 { ended[state] = record.number() }
    lastStarted = record.time()
    lastEnded = record.time()
    lastExecution = record.id()
    lastState = record.byte()
    if !record.isAtEnd { statistics = JobStatistics(from: &record) }
    if record.isDamaged { return nil }
  }
}
