import ArgumentParser
import GRPC
import Glibc
import NIOCore
import NIOPosix

@main struct InteropServer: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "grpc-interop",
    abstract: "Serves grpc.testing.TestService on loopback in plain text, and prints its address.")

  @Option(help: "0 takes a free one.")
  var port: UInt16 = 0

  func run() throws {
    let loop = MultiThreadedEventLoopGroup.singleton.next()
    let address = try loop.flatSubmit { [port] in
      Server(turn: Turn(eventLoop: loop), router: TestCall.router(on: loop))
        .listen(Address(host: "127.0.0.1", port: Int(port)))
    }.wait()
    print(address)
    fflush(nil)
    while true { pause() }
  }
}
