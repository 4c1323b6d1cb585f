import Certificates
import Foundation
import GRPC
import Messages
import TestKit
import Testing
import Units

/// Nodes change their addresses, by the commands that operators type.
extension ProcessTests {
  @Suite(.tags(.withoutLoad)) struct AddressTests {
    private func run(_ program: String, _ arguments: [String], in cluster: LiveCluster)
      async throws -> String
    {
      let started = try Program(program, arguments, log: "\(cluster.directory.path)/\(UUID())")
      #expect(try await started.exitStatus(within: .seconds(40)) == 0, "\(started.output)")
      return started.output
    }

    @Test func onlyNodeMovesToTLSAndGrowsToThree() async throws {
      try await LiveCluster.run(isStarted: false, spare: 1) { cluster in
        let (old, new) = ("\(cluster.addresses[3])", "\(cluster.addresses[0])")
        let settings = ["--name", "n1", "--data", cluster.data[0]]
        let alone = try Program(
          Products.clusterd,
          settings + ["--config", cluster.directory.path + "/clusterd.json"]
            + ["--listen", old, "--found"], log: cluster.directory.path + "/alone.log")
        _ = try await cluster.leader()
        try await cluster.makeJob("kept", queue: "")
        alone.kill(SIGTERM)
        #expect(try await alone.exitStatus(within: .seconds(15)) == 0)

        let command = "'clusterctl member move n1 \(new)'"
        func check(at address: String) async throws -> String {
          try await run(Products.clusterd, ["check", "--listen", address] + settings, in: cluster)
        }
        #expect(try await check(at: new).contains(command))
        #expect(try await !check(at: old).contains("member move"))

        let pki = cluster.directory.path + "/pki"
        _ = try CertificateDirectory(path: pki).create(
          nodes: ["n1", "n2", "n3"].map { .init(name: $0, hosts: ["127.0.0.1"]) }, clients: [],
          days: nil, at: Instant(seconds: Int64(Date().timeIntervalSince1970)))
        func ctl(_ words: String...) async throws -> String {
          let connection = ["--endpoint", new, "--tls-authority", pki + "/authority.pem"]
          return try await run(Products.clusterctl, words + connection, in: cluster)
        }
        try cluster.start(0, ["--tls-directory", pki + "/n1"])
        _ = try await ctl("member", "list", "--wait-voters", "1", "--timeout", "60s")
        _ = try await ctl("notification", "setup", "--no-operators")
        for text in [cluster.log(0), try await ctl("status"), try await ctl("doctor")] {
          #expect(text.contains(command) && text.contains(old), "\(text)")
        }
        #expect(try await ctl("member", "move", "n1", new).contains("n1 (#1) is now at \(new)"))
        for node in 1...2 { try cluster.start(node, ["--tls-directory", "\(pki)/n\(node + 1)"]) }
        let members = try await ctl("member", "list", "--wait-voters", "3", "--timeout", "60s")
        #expect(!members.contains(old), "\(members)")
        #expect(try await !ctl("status").contains("member move"))
        #expect(try await ctl("job", "list").contains("kept"))
      }
    }

    @Test func followerMovesByCommand() async throws {
      try await LiveCluster.run(clusterd: LiveCluster.steady, spare: 1) { cluster in
        let (old, new) = ("\(cluster.addresses[2])", "\(cluster.addresses[3])")
        func recorded() async throws -> String? {
          try await cluster.status().members.first { $0.name == "n3" }?.address
        }
        func expectRejection(_ name: String, _ address: String, _ words: String) async throws {
          let result = try await cluster.ctl("member", "move", name, address)
          #expect(result.status != 0 && result.text.contains(words), "\(result.text)")
        }
        try await expectRejection("n3", new, "cannot move n3 to \(new)")
        try await expectRejection("n3", "nowhere", "invalid address")
        #expect(try await cluster.stop(2, within: .seconds(15)) == 0)
        try cluster.start(2, ["--listen", new])
        try await eventually("advice from the other nodes") {
          try await cluster.ctl("status").text.contains("'clusterctl member move n3 \(new)'")
        }
        try await expectRejection("n2", new, "n3 runs there")
        #expect(try await cluster.ctl("member", "move", "n3", new, "--dry-run").status == 0)
        #expect(try await recorded() == old)
        for _ in 0..<2 { #expect(try await cluster.ctl("member", "move", "n3", new).status == 0) }
        try await cluster.waitForAllVoters()
        try await eventually("the new address") { try await recorded() == new }
      }
    }
  }
}
