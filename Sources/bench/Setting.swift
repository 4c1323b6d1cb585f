import Messages
import Units

/// The kinds of operations that the clients perform; `bench load --help` has those of the peers.
enum Work: String, CaseIterable, Sendable {
  case enqueue
  case publish
  /// Enqueue, lease and complete.
  case life

  /// Of its job and queue, its events, or its stream.
  var name: String { "bench-\(rawValue)" }

  var path: String {
    self == .publish
      ? Methods.EventService.publishEvents.path : Methods.ExecutionService.enqueue.path
  }

  func request(_ payload: Bytes) -> Bytes {
    self == .publish
      ? PublishEventsRequest(events: [EventDraft(name: name, payload: payload)]).encoded()
      : EnqueueRequest(job: name, payload: payload).encoded()
  }
}

/// What one run measures: a system, a kind of work, and the number of clients.
struct Setting: Sendable {
  var target: Target
  var work: Work
  var clients: Int
  var payload: Int
  var hasKeys = false
  var isLean = false
  /// Whether JetStream deletes what is acknowledged.
  var usesWorkQueue = false

  var name: String { work.name }
  var connections: Int { max(1, clients / 64) }

  /// A JSON string with the size of the payload, quotes included.
  var body: Bytes { Bytes("\"\(String(repeating: "x", count: max(0, payload - 2)))\"".utf8) }
}
