import Units

/// A job with its newest definition, its counts and its state of service.
struct JobState: Sendable {
  var id = RecordID.none
  var name = ""
  /// The slot of the newest definition; -1 for a free slot of the table.
  var current: Int32 = -1
  /// Grows with every change.
  var number: UInt64 = 1
  /// The first version with the newest definition, if only the job's schedule has changed since.
  var definedAt: UInt64?
  var created = Instant.epoch
  var updated = Instant.epoch
  var creator = ""
  /// Set if it belongs to a module: waiting executions then follow the newest definition.
  var module = RecordID.none
  /// Set if a request put it into `module`, and not the manifest. No deploy could create it again,
  /// so it keeps its name and can be changed while the module is disabled.
  var isAttached = false
  /// Set by clients that apply many jobs at once; empty for others.
  var owner = ""
  var deletion = Deletion.none
  /// Set if somebody disabled the job, nil if only its definition does.
  var disableRecord: DisableRecord?
  /// The last declaration of a job that its module's manifest leaves out. When the job comes back,
  /// this distinguishes manual changes from changes of the manifest.
  var lastDeclaration: ModuleState.Handler?
  /// Slots of all versions that are kept, oldest first; few.
  var versions: [Int32] = []
  var live = 0
  var running = 0
  /// Sorted; rebuilt from the schedules.
  var schedules: [RecordID] = []
  var counts = JobCounts()
  /// Whether the current entry changed `counts`.
  var isTouched = false
  /// Where in its entry the last start was. It is not stored, since it only orders what a leader
  /// proposes.
  var startPosition: UInt32 = 0
  /// The last start of the job's common groups, while later ones were of other groups. Not stored.
  private var keptTurn: ReadyIndex.LastStart?
  /// Those of the newest definition; `JobTable` keeps them up to date.
  var limits: JobLimits?
  /// Set while its rate, a hold or a full pool lets nothing start.
  var isGated = false
  /// Set while a freeze of some jobs or modules covers it. Not stored.
  var isFrozen = false

  /// Whether the job is deleted or out of service, and what happens to its live executions.
  enum Deletion: UInt8, Sendable, Hashable {
    case none = 0
    /// Deleted, but kept until its last live execution has ended by itself.
    case orphaning = 1
    /// Deleted, and its live executions are cancelled step by step.
    case cancelling = 2
    /// Its module is disabled: no execution of it starts, and it comes back unchanged with the
    /// module.
    case moduleDisabled = 3
    /// The manifest of its module leaves it out. Live executions continue; the job, its schedules
    /// and its history are kept for a version that names it again.
    case omitted = 4
    /// Deleted with its module: waiting executions are cancelled step by step, running ones end by
    /// themselves.
    case deletedWithModule = 5

    /// Whether executions of the job start.
    var allowsStarts: Bool {
      switch self {
      case .none, .orphaning, .omitted: true
      case .cancelling, .moduleDisabled, .deletedWithModule: false
      }
    }

    /// Whether executions that end without success are retried.
    var allowsRetries: Bool { self != .cancelling && self != .deletedWithModule }
  }

  /// Not in service: deleted and kept for its last live executions, or suspended.
  var isDeleting: Bool { deletion != .none }

  /// Out of service until its module brings it back.
  var isSuspended: Bool { deletion == .moduleDisabled || deletion == .omitted }

  /// Deleted, and its last execution has ended.
  var isRemovable: Bool { isDeleting && !isSuspended && live == 0 }

  /// Suspended without live executions: only its module knows of it, and its name is free.
  var isHidden: Bool { isSuspended && live == 0 && !isAttached }

  /// In service, or attached to a disabled module.
  var isEditable: Bool { deletion == .none || isAttached && deletion == .moduleDisabled }

  /// Whether a manifest of this module created it.
  func isDeclared(by module: RecordID) -> Bool {
    module != .none && self.module == module && !isAttached
  }

  /// The bit for `isAttached` in the stored byte of `deletion`.
  private static let attachedBit: UInt8 = 0x80
  /// The bit that says that `definedAt` follows that byte.
  private static let definedAtBit: UInt8 = 0x40

  var lastStart: ReadyIndex.LastStart {
    ReadyIndex.LastStart(time: counts.lastStarted, position: startPosition)
  }

  /// Where the groups of executions without placement and limits of their own stand in the order.
  var turn: ReadyIndex.LastStart { keptTurn ?? lastStart }

  // `JobTable` updates its index after each access that changes a job, so these change it once.

  mutating func recordStart(at time: Instant, position: UInt32, keepsTurn: Bool = false) {
    keptTurn = keepsTurn ? turn : nil
    startPosition = position
    running += 1
    counts.lastStarted = time
  }

  mutating func recordEnd(of execution: RecordID, _ state: ExecutionState, at time: Instant) {
    live -= 1
    counts.ended[Int(state.rawValue)] += 1
    counts.lastEnded = time
    counts.lastExecution = execution
    counts.lastState = state.rawValue
  }

  /// With the newest definition, whose number is the job's own.
  func encoded(_ definition: borrowing JobDefinition) -> Bytes {
    var record = RecordWriter(capacity: 256)
    record.byte(1)
    record.number(number)
    record.time(created)
    record.time(updated)
    record.text(creator)
    record.id(module)
    record.text(owner)
    record.byte(
      deletion.rawValue | (isAttached ? JobState.attachedBit : 0)
        | (definedAt == nil ? 0 : JobState.definedAtBit))
    if let definedAt { record.number(definedAt) }
    definition.write(to: &record)
    // Up to machine version 2 a record ends here.
    if disableRecord == nil && lastDeclaration == nil { return record.bytes }
    // The epoch stands for a job that nobody disabled.
    (disableRecord ?? DisableRecord(since: .epoch)).write(to: &record)
    if let lastDeclaration {
      lastDeclaration.write(to: &record)
      if !lastDeclaration.schedules.isEmpty { lastDeclaration.writeSchedules(to: &record) }
    }
    return record.bytes
  }

  init() {}

  /// The job and its newest definition; nil if the bytes are not such a record.
  static func decode(
    _ id: RecordID, _ bytes: Bytes
  ) -> (job: JobState, definition: JobDefinition)? {
    var record = RecordReader(bytes)
    guard record.byte() == 1 else { return nil }
    var job = JobState()
    job.id = id
    job.number = record.number()
    job.created = record.time()
    job.updated = record.time()
    job.creator = record.text()
    job.module = record.id()
    job.owner = record.text()
    let service = record.byte()
    job.deletion = Deletion(rawValue: service & ~(attachedBit | definedAtBit)) ?? .none
    job.isAttached = service & attachedBit != 0
    if service & definedAtBit != 0 { job.definedAt = record.number() }
    let definition = JobDefinition(from: &record)
    job.name = definition.name
    if !record.isAtEnd {
      let disableRecord = DisableRecord(from: &record)
      if disableRecord.since != .epoch { job.disableRecord = disableRecord }
      if !record.isAtEnd { job.lastDeclaration = ModuleState.Handler(from: &record) }
      if !record.isAtEnd { job.lastDeclaration?.readSchedules(from: &record) }
    }
    return record.isDamaged ? nil : (job, definition)
  }
}

/// What happened to a job's executions.
struct JobCounts: Sendable, Hashable {
  /// By raw value of the terminal state.
  var ended: [UInt64] = Array(repeating: 0, count: 10)
  var created: UInt64 = 0
  var lastStarted = Instant.epoch
  var lastEnded = Instant.epoch
  var lastExecution = RecordID.none
  var lastState: UInt8 = 0
  var statistics = JobStatistics()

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
