import TestKit
import Testing
import Units

@testable import Certificates

/// What `cert init` and `cert renew` refuse. They then leave everything as it is.
@Suite struct DirectoryRefusalTests {
  private func message(_ pki: TestDirectory, _ body: () throws -> Void) -> String {
    let before = contents(of: pki.folder.path)
    let problem = #expect(throws: CertificateProblem.self) { try body() }
    #expect(contents(of: pki.folder.path) == before, "something was written")
    return pki.shortened(problem?.description ?? "")
  }

  /// The stamps of all files below a directory, without the lock.
  private func contents(of path: String) -> [String: [UInt64]] {
    var all: [String: [UInt64]] = [:]
    for name in Directory.names(path) where name != ".lock" {
      let child = path + "/" + name
      let below = contents(of: child)
      all.merge(below) { first, _ in first }
      if below.isEmpty { all[child] = CertificateFiles(authority: child).stamp() }
    }
    return all
  }

  @Test(
    arguments: [
      (["10.0.0.1:7600"], "invalid host '10.0.0.1:7600': use an IP address such as 10.0.0.1"),
      (["010.0.0.1"], "invalid host '010.0.0.1': "),
      (["10.0.0.1", ""], "invalid host '': "), (["host name"], "invalid host 'host name': "),
      (
        ["::1", "fe80::1%eth0"],
        "invalid host 'fe80::1%eth0': a certificate cannot name a network interface"
      ),
      (["0.0.0.0"], "'0.0.0.0' is a wildcard address and cannot be used in a certificate: use the"),
      (["::"], "'::' is a wildcard address"),
      (
        (1...101).map { "h\($0)" },
        "too many hosts for 'n3': 101 were specified, but the limit is 100"
      ),
    ] as [([String], String)])
  func hostsThatNobodyConnectsTo(_ hosts: [String], _ expected: String) throws {
    let pki = try TestDirectory(nodes: ["n1"])
    let text = message(pki) { try pki.create(nodes: ["n3", "n2"], hosts: hosts) }
    #expect(text.hasPrefix(expected), "\(text)")
  }

  @Test(arguments: [
    (["127.0.0.1"], "127.0.0.1"), (["localhost"], "localhost"), (["::1"], "::1"),
    (["10.0.0.1", "127.0.0.1"], "10.0.0.1, 127.0.0.1"), (["10.0.0.1", "n1"], "10.0.0.1, n1"),
  ])
  func refusalNamesTheHostsThatWereGiven(_ hosts: [String], _ expected: String) throws {
    let pki = try TestDirectory()
    try pki.create(nodes: ["n1"], hosts: hosts)
    let text = message(pki) { try pki.create(nodes: ["n1"], hosts: ["10.0.0.9"]) }
    #expect(
      text.hasPrefix("pki/n1 already has a certificate for \(expected): to change the hosts"),
      "\(text)")
  }

  @Test func otherRequestsThatCannotBeMet() throws {
    let pki = try TestDirectory(nodes: ["n1"], clients: ["alice"])
    func create(
      _ nodes: [String], _ clients: [String] = [], hosts: [String] = ["10.0.0.1"], days: Int? = nil,
      at now: Instant = TestDirectory.now
    ) -> String {
      message(pki) {
        try pki.create(nodes: nodes, clients: clients, hosts: hosts, days: days, at: now)
      }
    }
    #expect(
      create(["n2", "n1"], hosts: ["10.0.0.9"])
        == "pki/n1 already has a certificate for 10.0.0.1: to change the hosts, delete the "
        + "directory or use 'cert renew --node n1=HOST'")
    #expect(
      create(["n2", "alice"]) == "pki/alice already belongs to a client: choose another name")
    #expect(create(["n2"], ["n1"]) == "pki/n1 already belongs to a node: choose another name")
    #expect(create(["n2"], ["n2"]) == "'n2' is listed twice: list each name only once")
    #expect(
      create([""]) == "the name of a node or client is empty: use 1 to 128 bytes")
    #expect(create([String(repeating: "n", count: 129)]).contains("is 129 bytes long"))
    #expect(create(["n2"], days: 0).hasPrefix("a certificate cannot be valid for 0 days"))
    #expect(create(["n2"], days: 3_651).hasPrefix("a certificate cannot be valid for 3651 days"))
    #expect(
      create(["n2"], at: time("1970-01-01T00:05:00Z"))
        == "this host's clock shows 1970-01-01, which cannot be correct: set the system clock")
    let ended = create(["n2"], at: TestDirectory.now + 4_000)
    #expect(ended.hasPrefix("the CA certificate expired on "))
    #expect(ended.hasSuffix(": renew it with 'clusterctl cert renew pki ca'"), "\(ended)")
  }

  @Test func renewalOfWhatIsNotThere() throws {
    let pki = try TestDirectory(nodes: ["n1"], clients: ["alice"])
    func renew(_ names: [String], in path: String? = nil) -> String {
      message(pki) {
        _ = try CertificateDirectory(path: path ?? pki.path).renew(
          names, days: nil, at: TestDirectory.now)
      }
    }
    #expect(
      renew(["n1", "n9"]) == "pki has no certificate for 'n9': it has certificates for alice, n1")
    #expect(
      renew([], in: pki.folder.path + "/none") == "none cannot be read: no such file or directory")
    #expect(
      renew([], in: pki.folder.path) == "ca/authority.pem is missing: create it with "
        + "'clusterctl cert init \(pki.folder.path)'")
    let kind = message(pki) {
      _ = try pki.certificates.renew(
        nodes: [.init(name: "alice", hosts: ["10.0.0.1"])], days: nil, at: TestDirectory.now)
    }
    #expect(kind == "pki/alice already belongs to a client: choose another name")
  }

  /// An authority in there would be a second one, which nobody trusts.
  @Test func directoryOfOneIsNotThatOfAll() throws {
    let pki = try TestDirectory(nodes: ["n1"], clients: ["alice"])
    func renew(_ path: String) -> String {
      message(pki) {
        _ = try CertificateDirectory(path: pki.folder.path + "/" + path).renew(
          [], days: nil, at: TestDirectory.now)
      }
    }
    #expect(
      renew("pki/n1") == "pki/n1 is the directory of a single node, not the pki directory: "
        + "run 'clusterctl cert renew pki n1'")
    #expect(
      renew("pki/alice/")
        == "pki/alice is the directory of a single client, not the pki directory: "
        + "run 'clusterctl cert renew pki alice'")
    #expect(
      message(pki) { try pki.create("pki/n1", nodes: ["n2"]) }
        == "pki/n1 is the directory of a single node, not the pki directory: "
        + "run 'clusterctl cert init pki'")
    // As it is at the node itself.
    try FileSystem.makeDirectory(pki.folder.path + "/etc")
    try pki.write(try pki.text("pki/n1/certificate.pem"), to: "etc/certificate.pem")
    #expect(
      renew("etc") == "etc is the directory of a single node, not the pki directory: "
        + "run 'clusterctl cert renew pki n1'")
  }

  /// Whoever keeps the authority's key elsewhere may still ask whether anything is missing.
  @Test func keyOfTheAuthorityIsNeededOnlyToSign() throws {
    let pki = try TestDirectory(nodes: ["n1"])
    pki.remove("pki/ca/key.pem")
    #expect(try pki.create(nodes: ["n1"]) == [])
    #expect(try pki.certificates.renew([], days: nil, at: TestDirectory.now).isEmpty)
    let missing = "cannot sign certificates because the private key of the certificate authority"
    #expect(message(pki) { try pki.create(nodes: ["n2"]) }.hasPrefix(missing))
    let renewal = message(pki) {
      _ = try pki.certificates.renew(["n1"], days: nil, at: TestDirectory.now)
    }
    #expect(renewal.hasPrefix(missing))
  }

  /// Nodes would not trust the certificates of a second authority.
  @Test func lostAuthorityIsNotReplaced() throws {
    let pki = try TestDirectory(nodes: ["n1"])
    try pki.create("other", nodes: ["n1"])
    pki.remove("pki/ca")
    #expect(
      message(pki) { try pki.create(nodes: ["n2"]) }
        .hasPrefix("pki/ca/authority.pem is missing, but the directory has certificates from that"))
    try FileSystem.makeDirectory(pki.path + "/ca")
    for file in ["authority.pem", "key.pem"] {
      try pki.write(try pki.text("other/ca/\(file)"), to: "pki/ca/\(file)")
    }
    let foreign = message(pki) { try pki.create(nodes: ["n1"]) }
    #expect(foreign.hasPrefix("pki/n1/certificate.pem was issued by 'CN=Carillon authority "))
    #expect(foreign.hasSuffix(": renew it with 'clusterctl cert renew pki n1'"))
    // What it proposes helps: the node then trusts both.
    _ = try pki.certificates.renew(["n1"], days: nil, at: TestDirectory.now)
    #expect(try pki.set("n1").authorities.count == 2)
    try pki.write(try pki.text("other/n1/key.pem"), to: "pki/ca/key.pem")
    #expect(
      message(pki) { try pki.create(nodes: ["n2"]) }
        .hasPrefix("the key pki/ca/key.pem does not match the certificate pki/ca/authority.pem"))
  }
}
