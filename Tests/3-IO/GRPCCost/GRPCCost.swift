import GRPC
import Glibc
import NIOCore
import NIOPosix
import Units

/// Measures what a unary call costs the server's thread, in user and system time, over one loopback
/// connection with 256 calls in progress; or what idle connections cost the server in memory:
///
///     tools/build grpc-cost
///     .build/release/grpc-cost [calls] [concurrent] [--tls]
///     .build/release/grpc-cost --idle [connections] [--tls]
///
/// The socket takes the system time; this package, NIO and TLS take the user time.
@main
struct GRPCCost {
  static func main() async throws {
    let words = CommandLine.arguments.dropFirst()
    // How `IdleCost` starts its server.
    if words.first == "--serve" { return try await IdleCost.serve(words.dropFirst().first) }
    let numbers = words.compactMap { Int($0) }
    let certificates = try words.contains("--tls") ? CostCertificates() : nil
    if words.contains("--idle") {
      return try await IdleCost.measure(numbers.first ?? 5_000, certificates)
    }
    try await measureCalls(
      numbers.first ?? 1_000_000, concurrent: numbers.dropFirst().first ?? 256, certificates)
  }

  private static func measureCalls(
    _ calls: Int, concurrent: Int, _ certificates: CostCertificates?
  ) async throws {
    let group = MultiThreadedEventLoopGroup(numberOfThreads: 2)
    let clientLoop = group.next()
    let serverLoop = group.next()
    let server = NIOLoopBoundBox<Server?>.makeEmptyBox(
      valueType: Server.self, eventLoop: serverLoop)
    let serverOptions = try CostCertificates.serverOptions(certificates?.server)
    let clientOptions = try CostCertificates.clientOptions(certificates)
    let address = try await serverLoop.flatSubmit {
      let newServer = makeServer(on: serverLoop, serverOptions)
      server.value = newServer
      return newServer.listen(Address(host: "127.0.0.1", port: 0))
    }.get()
    for round in 1...3 {
      let serverBefore = try await serverLoop.submit { Usage.ofThisThread }.get()
      let clientBefore = try await clientLoop.submit { Usage.ofThisThread }.get()
      let clock = ContinuousClock.now
      try await clientLoop.flatSubmit {
        Caller(
          loop: clientLoop, address: address, clientOptions, calls: calls, concurrent: concurrent
        ).run()
      }.get()
      let elapsed = clock.duration(to: .now)
      let serverAfter = try await serverLoop.submit { Usage.ofThisThread }.get()
      let clientAfter = try await clientLoop.submit { Usage.ofThisThread }.get()
      let seconds =
        Double(elapsed.components.attoseconds) / 1e18 + Double(elapsed.components.seconds)
      func perCall(_ duration: Double) -> String {
        let hundredths = Int((duration / Double(calls) * 100).rounded())
        return "\(hundredths / 100).\(hundredths % 100 < 10 ? "0" : "")\(hundredths % 100)"
      }
      print(
        "round \(round): \(Int(Double(calls) / seconds)) calls/s;",
        "server \(perCall(serverAfter.user - serverBefore.user)) us user +",
        "\(perCall(serverAfter.system - serverBefore.system)) us system a call;",
        "client \(perCall(clientAfter.user - clientBefore.user)) +",
        "\(perCall(clientAfter.system - clientBefore.system))")
    }
  }

  static func makeServer(on loop: any EventLoop, _ options: ServerOptions) -> Server {
    var router = Router()
    router.unary("/cost.Cost/Echo") { request, call in call.respond(request) }
    return Server(turn: Turn(eventLoop: loop), router: router, options: options)
  }

  /// Microseconds.
  struct Usage {
    var user: Double
    var system: Double

    static var ofThisThread: Usage {
      var usage = rusage()
      // RUSAGE_THREAD, which the importer leaves out. Fails for unknown numbers only.
      unsafe getrusage(__rusage_who_t(1), &usage)
      return Usage(
        user: Double(usage.ru_utime.tv_sec) * 1e6 + Double(usage.ru_utime.tv_usec),
        system: Double(usage.ru_stime.tv_sec) * 1e6 + Double(usage.ru_stime.tv_usec))
    }
  }

  /// Keeps `concurrent` calls in progress until `calls` have ended.
  final class Caller {
    private let turn: Turn
    private let client: ClientConnection
    private let done: EventLoopPromise<Void>
    private var left: Int
    private var underWay = 0
    private let concurrent: Int
    private let request = Bytes(repeating: 42, count: 100)

    init(
      loop: any EventLoop, address: Address, _ options: ClientOptions, calls: Int, concurrent: Int
    ) {
      turn = Turn(eventLoop: loop)
      client = ClientConnection(turn: turn, address: address, options: options)
      done = loop.makePromise()
      left = calls
      self.concurrent = concurrent
    }

    func run() -> EventLoopFuture<Void> {
      for _ in 0..<min(concurrent, left) { next() }
      return done.futureResult
    }

    private func next() {
      if left == 0 {
        if underWay == 0 {
          client.close()
          done.succeed()
        }
        return
      }
      left -= 1
      underWay += 1
      client.unary(
        "/cost.Cost/Echo", request, deadline: turn.now + .seconds(10)
      ) { [self] reply in
        precondition(reply.status.isOK, "\(reply.status)")
        underWay -= 1
        next()
      }
    }
  }
}
