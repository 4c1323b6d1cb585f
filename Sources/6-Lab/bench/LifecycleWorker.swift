import GRPC
import Messages
import NIOCore
import Units

/// A worker that completes each lease as soon as it arrives. Confined to one event loop.
final class LifecycleWorker {
  var onCompleted: ((RecordID, String?) -> Void)?
  var onEnd: ((Status) -> Void)?
  var onLease: ((Lease) -> Void)?
  /// If set, the worker opens a new session whenever its session ends, as it does when the leader
  /// changes.
  var reopensOn: (any EventLoop)?
  /// The longest time from sending a `Complete` to its acknowledgement.
  private(set) var maxReportWait = TimeSpan.zero

  private let name: String
  private let queue: String
  private let connection: ClientConnection
  /// The maximum number of concurrent leases.
  private let capacity: UInt32
  private var call: ClientCall?
  private var onWelcome: ((String?) -> Void)?
  private var lastGrant: UInt64 = 0
  private var sequence: UInt64 = 0
  private var beats: UInt64 = 0
  private var sinceCredit: UInt32 = 0
  /// Maps the sequence number of each unacknowledged `Complete` to its execution.
  private var unanswered: [UInt64: (execution: RecordID, sent: Monotonic)] = [:]

  init(name: String, queue: String, connection: ClientConnection, capacity: UInt32) {
    self.name = name
    self.queue = queue
    self.connection = connection
    self.capacity = capacity
  }

  /// Opens the session. `body` is called once, with an error if it failed.
  func open(_ body: @escaping (String?) -> Void) {
    onWelcome = body
    call = connection.stream(
      Methods.WorkerService.work.path, waitForReady: true,
      handlers: ClientStreamHandlers(
        onMessage: { [unowned self] message in received(message) },
        onEnd: { [self] reply in
          welcomed("\(reply.status)")
          onEnd?(reply.status)
          call = nil
          reopenSoon()
        }))
    var hello = Hello()
    hello.name = name
    hello.queues = [queue]
    hello.handlers = [HandlerName(name: LifecycleLoad.handler)]
    hello.capacity = capacity
    send(.hello(hello))
  }

  private func reopenSoon() {
    reopensOn?.assumeIsolated().scheduleTask(in: .milliseconds(100)) { [self] in
      guard reopensOn != nil else { return }
      (lastGrant, sequence, unanswered) = (0, 0, [:])
      open { _ in }
    }
  }

  func close() {
    onEnd = nil
    reopensOn = nil
    send(.goodbye(WorkRequest.Goodbye(reason: "the run is over")))
    call?.halfClose()
  }

  func credit() {
    sinceCredit = 0
    send(.credit(WorkRequest.Credit(count: capacity)))
  }

  /// Renews the session. While leases are open it sends credit instead, because a heartbeat would
  /// have to list them.
  func beat() {
    guard onWelcome == nil else { return }
    guard unanswered.isEmpty else { return credit() }
    beats += 1
    call?.send(
      WorkRequest(sequence: beats, lastGrant: lastGrant, message: .beat(WorkRequest.Beat()))
        .encoded())
  }

  private func welcomed(_ error: String?) {
    guard let body = onWelcome else { return }
    onWelcome = nil
    body(error)
  }

  private func received(_ bytes: Bytes) {
    var fields = LeadingFields(bytes[...])
    if let lease = fields.bytes(1) {
      complete(lease)
      if onLease == nil { return }
    }
    guard let message = (try? WorkResponse(decoding: bytes))?.message else {
      welcomed("cannot decode a message of the worker stream")
      return
    }
    switch message {
    case .welcome:
      credit()
      welcomed(nil)
    case .lease(let lease): onLease?(lease)
    case .results(let results):
      for result in results.results {
        guard let (execution, sent) = unanswered.removeValue(forKey: result.sequence) else {
          continue
        }
        maxReportWait = max(maxReportWait, connection.turn.now - sent)
        onCompleted?(execution, result.error.map { "\($0.reason): \($0.message)" })
      }
    case .beat, .cancel, .drain: break
    }
  }

  private func complete(_ lease: ArraySlice<UInt8>) {
    var fields = LeadingFields(lease)
    let (execution, token) = (fields.execution(), fields.number(2, .fixed64))
    // A `Complete` begins with the same two fields, so their bytes can be reused.
    let complete = fields.consumed
    guard let execution, token != nil, let grant = fields.number(3) else {
      onCompleted?(.none, "invalid lease: it must begin with its execution, token and grant")
      return
    }
    lastGrant = max(lastGrant, grant)
    sequence += 1
    unanswered[sequence] = (execution, connection.turn.now)
    var request = Bytes()
    request.reserveCapacity(64)
    request.appendField(1, varint: sequence)
    request.appendField(2, varint: lastGrant)
    request.appendField(3, content: complete)
    call?.send(request)
    sinceCredit += 1
    if sinceCredit >= capacity / 2 { credit() }
  }

  private func send(_ message: WorkRequest.Message) {
    call?.send(WorkRequest(lastGrant: lastGrant, message: message).encoded())
  }
}
