import Foundation
import Glibc
import TestKit
import Testing

/// After a failed sync the content of the disk is unknown, whichever file it was for.
extension ProcessTests {
  @Suite struct FailedSyncTests {
    /// Fails the first sync of a start, then the second of the next start, and so on, until a node
    /// runs for three seconds without reaching its sync.
    @Test func everySyncOfAStartIsFinal() async throws {
      let directory = try TemporaryDirectory()
      let address = try #require(try await Ports.free(1).first)
      let data = directory.path + "/data"
      func start(failing sync: Int) throws -> (node: Program, hasFailed: () -> Bool) {
        let setting = "\(directory.path)/setting\(sync)"
        try "error at \(sync)".write(toFile: setting, atomically: true, encoding: .utf8)
        let node = try Program(
          Products.clusterd,
          ["--listen", "\(address)", "--data", data, "--found", "--workers", "0"],
          environment: [
            "LD_PRELOAD": Products.slowDisk, "CARILLON_SLOW_DISK": setting,
            "CARILLON_DISK_SEGMENT": "\(9 << 20)",
          ], log: setting + ".log")
        return (node, { FileManager.default.fileExists(atPath: setting + ".struck") })
      }
      let first = try start(failing: 0).node
      try await eventually("a leader") { first.output.contains("leading") }
      // Otherwise each start would fill one on another thread, and the order of syncs would vary.
      try await eventually("a spare segment") {
        try FileManager.default.contentsOfDirectory(atPath: data + "/log")
          .contains { $0.hasPrefix("spare-") && $0.hasSuffix(".seg") }
      }
      first.kill(SIGTERM)
      try #require(try await first.exitStatus(within: .seconds(5)) == 0)
      // A start after a failed sync has other syncs, which would shift the count.
      try FileManager.default.moveItem(atPath: data, toPath: data + "-stopped")
      var outputs = ""
      for sync in 1...100 {
        try? FileManager.default.removeItem(atPath: data)
        try FileManager.default.copyItem(atPath: data + "-stopped", toPath: data)
        let (node, hasFailed) = try start(failing: sync)
        try await eventually("a start") { hasFailed() || node.output.contains("leading") }
        let end = ContinuousClock.now + .seconds(3)
        try await eventually("a failed sync, or none") { hasFailed() || ContinuousClock.now >= end }
        guard hasFailed() else {
          #expect(node.status == nil, "sync \(sync): \(node.output)")
          #expect(outputs.contains("cannot change the options"), "\(outputs)")
          return
        }
        try #require(
          try await node.exitStatus(within: .seconds(2)) == 74, "sync \(sync): \(node.output)")
        outputs += node.output
      }
      Issue.record("an idle node does not stop syncing")
    }
  }
}
