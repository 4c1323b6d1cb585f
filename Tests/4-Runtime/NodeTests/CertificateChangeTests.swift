import Certificates
import Foundation
import NetworkTestKit
import TestKit
import Testing
import Units

@testable import Node

/// Which certificates a running node of a cluster may go over to.
struct CertificateChangeTests {
  let first: TestCertificates
  let second: TestCertificates
  let directory: TemporaryDirectory

  init() throws {
    first = try TestCertificates(nodes: ["n1", "n2"])
    second = try TestCertificates(nodes: ["n1", "n2"])
    directory = try TemporaryDirectory()
  }

  /// The certificate of n1 in `pki`, and the authorities of `trusted`.
  private func set(
    _ pki: TestCertificates, trusting trusted: [TestCertificates]
  ) throws -> CertificateSet {
    var files = pki.files("n1")
    var text = Data()
    for other in trusted {
      text += try Data(contentsOf: URL(filePath: other.files("n1").authority))
    }
    files.authority = directory.path + "/authority.pem"
    try text.write(to: URL(filePath: files.authority))
    return try CertificateSet(reading: files, at: Clock.now, node: "n1")
  }

  /// What n2 shows.
  private func shown(_ pki: TestCertificates) throws -> [CertificateChange.Shown] {
    [CertificateChange.Shown(name: "n2", chain: try pki.set("n2").chain)]
  }

  private func problem(
    _ change: CertificateChange, _ others: [CertificateChange.Shown]
  ) -> String? {
    change.problem(with: others, first.files("n1"))?.sentence
  }

  @Test("the certificates of another authority are refused, also while no other member answers")
  func foreign() throws {
    let change = CertificateChange(
      old: try set(first, trusting: [first]), new: try set(second, trusting: [second]))
    #expect(!change.keepsAuthorities)
    let others = try shown(first)
    #expect(problem(change, others)?.contains("issued the certificate of n2") == true)
    #expect(problem(change, [])?.contains("does not trust yet") == true)
    // The other way round: the node has started with the wrong files, and gets the right ones.
    let back = CertificateChange(old: change.new, new: change.old)
    #expect(!back.keepsAuthorities)
    #expect(problem(back, others) == nil)
  }

  @Test("an authority is replaced in steps, between which both are trusted")
  func replacement() throws {
    let steps = [
      try set(first, trusting: [first]), try set(first, trusting: [first, second]),
      try set(second, trusting: [first, second]), try set(second, trusting: [second]),
    ]
    #expect(CertificateChange(old: steps[0], new: steps[1]).keepsAuthorities)
    #expect(CertificateChange(old: steps[1], new: steps[2]).keepsAuthorities)
    let last = CertificateChange(old: steps[2], new: steps[3])
    #expect(!last.keepsAuthorities)
    #expect(problem(last, try shown(second)) == nil)
    #expect(problem(last, []) == nil)
    #expect(problem(last, try shown(first))?.contains("the certificate of n2") == true)
    // A node that gets the files of two steps at once, while the others have taken both.
    let both = CertificateChange(old: steps[0], new: steps[2])
    #expect(!both.keepsAuthorities)
    #expect(problem(both, try shown(second)) == nil)
    #expect(problem(both, try shown(first))?.contains("does not trust yet") == true)
  }

  @Test("a renewed authority, which has the same key, counts as the one before")
  func renewedAuthority() throws {
    let before = try first.set("n1")
    // `PKI/n1/authority.pem`.
    let pki = URL(filePath: first.files("n1").authority).deletingLastPathComponent()
      .deletingLastPathComponent()
    _ = try CertificateDirectory(path: pki.path).renew(["ca", "n1"], days: nil, at: Clock.now)
    let after = try first.set("n1")
    #expect(after.authorities != before.authorities)
    #expect(CertificateChange(old: before, new: after).keepsAuthorities)
  }
}
