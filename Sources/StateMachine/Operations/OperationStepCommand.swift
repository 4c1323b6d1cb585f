public import Units

/// The next share of an operation. The leader finds it outside of apply, which reads no store and knows
/// no calendar. It is void if the operation has changed since.
public struct OperationStepCommand: Hashable, Sendable {
  let operation: RecordID
  let version: UInt64
  /// Set while the operation is counted.
  var tally: Tally?
  var executions: [RecordID] = []
  /// The states in which a live execution still matches, as in `LiveBrief.state`. A grant that is
  /// applied before the step must not turn the cancel of what waits into one of what runs.
  var liveStates: UInt8 = 0
  /// Instead of `executions`, for a requeue.
  var requeues: [Requeue] = []
  /// Instead of `executions`: events for a job, or for a consumer.
  var events: [EventRecord] = []
  var stubs: [EventStub] = []
  /// The step covers the executions up to this one, whether they match or not.
  var last = RecordID.none
  public var dueTimes: [Instant] = []
  /// The version of the schedule that `dueTimes` were computed from.
  public var scheduleVersion: UInt64 = 0
  /// Whether nothing comes after this share.
  public var isFinal = false

  /// A backfill has no other due times than `dueTimes` up to this one. It is stored in `last`.
  public var searchedThrough: Instant {
    get { Instant(microseconds: Int64(clamping: last.rawValue)) }
    set { last = RecordID(UInt64(clamping: newValue.microseconds)) }
  }

  struct Requeue: Hashable, Sendable {
    var source: RequeueSource
    var jobVersion: UInt64
    /// If it is none any more, somebody has requeued or discarded it since.
    var wasDeadLetter: Bool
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
    record.byte(liveStates)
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
    if !events.isEmpty || !stubs.isEmpty {
      record.events(events)
      record.number(stubs.count)
      for stub in stubs { stub.write(to: &record) }
    }
    return record.bytes
  }

  /// Nil if the bytes are not such a command.
  init?(_ bytes: ArraySlice<UInt8>) {
    var record = RecordReader(bytes)
    guard let format = RequeueSource.Format(rawValue: record.byte()) else { return nil }
    operation = record.id()
    version = record.number()
    if record.flag() { tally = Tally(from: &record) }
    executions = record.numbers().map { RecordID($0) }
    liveStates = record.byte()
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
    if record.isDamaged || !record.isAtEnd { return nil }
  }
}
