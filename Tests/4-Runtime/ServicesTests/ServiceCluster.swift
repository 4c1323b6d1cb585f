import GRPC
import Messages
import NIOCore
import NIOPosix
import Node
import NodeTestKit
import Raft
import Replica
import Synchronization
import TestKit
import Testing
import Units

/// A cluster of real nodes with every service, in one process, with clients on their own event
/// loop.
final class ServiceCluster: Sendable {
  let host: NodeHost
  let loop: any EventLoop
  let nodes: [RunningNode]
  private let connections: NIOLoopBound<Connections>
  private let isStopped = Mutex(false)
  private let guest: String?

  /// The name of the job that `ServicesTests.job` creates.
  var job: String { guest ?? "a" }
  /// That job's queue, or nil for the default one.
  var queue: String? { guest }

  final class Connections {
    var all: [ClientConnection] = []
  }

  static func start(
    _ count: Int = 3, client: ClientOptions = ClientOptions(),
    _ change: (inout NodeOptions) -> Void = { _ in }
  ) async throws -> ServiceCluster {
    let host = try NodeHost(threads: count + 1)
    var nodes: [RunningNode] = []
    var newest = UInt32.max
    for number in 1...count {
      var options = host.options(
        "n\(number)", founds: number == 1, join: nodes.map(\.address))
      // The timeout is long, since a node may be silent for a while if the machine is busy with
      // other tests.
      options.replica.raft.electionTimeout = .seconds(2)
      change(&options)
      newest = min(newest, options.machineVersion)
      nodes.append(try await host.start(options))
    }
    let cluster = try await connect(to: nodes, on: host, client: client)
    try await cluster.eventually("\(count) voters, and the machine version that all know") {
      let status = try await cluster.status(0)
      return status.voters == UInt32(count) && !status.changeInProgress
        && status.machineVersion == UInt64(newest)
    }
    return cluster
  }

  /// - Parameter guest: the name of a test that uses the nodes without owning them.
  static func connect(
    to nodes: [RunningNode], on host: NodeHost, as guest: String? = nil,
    client: ClientOptions = ClientOptions()
  ) async throws -> ServiceCluster {
    let loop = host.group.next()
    let addresses = nodes.map(\.address)
    let connections = try await loop.submit {
      let connections = Connections()
      for address in addresses {
        let connection = ClientConnection(
          turn: Turn(eventLoop: loop), address: address, options: client)
        connection.connect()
        connections.all.append(connection)
      }
      return NIOLoopBound(connections, eventLoop: loop)
    }.get()
    return ServiceCluster(host, loop, nodes, connections, guest: guest)
  }

  private init(
    _ host: NodeHost, _ loop: any EventLoop, _ nodes: [RunningNode],
    _ connections: NIOLoopBound<Connections>, guest: String?
  ) {
    self.guest = guest
    self.host = host
    self.loop = loop
    self.nodes = nodes
    self.connections = connections
  }

  /// A test that throws does not stop its cluster. The connections must be released on their own
  /// loop.
  deinit {
    if isStopped.withLock({ $0 }) { return }
    let connections = connections
    loop.execute {
      for connection in connections.value.all { connection.close() }
      connections.value.all = []
    }
  }

  func stop() async throws {
    isStopped.withLock { $0 = true }
    let connections = connections
    try await loop.submit { for connection in connections.value.all { connection.close() } }.get()
    guard guest == nil else { return }
    for node in nodes { await node.stop() }
    try await host.shutDown()
  }

  // MARK: Calls

  struct Answer: Sendable {
    var code: Status.Code
    var text: String
    var body: Bytes
  }

  /// Calls the node, and retries while it is temporarily unavailable, as a newly elected leader is.
  ///
  /// - Parameter key: the idempotency key.
  /// - Parameter token: a bearer token.
  /// - Parameter trace: a W3C `traceparent`.
  func call(
    _ node: Int, _ method: Messages.Method, _ request: some WireMessage, key: String? = nil,
    as token: String? = nil, trace: String? = nil, timeout: TimeSpan = .minutes(2)
  ) async throws -> Answer {
    var metadata = Metadata()
    if let key { metadata.add("idempotency-key", key) }
    if let token { metadata.add("authorization", "Bearer \(token)") }
    if let trace { metadata.add("traceparent", trace) }
    var answer = Answer(code: .unavailable, text: "", body: [])
    try await eventually("a leader that is ready") {
      answer = try await callOnce(node, method, request, metadata, timeout)
      // Most clusters in these tests never load time zone data.
      let isTemporary = answer.text.contains("try again") && !answer.text.contains("time zone data")
      return answer.code != .unavailable || !isTemporary
    }
    return answer
  }

  private func callOnce(
    _ node: Int, _ method: Messages.Method, _ request: some WireMessage, _ metadata: Metadata,
    _ timeout: TimeSpan
  ) async throws -> Answer {
    let (connections, loop, path) = (connections, loop, method.path)
    let body = request.encoded()
    return try await loop.flatSubmit {
      let promise = loop.makePromise(of: Answer.self)
      let connection = connections.value.all[node]
      connection.unary(
        path, body, metadata: metadata, deadline: connection.turn.now + timeout,
        waitForReady: true
      ) { reply in
        promise.succeed(
          Answer(code: reply.status.code, text: reply.status.message, body: reply.message))
      }
      return promise.futureResult
    }.get()
  }

  /// Returns the decoded response. A failure is recorded as an issue.
  func ask<Response: WireMessage>(
    _ node: Int, _ method: Messages.Method, _ request: some WireMessage,
    as type: Response.Type = Response.self, key: String? = nil, by token: String? = nil
  ) async throws -> Response {
    let answer = try await call(node, method, request, key: key, as: token)
    #expect(answer.code == .ok, "\(method.path): \(answer.text)")
    return try Response(decoding: answer.body)
  }

  func open(
    _ node: Int, _ method: Messages.Method, _ first: Bytes, closes: Bool = false,
    by token: String? = nil
  ) async throws -> Stream {
    let (connections, loop, path) = (connections, loop, method.path)
    return try await loop.submit {
      let stream = Stream(loop)
      let connection = connections.value.all[node]
      let call = connection.stream(
        path, metadata: token.map { ["authorization": "Bearer \($0)"] } ?? [:],
        deadline: connection.turn.now + .seconds(3_600),
        waitForReady: true,
        handlers: ClientStreamHandlers(
          onMessage: { stream.add($0) }, onEnd: { stream.end($0.status) }))
      stream.start(call, first, closes: closes)
      return stream
    }.get()
  }

  func status(_ node: Int) async throws -> ClusterStatus {
    try await ask(node, Methods.ClusterService.getStatus, GetStatusRequest())
  }

  /// Keeps the sessions of a test's workers, which send no beats, for the longest time possible.
  func keepSilentSessions() async throws {
    var settings = Settings()
    settings.sessionTtl = .minutes(10)
    let _: Settings = try await ask(
      0, Methods.SettingsService.updateSettings,
      UpdateSettingsRequest(settings: settings, updateMask: ["session_ttl"]))
  }

  /// Returns the index of the leader.
  func leader() async throws -> Int {
    for _ in 0..<6_000 {
      for node in nodes.indices {
        let status = try await status(node)
        if let number = Int(status.leader.dropFirst()), status.leader.hasPrefix("n") {
          return number - 1
        }
      }
      try await Task.sleep(for: .milliseconds(20))
    }
    throw NoLeader()
  }

  struct NoLeader: Error {}

  func eventually(_ what: String, _ holds: () async throws -> Bool) async throws {
    try await TestKit.eventually(what, holds)
  }
}

/// The client's side of a stream.
final class Stream: Sendable {
  struct State {
    var messages: [Bytes] = []
    var end: Status?
    var call: ClientCall?
    var waiting: [CheckedContinuation<Void, Never>] = []
  }

  private final class Box {
    var state = State()
  }

  private let loop: any EventLoop
  private let box: NIOLoopBound<Box>

  init(_ loop: any EventLoop) {
    self.loop = loop
    box = NIOLoopBound(Box(), eventLoop: loop)
  }

  func start(_ call: ClientCall, _ first: Bytes, closes: Bool) {
    box.value.state.call = call
    call.send(first)
    if closes { call.halfClose() }
  }

  func add(_ message: Bytes) { box.value.state.messages.append(message) }
  func end(_ status: Status) { box.value.state.end = status }

  func send(_ message: some WireMessage) async throws {
    let (box, bytes) = (box, message.encoded())
    try await loop.submit { _ = box.value.state.call?.send(bytes) }.get()
  }

  func halfClose() async throws {
    let box = box
    try await loop.submit { _ = box.value.state.call?.halfClose() }.get()
  }

  func cancel() async throws {
    let box = box
    try await loop.submit { box.value.state.call?.cancel() }.get()
  }

  /// Whether the client reads. With `false` the server's flow-control window is soon used up.
  func setReading(_ isReading: Bool) async throws {
    let box = box
    try await loop.submit {
      if isReading { box.value.state.call?.resume() } else { box.value.state.call?.pause() }
    }.get()
  }

  /// The messages so far, and the status if the stream has ended.
  func received() async throws -> (messages: [Bytes], end: Status?) {
    let box = box
    return try await loop.submit { (box.value.state.messages, box.value.state.end) }.get()
  }

  /// The first message that `pick` accepts.
  func next<Value: Sendable>(_ what: String, _ pick: (Bytes) -> Value?) async throws -> Value {
    for _ in 0..<6_000 {
      let (messages, end) = try await received()
      for message in messages { if let value = pick(message) { return value } }
      if let end { throw StreamEnded(what: what, status: "\(end)") }
      try await Task.sleep(for: .milliseconds(10))
    }
    throw StreamEnded(what: what, status: "nothing came")
  }

  func waitForEnd() async throws -> Status? {
    for _ in 0..<6_000 {
      if let end = try await received().end { return end }
      try await Task.sleep(for: .milliseconds(10))
    }
    return nil
  }

  struct StreamEnded: Error {
    var what: String
    var status: String
  }
}
