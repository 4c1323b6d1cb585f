import Certificates
import Foundation
import NIOCore
import NIOSSL
import NetworkTestKit
import TestKit
import Units

@testable import GRPC

/// What the connections of a test run over.
enum TestSecurity: Sendable, CaseIterable { case plaintext, tls }

/// Whose certificates one end of a connection has.
enum TestIdentity: Sendable {
  /// Two nodes and a client of one authority.
  case n1, n2, alice
  /// A client that trusts this authority and has no certificate.
  case nobody
  /// A node `n1` of another authority.
  case stranger
  /// A client that trusts both authorities. Its certificate is of the other one.
  case foreignClient
  /// A node whose certificate has ended, and a client that trusts its authority.
  case endedNode, clientOfEndedNode

  var set: CertificateSet {
    get throws {
      guard let set = try TestIdentity.all.get()[self] else { throw LoopbackFixture.Closed() }
      return set
    }
  }

  var credentials: TLSCredentials { get throws { try TLSCredentials(set) } }

  /// Made once, since keys take time to make.
  private static let all = Result { try makeAll() }

  private static func makeAll() throws -> [TestIdentity: CertificateSet] {
    let own = try TestCertificates(nodes: ["n1", "n2"], clients: ["alice"])
    let other = try TestCertificates(nodes: ["n1"], clients: ["mallory"])
    let directory = try TemporaryDirectory()
    // These directories are deleted with their owners.
    defer { withExtendedLifetime((own, other, directory)) {} }

    let now = TLSPeer.now
    let trusted = own.files("alice").authority
    var foreign = other.files("mallory")
    let authorities = [trusted, foreign.authority].map { path in
      (FileManager.default.contents(atPath: path) ?? Data()) + Data("\n".utf8)
    }
    foreign.authority = directory.path + "/both.pem"
    try Data(authorities.joined()).write(to: URL(filePath: foreign.authority))

    let past = now - .hours(24 * 400)
    _ = try CertificateDirectory(path: directory.path + "/pki").create(
      nodes: [CertificateDirectory.NodeRequest(name: "old", hosts: ["127.0.0.1"])], clients: [],
      days: 365, at: past)
    let ended = CertificateFiles(directory: directory.path + "/pki/old")
    let endedAuthority = CertificateFiles(authority: ended.authority)

    return [
      .n1: try own.set("n1"), .n2: try own.set("n2"), .alice: try own.set("alice"),
      .nobody: try CertificateSet(
        reading: CertificateFiles(authority: trusted), at: now, node: nil),
      .stranger: try other.set("n1"),
      .foreignClient: try CertificateSet(reading: foreign, at: now, node: nil),
      .endedNode: try CertificateSet(reading: ended, at: past, node: "old"),
      .clientOfEndedNode: try CertificateSet(reading: endedAuthority, at: now, node: nil),
    ]
  }
}

extension RawClient {
  /// Puts TLS below a client that has none of this package's handlers.
  static func addTLS(to channel: any Channel) throws {
    let context = try TestIdentity.alice.credentials.contexts.client
    try channel.pipeline.syncOperations.addHandler(
      NIOSSLClientHandler(context: context, serverHostname: nil))
  }
}
