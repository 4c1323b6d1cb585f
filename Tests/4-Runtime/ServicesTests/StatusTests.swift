import Certificates
import Foundation
import GRPC
import Messages
import NetworkTestKit
import Node
import NodeTestKit
import TestKit
import Testing
import Units

@testable import Services

/// A node of an older build may still respond to clients while the other nodes reject it.
@Test func voterThatIsSilentToTheLeaderIsNotUp() throws {
  let now = Instant.epoch + .seconds(100)
  func member(_ id: UInt64, silence: TimeSpan?) -> ClusterMember {
    var member = ClusterMember(name: "n\(id)", id: id)
    member.voter = true
    member.up = true
    member.seenTime = silence.map { now - $0 }
    return member
  }
  var status = ClusterStatus(leader: "n1", node: "n1", time: now)
  status.members = [
    member(1, silence: nil), member(2, silence: .seconds(1)), member(3, silence: .seconds(12)),
  ]
  let silentVoters = ClusterService.silentVoters(status)
  #expect(silentVoters == [3])
  let shown = ClusterService.markingDown(silentVoters, in: status)
  #expect(shown.members.map(\.up) == [true, true, false])
  #expect(shown.warnings.count == 1)
  #expect(shown.warnings.first?.contains("n3") == true)
  // Only the leader knows which nodes it has heard from.
  status.node = "n2"
  #expect(ClusterService.silentVoters(status).isEmpty)
}

@Test(
  "the status warns about a certificate during the 30 days before it expires",
  arguments: [
    (TimeSpan.hours(24 * 30 + 1), nil),
    (.hours(24 * 30), "expires in 30 days, on 2026-03-01: renew it with its issuer"),
    (.hours(47), "expires in 1 day, on 2026-03-01"),
    (.hours(1), "expires within a day, on 2026-03-01"),
    (.zero, "expired on 2026-03-01"), (.hours(-100), "expired on 2026-03-01"),
  ] as [(TimeSpan, String?)])
func endOfCertificate(left: TimeSpan, words: String?) {
  let end = Instant(seconds: CivilDate(year: 2026, month: 3, day: 1).daysSinceEpoch * 86_400)
  let own = CertificateInUse(.node, subject: "CN=n1", start: end - .hours(24 * 365), end: end)
  let warnings = ClusterService.certificateWarnings("n1", [own], .tls, nil, at: end - left)
  #expect(warnings.count == (words == nil ? 0 : 1))
  if let words {
    #expect(warnings.first?.message.contains("the certificate of n1 \(words)") == true)
  }
}

@Test("the status warns about certificate files that cannot be loaded, and about plaintext")
func otherCertificateWarnings() {
  let warnings = ClusterService.certificateWarnings(
    "n1", [], .mixed, "KEY does not belong to FILE", at: .epoch)
  #expect(
    warnings.map(\.message) == [
      "n1 cannot load its changed certificate files: KEY does not belong to FILE",
      "n1 still accepts unencrypted connections: restart it without --allow-plaintext "
        + "once all nodes and clients use TLS",
    ])
}

@Test("the status warns about a world-readable key until its permissions are fixed")
func exposedKey() async throws {
  let certificates = try TestCertificates(nodes: ["n1"])
  let key = try #require(certificates.files("n1").key)
  try FileManager.default.setAttributes([.posixPermissions: 0o644], ofItemAtPath: key)
  let cluster = try await ServiceCluster.start(1) {
    $0.tls = NodeTLS(files: certificates.files("n1"))
    $0.tls?.allowsPlaintext = true
  }
  func isNamed() async throws -> Bool {
    try await cluster.status(0).warnings.contains { $0.hasSuffix("run 'chmod 600 \(key)'") }
  }
  #expect(try await isNamed())
  try FileManager.default.setAttributes([.posixPermissions: 0o600], ofItemAtPath: key)
  try await cluster.eventually("the warning is gone") { try await !isNamed() }
  try await cluster.stop()
  withExtendedLifetime(certificates) {}
}

@Test("while a cluster moves to TLS, its status says what each node accepts")
func transports() async throws {
  let certificates = try TestCertificates(nodes: ["n1"])
  let cluster = try await ServiceCluster.start(2) {
    guard $0.name == "n1" else { return }
    $0.tls = NodeTLS(files: certificates.files("n1"))
    $0.tls?.allowsPlaintext = true
  }
  for node in 0..<2 {
    try await cluster.eventually("both are listed") {
      try await cluster.status(node).members.map(\.transport) == [.mixed, .plaintext]
    }
    let status = try await cluster.status(node)
    #expect(status.warnings.contains { $0.hasPrefix("n1 still accepts unencrypted connections") })
    #expect(status.members.map { $0.certificateEndTime != nil } == [true, false])
    #expect(status.members.map { $0.certificates.map(\.use) } == [[.node, .authority], []])
  }
  try await cluster.stop()
  withExtendedLifetime(certificates) {}
}

/// An operator starts moving a cluster to TLS, and forgets `--allow-plaintext`.
@Test("a plaintext node's status explains why a TLS-only node appears to be down")
func forgottenPlaintext() async throws {
  let certificates = try TestCertificates(nodes: ["n1"])
  let cluster = try await ServiceCluster.start(2)
  await cluster.nodes[0].stop()
  var options = cluster.host.options("n1")
  options.listen = cluster.nodes[0].address
  options.tls = NodeTLS(files: certificates.files("n1"))
  var restarted: RunningNode?
  // An outgoing connection of another test may hold the port for a moment.
  try await cluster.eventually("n1 runs again") {
    restarted = try? await cluster.host.start(options)
    return restarted != nil
  }
  try await cluster.eventually("the reason at the other node") {
    let status = try await cluster.status(1)
    return status.members.first?.up == false
      && status.warnings.contains {
        $0.hasPrefix("n2 cannot connect to n1: ") && $0.contains("--allow-plaintext")
      }
  }
  await restarted?.stop()
  try await cluster.stop()
  withExtendedLifetime(certificates) {}
}

/// The connection for calls is opened on first use, and may fail while the older connection for
/// Raft's messages keeps working.
@Test("the status explains why a replicating member has not reported its own status")
func memberWithoutFigures() async throws {
  let certificates = try TestCertificates(nodes: ["n1", "n2"])
  let foreign = try TestCertificates(nodes: ["n1"])
  let cluster = try await ServiceCluster.start(2) {
    $0.tls = NodeTLS(files: certificates.files($0.name))
    $0.tls?.allowsPlaintext = true
  }
  // Otherwise the node would reload the files and use them again.
  Directory.remove(certificates.files("n1").authority)
  try #require(cluster.nodes[0].credentials).replace(with: foreign.set("n1"))
  try await cluster.eventually("the reason at the other node") {
    try await cluster.status(1).warnings.contains {
      $0.hasPrefix("cannot get the status of n1: ") && $0.contains("is not a trusted")
    }
  }
  try await cluster.stop()
  withExtendedLifetime(certificates) {}
}

/// Without certificates, the status has no field that older clients do not know.
@Test func plainTextIsNamedOnceANodeHasACertificate() {
  var status = ClusterStatus()
  status.members = (1...3).map { ClusterMember(name: "n\($0)", id: $0, uptime: .seconds(1)) }
  status.members[2].uptime = nil
  #expect(ClusterService.markingPlaintext(status) == status)
  status.members[0].transport = .mixed
  let marked = ClusterService.markingPlaintext(status)
  #expect(marked.members.map(\.transport) == [.mixed, .plaintext, .unspecified], "n3 is silent")
}

@Test func everyNodeReportsTheConsolesOfAll() async throws {
  let cluster = try await ServiceCluster.start(2)
  cluster.nodes[1].onLoop { $0.consoleURL = "https://n2.example:7680" }
  for node in 0..<2 {
    // A member that takes half a second to respond is listed without its statistics.
    try await cluster.eventually("the address of n2's console") {
      let list: ListMembersResponse = try await cluster.ask(
        node, Methods.ClusterService.listMembers, ListMembersRequest())
      return list.members.map(\.consoleUrl) == ["", "https://n2.example:7680"]
    }
  }
  try await cluster.stop()
}
