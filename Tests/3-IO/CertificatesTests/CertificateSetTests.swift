import TestKit
import Testing
import Units
import X509

@testable import Certificates

/// What a node or client that starts says about certificates that others would refuse.
@Suite struct CertificateSetTests {
  /// Files that do not do, and what is said about them.
  struct Refusal: Sendable, CustomTestStringConvertible {
    let files: CertificateFiles
    let node: String?
    let sentence: String
    let hint: String?

    /// - Parameter directory: of the certificate, and of the other files unless they are named.
    init(
      _ directory: String, key: String? = nil, authority: String? = nil, node: String? = "n1",
      _ sentence: String, hint: String? = nil
    ) {
      var files = CertificateFiles(directory: directory)
      if let key { files.key = key }
      if let authority { files.authority = authority }
      self.files = files
      self.node = node
      self.sentence = sentence
      self.hint = hint
    }

    var testDescription: String { sentence }

    func files(in folder: String) -> CertificateFiles {
      CertificateFiles(
        authority: folder + "/" + files.authority,
        certificate: files.certificate.map { folder + "/" + $0 },
        key: files.key.map { folder + "/" + $0 })
    }
  }

  static let refusals = [
    Refusal(
      "pki/n1", authority: "other/authority.pem",
      "pki/n1/certificate.pem was issued by 'ISSUER', which is not in other/authority.pem",
      hint: "use both files from the same pki directory"),
    Refusal(
      "pki/n2", "pki/n2/certificate.pem belongs to node 'n2', but this node is 'n1'",
      hint: "use the files from pki/n1, or start with --name n2"),
    Refusal(
      "pki/alice", "pki/alice/certificate.pem is a client certificate, not a node certificate",
      hint: "create one with 'clusterctl cert init pki --node n1=HOST'"),
    Refusal(
      "old/n1", "old/n1/certificate.pem expired on 2026-01-02",
      hint: "renew it with 'clusterctl cert renew old n1'"),
    Refusal(
      "old/n1", node: nil, "old/n1/certificate.pem expired on 2026-01-02",
      hint: "renew it with 'clusterctl cert renew old n1'"),
    Refusal(
      "early/n1",
      "early/n1/certificate.pem is not valid until 2026-03-03, but this host's clock shows "
        + "2026-03-01",
      hint: "check the system clock"),
    Refusal(
      "pki/n1", key: "pki/n2/key.pem",
      "the key pki/n2/key.pem does not match the certificate pki/n1/certificate.pem",
      hint: "copy both files from the same directory"),
    Refusal(
      "pki/n1", key: "pki/n1/certificate.pem",
      "pki/n1/certificate.pem contains no private key in PEM format"
    ),
    Refusal("text", "text/certificate.pem contains no certificate in PEM format"),
    Refusal(
      "pki/n1", authority: "pki/n1/key.pem", "pki/n1/key.pem contains no certificate in PEM format",
      hint: "it contains a private key"),
    Refusal(
      "pki", "pki is the pki directory, not the directory of a single node or client",
      hint: "use pki/n1"),
    Refusal(
      "pki", node: nil, "pki is the pki directory, not the directory of a single node or client",
      hint: "use pki/NAME"),
    Refusal(
      "pki", node: "n9", "pki is the pki directory, not the directory of a single node or client",
      hint: "run 'clusterctl cert init pki --node n9=HOST', then use pki/n9"),
    Refusal("none", "none/authority.pem cannot be read: no such file or directory"),
    Refusal("pki/n1", key: "pki", "pki cannot be read: is a directory"),
    Refusal(
      "pki/n1", authority: "leaf.pem", "leaf.pem contains no CA certificate",
      hint: "use authority.pem from the pki directory"),
  ]

  @Test(arguments: refusals)
  func sentenceSaysWhatIsWrongAndWhatWouldBeRight(_ refusal: Refusal) throws {
    let pki = try TestDirectory(nodes: ["n1", "n2"], clients: ["alice"])
    try pki.create("other", nodes: ["n1"])
    try pki.create("old", nodes: ["n1"], at: time("2025-01-02T00:00:00Z"))
    try pki.create("early", nodes: ["n1"], at: TestDirectory.now + 2)
    try pki.create("text", nodes: ["n1"])
    for file in ["authority.pem", "certificate.pem", "key.pem"] {
      try pki.write(try pki.text("text/n1/\(file)"), to: "text/\(file)")
    }
    try pki.write("not a certificate", to: "text/certificate.pem")
    let own = try #require(try pki.set("n1").own)
    try pki.write(String(decoding: [own].text, as: UTF8.self), to: "leaf.pem")

    let problem = #expect(throws: CertificateProblem.self) {
      try CertificateSet(
        reading: refusal.files(in: pki.folder.path), at: TestDirectory.now, node: refusal.node)
    }
    let sentence = pki.shortened(problem?.sentence ?? "")
    #expect(sentence.replacing(own.issuer, with: "ISSUER") == refusal.sentence)
    #expect(problem?.hint.map { pki.shortened($0) } == refusal.hint)
  }

  @Test func filesBelongTogether() throws {
    let pki = try TestDirectory(nodes: ["n1"])
    let files = CertificateFiles(directory: pki.path + "/n1")
    func problem(_ change: (inout CertificateFiles) -> Void) -> String? {
      var files = files
      change(&files)
      let changed = files
      let error = #expect(throws: CertificateProblem.self) {
        try CertificateSet(reading: changed, at: TestDirectory.now, node: "n1")
      }
      return error.map { pki.shortened($0.sentence) }
    }
    let withoutKey = problem { $0.key = nil }
    #expect(withoutKey == "the certificate pki/n1/certificate.pem was specified without its key")
    let withoutCertificate = problem { $0.certificate = nil }
    #expect(withoutCertificate == "the key pki/n1/key.pem was specified without its certificate")
    let withoutBoth = problem { $0 = CertificateFiles(authority: $0.authority) }
    #expect(withoutBoth == "node 'n1' has no certificate")
  }

  @Test func clientNeedsTheAuthorityOnly() throws {
    let pki = try TestDirectory(nodes: ["n1"])
    let set = try CertificateSet(
      reading: CertificateFiles(authority: pki.path + "/authority.pem"), at: TestDirectory.now,
      node: nil)
    #expect(set.own == nil && set.chain.isEmpty && set.key.isEmpty && set.authorities.count == 1)
  }

  /// As authorities outside this system do it.
  @Test func chainMayLeadThroughOthersToTheAuthority() throws {
    let folder = try TemporaryDirectory()
    let path = folder.path + "/n1"
    let root = try CustomCertificate("root", constraints: .isCertificateAuthority(maxPathLength: 1))
    let between = try CustomCertificate(
      "between", issuer: root, constraints: .isCertificateAuthority(maxPathLength: 0))
    let own = try CustomCertificate(
      "n1", names: [.uniformResourceIdentifier("urn:carillon:node:n1")], issuer: between)
    func read(_ chain: [CustomCertificate]) throws -> CertificateSet {
      let files = try own.write(chain, trusting: root, to: path)
      return try CertificateSet(reading: files, at: TestDirectory.now, node: "n1")
    }
    #expect(try read([between]).chain.count == 2)
    #expect(try read([root, between]).own == own.parsed)
    for chain in [[], [root], [own, own]] {
      let problem = #expect(throws: CertificateProblem.self) { try read(chain) }
      #expect(problem?.sentence.contains("was issued by 'CN=between'") == true)
    }
  }

  @Test func endedAuthorityIsNamed() throws {
    let folder = try TemporaryDirectory()
    let root = try CustomCertificate(
      "root", constraints: .isCertificateAuthority(maxPathLength: 0),
      start: TestDirectory.now + -10, end: TestDirectory.now + -2)
    let own = try CustomCertificate("alice", issuer: root)
    let files = try own.write(trusting: root, to: folder.path)
    let problem = #expect(throws: CertificateProblem.self) {
      try CertificateSet(reading: files, at: TestDirectory.now, node: nil)
    }
    #expect(problem?.sentence == "\(folder.path)/authority.pem expired on 2026-02-27")
    #expect(problem?.hint == "renew it with 'clusterctl cert renew pki ca'")
  }

  @Test func clockBefore1970IsNamed() throws {
    let pki = try TestDirectory(nodes: ["n1"])
    let problem = #expect(throws: CertificateProblem.self) {
      try pki.set("n1", at: time("1969-12-31T23:00:00Z"))
    }
    #expect(problem?.sentence.hasSuffix("this host's clock shows 1969-12-31") == true)
    let hour = #expect(throws: CertificateProblem.self) {
      try pki.set("n1", at: TestDirectory.now - .hours(2))
    }
    #expect(hour?.sentence.hasSuffix("this host's clock shows an earlier time that day") == true)
  }

  @Test func keyIsInNoText() throws {
    let pki = try TestDirectory(nodes: ["n1"])
    let set = try pki.set("n1")
    let lines = String(decoding: set.key, as: UTF8.self).split(separator: "\n")
    let secret = lines[1]
    var dumped = ""
    dump(set, to: &dumped)
    let key = try #require(
      try PrivateKey.all(inPEM: FileSystem.read(pki.path + "/n1/key.pem"), of: "").first)
    dump(key, to: &dumped)
    for text in ["\(set)", String(reflecting: set), "\([set])", dumped, "\(key)", "\([key])"] {
      #expect(!text.contains(secret))
      #expect(!text.contains(set.key.map { "\($0)" }.joined(separator: ", ")))
    }
    #expect(set.description.hasPrefix("CN=n1,O=Carillon node until 2027-03-01"))
  }
}
