import Messages
import Units

/// The kinds of operations that the clients perform. `bench load --help` describes their
/// equivalents on the peer systems.
enum Work: String, CaseIterable, Sendable {
  case enqueue
  case publish
  /// A job from enqueue through lease to completion.
  case life

  /// The name of the job and queue, the events, or the stream that this workload uses.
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
  /// Whether JetStream deletes acknowledged messages.
  var usesWorkQueue = false

  var name: String { work.name }
  var connections: Int { max(1, clients / 64) }

  /// The payload: a JSON string of `payload` bytes, including the quotes.
  var body: Bytes { Bytes("\"\(String(repeating: "x", count: max(0, payload - 2)))\"".utf8) }
}
