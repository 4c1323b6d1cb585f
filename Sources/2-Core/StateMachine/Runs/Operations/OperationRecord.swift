public import Definitions
public import Units

/// An operation's request and its progress. Any leader can resume the operation from this record.
public struct OperationRecord: Hashable, Sendable {
  public enum State: UInt8, Hashable, Sendable, CaseIterable {
    case running = 1
    case succeeded = 2
    case failed = 3
    case cancelled = 4
  }

  /// An execution that the operation could not process.
  public struct ItemError: Hashable, Sendable {
    public let execution: RecordID
    public let refusal: Refusal
  }

  public let id: RecordID
  public let spec: OperationSpec
  /// The principal who started the operation. Each step uses the permissions that this principal
  /// has at that time.
  package let creator: String
  package let created: Instant
  package var updated: Instant
  public internal(set) var state = State.running
  /// Increases with every change. Each step names the version, so that no step is applied twice.
  public internal(set) var version: UInt64 = 1
  package var tally: Tally
  package var done: UInt64 = 0
  package var failed: UInt64 = 0
  package var skipped: UInt64 = 0
  /// The executions up to and including this one have been processed.
  package var lastExecution = RecordID.none
  /// The scheduled times up to and including this one have been processed.
  public internal(set) var lastDue: Instant
  /// The earliest time of the next step, because of a rate limit or a pause for a full queue.
  package var notBefore = Instant.epoch
  /// The reason why the operation failed or, while it is running, why it is waiting.
  public internal(set) var error: Refusal?
  public private(set) var itemErrors: [ItemError] = []
  package var cancelledBy = ""
  /// Nil unless this is a backfill that began under machine version 12 or later. An earlier one counts
  /// each run as done when it creates it.
  package var runs: BackfillRuns?

  private static let maxItemErrors = 10

  init(_ id: RecordID, _ command: StartOperationCommand, creator: String, at time: Instant) {
    self.id = id
    spec = command.spec
    tally = command.tally
    self.creator = creator
    created = time
    updated = time
    lastDue = command.spec.backfill.start - .microseconds(1)
  }

  package var handled: UInt64 { done + failed + skipped }
  /// The number of items that have been handled, or whose runs are live.
  package var reached: UInt64 { handled + (runs?.live ?? 0) }

  /// Counts the items that were counted but not found again as skipped. They have changed meanwhile.
  mutating func skipRest() { skipped += tally.count - min(tally.count, reached) }

  mutating func fail(_ execution: RecordID, _ refusal: Refusal) {
    failed += 1
    guard itemErrors.count < OperationRecord.maxItemErrors else { return }
    itemErrors.append(ItemError(execution: execution, refusal: refusal))
  }

  func encoded() -> Bytes {
    var record = RecordWriter(capacity: 256)
    record.byte(1)
    spec.write(to: &record)
    record.text(creator)
    record.time(created)
    record.time(updated)
    record.byte(state.rawValue)
    record.number(version)
    tally.write(to: &record)
    record.number(done)
    record.number(failed)
    record.number(skipped)
    record.id(lastExecution)
    record.time(lastDue)
    record.time(notBefore)
    record.text(cancelledBy)
    record.flag(error != nil)
    error?.write(to: &record)
    record.number(itemErrors.count)
    for item in itemErrors {
      record.id(item.execution)
      item.refusal.write(to: &record)
    }
    runs?.write(to: &record)
    return record.bytes
  }

  init?(_ id: RecordID, _ bytes: Bytes) {
    var record = RecordReader(bytes)
    guard record.byte() == 1 else { return nil }
    self.id = id
    spec = OperationSpec(from: &record)
    creator = record.text()
    created = record.time()
    updated = record.time()
    state = record.value()
    version = record.number()
    tally = Tally(from: &record)
    done = record.number()
    failed = record.number()
    skipped = record.number()
    lastExecution = record.id()
    lastDue = record.time()
    notBefore = record.time()
    cancelledBy = record.text()
    if record.flag() {
      guard let refusal = Refusal(from: &record) else { return nil }
      error = refusal
    }
    for _ in 0..<record.items() {
      let execution = record.id()
      guard let refusal = Refusal(from: &record) else { return nil }
      itemErrors.append(ItemError(execution: execution, refusal: refusal))
    }
    if !record.isAtEnd { runs = BackfillRuns(from: &record) }
    if record.isDamaged { return nil }
  }
}
