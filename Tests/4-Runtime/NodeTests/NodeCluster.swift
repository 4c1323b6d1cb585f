import Definitions
import GRPC
import Logging
import Messages
import NIOCore
import NIOPosix
import NodeTestKit
import Raft
import Replica
import StateMachine
import Storage
import Synchronization
import TestKit
import Testing
import Units

@testable import Node

/// A cluster of real nodes in this process. Tests can stop, wipe and alter them.
final class NodeCluster {
  let host: NodeHost
  var client: TestClient
  let log = LogRecorder()
  var options: [NodeOptions] = []
  var nodes: [RunningNode?] = []
  private let change: (inout NodeOptions) -> Void
  /// Each cluster has its own loopback address. On a shared one, another cluster could get the port
  /// of a stopped node, and its members would be taken for this cluster's.
  private let loopback: String

  private static let count = Mutex(0)

  typealias Services = @Sendable (Node, inout Router) -> Void

  private init(_ services: @escaping Services, _ change: @escaping (inout NodeOptions) -> Void)
    throws
  {
    host = try NodeHost(services: services)
    client = TestClient(host.group.next())
    self.change = change
    let number = NodeCluster.count.withLock { count in
      count += 1
      return count
    }
    loopback = "127.1.\(number / 250).\(number % 250 + 1)"
  }

  /// Starts `count` nodes, of which the first founds the cluster, and waits until all are voters.
  static func start(
    _ count: Int, _ change: @escaping (inout NodeOptions) -> Void = { _ in },
    services: @escaping Services = ClusterTests.serve
  ) async throws -> NodeCluster {
    let cluster = try NodeCluster(services, change)
    for index in 0..<count {
      cluster.add { $0.founds = index == 0 }
      try await cluster.start(index)
    }
    try await cluster.eventually("\(count) voters") {
      guard let status = try await cluster.status(0) else { return false }
      return !status.changeInProgress && status.members.count { $0.role == .voter } == count
    }
    return cluster
  }

  /// For tests that need the leader to stay, and that wait for no election timeout.
  static func steady(_ options: inout NodeOptions) {
    options.replica.raft.electionTimeout = .seconds(2)
  }

  func add(_ more: (inout NodeOptions) -> Void = { _ in }) {
    let name = "n\(options.count + 1)"
    var made = host.options(name, join: options.map(\.listen))
    made.listen = Address(host: loopback, port: 0)
    made.replica.replaceAfter = .milliseconds(500)
    change(&made)
    more(&made)
    options.append(made)
    nodes.append(nil)
  }

  func start(_ index: Int) async throws {
    var started: RunningNode?
    // An outgoing connection of another test may hold the port for a moment.
    for _ in 0..<20 where started == nil {
      do {
        started = try await host.start(options[index], logger: log.logger(index))
      } catch {
        log.logger(index).error("does not start", metadata: ["why": "\(error)"])
        guard "\(error)".contains("in use") else { break }
        try await host.group.next().scheduleTask(in: .milliseconds(100)) {}.futureResult.get()
      }
    }
    nodes[index] = started
    if let started {
      options[index].listen = started.address
      // Every other node learns this address, so that it can join here.
      for other in options.indices where !options[other].join.contains(started.address) {
        if other != index { options[other].join.append(started.address) }
      }
    }
  }

  /// Why the node does not start, or nil if it does.
  func refusal(_ index: Int) async -> NodeEnd? {
    await host.refusal(of: options[index], logger: log.logger(index))
  }

  /// Waits until all nodes have applied the same entries. Followers learn of a commit only with the
  /// next heartbeat.
  func waitUntilAllHaveApplied() async throws {
    try await eventually("everybody has applied everything") {
      var applied: Set<LogIndex> = []
      for index in nodes.indices {
        if let status = try await status(index) { applied.insert(status.appliedIndex) }
      }
      return applied.count == 1
    }
  }

  func stop(_ index: Int) async {
    await nodes[index]?.stop()
    nodes[index] = nil
  }

  func stopAll() async { for index in nodes.indices { await stop(index) } }
  func shutDown() async throws { try await host.shutDown() }
  func wipe(_ index: Int) { Directory.remove(options[index].dataDirectory) }

  /// Waits at most two minutes for a node to end by itself, and returns why it ended.
  func waitForEnd(of node: RunningNode) async throws -> NodeEnd {
    let promise = host.group.next().makePromise(of: NodeEnd.self)
    let wait = Task { promise.succeed(await node.whenEnded()) }
    let limit = promise.futureResult.eventLoop.scheduleTask(in: .minutes(2)) {
      promise.fail(StillRuns())
    }
    defer {
      limit.cancel()
      wait.cancel()
    }
    do { return try await promise.futureResult.get() } catch {
      printLogs()
      throw error
    }
  }

  struct StillRuns: Error {}

  func write(_ index: Int) async throws -> TestClient.Reply {
    try await client.writeWithRetry(options[index].listen)
  }

  func checkConsistency(_ index: Int, isFull: Bool) async throws -> String {
    try await client.call(options[index].listen, ClusterTests.checkMethod.path, isFull ? [1] : [])
  }

  func status(_ index: Int) async throws -> NodeStatus? {
    guard let node = nodes[index] else { return nil }
    return try await client.status(node)
  }

  /// The machine version in force at the node, or zero if the node does not run.
  func machineVersion(_ index: Int) async -> UInt32 {
    await onLoop(index) { $0.machineVersion } ?? 0
  }

  func onLoop<Value: Sendable>(
    _ index: Int, _ read: @escaping @Sendable (Node) -> Value
  ) async -> Value? {
    guard let node = nodes[index] else { return nil }
    return await withCheckedContinuation { done in
      node.onLoop { done.resume(returning: read($0)) }
    }
  }

  func leader() async throws -> Int {
    for _ in 0..<6_000 {
      for index in nodes.indices where try await status(index)?.isReady == true { return index }
      try await Task.sleep(for: .milliseconds(10))
    }
    Issue.record("nobody leads")
    return 0
  }

  /// Transfers leadership to the node, and tries again if another node gets it.
  func makeLeader(_ index: Int) async throws {
    let target = NodeID(UInt64(index + 1))
    try await eventually("\(options[index].name) leads") {
      let leader = try await leader()
      if leader == index { return true }
      nodes[leader]?.onLoop { $0.transferLeadership(to: target) { _ in } }
      try await Task.sleep(for: .milliseconds(50))
      return false
    }
  }

  /// Removes a member. Returns the error, or nil if it was removed.
  func remove(_ index: Int, at leader: Int) async throws -> Failure? {
    let promise = host.group.next().makePromise(of: Failure?.self)
    let target = NodeID(UInt64(index + 1))
    nodes[leader]?.onLoop { node in
      node.changeForTests(.remove(target)) { answer in
        if case .failure(let failure) = answer.result { return promise.succeed(failure) }
        promise.succeed(nil)
      }
    }
    return try await promise.futureResult.get()
  }

  /// Changes the values in a stopped node's store that contain `word`. Returns how many it changed.
  func alter(
    _ index: Int, _ word: String, inEvents: Bool = false, _ change: (inout Bytes) -> Void
  ) throws -> Int {
    let path = options[index].dataDirectory + "/state"
    let store = try StateStore(directory: path + "/db-1")
    let page = try store.scan(
      StateScan(lower: [1], upper: [255, 255], limit: 100_000, byteLimit: 1 << 30))
    var batch = StateBatch()
    let wanted = Array(word.utf8)
    // Events contain JSON and only describe the past. Commands read the records themselves.
    for row in page.rows
    where row.value.firstRange(of: wanted) != nil
      && row.value.contains(UInt8(ascii: "{")) == inEvents
    {
      var value = row.value
      change(&value)
      if value != row.value { batch.put(row.key, value) }
    }
    try store.write(batch)
    try store.flush()
    return batch.count
  }

  /// Prints the last lines that each node logged.
  func printLogs() {
    for index in options.indices {
      print("== \(options[index].name)", log.lines(of: index).suffix(20).joined(separator: "\n"))
    }
  }

  func eventually(_ what: String, _ holds: () async throws -> Bool) async throws {
    try await TestKit.eventually(what, else: printLogs, holds)
  }
}

/// Collects the log lines of each node.
final class LogRecorder: Sendable {
  private let all = Mutex<[(place: Int, line: String)]>([])

  func lines(of index: Int) -> [String] {
    all.withLock { $0.filter { $0.place == index }.map(\.line) }
  }

  func logger(_ index: Int) -> Logger {
    Logger(label: "n\(index + 1)") { _ in Handler(lines: self, place: index) }
  }

  private func add(_ index: Int, _ line: String) { all.withLock { $0.append((index, line)) } }

  struct Handler: LogHandler {
    let lines: LogRecorder
    let place: Int
    var logLevel = Logger.Level.info
    var metadata: Logger.Metadata = [:]

    subscript(metadataKey key: String) -> Logger.Metadata.Value? {
      get { metadata[key] }
      set { metadata[key] = newValue }
    }

    func log(event: LogEvent) {
      let words = (event.metadata ?? [:]).sorted { $0.key < $1.key }.map { "\($0.key)=\($0.value)" }
      lines.add(place, "\(event.level) \(event.message) \(words.joined(separator: " "))")
    }
  }
}

extension Node {
  /// Like `changeMembers`, but for callers that are on the loop already.
  func changeForTests(_ change: MemberChange, completion: @escaping NodeCompletion) {
    guard let id = reserveCallID(completion, nil), case .remove(let node) = change else { return }
    step(.changeMembers(id, .remove(node)))
  }
}
