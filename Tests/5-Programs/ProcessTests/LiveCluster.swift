import Client
import Foundation
import GRPC
import Glibc
import Messages
import NIOCore
import NIOPosix
import NetworkTestKit
import Synchronization
import TestKit
import Testing
import Units

/// Three nodes as processes on loopback, each with its own data directory. `spare` allows for more.
final class LiveCluster: Sendable {
  let directory: TemporaryDirectory
  let addresses: [Address]
  private let workers: Int
  /// The program, after a wrapper command if there is one.
  private let clusterd: [String]
  /// A data directory for each node.
  let data: [String]
  /// The file systems of the first three nodes' data, if the test provides them.
  let disks: [LoopDisk]
  /// The path prefix under which the nodes' failpoints are armed and counted; nil: no failpoints.
  let control: String?
  private let programs: Mutex<[Program?]>
  let client: Client

  /// The command for tests that wait for no election timeout. The timeout also limits a transfer of
  /// leadership, which on a busy machine can take longer than the default.
  static let steady = ["/usr/bin/env", "CARILLON_ELECTION_TIMEOUT=2s", Products.clusterd]

  /// Starts three nodes, runs `body`, and always ends them. Prints the ends of their logs if `body`
  /// throws. `spare`: the number of further nodes with address and directory, which `body` starts.
  static func run(
    clusterd: [String] = [Products.clusterd], workers: Int = 0, settings: String = "",
    data: [String]? = nil, disks: [LoopDisk] = [], control: Bool = false,
    isStarted: Bool = true, spare: Int = 0, _ body: (LiveCluster) async throws -> Void
  ) async throws {
    let cluster = try await LiveCluster(
      clusterd, workers: workers, settings: settings, data: data, disks: disks, control: control,
      spare: spare)
    do {
      if isStarted { try await cluster.startAll(founding: true) }
      try await body(cluster)
      await cluster.shutDown()
    } catch {
      await cluster.shutDown()
      for node in cluster.addresses.indices {
        print("== n\(node + 1)\n\(cluster.log(node).suffix(2_000))")
      }
      throw error
    }
  }

  /// `settings`: further keys of the nodes' configuration file, each followed by a comma.
  private init(
    _ clusterd: [String], workers: Int, settings: String, data: [String]?, disks: [LoopDisk],
    control: Bool, spare: Int
  ) async throws {
    self.clusterd = clusterd
    self.workers = workers
    programs = Mutex(Array(repeating: nil, count: 3 + spare))
    let directory = try TemporaryDirectory()
    self.directory = directory
    // The nodes may run as another user.
    try FileManager.default.setAttributes([.posixPermissions: 0o777], ofItemAtPath: directory.path)
    self.disks = disks
    // A unique name, since clusters use the same disks one after the other.
    let name = UUID().uuidString.prefix(8)
    self.data =
      data
      ?? (0..<3 + spare).map { node in
        node < disks.count ? "\(disks[node].mount)/\(name)" : "\(directory.path)/n\(node + 1)"
      }
    self.control = control ? directory.path + "/control" : nil
    if control {
      for node in 1...3 + spare {
        try FileManager.default.createDirectory(
          atPath: "\(directory.path)/control\(node)", withIntermediateDirectories: true)
      }
    }
    addresses = try await Ports.free(3 + spare)
    client = try await Client.connect(
      to: addresses, on: MultiThreadedEventLoopGroup.singleton.any())
    // Small segments, because a new node fills three of them with zeros.
    let settings = settings.isEmpty && !control ? #""disk": {"segment": \#(9 << 20)},"# : settings
    let configuration = "{\(settings)" + #""log": {"level": "info"}, "drain": {"seconds": 2}}"#
    try configuration.write(
      toFile: directory.path + "/clusterd.json", atomically: true, encoding: .utf8)
  }

  func log(_ node: Int) -> String {
    (try? String(contentsOfFile: logPath(node), encoding: .utf8)) ?? ""
  }

  private func logPath(_ node: Int) -> String { "\(directory.path)/n\(node + 1).log" }

  // MARK: Life

  /// - Parameter armed: failpoints, in the format of `CARILLON_FAILPOINT`.
  func start(
    _ node: Int, founding: Bool = false, armed: String? = nil, _ more: [String] = []
  ) throws {
    var environment: [String: String] = [:]
    if let control { environment["CARILLON_FAILPOINT_CONTROL"] = "\(control)\(node + 1)" }
    if let armed { environment["CARILLON_FAILPOINT"] = armed }
    let program = try Program(
      clusterd[0],
      clusterd.dropFirst() + [
        "--config", directory.path + "/clusterd.json", "--name", "n\(node + 1)",
        "--listen", addresses[node].description, "--data", data[node],
        "--join", addresses.prefix(3).map(\.description).joined(separator: ","),
        "--workers", String(workers),
      ] + (founding ? ["--found"] : []) + more, environment: environment, log: logPath(node))
    programs.withLock { $0[node] = program }
  }

  /// Returns when all three are voters and up.
  func startAll(founding: Bool = false) async throws {
    for node in 0..<3 { try start(node, founding: founding && node == 0) }
    try await waitForAllVoters()
  }

  func waitForAllVoters() async throws {
    try await eventually("three voters that are up", within: .seconds(20)) {
      let status = try? await self.status()
      return status?.votersUp == 3 && status?.leader.isEmpty == false
        && status?.changeInProgress == false
    }
  }

  /// Waits until a node is less than 100 entries behind, for a minute at most.
  func waitUntilCaughtUp(_ node: Int) async throws {
    for _ in 0..<600 {
      let members = (try? await status().members) ?? []
      if let member = members.first(where: { $0.name == "n\(node + 1)" }), member.up,
        member.lag < 100
      {
        return
      }
      try await Task.sleep(for: .milliseconds(100))
    }
  }

  /// Sends SIGKILL.
  func kill(_ node: Int) { programs.withLock { $0[node] }?.kill(SIGKILL) }

  /// The exit status once the node has exited by itself; nil if it still runs after `limit`.
  func exitStatus(of node: Int, within limit: Duration) async throws -> Int32? {
    try await programs.withLock { $0[node] }?.exitStatus(within: limit)
  }

  func isRunning(_ node: Int) -> Bool {
    programs.withLock { $0[node].map { $0.status == nil } ?? false }
  }

  /// The user that the node's process runs as.
  func owner(_ node: Int) -> UInt32? {
    guard let pid = programs.withLock({ $0[node] })?.pid else { return nil }
    return (try? FileManager.default.attributesOfItem(atPath: "/proc/\(pid)"))?[.ownerAccountID]
      .flatMap { ($0 as? NSNumber)?.uint32Value }
  }

  func signal(_ node: Int, _ signal: Int32) { programs.withLock { $0[node] }?.kill(signal) }

  /// Ends all nodes and the client, and deletes what they left on `disks`.
  private func shutDown() async {
    await client.close()
    killAll()
    for (node, _) in disks.enumerated() {
      try? await waitForExit(of: node)
      try? FileManager.default.removeItem(atPath: data[node])
    }
  }

  func killAll() { for node in addresses.indices { kill(node) } }

  /// Runs clusterctl with every node as an endpoint. Returns its exit status and both its outputs.
  func ctl(_ arguments: String..., within limit: Duration = .seconds(40)) async throws -> (
    status: Int32?, text: String
  ) {
    let log = directory.path + "/ctl-\(UUID().uuidString.prefix(8)).log"
    let endpoints = addresses.map(\.description).joined(separator: ",")
    let program = try Program(
      Products.clusterctl, arguments + ["--endpoint", endpoints], log: log)
    return (try await program.exitStatus(within: limit), program.output)
  }

  /// Sends SIGTERM. Returns the exit status, or nil if the node did not exit in time.
  func stop(_ node: Int, within limit: Duration) async throws -> Int32? {
    guard let program = programs.withLock({ $0[node] }) else { return nil }
    program.kill(SIGTERM)
    return try await program.exitStatus(within: limit)
  }

  func waitForExit(of node: Int) async throws {
    guard let program = programs.withLock({ $0[node] }) else { return }
    _ = try await program.exitStatus(within: .seconds(5))
  }

  // MARK: Calls

  func read<Request: WireMessage, Response: WireMessage>(
    _ method: Messages.Method, _ request: Request, as type: Response.Type = Response.self
  ) async throws -> Response {
    try await client.read(method, request)
  }

  func write<Request: WireMessage, Response: WireMessage>(
    _ method: Messages.Method, _ request: Request, as type: Response.Type = Response.self,
    attempts: Int = CallRetryPolicy().attempts
  ) async throws -> Response {
    try await client.write(method, request, attempts: attempts)
  }

  /// Nodes build a long page on a thread of low priority, which a busy machine keeps waiting.
  func longPage(_ request: ListExecutionsRequest) async throws -> ListExecutionsResponse {
    var options = CallOptions()
    (options.isRead, options.timeout) = (true, .seconds(120))
    let path = Methods.ExecutionService.listExecutions.path
    return try .init(decoding: try await client.unary(path, request.encoded(), options).message)
  }

  func status() async throws -> ClusterStatus {
    try await read(Methods.ClusterService.getStatus, GetStatusRequest())
  }

  /// The index of the leading node. Waits if there is no leader at the moment.
  func leader() async throws -> Int {
    var index: Int?
    try await eventually("a leader", within: .seconds(10)) {
      let name = (try? await status().leader) ?? ""
      index = addresses.indices.first { "n\($0 + 1)" == name }
      return index != nil
    }
    return try #require(index)
  }

  func makeJob(_ name: String, queue: String) async throws {
    let made = try await client.makeJob(name, queue: queue, attempts: 12)
    #expect(made.name == name)
  }

  /// Every execution of the job with all its fields, oldest first.
  func executions(of job: String) async throws -> [Execution] {
    var ids: [String] = []
    var request = ListExecutionsRequest(pageSize: 1_000, job: job)
    repeat {
      let page: ListExecutionsResponse = try await longPage(request)
      ids += page.executions.map(\.id)
      request.pageToken = page.nextPageToken
    } while !request.pageToken.isEmpty
    return try await withThrowingTaskGroup(of: Execution.self) { group in
      var found: [Execution] = []
      for (index, id) in ids.enumerated() {
        if index >= 32, let next = try await group.next() { found.append(next) }
        group.addTask {
          try await self.read(
            Methods.ExecutionService.getExecution, GetExecutionRequest(execution: id))
        }
      }
      for try await execution in group { found.append(execution) }
      return found.sorted { $0.id < $1.id }
    }
  }
}
