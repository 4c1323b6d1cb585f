import Certificates
import Foundation
import Messages
import TestKit
import Testing
import Units

@testable import Control
@testable import ControlMain

/// `clusterctl cert`: what it makes and shows, and what it refuses.
@Suite struct CertificateCommandTests {
  /// A directory with an authority, the node n1 and the client alice.
  private static func makeDirectory(_ folder: TemporaryDirectory) async throws -> String {
    let pki = folder.path + "/pki"
    let status = await Control.run([
      "cert", "init", pki, "--node", "n1=10.0.0.1,n1.example", "--client", "alice",
    ])
    try #require(status == 0)
    return pki
  }

  private static func text(_ path: String) throws -> String {
    try String(contentsOfFile: path, encoding: .utf8)
  }

  // MARK: Making

  @Test func initAddsWhatIsMissingAndChangesNothingElse() async throws {
    let folder = try TemporaryDirectory()
    let pki = try await CertificateCommandTests.makeDirectory(folder)
    let files = ["authority.pem", "ca/key.pem", "n1/certificate.pem", "n1/key.pem"]
    let before = try files.map { try CertificateCommandTests.text("\(pki)/\($0)") }
    // The slash at the end is what a shell's completion leaves.
    #expect(await Control.run(["cert", "init", pki + "/", "--node", "n2=10.0.0.2"]) == 0)
    #expect(try files.map { try CertificateCommandTests.text("\(pki)/\($0)") } == before)
    let names = try FoundCertificate.read(pki).compactMap(\.certificate.node)
    #expect(Set(names) == ["n1", "n2"])
  }

  @Test func renewMakesANewCertificateWithTheSameHosts() async throws {
    let folder = try TemporaryDirectory()
    let pki = try await CertificateCommandTests.makeDirectory(folder)
    let before = try #require(try FoundCertificate.read(pki + "/n1/certificate.pem").first)
      .certificate
    // Nothing ends within 30 days.
    #expect(await Control.run(["cert", "renew", pki]) == 0)
    #expect(try FoundCertificate.read(pki + "/n1/certificate.pem").first?.certificate == before)
    #expect(await Control.run(["cert", "renew", pki, "n1", "--days", "90"]) == 0)
    let after = try #require(try FoundCertificate.read(pki + "/n1/certificate.pem").first)
      .certificate
    #expect(after.fingerprint != before.fingerprint)
    #expect(after.hosts == before.hosts && after.node == "n1")
    #expect(after.end < before.end)
    #expect(await Control.run(["cert", "renew", pki, "--node", "n1=10.0.0.9"]) == 0)
    let moved = try FoundCertificate.read(pki + "/n1/certificate.pem").first?.certificate
    #expect(moved?.covers(host: "10.0.0.9") == true && moved?.covers(host: "10.0.0.1") == false)
  }

  @Test func damagedClientIsNoObstacleForNodes() async throws {
    let folder = try TemporaryDirectory()
    let pki = try await CertificateCommandTests.makeDirectory(folder)
    let file = pki + "/alice/certificate.pem"
    let text = try CertificateCommandTests.text(file)
    try text.prefix(200).write(toFile: file, atomically: true, encoding: .utf8)
    #expect(await Control.run(["cert", "renew", pki]) == 0)
    #expect(await Control.run(["cert", "renew", pki, "n1"]) == 0)
    #expect(await Control.run(["cert", "renew", pki, "alice"]) == 65)
    #expect(await Control.run(["cert", "init", pki, "--client", "alice"]) == 65)
    // The status says that the list is not complete.
    #expect(await Control.run(["cert", "show", pki]) == 65)
    var problems: [Problem] = []
    let found = try FoundCertificate.read(pki, &problems)
    #expect(found.count == 2 && problems.count == 1)
    #expect(
      problems.first?.hint
        == "delete it, and create it again with 'clusterctl cert init \(pki)' and either "
        + "--client alice or --node alice=HOST")
    try FileManager.default.removeItem(atPath: file)
    #expect(await Control.run(["cert", "init", pki, "--client", "alice"]) == 0)
    #expect(await Control.run(["cert", "show", pki]) == 0)
  }

  @Test(
    arguments: [
      (["init", "PKI", "--node", "n2"], 64), (["init", "PKI", "--node", "n2="], 64),
      (["init", "PKI", "--node", "=10.0.0.2"], 64),
      (["init", "PKI", "--node", "n2=10.0.0.2:7600"], 64),
      (["init", "PKI", "--node", "n2=10.0.0.2", "--node", "n2=10.0.0.3"], 64),
      (["init", "PKI", "--node", "n2=10.0.0.2", "--client", "n2"], 64),
      (["init", "PKI", "--node", "n2=10.0.0.2", "--days", "0"], 64),
      (["init", "PKI", "--node", "n2=10.0.0.2", "--days", "3651"], 64),
      (["init"], 64),
      // As an unset variable in quotes leaves it.
      (["init", "", "--node", "n2=10.0.0.2"], 64), (["renew", ""], 64), (["show", ""], 64),
      (["init", "PKI", "--client", ""], 64),
      // Without the space it would be another host.
      (["init", "PKI", "--node", "n2=host name"], 65),
      // It exists, with other hosts.
      (["init", "PKI", "--node", "n1=10.0.0.9"], 65),
      (["renew", "PKI", "nobody"], 65), (["renew", "PKI", "n1", "--node", "n1=10.0.0.9"], 64),
      (["renew", "PKI", "--node", "n1"], 64), (["renew", "PKI", "--node", "alice=10.0.0.9"], 65),
      (["show"], 64), (["show", "PKI", "--endpoint", "127.0.0.1:1"], 64),
      (["show", "PKI/nothing"], 66), (["show", "PKI/n1/key.pem"], 65),
      (["show", "--endpoint", "nowhere"], 64), (["show", "--endpoint", "127.0.0.1:1"], 69),
      (["show", "PKI"], 0), (["show", "PKI/n1"], 0),
      (["show", "PKI/authority.pem", "-o", "json"], 0),
    ] as [([String], Int32)])
  func exitStatusMatchesTheFailure(_ arguments: [String], _ status: Int32) async throws {
    let folder = try TemporaryDirectory()
    let pki = try await CertificateCommandTests.makeDirectory(folder)
    let words = arguments.map { $0.replacingOccurrences(of: "PKI", with: pki) }
    #expect(await Control.run(["cert"] + words) == status)
    // A refusal leaves nothing behind.
    #expect(!Directory.names(pki).contains("n2"))
  }

  @Test(arguments: [
    ("n1", "--node n1 is missing the hosts"), ("=h", "--node =h is missing the node name"),
    ("n1=h:7600", "--node n1=h:7600 includes a port, but a certificate is valid for all ports"),
    (
      "n1=[::1]:7600",
      "--node n1=[::1]:7600 includes a port, but a certificate is valid for all ports"
    ),
  ])
  func errorQuotesTheWrongNode(_ text: String, _ expected: String) throws {
    let problem = try #require(throws: Problem.self) { try NodeHosts.requests([text]) }
    #expect(problem.message == expected)
    #expect(problem.hint != nil && problem.status == .usage)
  }

  @Test func readsTheHostsOfANode() throws {
    let requests = try NodeHosts.requests([
      "n1=10.0.0.1, n1.example , ", "a=b=::1,[::1]", "n7=host name",
    ])
    #expect(requests.map(\.name) == ["n1", "a", "n7"])
    #expect(
      requests.map(\.hosts) == [["10.0.0.1", "n1.example"], ["b=::1", "[::1]"], ["host name"]])
  }

  // MARK: Showing

  @Test func keyIsNeverShown() async throws {
    let folder = try TemporaryDirectory()
    let pki = try await CertificateCommandTests.makeDirectory(folder)
    let path = pki + "/n1/key.pem"
    let problem = try #require(throws: Problem.self) { try FoundCertificate.read(path) }
    #expect(problem.message == "\(path) is a private key, not a certificate")
    let secret = try CertificateCommandTests.text(path).split(separator: "\n")
      .filter { !$0.hasPrefix("-----") }
    #expect(!secret.isEmpty && secret.allSatisfy { !problem.text.contains($0) })
    // Nor where it stands in one file with its certificate.
    let both = folder.path + "/both.pem"
    let certificate = try CertificateCommandTests.text(pki + "/n1/certificate.pem")
    try (try CertificateCommandTests.text(path) + certificate)
      .write(toFile: both, atomically: true, encoding: .utf8)
    let found = try FoundCertificate.read(both)
    #expect(found.first?.certificate.node == "n1")
    let shown = found.map { CertificateText.json($0).encoded }.joined()
    #expect(secret.allSatisfy { !shown.contains($0) })
  }

  @Test func jsonHasTheFieldsThatScriptsRead() async throws {
    let folder = try TemporaryDirectory()
    let pki = try await CertificateCommandTests.makeDirectory(folder)
    let found = try #require(try FoundCertificate.read(pki + "/n1/certificate.pem").first)
    let tree = try JSON(parsing: CertificateText.json(found).encoded)
    guard case .object(let members) = tree else {
      Issue.record("\(tree)")
      return
    }
    #expect(
      members.map(\.key) == [
        "path", "subject", "node", "hosts", "issuer", "startTime", "endTime", "fingerprint",
      ])
    #expect(tree["path"]?.text == pki + "/n1/certificate.pem")
    #expect(tree["node"]?.text == "n1")
    #expect(tree["hosts"]?.elements?.first?.text == "10.0.0.1")
    #expect(tree["fingerprint"]?.text?.count == 64)
    let client = try #require(try FoundCertificate.read(pki + "/alice/certificate.pem").first)
    #expect(CertificateText.json(client)["node"] == JSON.null)
  }

  @Test func tableSaysHowLongACertificateIsValid() async throws {
    let folder = try TemporaryDirectory()
    let pki = try await CertificateCommandTests.makeDirectory(folder)
    let found = try #require(try FoundCertificate.read(pki + "/n1/certificate.pem").first)
    let certificate = found.certificate
    func left(_ now: Instant) -> String { CertificateText.left(certificate, now) }
    #expect(left(certificate.end) == "expired")
    #expect(left(certificate.end - .hours(1)) == "0 days")
    #expect(left(certificate.end - .hours(47)) == "1 day")
    #expect(left(certificate.end - .hours(24 * 30)) == "30 days")
    let date = CertificateText.date(certificate.start)
    #expect(left(certificate.start - .hours(1)) == "from \(date)")
    let lines = CertificateText.table([found], now: certificate.start, wide: true).lines
    #expect(lines.count == 2)
    #expect(lines[1].contains("node n1") && lines[1].contains("10.0.0.1, n1.example"))
    #expect(lines[1].hasSuffix(certificate.fingerprint.description))
  }

  @Test func longNameWidensNoOtherLine() throws {
    let folder = try TemporaryDirectory()
    let long = String(repeating: "n", count: 128)
    _ = try CertificateDirectory(path: folder.path + "/pki").create(
      nodes: [.init(name: "n1", hosts: ["10.0.0.1"]), .init(name: long, hosts: ["10.0.0.2"])],
      clients: [], days: nil, at: TimeText.now())
    let found = try FoundCertificate.read(folder.path + "/pki")
    func lines(wide: Bool) -> [String] {
      CertificateText.table(found, now: TimeText.now(), wide: wide).lines
    }
    let maximum = String(repeating: "n", count: 40)
    #expect(lines(wide: false).count == 4 && !lines(wide: false).contains { $0.contains(maximum) })
    #expect(lines(wide: true).contains { $0.contains("node \(long)") })
  }

  @Test(arguments: [(".", "."), ("./pki/", "./pki"), ("pki//", "pki"), ("/srv/pki", "/srv/pki")])
  func directoryIsNamedAsItWasGiven(_ typed: String, _ expected: String) throws {
    let directory = try CertificateDirectory(path: typed.checkedPath())
    #expect(directory.path == expected)
    let made = CertificateDirectory.Made(
      path: directory.path + "/ca", end: time("2036-10-01T00:00:00Z"))
    #expect(
      CertificateText.created([made], in: directory.path, nodes: []) == [
        "created \(expected)/ca: a private certificate authority (CA), valid until 2036-10-01. "
          + "Do not copy its key.pem to the nodes",
        "clients only need \(expected)/authority.pem",
      ])
  }

  @Test func emptyNameIsNotTheWorkingDirectory() throws {
    let problem = try #require(throws: Problem.self) { try "".checkedPath() }
    #expect(problem.message == "the directory name is empty" && problem.status == .usage)
    #expect(throws: CertificateProblem.self) {
      try CertificateDirectory(path: "").create(
        nodes: [], clients: ["alice"], days: nil, at: TimeText.now())
    }
  }

  @Test func initSaysWhereEachPartBelongs() {
    let end = time("2036-10-01T00:00:00Z")
    func made(_ names: String...) -> [CertificateDirectory.Made] {
      names.map { CertificateDirectory.Made(path: "pki/\($0)", end: end) }
    }
    #expect(
      CertificateText.created(
        made("ca", "n1", "n2", "alice"), in: "pki", nodes: ["pki/n1", "pki/n2"])
        == [
          "created pki/ca: a private certificate authority (CA), valid until 2036-10-01. "
            + "Do not copy its key.pem to the nodes",
          "created pki/n1, pki/n2: copy each directory to its node, "
            + "and start the node with --tls-directory",
          "created pki/alice; clients without a certificate only need pki/authority.pem",
        ])
    #expect(
      CertificateText.created(made("n3"), in: "pki", nodes: ["pki/n3"]).last
        == "clients only need pki/authority.pem")
    #expect(
      CertificateText.created([], in: "pki", nodes: [])
        == ["pki already has all these certificates, so nothing was created"])
  }

  @Test func nodeIsKnownByItsCertificateAndNotByItsDirectory() throws {
    let folder = try TemporaryDirectory()
    let pki = folder.path + "/pki"
    let made = try CertificateDirectory(path: pki).create(
      nodes: [.init(name: "dc1/n1", hosts: ["10.0.0.1"]), .init(name: "n2", hosts: ["10.0.0.2"])],
      clients: ["dc1/alice"], days: nil, at: TimeText.now())
    let nodes = CertificateText.nodes(among: made)
    #expect(nodes == ["\(pki)/dc1%2Fn1", "\(pki)/n2"])
    let lines = CertificateText.created(made, in: pki, nodes: nodes)
    #expect(lines.last?.hasPrefix("created \(pki)/dc1%2Falice; clients without") == true)
  }

  @Test func renewSaysWhoNeedsTheNewFiles() {
    let end = time("2027-10-01T00:00:00Z")
    let made = ["pki/ca", "pki/n1", "pki/n2"].map {
      CertificateDirectory.Made(path: $0, end: end)
    }
    #expect(
      CertificateText.renewed(made) == [
        "renewed pki/ca, valid until 2027-10-01: give clients the new authority.pem",
        "renewed pki/n1, pki/n2, valid until 2027-10-01: copy each directory to its node or client. "
          + "A running node loads it within seconds",
      ])
    #expect(
      CertificateText.renewed([]).first?.hasPrefix("no certificate expires within 30 days") == true)
  }
}
