import Foundation
import TestKit
import Testing
import Units

@testable import Certificates

/// The steps by which `docs/operate/certificates.md` changes an outside CA.
@Suite struct AuthorityReplacementTests {
  private static let names = ["alice", "n1", "n2"]

  private func sets(in pki: TestDirectory) throws -> [CertificateSet] {
    try AuthorityReplacementTests.names.map { name in
      try CertificateSet(
        reading: CertificateFiles(directory: pki.path + "/" + name), at: TestDirectory.now,
        node: nil)
    }
  }

  private func trusts(_ one: CertificateSet, _ other: CertificateSet) -> Bool {
    guard let certificate = other.own else { return false }
    return one.authorities.contains { certificate.isIssued(by: $0) }
  }

  @Test func replacementBreaksNoConnectionAndIsFinal() throws {
    let pki = try TestDirectory(nodes: ["n1", "n2"], clients: ["alice"])
    let trusted =
      ["pki/authority.pem"] + AuthorityReplacementTests.names.map { "pki/\($0)/authority.pem" }
    var states = try [sets(in: pki)]
    func trust(_ authorities: String) throws {
      for file in trusted { try pki.write(authorities, to: file) }
      try states.append(sets(in: pki))
    }
    func renew(_ names: String...) throws {
      _ = try pki.certificates.renew(names, days: nil, at: TestDirectory.now)
      try states.append(sets(in: pki))
    }
    try pki.create("next", nodes: [])
    let new = try pki.text("next/authority.pem")
    try trust(try pki.text("pki/authority.pem") + new)
    for (source, target) in [("pki/ca", "old-ca"), ("next/ca", "pki/ca")] {
      try FileManager.default.moveItem(
        atPath: pki.folder.path + "/" + source, toPath: pki.folder.path + "/" + target)
    }
    try renew("alice")
    try renew("n1", "n2")
    try trust(new)
    // Each takes the files of a step at a time of its own.
    for (step, (before, after)) in zip(states, states.dropFirst()).enumerated() {
      for one in before + after {
        for other in before + after {
          #expect(trusts(one, other), "step \(step): \(one) does not trust \(other)")
        }
      }
    }
    try renew("n1")
    try renew()
    for file in trusted { #expect(try pki.text(file) == new, "\(file)") }
  }
}
