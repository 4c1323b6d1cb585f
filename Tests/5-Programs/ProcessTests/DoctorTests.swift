import Client
import Foundation
import GRPC
import Glibc
import Messages
import TestKit
import Testing
import Units

extension ProcessTests {
  @Suite(.tags(.withoutLoad)) struct DoctorTests {
    /// The exit status, and each finding's verdict and words by `node/check`.
    private func doctor(_ cluster: LiveCluster) async throws -> (Int32?, [String: String]) {
      let (status, text) = try await cluster.ctl("doctor", "-o", "json")
      var findings: [String: String] = [:]
      for line in text.split(separator: "\n") where line.hasPrefix("{") {
        let object = try JSONSerialization.jsonObject(with: Data(line.utf8)) as? [String: Any]
        let found = try #require(object).compactMapValues { $0 as? String }
        findings["\(found["node"] ?? "")/\(found["check"] ?? "")"] =
          "\(found["verdict"] ?? "") \(found["finding"] ?? "")"
      }
      return (status, findings)
    }

    private func expect(
      _ findings: [String: String], _ expected: [String: String],
      sourceLocation: SourceLocation = #_sourceLocation
    ) {
      for (key, start) in expected {
        #expect(
          findings[key]?.hasPrefix(start) == true, "\(key): \(findings)",
          sourceLocation: sourceLocation)
      }
    }

    @Test func findsFaultsAlsoWithoutALeader() async throws {
      try await LiveCluster.run(workers: 1, isStarted: false) { cluster in
        // n2 has older zone data.
        let zones = cluster.directory.path + "/zones"
        try FileManager.default.createDirectory(atPath: zones, withIntermediateDirectories: false)
        try "# version 1999a\n".write(
          toFile: zones + "/tzdata.zi", atomically: true, encoding: .utf8)
        try #"{"zones": "\#(zones)"}"#.write(
          toFile: zones + ".json", atomically: true, encoding: .utf8)
        try cluster.start(0, founding: true)
        try cluster.start(1, ["--config", zones + ".json"])
        try cluster.start(2)
        try await cluster.waitForAllVoters()
        try await eventually("zone data and workers") {
          let status = try await cluster.status()
          return !status.zones.isEmpty && status.workers == 3
        }
        var (status, findings) = try await doctor(cluster)
        expect(
          findings,
          [
            "/quorum": "GOOD", "n1/zones": "GOOD", "n2/zones": "WARNING the host has tzdata 1999a",
            "n3/clock": "GOOD", "n3/lag": "GOOD", "n3/certificate": "GOOD", "n3/sync": "",
            "n3/disk": "",
            "n3/files": "",
            "/cgroups": cluster.log(0).contains("no writable control group") ? "WARNING" : "GOOD",
          ])
        // The disk of the machine that runs this may be slow or full.
        #expect(status == (findings.values.contains { $0.hasPrefix("BAD") } ? 1 : 0))

        // Any node passes the question on.
        var relayed: [String] = []
        let path = Methods.MaintenanceService.diagnose.path
        for name in ["n1", "n2"] {
          for try await message in cluster.client.stream(
            path, DiagnoseRequest(node: name).encoded())
          {
            let finding = try DiagnoseResponse(decoding: message)
            if finding.check == "sync" { relayed.append(finding.node) }
          }
        }
        #expect(relayed == ["n1", "n2"])

        cluster.signal(0, SIGSTOP)
        cluster.kill(2)
        (status, findings) = try await doctor(cluster)
        #expect(status == 1)
        expect(
          findings,
          [
            "/quorum": "BAD n2 sees 1 of 3", "n1/member": "BAD", "n3/member": "BAD",
            "n2/member": "GOOD",
            "n2/sync": "",
          ])
        cluster.killAll()
        #expect(try await cluster.ctl("doctor").status == 2)
      }
    }

    @Test func logLevelChangesForATime() async throws {
      try await LiveCluster.run { cluster in
        let wrong = try await cluster.ctl("log-level", "loud")
        #expect(wrong.status == 65 && wrong.text.contains("use one of trace"), "\(wrong)")
        #expect(try await cluster.ctl("log-level", "debug", "--node", "n9").status == 66)
        #expect(
          try await cluster.ctl("log-level", "debug", "--node", "n2", "--for", "100ms").status == 0)
        try await eventually("the old level") { cluster.log(1).contains("log level restored") }
        #expect(!cluster.log(0).contains("log level"))
        cluster.kill(2)
        let partly = try await cluster.ctl("log-level", "critical")
        #expect(
          partly.status == 69
            && partly.text.contains("could not change the log level on 1 of 3 nodes"), "\(partly)")
        #expect(cluster.log(0).contains("to=critical") && cluster.log(1).contains("to=critical"))
        #expect(try await cluster.stop(0, within: .seconds(15)) == 0)
        #expect(!cluster.log(0).contains("stopping"))
      }
    }
  }
}
