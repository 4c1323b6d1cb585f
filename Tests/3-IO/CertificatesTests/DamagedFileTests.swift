import TestKit
import Testing
import Units

@testable import Certificates

/// A damaged file of one node or client is no obstacle for the others, and can be made again.
@Suite struct DamagedFileTests {
  /// Alice has a damaged file, and the certificate of the node `short` ends soon.
  private func directory(damaging file: String) throws -> TestDirectory {
    let pki = try TestDirectory(nodes: ["n1"], clients: ["alice"])
    try pki.create(nodes: ["short"], days: 20)
    let text = try pki.text("pki/alice/\(file)")
    try pki.write(String(text.prefix(100)), to: "pki/alice/\(file)")
    return pki
  }

  private func renew(_ names: [String], in pki: TestDirectory) throws -> [String] {
    try pki.certificates.renew(names, days: nil, at: TestDirectory.now)
      .map { pki.shortened($0.path) }
  }

  @Test(arguments: [
    (
      "certificate.pem", "CERTIFICATE",
      "'clusterctl cert init pki' and either --client alice or --node alice=HOST"
    ),
    ("key.pem", "PRIVATE KEY", "'clusterctl cert renew pki alice'"),
    ("authority.pem", "CERTIFICATE", "'clusterctl cert renew pki alice'"),
  ])
  func othersAreRenewed(_ file: String, _ kind: String, _ command: String) throws {
    let pki = try directory(damaging: file)
    #expect(try renew(["n1"], in: pki) == ["pki/n1"])
    #expect(try renew([], in: pki) == ["pki/short"])
    let expected =
      "pki/alice/\(file) is truncated in the middle of a \(kind) block: delete it, and create it "
      + "again with \(command)"
    #expect(try pki.certificates.problems().map { pki.shortened("\($0)") } == [expected])
    let named = #expect(throws: CertificateProblem.self) { try renew(["n1", "alice"], in: pki) }
    #expect(named.map { pki.shortened("\($0)") } == expected)

    // What the hint says helps.
    pki.remove("pki/alice/" + file)
    if file == "certificate.pem" {
      #expect(try pki.create(nodes: [], clients: ["alice"]) == ["pki/alice"])
    } else {
      #expect(try renew(["alice"], in: pki) == ["pki/alice"])
    }
    #expect(try pki.certificates.problems().isEmpty)
    let set = try CertificateSet(
      reading: CertificateFiles(directory: pki.path + "/alice"), at: TestDirectory.now, node: nil)
    #expect(set.own?.commonName == "alice")
  }

  @Test func contentsListWhatCanBeRead() throws {
    let pki = try directory(damaging: "certificate.pem")
    let contents = try pki.certificates.contents()
    #expect(
      contents.certificates.map { pki.shortened($0.path) } == [
        "pki/ca/authority.pem", "pki/n1/certificate.pem", "pki/short/certificate.pem",
      ])
    #expect(
      contents.problems.map { pki.shortened($0.sentence) } == [
        "pki/alice/certificate.pem is truncated in the middle of a CERTIFICATE block"
      ])
  }

  /// The hint that another tool's file needs is better than the general one.
  @Test func encryptedKeyIsNotToBeDeleted() throws {
    let pki = try TestDirectory(clients: ["alice"])
    let text = PEMTests.part("AAEC", label: "ENCRYPTED PRIVATE KEY")
    try pki.write(text, to: "pki/alice/key.pem")
    let problem = try #require(try pki.certificates.problems().first)
    #expect(problem.hint?.hasPrefix("convert it with 'openssl pkey -in ") == true)
  }

  @Test func authorityForClientsIsMadeAgain() throws {
    let pki = try TestDirectory(nodes: ["n1"])
    try pki.write("-----BEGIN CERTIFICATE-----\n", to: "pki/authority.pem")
    let problem = #expect(throws: CertificateProblem.self) { try renew([], in: pki) }
    #expect(
      problem.map { pki.shortened("\($0)") }
        == "pki/authority.pem is truncated in the middle of a CERTIFICATE block: delete it, and "
        + "create it again with 'clusterctl cert init pki'")
    pki.remove("pki/authority.pem")
    #expect(try pki.create(nodes: []) == [])
    #expect(try pki.text("pki/authority.pem") == pki.text("pki/ca/authority.pem"))
  }
}
