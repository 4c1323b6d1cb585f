public import Definitions
public import Messages
public import Units

/// The values that a requeued execution inherits from the ended one. The leader reads them at its
/// applied index (`QueryKind.requeueSource`), because apply does not read from disk.
public struct RequeueSource: Hashable, Sendable {
  public var execution: RecordID
  public var job: RecordID
  public var payload: Bytes
  public var contentType: String
  public var priority: UInt8
  public var root: RecordID
  public var labels: [Label]
  var cause: ExecutionCause?
  var placement: PlacementRule?
  var options = ExecutionOptions()
  /// The `FlowArchive` of a parent.
  package var archive: Bytes = []
  /// Whether the payload was changed, so that the flow's completed members also run again.
  public var restartsFlow = false
  var dedupKey = ""
  /// Empty if the execution was in its job's queue. The new execution then follows the job.
  var queue = ""
  /// If not empty, a fleet run is repeated only on these hosts. Apply sets it, so it is not encoded.
  var onlyHosts: [String] = []
  /// The role of the new execution in its schedule. Apply sets it too.
  var role = ScheduleRole.requeue

  public init(
    execution: RecordID, job: RecordID, payload: Bytes, contentType: String, priority: UInt8,
    root: RecordID, labels: [Label]
  ) {
    self.execution = execution
    self.job = job
    self.payload = payload
    self.contentType = contentType
    self.priority = priority
    self.root = root
    self.labels = labels
  }

  /// - Parameter separate: The payload, if it is stored in a separate record.
  /// - Parameter version: The cluster's current machine version.
  package init(_ execution: RecordID, _ creation: NewExecutionRecord, separate: Bytes?) {
    self.init(
      execution: execution, job: creation.job, payload: creation.payload ?? separate ?? [],
      contentType: creation.contentType, priority: creation.priority, root: creation.root,
      labels: creation.labels)
    cause = creation.firstCause
    dedupKey = creation.dedupKey
    if creation.hasOwnQueue { queue = creation.queue }
    placement = creation.placement
    options = creation.options
  }

  /// The first byte of a command that contains sources.
  enum Format: UInt8 {
    case plain = 1
    case withCauses = 2

    init(of sources: some Sequence<RequeueSource>) {
      self = sources.contains { $0.cause != nil } ? .withCauses : .plain
    }
  }

  func write(to record: inout RecordWriter, _ format: Format) {
    record.id(execution)
    record.id(job)
    record.blob(payload)
    record.text(contentType)
    record.byte(priority)
    record.id(root)
    record.labels(labels)
    guard format == .withCauses else { return }
    let hasOptions = !options.isEmpty || !archive.isEmpty || restartsFlow && !dedupKey.isEmpty
    let texts: UInt8 = (dedupKey.isEmpty ? 0 : 8) | (queue.isEmpty ? 0 : 16)
    record.byte(
      (cause == nil ? 0 : 1) | (placement == nil ? 0 : 2) | (hasOptions ? 4 : 0) | texts)
    for text in [dedupKey, queue] where !text.isEmpty { record.text(text) }
    cause?.write(to: &record)
    placement?.write(to: &record)
    guard hasOptions else { return }
    options.write(to: &record)
    record.blob(archive)
    record.flag(restartsFlow)
  }

  init(from record: inout RecordReader, _ format: Format) {
    execution = record.id()
    job = record.id()
    payload = record.blob()
    contentType = record.text()
    priority = record.byte()
    root = record.id()
    labels = record.labels()
    let mask = format == .withCauses ? record.byte() : 0
    if mask & 8 != 0 { dedupKey = record.text() }
    if mask & 16 != 0 { queue = record.text() }
    if mask & 1 != 0 { cause = ExecutionCause(from: &record) }
    if mask & 2 != 0 { placement = .read(from: &record) }
    guard mask & 4 != 0 else { return }
    (options, archive, restartsFlow) = (
      ExecutionOptions(from: &record), record.blob(), record.flag()
    )
  }
}

/// An ended execution that is about to be requeued: the values that the new execution inherits, and
/// the values that the response reports about the old one.
public struct RequeueCandidate: Hashable, Sendable {
  public var source: RequeueSource
  public var state: ExecutionState
  /// The version of the job that the execution ran.
  public var jobVersion: UInt64
  /// The execution that an earlier requeue created from this one, or `none` if there was no earlier
  /// requeue.
  public var before: RecordID

  /// Whether the execution failed, or completed although parts of its flow failed.
  public var hasFailed: Bool {
    state.isFailure
      || state == .completed
        && FlowArchive.decode(source.archive)?.contains(where: \.isFailure) == true
  }

  package func encoded() -> Bytes {
    var record = RecordWriter(capacity: source.payload.count + 80)
    record.byte(state.rawValue)
    record.number(jobVersion)
    record.id(before)
    source.write(to: &record, .withCauses)
    return record.bytes
  }

  package init(source: RequeueSource, state: ExecutionState, jobVersion: UInt64, before: RecordID) {
    self.source = source
    self.state = state
    self.jobVersion = jobVersion
    self.before = before
  }

  /// Returns nil if the bytes cannot be decoded.
  public init?(_ bytes: ArraySlice<UInt8>) {
    var record = RecordReader(bytes)
    guard let state = ExecutionState(rawValue: record.byte()) else { return nil }
    self.state = state
    jobVersion = record.number()
    before = record.id()
    source = RequeueSource(from: &record, .withCauses)
    if record.isDamaged || !record.isAtEnd { return nil }
  }
}

/// Restarts ended executions, each as a new execution with a fresh retry budget. Either all are
/// requeued or none.
public struct RequeueCommand: Hashable, Sendable {
  /// The maximum number of executions in one command.
  public static let maximum = 1_000

  public var sources: [RequeueSource]
  /// Nil only in the commands of a log that is being converted.
  public var options: Options?

  public init(sources: [RequeueSource], options: Options? = nil) {
    self.sources = sources
    self.options = options
  }

  public struct Options: Hashable, Sendable {
    public var isDryRun: Bool
    /// Whether each new execution runs the version that its source ran.
    public var keepsDefinition: Bool
    /// For each source, the version of the job that it ran, and the execution that an
    /// earlier requeue created from it.
    public var origins: [Origin] = []
    /// Executions that are not requeued because they did not fail.
    public var leftOut: [SkippedExecution] = []
    package var definitions = KeptDefinitions()
    /// These two fields come from the request.
    public var fromStep = ""
    public var fingerprints: [String] = []
    /// These two fields come from the request.
    public var doneSteps: [String] = []
    public var note = ""

    public struct Origin: Hashable, Sendable {
      public var jobVersion: UInt64
      public var before: RecordID

      public init(jobVersion: UInt64, before: RecordID) {
        self.jobVersion = jobVersion
        self.before = before
      }
    }

    public struct SkippedExecution: Hashable, Sendable {
      public var execution: RecordID
      public var state: ExecutionState

      public init(execution: RecordID, state: ExecutionState) {
        self.execution = execution
        self.state = state
      }
    }

    public init(isDryRun: Bool, keepsDefinition: Bool) {
      self.isDryRun = isDryRun
      self.keepsDefinition = keepsDefinition
    }

    fileprivate func write(to record: inout RecordWriter) {
      record.flag(isDryRun)
      record.flag(keepsDefinition)
      record.number(origins.count)
      for origin in origins {
        record.number(origin.jobVersion)
        record.id(origin.before)
      }
      record.number(leftOut.count)
      for item in leftOut {
        record.id(item.execution)
        record.byte(item.state.rawValue)
      }
      let hasPlanFields = !fromStep.isEmpty || !fingerprints.isEmpty || !doneSteps.isEmpty
      if !definitions.isEmpty || hasPlanFields { definitions.write(to: &record) }
      guard hasPlanFields else { return }
      record.text(fromStep)
      record.texts(fingerprints)
      guard !doneSteps.isEmpty else { return }
      record.texts(doneSteps)
      record.text(note)
    }

    fileprivate init(from record: inout RecordReader) {
      isDryRun = record.flag()
      keepsDefinition = record.flag()
      for _ in 0..<record.items() {
        origins.append(Origin(jobVersion: record.number(), before: record.id()))
      }
      for _ in 0..<record.items() {
        let execution = record.id()
        guard let state = ExecutionState(rawValue: record.byte()) else {
          record.fail()
          return
        }
        leftOut.append(SkippedExecution(execution: execution, state: state))
      }
      if !record.isAtEnd { definitions = KeptDefinitions(from: &record) }
      if !record.isAtEnd { (fromStep, fingerprints) = (record.text(), record.texts()) }
      if !record.isAtEnd { (doneSteps, note) = (record.texts(), record.text()) }
    }
  }

  public func encoded() -> Bytes {
    var record = RecordWriter(capacity: 256 * sources.count + 8)
    let format = RequeueSource.Format(of: sources)
    record.byte(format.rawValue)
    record.number(sources.count)
    for source in sources { source.write(to: &record, format) }
    if let options { options.write(to: &record) }
    return record.bytes
  }

  /// Returns nil if the bytes are not a valid encoding of this command.
  public init?(_ bytes: ArraySlice<UInt8>) {
    var record = RecordReader(bytes)
    guard let format = RequeueSource.Format(rawValue: record.byte()) else { return nil }
    sources = []
    for _ in 0..<record.items() { sources.append(RequeueSource(from: &record, format)) }
    if !record.isDamaged && !record.isAtEnd { options = Options(from: &record) }
    if record.isDamaged || !record.isAtEnd { return nil }
  }
}
