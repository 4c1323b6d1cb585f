import Definitions
package import Messages
package import Units

/// The events that an operation acts on: the range of a replay, or a consumer's dead letters.
package struct EventSelection: Hashable, Sendable {
  package struct Target: Hashable, Sendable {
    package var isJob = false
    /// The id of the job or consumer. It is `none` until the first count has resolved the
    /// operation's subject.
    package var id = RecordID.none
  }

  package var target = Target()
  /// For a replay, an encoded `EventFilter`.
  package var filter: Bytes = []
  /// For a replay, the first and the last offset. The first count fills in those that the request
  /// omits.
  package var first: UInt64 = 0
  package var last: UInt64 = 0
  /// For a replay by time, the time range. For dead letters, those from `end` on are skipped,
  /// because the requeue itself may have caused them.
  package var start = Instant.epoch
  package var end = Instant.epoch
  /// The interval between two replayed events.
  package var spacing = TimeSpan.zero
  /// The dead letters as the request names them, and their offsets in ascending order.
  package var named: [String] = []
  package var offsets: [UInt64] = []

  package init() {}

  package var eventFilter: EventFilter { (try? EventFilter(decoding: filter)) ?? EventFilter() }

  /// A human-readable description of what a replay selects. The names in it are patterns.
  package var filterText: String {
    let filter = eventFilter
    let terms = [
      "offset >= \(first)", "offset <= \(last)",
      filter.names.map { "name = \($0)" }.joined(separator: " OR "),
      filter.source.isEmpty ? "" : "source = \(filter.source)",
      filter.key.isEmpty ? "" : "key = \(filter.key)", filter.predicate,
    ]
    return terms.filter { !$0.isEmpty }.joined(separator: " AND ")
  }

  func write(to record: inout RecordWriter) {
    record.flag(target.isJob)
    record.id(target.id)
    record.blob(filter)
    record.number(first)
    record.number(last)
    record.time(start)
    record.time(end)
    record.duration(spacing)
    record.texts(named)
    record.numbers(offsets)
  }

  init(from record: inout RecordReader) {
    target = Target(isJob: record.flag(), id: record.id())
    filter = record.blob()
    (first, last) = (record.number(), record.number())
    (start, end, spacing) = (record.time(), record.time(), record.duration())
    (named, offsets) = (record.texts(), record.numbers())
  }
}
