import Foundation
import Glibc
import NIOCore
import NIOPosix
import TestKit
import Testing
import Units

@testable import Telemetry

@Suite struct ServiceManagerTests {
  private let name = "@carillon-test-\(UUID().uuidString)"

  private func manager(_ variables: [String: String] = [:]) throws -> ServiceManager {
    try #require(ServiceManager { $0 == "NOTIFY_SOCKET" ? name : variables[$0] })
  }

  @Test(
    arguments: [
      nil, "", "@", "relative", "vsock:2:1", "/" + String(repeating: "x", count: 107),
    ] as [String?])
  func otherAddressesAreIgnored(_ address: String?) {
    #expect(ServiceManager { _ in address } == nil)
  }

  @Test(
    arguments: [
      ("3000000", nil, true), ("3000000", "\(getpid())", true),
      ("3000000", "\(getpid() + 1)", false),
      ("3000000", "me", false), ("0", nil, false), ("-1", nil, false), ("soon", nil, false),
    ] as [(String, String?, Bool)])
  func watchdogIsForOneProcess(_ span: String, _ pid: String?, _ isOn: Bool) throws {
    var variables = ["WATCHDOG_USEC": span]
    variables["WATCHDOG_PID"] = pid
    #expect(try manager(variables).watchdog == (isOn ? .seconds(3) : nil))
  }

  @Test func statusIsOneLineAndSentWhenItChanges() throws {
    let (socket, manager) = (try MockSocket(name), try manager())
    for status in ["a", "a", "b\nREADY=1"] { manager.show(status) }
    manager.stopping(within: .seconds(2))
    manager.show("late")
    #expect(
      socket.lines() == [
        "STATUS=a", "STATUS=b READY=1", "STOPPING=1", "EXTEND_TIMEOUT_USEC=2000000",
        "STATUS=stopping",
      ])
  }

  @Test func watchdogStarvesWhileTheLoopHangs() async throws {
    let socket = try MockSocket(name)
    let group = MultiThreadedEventLoopGroup(numberOfThreads: 1)
    let loop = group.next()
    let watch = try manager(["WATCHDOG_USEC": "3000"]).watch(loop)
    let during = try await loop.submit {
      _ = socket.lines()
      _ = DispatchSemaphore(value: 0).wait(timeout: .now() + .milliseconds(50))
      return socket.lines()
    }.get()
    #expect(during == [])
    try await eventually("a sign of life") { socket.lines().contains("WATCHDOG=1") }
    watch.cancel()
    try await group.shutdownGracefully()
  }
}
