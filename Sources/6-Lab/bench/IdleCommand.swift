import ArgumentParser
internal import CLinux
import Client
import GRPC
import Messages
import NIOCore
import NIOPosix
import Units

/// `bench idle`: measures what idle connections cost the nodes.
struct IdleCommand: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "idle", abstract: "Open idle connections and print each node's memory use.",
    discussion: """
      The connections are spread evenly over the endpoints. With --reconnect, they are then all \
      closed and reopened at once, as after a network outage, and the Raft terms before and \
      after are printed. If the terms differ, the nodes were too busy to keep their leader.

      Exit status: 0 on success; 1 if a connection could not be opened or the term changed.
      """)

  @Option(help: "Node addresses, comma-separated.")
  var endpoints: String
  @Option(help: "Process IDs of the nodes, in the order of --endpoints.")
  var pids: String
  @Option(help: "Number of connections.")
  var connections = 5_000
  @Flag(help: "Afterwards, close all connections and reopen them at once.")
  var reconnect = false
  @OptionGroup var clientFlags: ClientFlags

  /// The time that the nodes get to free the memory used for handshakes.
  private static let pause = Duration.seconds(3)
  /// The number of file descriptors reserved for other purposes than the connections.
  private static let otherFiles = 64

  func run() async throws {
    let target = try Target(.carillon, endpoints, pids, client: try clientFlags.options())
    guard target.endpoints.count == target.pids.count else {
      throw ValidationError("--endpoints and --pids must list the same number of nodes")
    }
    let files = Int(clamping: carillon_raise_open_files())
    let maximum = min(60_000, files - IdleCommand.otherFiles)
    guard (1...max(1, maximum)).contains(connections) else {
      throw ValidationError(
        """
        --connections must be between 1 and \(maximum), because the limit on open files is \
        \(files) (see ulimit -Hn)
        """)
    }
    let group = MultiThreadedEventLoopGroup(numberOfThreads: 2)
    let calls = try await Client.connect(
      to: target.endpoints, options: target.client, on: group.next())
    let clients = IdleClients(on: group.next())
    let before = try target.pids.map { try IdleCommand.memory(of: $0) }
    let opened = try await clients.open(connections, target)
    try await Task.sleep(for: IdleCommand.pause)
    let after = try target.pids.map { try IdleCommand.memory(of: $0) }
    print("\(connections) connections opened in \(opened.milliseconds) ms")
    for (index, endpoint) in target.endpoints.enumerated() {
      let own = IdleClients.count(connections, at: index, of: target.endpoints.count)
      let grown = Double(after[index] - before[index]) / Double(max(own, 1))
      print(
        """
        \(endpoint): \(IdleCommand.mebibytes(before[index])) MiB before, \
        \(IdleCommand.mebibytes(after[index])) MiB with \(own) connections \
        (\(grown.rounded(to: 1)) KiB per connection)
        """)
    }
    var isLed = true
    if reconnect { isLed = try await measureReconnect(clients, target, calls) }
    await clients.close()
    await calls.close()
    if !isLed { throw ExitCode.failure }
  }

  /// Closes and reopens all connections. Returns whether the term stayed the same.
  private func measureReconnect(
    _ clients: IdleClients, _ target: Target, _ calls: Client
  ) async throws -> Bool {
    let before = try await IdleCommand.term(calls)
    await clients.close()
    let duration = try await clients.open(connections, target)
    // If the burst of connections causes an election, it begins within this time.
    try await Task.sleep(for: IdleCommand.pause)
    let after = try await IdleCommand.term(calls)
    print(
      """
      all clients reconnected in \(duration.milliseconds) ms; term \(before) before, \(after) \
      after
      """)
    return before == after
  }

  private static func term(_ calls: Client) async throws -> UInt64 {
    var options = CallOptions()
    options.isRead = true
    let answer = try await calls.unary(
      Methods.ClusterService.getStatus.path, GetStatusRequest().encoded(), options)
    return try ClusterStatus(decoding: answer.message).term
  }

  /// The resident memory of a process, in KiB.
  static func memory(of pid: Int) throws -> Int {
    let lines = readFile("/proc/\(pid)/status")?.split(separator: "\n") ?? []
    // `VmRSS:     41236 kB` (proc(5)).
    let words = lines.first { $0.hasPrefix("VmRSS:") }?.split(whereSeparator: \.isWhitespace) ?? []
    guard words.count > 1, let size = Int(words[1]) else {
      throw BenchFailure("process \(pid) is not running: check --pids")
    }
    return size
  }

  private static func mebibytes(_ kibibytes: Int) -> String {
    (Double(kibibytes) / 1_024).rounded(to: 1)
  }
}

/// A set of idle connections. The actor's executor is the event loop that they run on.
actor IdleClients {
  /// The maximum time to wait for all connections to open.
  private static let limit = TimeSpan.seconds(120)

  private let eventLoop: any EventLoop
  private lazy var turn = Turn(eventLoop: eventLoop)
  private var connections: [ClientConnection] = []
  /// The reason for the most recent connection failure.
  private var lastFailure = "no response"

  nonisolated var unownedExecutor: UnownedSerialExecutor {
    // The actor keeps the loop alive, and with it the executor.
    unsafe eventLoop.executor.asUnownedSerialExecutor()
  }

  init(on eventLoop: any EventLoop) { self.eventLoop = eventLoop }

  /// Returns how many of `count` connections go to the endpoint at `index`.
  static func count(_ count: Int, at index: Int, of endpoints: Int) -> Int {
    (count - index + endpoints - 1) / endpoints
  }

  /// Opens all connections at once, and returns how long that took.
  func open(_ count: Int, _ target: Target) async throws -> TimeSpan {
    let start = turn.now
    var options = target.client
    // Do not abandon a connection attempt just because its handshake is slow.
    options.connectTimeout = IdleClients.limit
    for number in 0..<count {
      let connection = ClientConnection(
        turn: turn, address: target.endpoints[number % target.endpoints.count], options: options)
      connection.onEvent = { [unowned self] event in
        if case .disconnected(let reason) = event { lastFailure = reason.description }
      }
      connection.connect()
      connections.append(connection)
    }
    while true {
      let missing = connections.count { $0.state != .ready }
      if missing == 0 { return turn.now - start }
      guard turn.now - start < IdleClients.limit else {
        throw BenchFailure("cannot open \(missing) of \(count) connections: \(lastFailure)")
      }
      try await Task.sleep(for: .milliseconds(20))
    }
  }

  func close() {
    for connection in connections { connection.close() }
    connections = []
  }
}
