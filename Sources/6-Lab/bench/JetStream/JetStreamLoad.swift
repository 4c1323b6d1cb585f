import GRPC
import Units

/// Closed-loop clients that publish to a JetStream stream. For `Work.life`, workers also pull and
/// acknowledge each message, and the operation ends when the server has confirmed both the publish
/// and the acknowledgement. Confined to one event loop.
final class JetStreamLoad: Load {
  /// The number of messages per pull. A worker requests the next batch while another is still
  /// outstanding, as `LifecycleWorker` does with credit.
  private static let batch = 256
  private static let pullRequest = Bytes("{\"batch\":\(batch)}".utf8)
  private static let acknowledgement = Bytes("+ACK".utf8)
  /// The prefix of a successful response; an error begins with `{"error"`. Duplicates are detected
  /// by checking the stream's message count.
  private static let stored = Bytes("{\"stream\"".utf8)

  private let turn: Turn
  private let subject: ArraySlice<UInt8>
  private let pullSubject: ArraySlice<UInt8>
  private var payload: Bytes
  private var producers: [NATSConnection] = []
  private var workers: [(connection: NATSConnection, deliveries: Int)] = []
  private var operations: [(since: Monotonic, missingAnswers: Int)]
  private(set) var meter = Meter()
  private var isRunning = true
  private var open = 0
  private var onIdle: (() -> Void)?

  init(turn: Turn, leader: Address, _ setting: Setting) {
    self.turn = turn
    subject = ArraySlice(setting.name.utf8)
    pullSubject = ArraySlice("$JS.API.CONSUMER.MSG.NEXT.\(setting.name).\(Runner.consumer)".utf8)
    payload = setting.body
    operations = Array(repeating: (.zero, 0), count: setting.clients)
    for number in 0..<setting.connections {
      producers.append(
        NATSConnection(
          turn: turn, address: leader, hasKeys: setting.hasKeys, onMessage: published,
          onFailure: fail))
      guard setting.work == .life else { continue }
      let worker = NATSConnection(
        turn: turn, address: leader, onMessage: { [self] in received($0, by: number) },
        onFailure: fail)
      workers.append((worker, 0))
      for _ in 0...max(1, setting.clients / Self.batch) { pull(worker) }
    }
  }

  func start() {
    open = operations.count
    for client in operations.indices { begin(client) }
  }

  func measure(_ isOpen: Bool) { meter.isOpen = isOpen }

  func stop(_ body: @escaping () -> Void) {
    isRunning = false
    onIdle = body
    if open == 0 { idle() }
  }

  private func begin(_ client: Int) {
    operations[client] = (turn.now, workers.isEmpty ? 1 : 2)
    // The first two bytes tell the worker which client sent the message.
    payload[0] = UInt8(client >> 8)
    payload[1] = UInt8(client & 255)
    producers[client % producers.count].request(subject, tag: client, payload)
  }

  private func pull(_ worker: NATSConnection) {
    worker.request(pullSubject, tag: operations.count, Self.pullRequest)
  }

  private func published(_ message: NATSConnection.Message) {
    guard let client = message.tag, message.payload.starts(with: Self.stored) else {
      return fail("publish failed: \(message.text)")
    }
    answered(client)
  }

  private func received(_ message: NATSConnection.Message, by worker: Int) {
    if message.isStatus { return fail("pull or acknowledgement failed: \(message.text)") }
    if let client = message.tag { return answered(client) }
    let client = message.payload.prefix(2).reduce(0) { $0 << 8 | Int($1) }
    workers[worker].connection.request(message.reply, tag: client, Self.acknowledgement)
    workers[worker].deliveries += 1
    if workers[worker].deliveries.isMultiple(of: Self.batch) { pull(workers[worker].connection) }
  }

  private func answered(_ client: Int) {
    guard meter.errors == 0 else { return }
    guard client < operations.count, operations[client].missingAnswers > 0 else {
      return fail("received a response that matches no request")
    }
    operations[client].missingAnswers -= 1
    guard operations[client].missingAnswers == 0 else { return }
    meter.record(turn.now - operations[client].since)
    if isRunning { return begin(client) }
    open -= 1
    if open == 0 { idle() }
  }

  /// Ends the run, because after a failure it is unknown which responses will still arrive.
  private func fail(_ reason: String) {
    meter.fail(reason)
    open = 0
    idle()
  }

  private func idle() {
    for connection in producers + workers.map(\.connection) { connection.close() }
    onIdle.take()?()
  }
}
