import TestKit
import Testing
import Units

@testable import Certificates

@Suite struct OwnAuthorityTests {
  private let now = Instant(seconds: 1_800_000_000)

  @Test func nodesAgreeOnOneSuccessorInAnyOrder() throws {
    let first = try OwnAuthority(at: now)
    let all = [first, try first.replaced(at: now), try first.replaced(at: now)]
    let results = try [[0, 1, 2], [2, 1, 0], [1, 0, 2], [2, 0, 1]].map { order in
      let folder = try TemporaryDirectory()
      let directory = MachineDirectory(data: folder.path)
      for index in order { try directory.store(OwnAuthority(text: all[index].text, of: "")) }
      return try withExtendedLifetime(folder) { try directory.authority()?.certificate }
    }
    #expect(Set(results).count == 1 && results[0] != first.certificate && results[0] != nil)
  }

  @Test func aRenewedCertificateIsValidUnderEveryEarlierAuthority() throws {
    let folder = try TemporaryDirectory()
    let directory = MachineDirectory(data: folder.path)
    try directory.createAuthority(at: now)
    var files: [CertificateFiles] = []
    for round in 0..<3 {
      let present = try #require(try directory.authority())
      var own = directory.files
      own.authority = "\(folder.path)/\(round).pem"
      try FileWrite(path: own.authority, content: present.certificate.pem).run()
      files.append(own)
      try directory.store(present.replaced(at: now))
      try directory.renew(node: "n1", hosts: ["10.0.0.\(round)"], at: now)
      for trusted in files + [directory.files, directory.nodeFiles] {
        let own = try #require(try CertificateSet(reading: trusted, at: now, node: "n1").own)
        #expect(own.covers(host: "10.0.0.0") && !own.isIssued(by: present.certificate))
      }
    }
  }

  @Test func anImportNeedsTheKeyOfTheOnlyTrustedAuthority() throws {
    let (own, other) = (try OwnAuthority(at: now), try OwnAuthority(at: now))
    #expect(
      try OwnAuthority(importing: own.key.text, for: [own.certificate]).certificate
        == own.certificate)
    for trusted in [[other.certificate], [own.certificate, other.certificate]] {
      #expect(throws: CertificateProblem.self) {
        try OwnAuthority(importing: own.key.text, for: trusted)
      }
    }
  }
}
