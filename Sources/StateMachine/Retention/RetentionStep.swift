import Units

/// An amount of work for retention: what has arrived, what a step may do, or what it did.
struct RetentionWork: Hashable, Sendable {
  var executions: UInt64 = 0
  var events: UInt64 = 0
  /// Of logs and events, which a step has to read.
  var bytes: UInt64 = 0

  /// A step while nothing arrives. Applying it takes about a millisecond.
  static let base = RetentionWork(executions: 250, events: 500, bytes: 4 << 20)
  static let max = RetentionWork(executions: 8_000, events: 40_000, bytes: 64 << 20)

  mutating func add(_ more: RetentionWork) { self = combined(with: more, &+) }

  func combined(with other: RetentionWork, _ combine: (UInt64, UInt64) -> UInt64) -> RetentionWork {
    RetentionWork(
      executions: combine(executions, other.executions), events: combine(events, other.events),
      bytes: combine(bytes, other.bytes))
  }
}

/// A step of retention while it is being read. Each stage adds to it and hands it to the next.
struct RetentionStep: Sendable {
  typealias Next = @Sendable (RetentionStep) -> QueryStep

  /// The most scans in one round of reads. Clients' reads wait in the same queue.
  static let maxScans = 256

  var command: CleanCommand
  let budget: RetentionWork
  var done = RetentionWork()
  /// Whether a bound ended a stage before its work.
  var hasMore = false

  /// What the planner learns from a step.
  struct Result {
    var done: RetentionWork
    var hasMore: Bool
    /// The encoded command; empty if there is nothing to do.
    var body: Bytes

    init(_ answer: Bytes) {
      var record = RecordReader(answer)
      done = RetentionWork(
        executions: record.number(), events: record.number(), bytes: record.number())
      hasMore = record.flag()
      body = record.blob()
    }
  }

  /// Ends the query with an encoded `Result`.
  func answer() -> QueryStep {
    var record = RecordWriter()
    for number in [done.executions, done.events, done.bytes] { record.number(number) }
    record.flag(hasMore)
    record.blob(command.isEmpty ? [] : command.encoded())
    return .answer(record.bytes)
  }
}

extension [StoreRecord] {
  /// As the byte limit of a scan counts them.
  var storedBytes: Int { reduce(0) { $0 + $1.key.count + $1.value.count } }
}
