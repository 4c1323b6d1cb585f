import FoundationEssentials
import GRPC
import Units

/// The fields that the benchmark reads from responses of the JetStream API.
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

  /// The leader's name, or nil until both other replicas are up to date.
  var leader: String? { cluster?.replicas?.count(where: \.current) == 2 ? cluster?.leader : nil }
}

/// Manages JetStream streams and consumers. The servers are named `j0`, `j1` and `j2`, in the order
/// of their endpoints.
extension Runner {
  static let consumer = "workers"

  /// Creates the stream and its consumer if they are missing, and returns the server that leads
  /// both.
  func prepareStream(_ setting: Setting) async throws -> Address {
    let deadline = ContinuousClock.now + .seconds(60)
    while true {
      do { return try await createStream(setting) } catch {
        guard ContinuousClock.now < deadline else { throw error }
        try await Task.sleep(for: .milliseconds(500))
      }
    }
  }

  /// Returns the number of messages stored so far. For `Work.life`, also checks that each message
  /// was delivered once and acknowledged.
  func streamCount(_ setting: Setting) async throws -> Int {
    let stored = try await ask(setting, "STREAM.INFO.\(setting.name)").state?.lastSeq ?? 0
    guard setting.work == .life else { return stored }
    let info = try await ask(setting, "CONSUMER.INFO.\(setting.name).\(Self.consumer)")
    guard info.delivered?.consumerSeq == stored, info.numAckPending == 0 else {
      throw BenchFailure(
        """
        JetStream's counts do not match: \(stored) messages, \
        \(info.delivered?.consumerSeq ?? 0) deliveries, \(info.numAckPending ?? 0) \
        unacknowledged
        """)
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
    else {
      throw BenchFailure("stream \(name) is not up to date on all of the servers j0, j1 and j2")
    }
    if setting.work == .life {
      let path = "\(name).\(Self.consumer)"
      let config =
        #"{"durable_name":"\#(Self.consumer)","ack_policy":"explicit","max_ack_pending":-1}"#
      try await ask(
        setting, "CONSUMER.CREATE.\(path)", #"{"stream_name":"\#(name)","config":\#(config)}"#)
      let current = try await ask(setting, "CONSUMER.INFO.\(path)").leader
      if current != nil, current != leader {
        // Move the consumer to the stream's leader, which saves one network hop per message.
        try await ask(
          setting, "CONSUMER.LEADER.STEPDOWN.\(path)", #"{"placement":{"preferred":"\#(leader)"}}"#)
      }
      guard current == leader else {
        throw BenchFailure("the stream's leader \(leader) is not the leader of consumer \(path)")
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
      """
      JetStream request \(subject) failed: \
      \(answer?.error?.description ?? text ?? "no response in 5 s")
      """)
  }
}
