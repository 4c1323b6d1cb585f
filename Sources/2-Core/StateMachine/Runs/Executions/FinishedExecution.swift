public import Definitions
package import Messages
public import Units

/// How an execution ended. The record never changes.
public struct FinishedExecution: Hashable, Sendable {
  public var job = RecordID.none
  public var state = ExecutionState.completed
  /// A code such as `POISONED` or `OUT_OF_RETRIES`. Empty if the state needs no explanation.
  public var reason = ""
  public var created = Instant.epoch
  public var ended = Instant.epoch
  /// The first record of the execution's chain of causes, or `none` if that is the execution
  /// itself.
  public var root = RecordID.none
  public var used: UInt16 = 0
  /// The last attempt. Its number is 0 if the execution never started.
  public var last = AttemptRecord()
  public var isDeadLetter = false
  package var cancelNote = ""
  package var flow: Boxed<FlowEnd>?
  package var approval: Boxed<ApprovalState>?
  package var context: RunContext?
  public var progress: UInt8 = 0
  public var progressMessage = ""
  static let inlineLimit = 4_096
  public var resultSize: UInt64 = 0
  public var resultType = ""
  /// Nil if the result is stored in a separate record (`Keys.Kind.result`), or if there is no
  /// result (`resultSize` is 0).
  public var result: Bytes?
  /// The execution's final priority, or 0 if it ended before machine version 6.
  package var priority: UInt8 = 0
  var labelHashes: [UInt64] = []
  /// The id and offset of the completion event, if that event has no `TraceRecord`. Otherwise
  /// `none` and 0.
  package var event = RecordID.none
  package var eventOffset: UInt64 = 0

  /// Whether the execution has keys in `ExecutionIndex`.
  package var isIndexed: Bool { priority != 0 }

  /// Whether the execution is a flow that completed although some of its parts failed.
  package var hasIgnoredFailures: Bool { state == .completed && flow?.value.failures ?? 0 > 0 }

  public init() {}

  func encoded() -> Bytes {
    var record = RecordWriter(capacity: 96 + (result?.count ?? 0))
    write(to: &record)
    return record.bytes
  }

  func write(to record: inout RecordWriter) {
    record.byte(1)
    record.id(job)
    record.byte(state.rawValue)
    record.text(reason)
    record.time(created)
    record.signed((ended - created).microseconds)
    record.id(root)
    record.number(UInt64(used))
    record.number(UInt64(last.number))
    if last.number > 0 { last.write(to: &record) }
    let parts: UInt8 =
      (context == nil ? 0 : 16) | (approval == nil ? 0 : 32) | (flow == nil ? 0 : 64)
    record.byte((isDeadLetter ? 1 : 0) | (cancelNote.isEmpty ? 0 : 2) | parts)
    if !cancelNote.isEmpty { record.text(cancelNote) }
    if let approval { record.blob(approval.value.encoded()) }
    flow?.value.write(to: &record)
    context?.write(to: &record)
    record.byte(progress)
    record.text(progressMessage)
    record.number(resultSize)
    record.text(resultType)
    record.flag(result != nil)
    if let result { record.blob(result) }
    if isIndexed {
      record.byte(priority)
      record.numbers(labelHashes)
    }
    if event != .none {
      record.id(event)
      record.number(eventOffset)
    }
  }

  /// The maximum size of the first fields: the format, the job and the state.
  package static let maxHeadBytes = 12

  /// Reads only the first fields of a record, which is cheaper than decoding all of it.
  package static func head(of bytes: Bytes) -> (job: RecordID, state: ExecutionState)? {
    var record = RecordReader(bytes)
    guard record.byte() == 1 else { return nil }
    let job = record.id()
    return ExecutionState(rawValue: record.byte()).map { (job, $0) }
  }

  public init?(_ bytes: Bytes) {
    var record = RecordReader(bytes)
    guard record.byte() == 1 else { return nil }
    job = record.id()
    guard let state = ExecutionState(rawValue: record.byte()), state.isTerminal else { return nil }
    self.state = state
    reason = record.text()
    created = record.time()
    ended = created + record.duration()
    root = record.id()
    used = UInt16(truncatingIfNeeded: record.number())
    if record.number() > 0 { last = AttemptRecord(from: &record) }
    let marks = record.byte()
    isDeadLetter = marks & 1 != 0
    if marks & 2 != 0 { cancelNote = record.text() }
    if marks & 32 != 0 { approval = (try? ApprovalState(decoding: record.blob())).map(Boxed.init) }
    if marks & 64 != 0 { flow = Boxed(FlowEnd(from: &record)) }
    if marks & 16 != 0 { context = RunContext(from: &record) }
    progress = record.byte()
    progressMessage = record.text()
    resultSize = record.number()
    resultType = record.text()
    if record.flag() { result = record.blob() }
    if !record.isAtEnd {
      priority = record.byte()
      labelHashes = record.numbers()
    }
    if !record.isAtEnd { (event, eventOffset) = (record.id(), record.number()) }
    if record.isDamaged { return nil }
  }
}
