import FoundationEssentials
import GRPC
import Units

/// What is needed of any answer of JetStream's API.
private struct Answer: Decodable {
  struct Problem: Decodable { var description: String }
  struct Replica: Decodable { var current: Bool }
  struct Group: Decodable {
    var leader: String?
    var replicas: [Replica]?
  }
  struct State: Decodable { var lastSeq: Int }
  struct Position: Decodable { var consumerSeq: Int }

  var error: Problem?
  var cluster: Group?
  var state: State?
  var delivered: Position?
  var numAckPending: Int?

  /// Nil until both other replicas are up to date.
  var leader: String? { cluster?.replicas?.count(where: \.current) == 2 ? cluster?.leader : nil }
}

/// Streams and consumers. The servers are named `j0`, `j1` and `j2`, in the order of their endpoints.
extension Runner {
  static let consumer = "workers"

  /// Creates what is missing, and returns the server that leads the stream and its consumer.
  func prepareStream(_ setting: Setting) async throws -> Address {
    let deadline = ContinuousClock.now + .seconds(60)
    while true {
      do { return try await createStream(setting) } catch {
        guard ContinuousClock.now < deadline else { throw error }
        try await Task.sleep(for: .milliseconds(500))
      }
    }
  }

  /// The messages stored so far. For a life, each must have been delivered once, and acknowledged.
  func streamCount(_ setting: Setting) async throws -> Int {
    let stored = try await ask(setting, "STREAM.INFO.\(setting.name)").state?.lastSeq ?? 0
    guard setting.work == .life else { return stored }
    let info = try await ask(setting, "CONSUMER.INFO.\(setting.name).\(Self.consumer)")
    guard info.delivered?.consumerSeq == stored, info.numAckPending == 0 else {
      throw BenchFailure(
        "jetstream has \(stored) messages, \(info.delivered?.consumerSeq ?? 0) deliveries, "
          + "and \(info.numAckPending ?? 0) without an acknowledgement")
    }
    return stored
  }

  private func createStream(_ setting: Setting) async throws -> Address {
    let name = setting.name
    let retention = setting.usesWorkQueue && setting.work != .publish ? "workqueue" : "limits"
    try await ask(
      setting, "STREAM.CREATE.\(name)",
      #"{"name":"\#(name)","storage":"file","num_replicas":3,"retention":"\#(retention)"}"#)
    guard let leader = try await ask(setting, "STREAM.INFO.\(name)").leader,
      let index = setting.target.endpoints.indices.first(where: { leader == "j\($0)" })
    else { throw BenchFailure("the stream \(name) is not current on the servers j0, j1 and j2") }
    if setting.work == .life {
      let path = "\(name).\(Self.consumer)"
      let config =
        #"{"durable_name":"\#(Self.consumer)","ack_policy":"explicit","max_ack_pending":-1}"#
      try await ask(
        setting, "CONSUMER.CREATE.\(path)", #"{"stream_name":"\#(name)","config":\#(config)}"#)
      let current = try await ask(setting, "CONSUMER.INFO.\(path)").leader
      if current != nil, current != leader {
        // Elsewhere it would learn of each message one hop later.
        try await ask(
          setting, "CONSUMER.LEADER.STEPDOWN.\(path)", #"{"placement":{"preferred":"\#(leader)"}}"#)
      }
      guard current == leader else {
        throw BenchFailure("\(leader) does not lead the consumer \(path)")
      }
    }
    return setting.target.endpoints[index]
  }

  @discardableResult
  private func ask(_ setting: Setting, _ subject: String, _ body: String = "") async throws
    -> Answer
  {
    var text: String?
    let connection = NATSConnection(
      turn: turn, address: setting.target.endpoints[0], onMessage: { text = $0.text },
      onFailure: { text = $0 })
    defer { connection.close() }
    connection.request(ArraySlice("$JS.API.\(subject)".utf8), tag: 0, Bytes(body.utf8))
    for _ in 0..<500 where text == nil { try await Task.sleep(for: .milliseconds(10)) }
    let decoder = JSONDecoder()
    decoder.keyDecodingStrategy = .convertFromSnakeCase
    let answer = text.flatMap { try? decoder.decode(Answer.self, from: Data($0.utf8)) }
    if let answer, answer.error == nil { return answer }
    throw BenchFailure(
      "jetstream, \(subject): \(answer?.error?.description ?? text ?? "no answer in 5 s")")
  }
}
