package import Certificates
import Foundation
import TestKit
import Units

/// Certificates of one cluster, with an authority of its own. They are deleted with this value.
package struct TestCertificates: Sendable {
  private let directory: TemporaryDirectory

  /// Each node has the hosts `127.0.0.1` and `localhost`.
  package init(nodes: [String], clients: [String] = []) throws {
    directory = try TemporaryDirectory()
    _ = try CertificateDirectory(path: directory.path + "/pki").create(
      nodes: nodes.map { .init(name: $0, hosts: ["127.0.0.1", "localhost"]) }, clients: clients,
      days: nil, at: TestCertificates.now)
  }

  /// The files of a node or client.
  package func files(_ name: String) -> CertificateFiles {
    CertificateFiles(directory: directory.path + "/pki/" + name)
  }

  package func set(_ name: String) throws -> CertificateSet {
    try CertificateSet(reading: files(name), at: TestCertificates.now, node: nil)
  }

  private static var now: Instant { Instant(seconds: Int64(Date().timeIntervalSince1970)) }
}
