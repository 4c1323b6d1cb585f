import Dispatch
import NIOCore
import NIOPosix
import Synchronization
import TestKit
import Testing

@testable import GRPC

struct HostLookupsTests {
  private let loop = MultiThreadedEventLoopGroup.singleton.any()

  @Test func aNameThatHangsDelaysNoOtherAndIsAskedOnce() async throws {
    let answers = DispatchSemaphore(value: 0)
    let asked = Mutex<[String]>([])
    let lookups = HostLookups { address in
      asked.withLock { $0.append(address.host) }
      if address.host == "silent" { _ = answers.wait(timeout: .now() + 120) }
      asked.withLock { $0.append("answered \(address.host)") }
      return [try SocketAddress(ipAddress: "127.0.0.1", port: address.port)]
    }
    let silent = (0..<100).map { _ in
      lookups.addresses(of: Address(host: "silent", port: 1), on: loop)
    }
    let other = try await lookups.addresses(of: Address(host: "other", port: 2), on: loop).get()
    #expect(other.map(\.port) == [2])
    #expect(!asked.withLock { $0 }.contains("answered silent"))
    answers.signal()
    for each in silent { #expect(try await each.get().map(\.port) == [1]) }
    #expect(asked.withLock { $0 }.filter { $0 == "silent" }.count == 1)
  }

  @Test(arguments: ["127.0.0.1", "::1"])
  func theSystemGivesAnAddressAsItIs(host: String) async throws {
    let found = try await HostLookups.shared.addresses(of: Address(host: host, port: 7), on: loop)
      .get()
    #expect(found == [try SocketAddress(ipAddress: host, port: 7)])
  }
}
