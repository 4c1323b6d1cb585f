import Foundation
import Glibc
import NetworkTestKit
import TestKit
import Testing

/// After a failed sync the content of the disk is unknown, whichever file it was for.
extension ProcessTests {
  @Suite(.tags(.withoutLoad)) struct FailedSyncTests {
    /// One node whose syncs can fail, and a copy of its data after a clean stop.
    private struct Setup {
      let directory: TemporaryDirectory
      let address: String
      var data: String { directory.path + "/data" }

      init() async throws {
        directory = try TemporaryDirectory()
        address = "\(try #require(try await Ports.free(1).first))"
        let first = try start(0)
        try await eventually("a leader") { first.output.contains("leading") }
        // Otherwise each start would fill one on another thread, and the order of syncs would vary.
        try await eventually("a spare segment") { [data] in
          try FileManager.default.contentsOfDirectory(atPath: data + "/log")
            .contains { $0.hasPrefix("spare-") && $0.hasSuffix(".seg") }
        }
        first.kill(SIGTERM)
        try #require(try await first.exitStatus(within: .seconds(5)) == 0)
        // A start after a failed sync has other syncs, which would shift the count.
        try FileManager.default.moveItem(atPath: data, toPath: data + "-stopped")
      }

      private func setting(_ sync: Int) -> String { "\(directory.path)/setting\(sync)" }

      /// Starts the node of the round in which this sync is to fail.
      func start(_ sync: Int) throws -> Program {
        if sync > 0 {
          try? FileManager.default.removeItem(atPath: data)
          try FileManager.default.copyItem(atPath: data + "-stopped", toPath: data)
        }
        return try Program(
          Products.clusterd, ["--listen", address, "--data", data, "--found", "--workers", "0"],
          environment: [
            "LD_PRELOAD": Products.slowDisk, "CARILLON_SLOW_DISK": setting(sync),
            "CARILLON_DISK_SEGMENT": "\(9 << 20)",
          ], log: setting(sync) + ".log")
      }

      /// The syncs are counted from here on.
      func fail(_ sync: Int) throws {
        try "error at \(sync)".write(toFile: setting(sync), atomically: true, encoding: .utf8)
      }

      func hasFailed(_ sync: Int) -> Bool {
        FileManager.default.fileExists(atPath: setting(sync) + ".struck")
      }
    }

    /// Fails the first sync of a start, then the second of the next start, and so on, until a node
    /// runs for three seconds without reaching its sync.
    @Test func everySyncOfAStartIsFinal() async throws {
      let setup = try await Setup()
      var outputs = ""
      for sync in 1...100 {
        try setup.fail(sync)
        let node = try setup.start(sync)
        try await eventually("a start") { setup.hasFailed(sync) || node.output.contains("leading") }
        let end = ContinuousClock.now + .seconds(3)
        try await eventually("a failed sync, or none") {
          setup.hasFailed(sync) || ContinuousClock.now >= end
        }
        guard setup.hasFailed(sync) else {
          #expect(node.status == nil, "sync \(sync): \(node.output)")
          #expect(outputs.contains("cannot change the RocksDB options"), "\(outputs)")
          return
        }
        try #require(
          try await node.exitStatus(within: .seconds(2)) == 74, "sync \(sync): \(node.output)")
        outputs += node.output
      }
      Issue.record("an idle node does not stop syncing")
    }

    @Test(arguments: ["members.written", "members.renamed"])
    func failedWriteOfTheMembersIsFinal(point: String) async throws {
      let directory = try TemporaryDirectory()
      let address = try #require(try await Ports.free(1).first)
      let node = try Program(
        Products.clusterd,
        [
          "--listen", "\(address)", "--data", directory.path + "/data", "--found", "--workers", "0",
        ],
        environment: ["CARILLON_FAILPOINT": "\(point)=error"], log: directory.path + "/log")
      #expect(try await node.exitStatus(within: .seconds(20)) == 74, "\(node.output)")
      #expect(node.output.contains("failpoint \(point)"))
    }

    /// Fails each sync after SIGTERM in turn, until a stop does not reach its sync.
    @Test func everySyncOfAStopIsReported() async throws {
      let setup = try await Setup()
      var outputs = ""
      for sync in 1...100 {
        let node = try setup.start(sync)
        try await eventually("a leader") { node.output.contains("leading") }
        // Changes reach RocksDB after `overlayAge`, and only then has the stop something to flush.
        let written = ContinuousClock.now + .seconds(4)
        try await eventually("the first write of the state") { ContinuousClock.now >= written }
        try setup.fail(sync)
        node.kill(SIGTERM)
        let status = try await node.exitStatus(within: .seconds(10))
        try #require(status == (setup.hasFailed(sync) ? 74 : 0), "sync \(sync): \(node.output)")
        outputs += node.output
        guard setup.hasFailed(sync) else {
          #expect(outputs.contains("cannot flush the state"), "\(outputs)")
          return
        }
      }
      Issue.record("a stop does not stop syncing")
    }
  }
}
