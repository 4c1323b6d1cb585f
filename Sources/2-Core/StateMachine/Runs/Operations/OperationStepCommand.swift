import Definitions
public import Units

/// The next step of an operation. The leader prepares it outside apply, because apply cannot read
/// the store or evaluate calendars. Apply ignores the step if the operation has changed since.
public struct OperationStepCommand: Hashable, Sendable {
  let operation: RecordID
  let version: UInt64
  /// Set while the operation is still counting its items.
  package var tally: Tally?
  /// For a backfill, the failed run that the leader has looked up. It is in `requeues` unless it has been
  /// deleted.
  package var executions: [RecordID] = []
  /// The states in which a live execution still matches, encoded as in `LiveBrief.state`. If a
  /// grant is applied before this step, an operation that cancels waiting executions must not
  /// cancel the one that is now running.
  package var liveStates: UInt8 = 0
  /// Whether a cancellation extends from a host, an item or a command step to its run.
  package var cancelsRuns = false
  /// Whether a cancellation skips the flows that have started meanwhile.
  package var sparesStartedFlows = false
  /// Used instead of `executions` for a requeue.
  package var requeues: [Requeue] = []
  package var definitions = KeptDefinitions()
  /// For a requeue by host, the hosts on which fleet runs run again.
  package var hosts: [String] = []
  /// Used instead of `executions` for events: `events` for a job, and `stubs` for a consumer.
  package var events: [EventRecord] = []
  package var stubs: [EventStub] = []
  /// The step covers all executions up to and including this one, whether or not they match.
  package var last = RecordID.none
  public var dueTimes: [Instant] = []
  /// The version of the schedule that `dueTimes` were computed from.
  public var scheduleVersion: UInt64 = 0
  /// Whether this is the operation's last step.
  public var isFinal = false

  /// For a backfill, the time up to which `dueTimes` is complete. It is stored in `last`.
  public var searchedThrough: Instant {
    get { Instant(microseconds: Int64(clamping: last.rawValue)) }
    set { last = RecordID(UInt64(clamping: newValue.microseconds)) }
  }

  /// The bits for `cancelsRuns` and `sparesStartedFlows` in the encoded byte of `liveStates`.
  private static let cancelsRunsMark: UInt8 = 0x80
  private static let sparesMark: UInt8 = 0x40

  package struct Requeue: Hashable, Sendable {
    package var source: RequeueSource
    package var jobVersion: UInt64
    /// Whether the execution was a dead letter. If it no longer is one, it has been requeued or
    /// discarded in the meantime.
    package var wasDeadLetter: Bool

    package init(source: RequeueSource, jobVersion: UInt64, wasDeadLetter: Bool) {
      self.source = source
      self.jobVersion = jobVersion
      self.wasDeadLetter = wasDeadLetter
    }
  }

  public init(for operation: OperationRecord) {
    self.operation = operation.id
    version = operation.version
  }

  public func encoded() -> Bytes {
    var record = RecordWriter(capacity: 64 + 10 * executions.count)
    let format = RequeueSource.Format(of: requeues.lazy.map(\.source))
    record.byte(format.rawValue)
    record.id(operation)
    record.number(version)
    record.flag(tally != nil)
    tally?.write(to: &record)
    record.numbers(executions.map(\.rawValue))
    record.byte(
      liveStates | (cancelsRuns ? Self.cancelsRunsMark : 0)
        | (sparesStartedFlows ? Self.sparesMark : 0))
    record.number(requeues.count)
    for item in requeues {
      item.source.write(to: &record, format)
      record.number(item.jobVersion)
      record.flag(item.wasDeadLetter)
    }
    record.id(last)
    record.number(dueTimes.count)
    for due in dueTimes { record.time(due) }
    record.number(scheduleVersion)
    record.flag(isFinal)
    let hasTail = !definitions.isEmpty || !hosts.isEmpty
    if !events.isEmpty || !stubs.isEmpty || hasTail {
      record.events(events)
      record.number(stubs.count)
      for stub in stubs { stub.write(to: &record) }
    }
    if hasTail { definitions.write(to: &record) }
    if !hosts.isEmpty { record.texts(hosts) }
    return record.bytes
  }

  /// Returns nil if the bytes are not a valid command.
  package init?(_ bytes: ArraySlice<UInt8>) {
    var record = RecordReader(bytes)
    guard let format = RequeueSource.Format(rawValue: record.byte()) else { return nil }
    operation = record.id()
    version = record.number()
    if record.flag() { tally = Tally(from: &record) }
    executions = record.numbers().map { RecordID($0) }
    let states = record.byte()
    liveStates = states & ~(Self.cancelsRunsMark | Self.sparesMark)
    cancelsRuns = states & Self.cancelsRunsMark != 0
    sparesStartedFlows = states & Self.sparesMark != 0
    requeues = (0..<record.items()).map { _ in
      Requeue(
        source: RequeueSource(from: &record, format), jobVersion: record.number(),
        wasDeadLetter: record.flag())
    }
    last = record.id()
    dueTimes = (0..<record.items()).map { _ in record.time() }
    scheduleVersion = record.number()
    isFinal = record.flag()
    if !record.isAtEnd {
      events = record.events()
      stubs = (0..<record.items()).map { _ in EventStub(from: &record) }
    }
    if !record.isAtEnd { definitions = KeptDefinitions(from: &record) }
    if !record.isAtEnd { hosts = record.texts() }
    if record.isDamaged || !record.isAtEnd { return nil }
  }
}
