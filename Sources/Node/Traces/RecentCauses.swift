import Telemetry
import Units

/// The spans of recent executions and events. Only executions that a call enqueues have their trace
/// in the replicated state; for all others the leader finds the parent here.
struct RecentCauses {
  struct Entry {
    /// The span that made the record.
    var parent: SpanContext?
    /// Of an execution: the token of its last grant, and the span of that attempt.
    var token: UInt64 = 0
    var attempt: SpanContext?

    /// The parent of what follows from the record.
    var last: SpanContext? { attempt ?? parent }
  }

  private var newer: [RecordID: Entry] = [:]
  private var older: [RecordID: Entry] = [:]
  private let generation: Int

  /// An entry is kept until between `generation` and twice as many have followed it.
  init(generation: Int = 16_384) { self.generation = generation }

  var count: Int { newer.count + older.count }

  subscript(id: RecordID) -> Entry? { newer[id] ?? older[id] }

  /// - Parameter isRunning: executions that run are kept, however long they take.
  mutating func set(_ id: RecordID, _ entry: Entry, isRunning: (RecordID) -> Bool) {
    if newer.count >= generation {
      for (id, entry) in older where newer[id] == nil && isRunning(id) { newer[id] = entry }
      older = newer
      newer = [:]
    }
    newer[id] = entry
  }
}

/// What a node keeps while traces are on.
final class NodeTraces {
  let tracer: Tracer
  var causes = RecentCauses()

  init(_ tracer: Tracer) { self.tracer = tracer }
}
