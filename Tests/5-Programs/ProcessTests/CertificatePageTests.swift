import Certificates
import Client
import Foundation
import GRPC
import Messages
import NIOCore
import NIOPosix
import NetworkTestKit
import TestKit
import Testing
import Units

/// Runs the commands of `docs/operate/certificates.md`, and checks how renewals and wrong certificates
/// affect calls.
extension ProcessTests {
  @Suite struct CertificatePageTests {
    @Test func commandsOfThePageSucceed() async throws {
      let page = try ManualPage("operate/certificates")
      #expect(page.blocks.count == 6)
      let directory = try TemporaryDirectory()
      let parts = try await page.run(
        in: directory.path, ports: 4, within: .seconds(150), isSecure: true)
      #expect(parts[1].contains("the new CA has the fingerprint"))
      #expect(parts[2].contains("created pki/ca: a private certificate authority"))
      #expect(parts[2].contains("created pki/n1, pki/n2, pki/n3: copy each directory to its node"))
      #expect(parts[2].contains("node n3"))
      #expect(parts[3].contains("no certificate expires within 30 days"))
      #expect(parts[3].contains("renewed pki/n1, pki/n2, pki/n3"))
      #expect(parts[4].contains("warning: n3 still accepts unencrypted connections"))
      #expect(parts[5].contains("the nodes have the CA's key") && parts[5].contains("node n1"))
    }

    private static var now: Instant { Instant(seconds: Int64(Date().timeIntervalSince1970)) }

    /// The fingerprint of each node's certificate.
    private static func shown(by addresses: [Address]) async throws -> Set<ContentHash> {
      var found: Set<ContentHash> = []
      for address in addresses {
        let chain = try await TLSProbe.certificates(
          of: address, on: MultiThreadedEventLoopGroup.singleton.any(), within: .seconds(10)
        ).get()
        found.insert(try #require(chain.first).fingerprint)
      }
      return found
    }

    /// A call that is not repeated fails if its connection breaks.
    @Test func renewalBreaksNoConnection() async throws {
      try await LiveCluster.run(isStarted: false) { cluster in
        let path = cluster.directory.path + "/pki"
        let pki = CertificateDirectory(path: path)
        let names = ["n1", "n2", "n3"]
        _ = try pki.create(
          nodes: names.map { .init(name: $0, hosts: ["127.0.0.1"]) }, clients: [], days: nil,
          at: CertificatePageTests.now)
        // The cluster's own client speaks plain text.
        for (node, name) in names.enumerated() {
          try cluster.start(
            node, founding: node == 0, ["--tls-directory", "\(path)/\(name)", "--allow-plaintext"])
        }
        try await cluster.waitForAllVoters()
        try await cluster.makeJob("report", queue: "")
        let client = try await Client.connect(
          to: cluster.addresses,
          options: try ClientOptions.reading(authority: path + "/authority.pem"),
          on: MultiThreadedEventLoopGroup.singleton.any())
        func enqueue(attempts: Int) async throws {
          let _: EnqueueResponse = try await client.write(
            Methods.ExecutionService.enqueue, EnqueueRequest(job: "report"), attempts: attempts)
        }
        // Connects, and finds the leader.
        for _ in 0..<3 { try await enqueue(attempts: 5) }
        let before = try await CertificatePageTests.shown(by: cluster.addresses)
        #expect(before.count == 3)
        _ = try pki.renew(names, days: nil, at: CertificatePageTests.now)
        try await eventually("a new certificate at each node", within: .seconds(20)) {
          for _ in 0..<10 { try await enqueue(attempts: 1) }
          let after = try await CertificatePageTests.shown(by: cluster.addresses)
          return after.count == 3 && after.isDisjoint(with: before)
        }
        try await enqueue(attempts: 1)
        await client.close()
      }
    }

    @Test func clusterctlSaysWhyTLSFails() async throws {
      let directory = try TemporaryDirectory()
      func path(_ name: String) -> String { "\(directory.path)/\(name)" }
      for pki in ["pki", "other"] {
        _ = try CertificateDirectory(path: path(pki)).create(
          nodes: [.init(name: "n1", hosts: ["127.0.0.1"])], clients: [], days: nil,
          at: CertificatePageTests.now)
      }
      // An address that the certificate does not name.
      let port = try #require(try await Ports.free(1).first).port
      let address = "127.0.0.5:\(port)"
      let node = try Program(
        Products.clusterd,
        [
          "--listen", address, "--data", path("data"), "--found", "--tls-directory", path("pki/n1"),
        ], log: path("n1.log"))
      try await eventually("a node that listens", within: .seconds(10)) {
        node.output.contains("listening")
      }
      let cases: [(options: [String], expected: String)] = [
        ([], "\(address): this node only accepts TLS connections"),
        (
          ["--tls-authority", path("other/authority.pem")],
          "which is not a trusted certificate authority"
        ),
        (
          ["--tls-authority", path("pki/authority.pem")],
          "the server at \(address) presented the certificate of n1, which is valid for 127.0.0.1"
        ),
      ]
      for (number, (options, expected)) in cases.enumerated() {
        let ctl = try Program(
          Products.clusterctl, ["status", "--endpoint", address] + options,
          log: path("ctl-\(number).log"))
        #expect(try await ctl.exitStatus(within: .seconds(10)) == 69)
        #expect(ctl.output.hasPrefix("error: ") && ctl.output.contains(expected), "\(ctl.output)")
      }
    }
  }
}
