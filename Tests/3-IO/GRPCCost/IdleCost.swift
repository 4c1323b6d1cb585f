import Foundation
import GRPC
import Glibc
import NIOCore
import NIOPosix
import Units

/// What idle connections cost a server in memory. The server is a process of its own, so that the
/// clients' memory does not count.
enum IdleCost {
  /// Serves until the standard input ends.
  ///
  /// - Parameter certificate: the directory of the server's certificate; nil for plain text.
  static func serve(_ certificate: String?) async throws {
    raiseOpenFiles()
    let options = try CostCertificates.serverOptions(certificate)
    let loop = MultiThreadedEventLoopGroup(numberOfThreads: 1).next()
    let server = NIOLoopBoundBox<Server?>.makeEmptyBox(valueType: Server.self, eventLoop: loop)
    let address = try await loop.flatSubmit {
      let newServer = GRPCCost.makeServer(on: loop, options)
      server.value = newServer
      return newServer.listen(Address(host: "127.0.0.1", port: 0))
    }.get()
    try FileHandle.standardOutput.write(contentsOf: Data("\(address.port)\n".utf8))
    while readLine() != nil {}
    exit(0)
  }

  static func measure(_ count: Int, _ certificates: CostCertificates?) async throws {
    raiseOpenFiles()
    let process = Process()
    let (input, output) = (Pipe(), Pipe())
    process.executableURL = URL(filePath: "/proc/self/exe").resolvingSymlinksInPath()
    process.arguments = ["--serve"] + [certificates?.server].compactMap { $0 }
    process.standardInput = input
    process.standardOutput = output
    try process.run()
    let line = String(decoding: output.fileHandleForReading.availableData, as: UTF8.self)
    guard let port = Int(line.dropLast()) else { throw NoServer() }

    let options = try CostCertificates.clientOptions(certificates)
    let loop = MultiThreadedEventLoopGroup(numberOfThreads: 1).next()
    let clients = Clients(loop, Address(host: "127.0.0.1", port: port), options)
    // The first connection brings what all share.
    try await clients.connect(1)
    let before = try memory(of: process.processIdentifier)
    try await clients.connect(count)
    let after = try memory(of: process.processIdentifier)
    print(
      "\(count) idle connections: \((after - before) >> 20) MiB,",
      "\((after - before) / count / 1_024) KiB each")
    try input.fileHandleForWriting.close()
    process.waitUntilExit()
    // The connections must not be released by this thread, which is not their loop's.
    withExtendedLifetime(clients) { () -> Void in exit(0) }
  }

  struct NoServer: Error {}

  /// Connections that have made one call.
  private struct Clients {
    let loop: any EventLoop
    let open: NIOLoopBoundBox<[ClientConnection]>
    let turn: NIOLoopBoundBox<Turn?>
    let address: Address
    let options: ClientOptions

    init(_ loop: any EventLoop, _ address: Address, _ options: ClientOptions) {
      self.loop = loop
      self.address = address
      self.options = options
      open = .makeBoxSendingValue([], eventLoop: loop)
      turn = .makeEmptyBox(valueType: Turn.self, eventLoop: loop)
    }

    func connect(_ count: Int) async throws {
      // A hundred at a time, so that none has to wait for the server's queue of new connections.
      for start in stride(from: 0, to: count, by: 100) {
        let calls = try await loop.submit {
          let turn = self.turn.value ?? Turn(eventLoop: loop)
          self.turn.value = turn
          return (start..<min(start + 100, count)).map { _ in
            let client = ClientConnection(turn: turn, address: address, options: options)
            open.value.append(client)
            let answer = loop.makePromise(of: Void.self)
            client.unary("/cost.Cost/Echo", [1]) { reply in
              precondition(reply.status.isOK, "\(reply.status)")
              answer.succeed()
            }
            return answer.futureResult
          }
        }.get()
        for call in calls { try await call.get() }
      }
    }
  }

  /// The resident memory of a process, in bytes.
  private static func memory(of process: Int32) throws -> Int {
    let text = try String(contentsOfFile: "/proc/\(process)/statm", encoding: .utf8)
    let pages = text.split(separator: " ").dropFirst().first.flatMap { Int($0) }
    return (pages ?? 0) * Int(getpagesize())
  }

  /// A process may open 1,024 files by default, and as many as its hard limit says if it asks.
  private static func raiseOpenFiles() {
    // RLIMIT_NOFILE, whose type the importer leaves out.
    let files = __rlimit_resource_t(7)
    var limit = rlimit()
    guard unsafe getrlimit(files, &limit) == 0 else { return }
    limit.rlim_cur = limit.rlim_max
    // If this fails, connecting says why.
    unsafe setrlimit(files, &limit)
  }
}
