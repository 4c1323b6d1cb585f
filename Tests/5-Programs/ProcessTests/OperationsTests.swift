import Foundation
import GRPC
import Glibc
import NetworkTestKit
import TestKit
import Testing

/// Runs the commands that `docs/operate/backup-and-recovery.md` tells operators to type.
extension ProcessTests {
  @Suite(.tags(.withoutLoad)) struct OperationsTests {
    @Test func commandsOfThePageSucceed() async throws {
      let page = try ManualPage("operate/backup-and-recovery", "operate/restoring", "operate/disks")
      #expect(page.blocks.count == 11)
      let directory = try TemporaryDirectory()
      let parts = try await page.run(
        in: directory.path, ports: 3, within: .seconds(120), isSecure: true)
      #expect(parts[1].contains("has stored and verified"))
      #expect(parts[3].contains("all checksums verified"))
      #expect(parts[3].contains("CHECKSUMS all valid"))
      #expect(parts[3].contains("jobs 1"))
      #expect(parts[4].contains("restored into r1"))
      #expect(parts[4].contains("cluster.restored") && parts[4].contains("report"))
      #expect(parts[5].contains("may have happened"))
      #expect(parts[6].contains("LAST      term "))
      #expect(parts[7].contains("recovered r3") && parts[7].contains("cluster.recovered"))
      #expect(parts[7].contains("report"))
      #expect(parts[8].components(separatedBy: " LOW ").count == 4)
      #expect(parts[8].contains("refused") && parts[8].contains("nearly full"))
      #expect(parts[9].contains("job report deleted"))
      #expect(parts[9].contains("retention.completed.age changed from 7d to 1d"))
      #expect(parts[10].contains("report") && !parts[10].contains("nearly full"))
      let json = try Data(contentsOf: URL(filePath: directory.path + "/monday.json"))
      let report = try #require(
        try JSONSerialization.jsonObject(with: json) as? [String: Any])
      #expect(report["whole"] as? Bool == true)
    }

    @Test func refusesToRestoreADamagedBackup() async throws {
      let directory = try TemporaryDirectory()
      let address = try #require(try await Ports.free(1).first)
      let node = try Program(
        Products.clusterd,
        ["--listen", "\(address)", "--data", directory.path + "/d", "--found"],
        log: directory.path + "/log")
      func run(_ arguments: String...) async throws -> (Int32?, String) {
        let log = directory.path + "/out\(arguments.hashValue)"
        let program = try Program(Products.clusterctl, arguments, log: log)
        return (try await program.exitStatus(within: .seconds(30)), program.output)
      }
      let file = directory.path + "/b.carillon"
      let saved = try await run("snapshot", "save", file, "--endpoint", "\(address)")
      #expect(saved.0 == 0, "\(saved.1)")
      let again = try await run("snapshot", "save", file, "--endpoint", "\(address)")
      #expect(
        again.0 == 65 && again.1.contains("refusing to overwrite the existing file"), "\(again.1)")

      let live = try await run(
        "snapshot", "restore", file, "--data", directory.path + "/d", "--name", "n1", "--address",
        "\(address)")
      #expect(live.0 == 75 && live.1.contains("process \(node.pid)"), "\(live.1)")
      let running = try await run("recover", "--data", directory.path + "/d", "--yes")
      #expect(running.0 == 75 && running.1.contains("process \(node.pid)"), "\(running.1)")
      node.kill(SIGTERM)
      #expect(try await node.exitStatus(within: .seconds(15)) == 0)
      let unconfirmed = try await run("recover", "--data", directory.path + "/d")
      #expect(
        unconfirmed.0 == 64 && unconfirmed.1.contains("nothing was changed"), "\(unconfirmed.1)")

      var bytes = try Data(contentsOf: URL(filePath: file))
      // The header has 20 bytes beside its fields, whose length is at byte 12.
      let header = 20 + (0..<4).reduce(0) { $0 | Int(bytes[12 + $1]) << (8 * $1) }
      let truncated = directory.path + "/truncated.carillon"
      try bytes.prefix(header).write(to: URL(filePath: truncated))
      let rest = try await run("snapshot", "inspect", truncated)
      #expect(rest.0 == 65 && rest.1.contains("MISSING"), "\(rest.1)")
      #expect(!rest.1.contains(" valid"), "\(rest.1)")
      bytes[bytes.count / 2] ^= 8
      try bytes.write(to: URL(filePath: file))
      let seen = try await run("snapshot", "inspect", file)
      #expect(seen.0 == 65 && seen.1.contains("do not match the file's checksum"), "\(seen.1)")
      let refused = try await run(
        "snapshot", "restore", file, "--data", directory.path + "/r", "--name", "n1", "--address",
        "\(address)")
      #expect(refused.0 == 65 && refused.1.contains("is damaged"), "\(refused.1)")
      #expect(!FileManager.default.fileExists(atPath: directory.path + "/r"))
      let missing = try await run("snapshot", "inspect", directory.path + "/none")
      #expect(missing.0 == 66, "\(missing.1)")
    }
  }
}
