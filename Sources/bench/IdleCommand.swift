import ArgumentParser
internal import CLinux
import Client
import GRPC
import Messages
import NIOCore
import NIOPosix
import Units

/// `bench idle`: measures what connections that nobody uses cost the nodes.
struct IdleCommand: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "idle", abstract: "Open idle connections, and print each node's memory.",
    discussion: """
      The connections are spread evenly over the endpoints. With --reconnect all of them are then \
      closed and opened again at once, as after a break of the network, and the terms before and \
      after are printed: if they differ, the nodes were too busy to keep their leader.
      Exit status: 0 all well; 1 a connection could not be made, or the term changed.
      """)

  @Option(help: "Carillon's addresses, comma-separated.")
  var endpoints: String
  @Option(help: "The process ids of its nodes, in the same order.")
  var pids: String
  @Option(help: "How many connections.")
  var connections = 5_000
  @Flag(help: "Then close all of them and open them again at once.")
  var reconnect = false
  @OptionGroup var clientFlags: ClientFlags

  /// How long the nodes may take to free what the handshakes needed.
  private static let pause = Duration.seconds(3)
  /// Files that this process opens besides the connections.
  private static let otherFiles = 64

  func run() async throws {
    let target = try Target(.carillon, endpoints, pids, client: try clientFlags.options())
    guard target.endpoints.count == target.pids.count else {
      throw ValidationError("--endpoints and --pids name different numbers of nodes")
    }
    let files = Int(clamping: carillon_raise_open_files())
    let maximum = min(60_000, files - IdleCommand.otherFiles)
    guard (1...max(1, maximum)).contains(connections) else {
      throw ValidationError(
        "--connections is 1 to \(maximum) here, where \(files) files may be open (ulimit -Hn)")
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
        "\(endpoint): \(IdleCommand.mebibytes(before[index])) MiB, with \(own) connections "
          + "\(IdleCommand.mebibytes(after[index])) MiB: \(grown.rounded(to: 1)) KiB each")
    }
    var isLed = true
    if reconnect { isLed = try await measureReconnect(clients, target, calls) }
    await clients.close()
    await calls.close()
    if !isLed { throw ExitCode.failure }
  }

  /// Returns whether the term stayed the same.
  private func measureReconnect(
    _ clients: IdleClients, _ target: Target, _ calls: Client
  ) async throws -> Bool {
    let before = try await IdleCommand.term(calls)
    await clients.close()
    let duration = try await clients.open(connections, target)
    // An election that the rush caused would begin within this time.
    try await Task.sleep(for: IdleCommand.pause)
    let after = try await IdleCommand.term(calls)
    print(
      "all connected again in \(duration.milliseconds) ms; term \(before) before, \(after) after")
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
      throw BenchFailure("there is no process \(pid)")
    }
    return size
  }

  private static func mebibytes(_ kibibytes: Int) -> String {
    (Double(kibibytes) / 1_024).rounded(to: 1)
  }
}

/// Connections without calls. Its executor is the event loop that they run on.
actor IdleClients {
  /// Waits for connections at most this long.
  private static let limit = TimeSpan.seconds(120)

  private let eventLoop: any EventLoop
  private lazy var turn = Turn(eventLoop: eventLoop)
  private var connections: [ClientConnection] = []
  /// Why the last connection that could not be made was not.
  private var lastFailure = "no answer"

  nonisolated var unownedExecutor: UnownedSerialExecutor {
    // The actor keeps the loop alive, and with it the executor.
    unsafe eventLoop.executor.asUnownedSerialExecutor()
  }

  init(on eventLoop: any EventLoop) { self.eventLoop = eventLoop }

  /// How many of `count` connections go to the endpoint at `place`.
  static func count(_ count: Int, at index: Int, of endpoints: Int) -> Int {
    (count - index + endpoints - 1) / endpoints
  }

  /// Opens all of them at once. Returns how long that took.
  func open(_ count: Int, _ target: Target) async throws -> TimeSpan {
    let start = turn.now
    var options = target.client
    // Each attempt counts, however long it waits for its handshake.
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
        throw BenchFailure("\(missing) of \(count) connections were not made: \(lastFailure)")
      }
      try await Task.sleep(for: .milliseconds(20))
    }
  }

  func close() {
    for connection in connections { connection.close() }
    connections = []
  }
}
