import Messages

struct AttemptOptions: Sendable, Hashable {
  /// Nil if the request sets none of them.
  init?(_ request: EnqueueRequest, _ path: String) throws(Refusal) { nil }
  init(from record: inout RecordReader) {}
  func write(to record: inout RecordWriter) {}
  func fill(_ execution: inout Execution) {}
}
