import Client
import GRPC
import Glibc
import Messages
import NIOCore
import NIOPosix
import NetworkTestKit
import TestKit
import Testing
import Units

extension ProcessTests {
  @Suite(.tags(.withoutLoad)) struct ServedMethodsTests {
    @Test func everyMethodIsServed() async throws {
      let directory = try TemporaryDirectory()
      let address = try #require(try await Ports.free(1).first)
      let node = try Program(
        Products.clusterd,
        ["--listen", "\(address)", "--data", directory.path + "/d", "--found"],
        log: directory.path + "/log")
      defer { node.kill(SIGKILL) }
      try await eventually("a node that listens", within: .seconds(10)) {
        node.output.contains("listening")
      }
      let client = try await Client.connect(
        to: [address], on: MultiThreadedEventLoopGroup.singleton.any())
      // A new cluster begins with the first machine version, which refuses the later methods.
      try await eventually("machine version 9") {
        let status: ClusterStatus = try await client.read(
          Methods.ClusterService.getStatus, GetStatusRequest())
        return status.machineVersion >= 9
      }
      var options = CallOptions()
      options.timeout = .seconds(1)
      var refused: Set<String> = []
      // Only methods of the public API have a role.
      for method in Methods.all where method.role != .unspecified {
        do {
          for try await _ in client.stream(method.path, [], options) { break }
        } catch let error as CallError {
          if error.status.code == .unimplemented { refused.insert(method.path) }
        }
      }
      await client.close()
      #expect(refused.sorted() == [])
    }
  }
}
