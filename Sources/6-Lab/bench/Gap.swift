import ArgumentParser
import GRPC
import Glibc
import Messages
import NIOPosix
import Units

/// `bench gap`: measures how long writes fail after the leader is killed.
struct GapCommand: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "gap",
    abstract: "Kill the leader (SIGKILL) and measure the time until writes succeed again.",
    discussion: """
      Starting before the kill, sends a write to each of the other nodes every two \
      milliseconds. Prints the milliseconds from the kill until a write that was sent after the \
      kill is acknowledged.
      """)

  @Option(help: "Node addresses, comma-separated.")
  var endpoints: String
  @Option(help: "Process IDs of the nodes, in the order of --endpoints.")
  var pids: String
  @OptionGroup var clientFlags: ClientFlags

  func run() async throws {
    let target = try Target(.carillon, endpoints, pids, client: try clientFlags.options())
    guard target.endpoints.count == target.pids.count else {
      throw ValidationError("--endpoints and --pids must list the same number of nodes")
    }
    let group = MultiThreadedEventLoopGroup(numberOfThreads: 1)
    let gap = try await Runner(on: group.next(), disk: nil).gap(target)
    print((Double(gap.microseconds) / 1_000).rounded(to: 1))
  }
}

/// Sends writes at a steady rate to the nodes that are not the leader. Confined to one event loop.
final class GapProbe {
  private let turn: Turn
  private let connections: [ClientConnection]
  private let request: Bytes
  private var killed: Monotonic?
  private(set) var gap: TimeSpan?

  init(turn: Turn, addresses: [Address], options: ClientOptions, request: Bytes) {
    self.turn = turn
    self.request = request
    connections = addresses.map {
      ClientConnection(turn: turn, address: $0, options: options)
    }
  }

  func markKill() { killed = turn.now }

  func sendWrites() {
    let sent = turn.now
    for connection in connections {
      connection.unary(
        Methods.ExecutionService.enqueue.path, request, deadline: sent + .seconds(10)
      ) { [self] reply in
        guard reply.status.isOK, gap == nil, let killed, sent >= killed else { return }
        gap = turn.now - killed
      }
    }
  }

  func close() {
    for connection in connections { connection.close() }
  }
}
