import Telemetry
import Units

/// The spans of recent executions and events. Only executions that a call enqueues have their trace
/// context in the replicated state. For all others, the leader looks up the parent span here.
struct RecentCauses {
  struct Entry {
    /// The span that created the record.
    var parent: SpanContext?
    /// For an execution: the token of its last grant, and the span of that attempt.
    var token: UInt64 = 0
    var attempt: SpanContext?

    /// The parent span for anything that the record causes.
    var last: SpanContext? { attempt ?? parent }
  }

  private var newer: [RecordID: Entry] = [:]
  private var older: [RecordID: Entry] = [:]
  private let generation: Int

  /// An entry is evicted after `generation` to twice as many newer entries have been added.
  init(generation: Int = 16_384) { self.generation = generation }

  var count: Int { newer.count + older.count }

  subscript(id: RecordID) -> Entry? { newer[id] ?? older[id] }

  /// - Parameter isRunning: identifies running executions, which are kept however long they take.
  mutating func set(_ id: RecordID, _ entry: Entry, isRunning: (RecordID) -> Bool) {
    if newer.count >= generation {
      for (id, entry) in older where newer[id] == nil && isRunning(id) { newer[id] = entry }
      older = newer
      newer = [:]
    }
    newer[id] = entry
  }
}

/// A node's state while tracing is on.
final class NodeTraces {
  let tracer: Tracer
  var causes = RecentCauses()

  init(_ tracer: Tracer) { self.tracer = tracer }
}
