import Units

/// An amount of retention work. It can describe the work that has arrived, a step's budget, or the
/// work that a step did.
struct RetentionWork: Hashable, Sendable {
  var executions: UInt64 = 0
  var events: UInt64 = 0
  /// The size of the logs and events that a step has to read.
  var bytes: UInt64 = 0

  /// The budget of a step when no new work arrives. Applying such a step takes about a millisecond.
  static let base = RetentionWork(executions: 250, events: 500, bytes: 4 << 20)
  static let max = RetentionWork(executions: 8_000, events: 40_000, bytes: 64 << 20)

  mutating func add(_ more: RetentionWork) { self = combined(with: more, &+) }

  func combined(with other: RetentionWork, _ combine: (UInt64, UInt64) -> UInt64) -> RetentionWork {
    RetentionWork(
      executions: combine(executions, other.executions), events: combine(events, other.events),
      bytes: combine(bytes, other.bytes))
  }
}

/// A retention step that is being assembled from reads of the store. Each stage adds to the step
/// and passes it to the next stage.
struct RetentionStep: Sendable {
  typealias Next = @Sendable (RetentionStep) -> QueryStep

  /// The maximum number of scans in one round of reads. It is limited because clients' reads wait
  /// in the same queue.
  static let maxScans = 256

  var command: CleanCommand
  let budget: RetentionWork
  var done = RetentionWork()
  /// Whether a stage reached a limit before it had finished its work.
  var hasMore = false
  /// The key after which `VersionTrim` continues. It is empty at the beginning of a pass.
  var lastVersion: Bytes = []

  /// The result that a step reports to the planner.
  struct Result {
    var done: RetentionWork
    var hasMore: Bool
    var lastVersion: Bytes
    /// The encoded command; empty if there is nothing to do.
    var body: Bytes

    init(_ answer: Bytes) {
      var record = RecordReader(answer)
      done = RetentionWork(
        executions: record.number(), events: record.number(), bytes: record.number())
      hasMore = record.flag()
      lastVersion = record.blob()
      body = record.blob()
    }
  }

  /// Ends the query with an encoded `Result`.
  func answer() -> QueryStep {
    var record = RecordWriter()
    for number in [done.executions, done.events, done.bytes] { record.number(number) }
    record.flag(hasMore)
    record.blob(lastVersion)
    record.blob(command.isEmpty ? [] : command.encoded())
    return .answer(record.bytes)
  }
}

extension [StoreRecord] {
  /// The size of the records, measured in the same way as the byte limit of a scan.
  var storedBytes: Int { reduce(0) { $0 + $1.key.count + $1.value.count } }
}
