import Definitions
public import Units

/// Deletes expired executions and events in bounded steps. The leader finds them outside apply.
public struct RetainCommand: Hashable, Sendable {
  /// The maximum number of executions in one command. Each takes up to 5 deletes, plus the range of
  /// its logs.
  public static let maxExecutions = 1_000

  /// An ended execution and all keys that are stored for it.
  public struct Item: Hashable, Sendable {
    public var execution: RecordID
    /// The execution's job, whose id is part of the keys.
    public var job: RecordID
    /// The keys of the execution's attempts and logs, and of its index entry under its root, as
    /// read by the leader.
    public var keys: [Bytes]
    /// Whether `keys` is complete. If not, these keys are deleted now and the execution is deleted
    /// in a later step.
    public var isWhole: Bool

    public init(execution: RecordID, job: RecordID, keys: [Bytes], isWhole: Bool = true) {
      self.execution = execution
      self.job = job
      self.keys = keys
      self.isWhole = isWhole
    }
  }

  public var executions: [Item]
  /// Events below this offset are deleted. A value at or below `EventState.first` deletes nothing.
  public var firstEvent: UInt64
  /// The keys of the deleted events in the indexes and under their roots.
  public var eventKeys: [Bytes]
  /// The id at which the next retention step continues, or `none` to start over. Apply does not use
  /// it.
  public var next: RecordID
  /// Audit events to delete.
  package var audit: [RecordID] = []
  /// The keys of the per-minute outcome counts to delete.
  package var outcomes: [Bytes] = []

  public init(
    executions: [Item] = [], firstEvent: UInt64 = 0, eventKeys: [Bytes] = [],
    next: RecordID = .none
  ) {
    self.executions = executions
    self.firstEvent = firstEvent
    self.eventKeys = eventKeys
    self.next = next
  }

  /// Whether there is nothing to delete.
  public var isEmpty: Bool {
    executions.isEmpty && firstEvent == 0 && audit.isEmpty && outcomes.isEmpty
  }

  public func encoded() -> Bytes {
    var record = RecordWriter(capacity: 32 + 24 * executions.count)
    record.byte(1)
    record.number(executions.count)
    for item in executions {
      record.id(item.execution)
      record.id(item.job)
      record.number(item.keys.count)
      for key in item.keys { record.blob(key) }
      record.flag(item.isWhole)
    }
    record.number(firstEvent)
    record.number(eventKeys.count)
    for key in eventKeys { record.blob(key) }
    record.id(next)
    if !audit.isEmpty || !outcomes.isEmpty {
      record.number(audit.count)
      for id in audit { record.id(id) }
    }
    if !outcomes.isEmpty {
      record.number(outcomes.count)
      for key in outcomes { record.blob(key) }
    }
    return record.bytes
  }

  /// Returns nil if the bytes are not a valid encoding of this command.
  public init?(_ bytes: ArraySlice<UInt8>) {
    var record = RecordReader(bytes)
    guard record.byte() == 1 else { return nil }
    executions = []
    for _ in 0..<record.items() {
      var item = Item(execution: record.id(), job: record.id(), keys: [])
      for _ in 0..<record.items() { item.keys.append(record.blob()) }
      item.isWhole = record.flag()
      executions.append(item)
    }
    firstEvent = record.number()
    eventKeys = []
    for _ in 0..<record.items() { eventKeys.append(record.blob()) }
    next = record.id()
    if !record.isAtEnd {
      audit = (0..<record.items()).map { _ in record.id() }
      if !record.isAtEnd {
        outcomes = (0..<record.items()).map { _ in record.blob() }
        if outcomes.isEmpty { return nil }
      }
      if audit.isEmpty && outcomes.isEmpty { return nil }
    }
    if record.isDamaged || !record.isAtEnd { return nil }
  }
}
