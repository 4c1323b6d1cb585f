import SwiftASN1
import Testing
import Units
import X509

@testable import Certificates

/// What certificates say about their holders, and who may sign them.
@Suite struct ParsedCertificateTests {
  @Test func nodeHasItsHostsAndItsMark() throws {
    let pki = try TestDirectory()
    try pki.create(nodes: ["n1"], hosts: ["10.0.0.1", "N1.example", "::ffff:10.0.0.1", "::1"])
    let set = try pki.set("n1")
    let own = try #require(set.own)
    #expect(own.subject == "CN=n1,O=Carillon node" && own.commonName == "n1" && own.node == "n1")
    #expect(own.hosts == ["10.0.0.1", "n1.example", "::1", "localhost", "127.0.0.1"])
    #expect(own.start == TestDirectory.now - .hours(1) && own.end == TestDirectory.now + 365)
    #expect(own.covers(host: "[::1]") && own.covers(host: "N1.EXAMPLE"))
    #expect(!own.covers(host: "10.0.0.2") && !own.covers(host: "010.0.0.1"))
    #expect(own.fingerprint == ContentHash(of: own.der))
    // After the own certificate comes the authority's, so that both can be shown to others.
    #expect(set.chain.dropFirst() == set.authorities[...])
    #expect(own.issuer == set.authorities.first?.subject)
    #expect(own.issuer.hasPrefix("CN=Carillon authority "))
  }

  @Test func clientHasNeitherHostsNorMark() throws {
    // Its name must not give it the mark, whatever it is.
    for name in ["alice", "urn:carillon:node:n1", "n1,O=Carillon node"] {
      let pki = try TestDirectory(clients: [name])
      let path = "\(pki.path)/\(Holder.directory(of: name))"
      let set = try CertificateSet(
        reading: CertificateFiles(directory: path), at: TestDirectory.now, node: nil)
      let own = try #require(set.own)
      #expect(own.commonName == name && own.node == nil && own.hosts.isEmpty)
    }
  }

  @Test(arguments: [
    "dc1/n1", "..", ".", ".lock", "ca", "authority.pem", "n 1", "%2F", "München", "a\u{1B}[31m",
    String(repeating: "n", count: 128),
  ])
  func everyNameOfANodeCanHaveACertificate(_ name: String) throws {
    let pki = try TestDirectory(nodes: [name])
    let directory = Holder.directory(of: name)
    #expect(!directory.contains("/") && !directory.hasPrefix(".") && directory != "ca")
    let set = try CertificateSet(
      reading: CertificateFiles(directory: "\(pki.path)/\(directory)"), at: TestDirectory.now,
      node: name)
    #expect(set.own?.node == name && set.own?.commonName == name)
    #expect(try pki.certificates.renew([directory], days: nil, at: TestDirectory.now).count == 1)
  }

  @Test func markIsReadOnlyIfItIsTheOnlyOne() throws {
    func node(_ uris: String...) throws -> String? {
      try CustomCertificate("n1", names: uris.map { .uniformResourceIdentifier($0) }).parsed.node
    }
    #expect(try node("urn:carillon:node:n1") == "n1")
    #expect(try node("https://example.org", "urn:carillon:node:a%2Fb") == "a/b")
    #expect(try node("urn:carillon:node:n1", "urn:carillon:node:n2") == nil)
    for uri in ["urn:carillon:node:", "urn:carillon:node:%2", "urn:carillon:node:%FF", "urn:x"] {
      #expect(try node(uri) == nil, "\(uri)")
    }
  }

  @Test func onlyAuthoritiesIssueCertificates() throws {
    let root = try CustomCertificate("root", constraints: .isCertificateAuthority(maxPathLength: 0))
    let client = try CustomCertificate(
      "alice", issuer: root, constraints: .notCertificateAuthority)
    let forged = try CustomCertificate("n1", issuer: client)
    #expect(client.parsed.isIssued(by: root.parsed) && root.parsed.isIssued(by: root.parsed))
    #expect(!forged.parsed.isIssued(by: client.parsed) && !forged.parsed.isIssued(by: root.parsed))
    // The same name with another key.
    let other = try CustomCertificate(
      "root", constraints: .isCertificateAuthority(maxPathLength: 0))
    #expect(!client.parsed.isIssued(by: other.parsed))
    // Version 1 knows no constraints.
    let old = try CustomCertificate("old", version: .v1)
    #expect(try CustomCertificate("n1", issuer: old).parsed.isIssued(by: old.parsed))
    let silent = try CustomCertificate("silent")
    #expect(try !CustomCertificate("n1", issuer: silent).parsed.isIssued(by: silent.parsed))
  }

  /// Whoever connects chooses these bytes.
  @Test func damagedCertificatesNeitherTrapNorHang() throws {
    let pki = try TestDirectory(nodes: ["n1"])
    let der = try #require(try pki.set("n1").own).der
    for index in der.indices {
      for change in [0x01, 0x80, 0xff] as [UInt8] {
        var bytes = der
        bytes[index] ^= change
        _ = try? ParsedCertificate(der: bytes)
      }
      #expect(throws: CertificateProblem.self) { try ParsedCertificate(der: Bytes(der[..<index])) }
    }
  }
}
