import Definitions
import Queries
import StateMachine
import Units

extension RetentionWork {
  /// The budget of a step when no new work arrives. Applying such a step takes about a millisecond.
  static let base = RetentionWork(executions: 250, events: 500, bytes: 4 << 20)
}

extension RetentionStep {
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
