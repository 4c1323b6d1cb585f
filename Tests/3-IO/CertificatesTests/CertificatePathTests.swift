import TestKit
import Testing
import Units
import X509

@testable import Certificates

/// Which certificates a node relies on, and when their ends call for attention.
@Suite struct CertificatePathTests {
  private static let now = TestDirectory.now
  private let folder: TemporaryDirectory
  private let root: CustomCertificate
  private let between: CustomCertificate
  private let own: CustomCertificate

  init() throws {
    folder = try TemporaryDirectory()
    let signs = BasicConstraints.isCertificateAuthority(maxPathLength: nil)
    root = try CustomCertificate("root", constraints: signs, end: Self.now + 20)
    between = try CustomCertificate("between", issuer: root, constraints: signs, end: Self.now + 40)
    own = try CustomCertificate("own", issuer: between, end: Self.now + 300)
  }

  private func read(
    chain: [CustomCertificate], trusting: [CustomCertificate], after days: Int = 0
  ) throws -> CertificateSet {
    let files = try own.write(chain, trusting: root, to: folder.path)
    try FileWrite(path: files.authority, content: trusting.map(\.parsed).text).run()
    return try CertificateSet(reading: files, at: Self.now + days, node: nil)
  }

  private func names(_ path: [CertificateInUse]) -> [String] {
    path.map { "\($0.use.rawValue) \($0.subject)" }
  }

  @Test func pathIsTheSameInWhicheverFileTheIntermediateIs() throws {
    let other = try CustomCertificate(
      "other", constraints: .isCertificateAuthority(maxPathLength: 0))
    for (chain, trusted) in [([between], [other, root]), ([root], [root, between])] {
      let set = try read(chain: chain, trusting: trusted)
      #expect(names(set.path) == ["node CN=own", "intermediate CN=between", "authority CN=root"])
      #expect(set.path.map(\.end) == [300, 40, 20].map { Self.now + $0 })
      #expect(!set.authorities.contains { set.isIntermediateAnchor($0) })
      let problem = #expect(throws: CertificateProblem.self) {
        try read(chain: chain, trusting: trusted, after: 21)
      }
      #expect(problem?.sentence.hasSuffix("authority.pem expired on 2026-03-21") == true)
    }
  }

  @Test func intermediateAloneIsAnAuthority() throws {
    let set = try read(chain: [between], trusting: [between], after: 21)
    #expect(names(set.path) == ["node CN=own", "authority CN=between"])
    #expect(set.isIntermediateAnchor(between.parsed))
  }

  @Test func endedIntermediateIsNamed() throws {
    for (chain, trusted, file) in [
      ([between], [root], "certificate"), ([], [between], "authority"),
    ] {
      let problem = #expect(throws: CertificateProblem.self) {
        try read(chain: chain, trusting: trusted, after: 41)
      }
      #expect(
        problem?.sentence == "'CN=between' in \(folder.path)/\(file).pem expired on 2026-04-10")
    }
  }

  @Test func renewedAuthorityCountsWithItsLaterEnd() throws {
    let renewed = try CustomCertificate(
      "root", constraints: .isCertificateAuthority(maxPathLength: nil), end: Self.now + 900,
      key: root.key)
    #expect(try read(chain: [between], trusting: [root, renewed]).path.last?.end == Self.now + 900)
  }

  @Test func consoleIgnoresCertificatesBesideItsPath() throws {
    let stray = try CustomCertificate("stray")
    #expect(
      names(CertificateInUse.console([own, stray, root, between].map(\.parsed))) == [
        "console CN=own", "console_intermediate CN=between", "console_intermediate CN=root",
      ])
  }

  @Test(
    arguments: [
      (8_760, 721, .fine), (8_760, 720, .due), (8_760, 169, .due), (8_760, 168, .urgent),
      // Issuers renew these at a third of their term.
      (2_160, 720, .fine), (2_160, 540, .due), (48, 48, .fine), (48, 16, .fine), (48, 12, .due),
      (48, 4, .urgent), (48, 0, .invalid), (48, 49, .invalid),
    ] as [(Int64, Int64, CertificateInUse.Urgency)])
  func urgencyDependsOnTheTerm(term: Int64, left: Int64, expected: CertificateInUse.Urgency) {
    let end = Self.now + TimeSpan.hours(left)
    let one = CertificateInUse(.node, subject: "CN=n1", start: end - TimeSpan.hours(term), end: end)
    #expect(one.urgency(at: Self.now) == expected)
    #expect((one.warning(of: "n1", at: Self.now) == nil) == (expected == .fine))
  }
}
