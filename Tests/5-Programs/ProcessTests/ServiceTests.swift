import Foundation
import GRPC
import Glibc
import NetworkTestKit
import TestKit
import Testing
import Units

/// `clusterd` under a service manager, which mock sockets stand in for.
extension ProcessTests {
  @Suite(.tags(.withoutLoad)) struct ServiceTests {
    @Test func nodeAndWorkerNotifyAndLogToTheJournal() async throws {
      let directory = try TemporaryDirectory()
      let address = try #require(try await Ports.free(1).first)
      let name = "@carillon-test-\(UUID().uuidString)"
      var programs: [Program] = []
      var sockets: [MockSocket] = []
      for (arguments, socket, status, event) in [
        (
          ["--listen", "\(address)", "--found"], directory.path + "/notify",
          "n1 is the leader, term",
          "listening"
        ),
        (
          ["worker", "--endpoint", "\(address)", "--name", "w"], name, "worker w, 4 slots", "worker"
        ),
      ] {
        let (manager, journal) = (try MockSocket(socket), try MockSocket(name + event))
        let program = try Program(
          Products.clusterd,
          arguments + ["--data", "\(directory.path)/\(event)", "--log-format", "journal"],
          environment: [
            "NOTIFY_SOCKET": manager.name, "WATCHDOG_USEC": "300000",
            "CARILLON_JOURNAL_SOCKET": journal.name,
          ], log: "\(directory.path)/\(event).log")
        var lines: [String] = []
        var entries: [[String: String]] = []
        try await eventually("a service that is ready", else: { print(lines, program.output) }) {
          lines += manager.lines()
          entries += try journal.received().map { try #require(MockSocket.fields(of: $0)) }
          return lines.contains { $0.hasPrefix("STATUS=" + status) }
            && lines.count { $0 == "WATCHDOG=1" } > 1
        }
        #expect(lines.prefix { $0 != "WATCHDOG=1" }.contains("READY=1"))
        #expect(event == "worker" || lines.first == "EXTEND_TIMEOUT_USEC=30000000")
        let entry = try #require(entries.first { $0["CARILLON_EVENT"] == event })
        #expect(entry["PRIORITY"] == "5" && entry["SYSLOG_IDENTIFIER"] == "clusterd")
        #expect(entry["MESSAGE"]?.hasPrefix(event + " ") == true)
        programs.append(program)
        sockets.append(manager)
      }
      // The supervisor, from which every handler descends.
      let children = Directory.names("/proc").filter { pid in
        let status = try? String(contentsOfFile: "/proc/\(pid)/status", encoding: .utf8)
        return status?.contains("PPid:\t\(programs[1].pid)\n") == true
      }
      let supervisor = try #require(children.first)
      let variables = try String(contentsOfFile: "/proc/\(supervisor)/environ", encoding: .utf8)
      #expect(!variables.contains("NOTIFY_SOCKET") && !variables.contains("WATCHDOG"))
      for (program, manager) in zip(programs, sockets).reversed() {
        var lines = manager.lines()
        program.kill(SIGTERM)
        try await eventually("the end") {
          let isOver = program.status != nil
          lines += manager.lines()
          return isOver
        }
        #expect(program.status == 0 && lines.contains("STOPPING=1"))
      }
    }

    @Test func lastLineOfAFailedStartIsJSONToo() async throws {
      let directory = try TemporaryDirectory()
      let program = try Program(
        Products.clusterd, ["--data", directory.path + "/d", "--log-format", "json"],
        log: directory.path + "/log")
      #expect(try await program.exitStatus(within: .seconds(10)) == 78)
      let lines = try program.output.split(separator: "\n").map {
        try JSONDecoder().decode([String: String].self, from: Data($0.utf8))
      }
      #expect(lines.last?["level"] == "critical")
      #expect(lines.last?["message"]?.contains("contains no node data") == true)
    }
  }
}
