import Client
import Foundation
import GRPC
import Glibc
import Messages
import NIOCore
import NIOPosix
import NetworkTestKit
import TestKit
import Testing
import Units

/// The methods that a node does not serve are those that `docs/unsupported.md` lists.
extension ProcessTests {
  @Suite struct ServedMethodsTests {
    /// The paths of the methods in the page's table. Its rows have the name of a service, and the
    /// names of methods or `all`.
    private func methodsInTheManual() throws -> Set<String> {
      let page = URL(filePath: #filePath).deletingLastPathComponent()
        .appending(path: "../../docs/unsupported.md")
      var paths: Set<String> = []
      for line in try String(contentsOf: page, encoding: .utf8).split(separator: "\n") {
        let names = line.split(separator: "`").filter { $0.allSatisfy(\.isLetter) }
        guard line.hasPrefix("| `"), let service = names.first, service.hasSuffix("Service") else {
          continue
        }
        let methods = Methods.all.filter { method in
          method.service == "carillon.v1.\(service)"
            && (names.count == 1 || names.dropFirst().contains(method.name))
        }
        #expect(names.count == 1 || methods.count == names.count - 1, "\(line)")
        paths.formUnion(methods.map(\.path))
      }
      return paths
    }

    @Test func manualListsTheMethodsThatAreNotServed() async throws {
      let listed = try methodsInTheManual()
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
      let _: ClusterStatus = try await client.read(
        Methods.ClusterService.getStatus, GetStatusRequest())
      var options = CallOptions()
      options.timeout = .seconds(1)
      var refused: Set<String> = []
      // Only methods of the public API have a role.
      for method in Methods.all where method.role != .unspecified {
        do {
          for try await _ in client.stream(method.path, [], options) { break }
        } catch let error as CallError {
          if error.status.message.contains("not of this version") { refused.insert(method.path) }
        }
      }
      await client.close()
      #expect(refused.symmetricDifference(listed).sorted() == [])
    }
  }
}
