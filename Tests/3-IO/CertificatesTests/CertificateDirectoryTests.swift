import Foundation
import Glibc
import TestKit
import Testing
import Units

@testable import Certificates

/// `cert init` and `cert renew`: what they make, what they leave alone, and what they refuse.
@Suite struct CertificateDirectoryTests {
  @Test func createMakesWhatIsMissingAndNothingElse() throws {
    let pki = try TestDirectory()
    #expect(try pki.create(nodes: ["n1"], clients: ["alice"]) == ["pki/ca", "pki/n1", "pki/alice"])
    #expect(Directory.names(pki.path) == [".lock", "alice", "authority.pem", "ca", "n1"])
    for name in ["n1", "alice"] {
      #expect(
        Directory.names(pki.path + "/" + name) == ["authority.pem", "certificate.pem", "key.pem"])
    }
    let before = try pki.text("pki/n1/certificate.pem") + pki.text("pki/ca/authority.pem")
    #expect(try pki.create(nodes: ["n1"], clients: ["alice"]) == [])
    #expect(try pki.create(nodes: ["n1", "n2"]) == ["pki/n2"])
    #expect(try pki.text("pki/n1/certificate.pem") + pki.text("pki/ca/authority.pem") == before)
    let sets = try (pki.set("n1"), pki.set("n2"))
    #expect(sets.0.authorities == sets.1.authorities)
  }

  /// Programs that repeat a command read the same as after the first one.
  @Test func presentCertificatesAreListedLikeNewOnes() throws {
    let pki = try TestDirectory()
    let made = try pki.certificates.create(
      nodes: [.init(name: "dc1/n1", hosts: ["10.0.0.1"])], clients: ["alice"], days: 30,
      at: TestDirectory.now)
    #expect(made.count == 3)
    let names = ["dc1/n1", "alice"]
    #expect(try pki.certificates.present(names, withAuthority: true) == made)
    #expect(
      try pki.certificates.present(names + ["bob"], withAuthority: false)
        == Array(made.dropFirst()))
  }

  @Test(arguments: ["authority.pem", "certificate.pem", "key.pem"])
  func missingFileIsMadeAgain(_ file: String) throws {
    let pki = try TestDirectory(nodes: ["n1"])
    let key = try pki.text("pki/n1/key.pem")
    pki.remove("pki/n1/" + file)
    #expect(try pki.create(nodes: ["n1"]) == ["pki/n1"])
    #expect(try pki.set("n1").own?.node == "n1")
    // A key that is there is used, and a lost one is replaced.
    #expect(try (pki.text("pki/n1/key.pem") == key) == (file != "key.pem"))
    pki.remove("pki/authority.pem")
    #expect(try pki.create(nodes: ["n1"]) == [])
    #expect(try pki.text("pki/authority.pem") == pki.text("pki/ca/authority.pem"))
  }

  @Test func onlyTheOwnerReadsKeys() throws {
    let pki = try TestDirectory(nodes: ["n1"])
    func mode(_ path: String) -> mode_t {
      var file = stat()
      return unsafe stat(pki.path + path, &file) == 0 ? file.st_mode & 0o777 : 0
    }
    for path in ["", "/ca", "/n1"] { #expect(mode(path) == 0o700, "\(path)") }
    for path in ["/ca/key.pem", "/n1/key.pem"] { #expect(mode(path) == 0o600, "\(path)") }
    for path in ["/authority.pem", "/ca/authority.pem", "/n1/authority.pem", "/n1/certificate.pem"]
    {
      #expect(mode(path) == 0o644, "\(path)")
    }
    // A group that was given the key keeps it.
    try FileManager.default.setAttributes(
      [.posixPermissions: 0o640], ofItemAtPath: pki.path + "/n1/key.pem")
    _ = try pki.certificates.renew(["n1"], days: nil, at: TestDirectory.now)
    #expect(mode("/n1/key.pem") == 0o640)
  }

  // MARK: Renewal

  @Test func renewalReplacesWhatEndsWithin30Days() throws {
    let pki = try TestDirectory(nodes: ["n1"], clients: ["alice"])
    try pki.create(nodes: ["short"], days: 20)
    let before = try pki.set("short")
    func renew(_ names: [String], _ days: Int) throws -> [String] {
      try pki.certificates.renew(names, days: nil, at: TestDirectory.now + days)
        .map { pki.shortened($0.path) }
    }
    #expect(try renew([], 0) == ["pki/short"])
    #expect(try renew([], 0) == [])
    let after = try pki.set("short")
    #expect(after.own?.hosts == before.own?.hosts && after.key != before.key)
    #expect(after.own?.end == TestDirectory.now + 365)
    #expect(try renew(["alice"], 0) == ["pki/alice"])
    #expect(try renew([], 340) == ["pki/alice", "pki/n1", "pki/short"])
    #expect(try pki.text("pki/alice/key.pem").components(separatedBy: "BEGIN").count == 2)
  }

  @Test func nodeMayGetOtherHosts() throws {
    let pki = try TestDirectory(nodes: ["n1", "n2"])
    let made = try pki.certificates.renew(
      nodes: [.init(name: "n1", hosts: ["10.0.0.9"])], days: 10, at: TestDirectory.now)
    #expect(made.map(\.path) == [pki.path + "/n1"] && made.first?.end == TestDirectory.now + 10)
    #expect(try pki.set("n1").own?.hosts.first == "10.0.0.9")
    #expect(try pki.set("n2").own?.hosts.first == "10.0.0.1")
    #expect(try pki.certificates.renew(nodes: [], days: nil, at: TestDirectory.now).isEmpty)
  }

  @Test func renewedAuthorityVouchesForOldCertificates() throws {
    let pki = try TestDirectory(nodes: ["n1", "n2"])
    let old = try pki.set("n1")
    let later = TestDirectory.now + 100
    #expect(try pki.certificates.renew(["ca"], days: nil, at: later).count == 3)
    #expect(try pki.certificates.renew(["n2"], days: nil, at: later).count == 1)
    let (first, second) = try (pki.set("n1", at: later), pki.set("n2", at: later))
    #expect(first.own == old.own && second.own != old.own)
    // Each knows both, so the new files may be copied at any time and in any order.
    #expect(first.authorities.count == 2 && first.authorities == second.authorities)
    let renewed = try #require(first.authorities.first)
    #expect(renewed.end == later + 3_650 && first.authorities.last == old.authorities.first)
    let (before, after) = (try #require(old.own), try #require(second.own))
    let replaced = try #require(old.authorities.first)
    #expect(before.isIssued(by: renewed) && after.isIssued(by: replaced))
  }

  @Test func certificatesEndWithTheirAuthority() throws {
    let pki = try TestDirectory(nodes: ["n1"])
    let end = TestDirectory.now + 3_650
    _ = try pki.certificates.renew(["n1"], days: nil, at: end + -40)
    #expect(try pki.set("n1", at: end + -40).own?.end == end)
    // So both are renewed at the same time.
    let made = try pki.certificates.renew([], days: nil, at: end + -20)
    #expect(made.map { pki.shortened($0.path) } == ["pki/ca", "pki/n1"])
    #expect(try pki.set("n1", at: end + 300).own?.end == end + 345)
  }

  // MARK: Crashes and others at work

  /// Runs the first writes of a change, and leaves what a crash during the next one would leave.
  private func run(_ change: CertificateDirectory.Change, upTo stop: Int) throws {
    for write in change.writes.prefix(stop) { try write.run() }
    guard stop < change.writes.count else { return }
    let next = change.writes[stop].path
    try FileSystem.makeDirectory(String(next[..<(next.lastIndex(of: "/") ?? next.endIndex)]))
    try Data("half a fi".utf8).write(to: URL(filePath: next + ".part"))
  }

  @Test func renewalMayStopAfterEachWrite() throws {
    for stop in 0...3 {
      let pki = try TestDirectory(nodes: ["n1"])
      let old = try pki.set("n1")
      let change = try pki.certificates.renewal(
        of: ["n1"], as: [:], days: nil, at: TestDirectory.now)
      #expect(change.writes.count == 3)
      try run(change, upTo: stop)
      #expect(try (pki.set("n1").own == old.own) == (stop < 2), "after \(stop) writes")
      _ = try pki.certificates.renew(["n1"], days: nil, at: TestDirectory.now)
      #expect(try pki.set("n1").own != old.own)
      #expect(Directory.names(pki.path + "/n1").count == 3)
    }
  }

  @Test func creationMayStopAfterEachWrite() throws {
    let holders = try [Holder(node: "n1", hosts: ["10.0.0.1"]), Holder(client: "alice")]
    for stop in 0...9 {
      let pki = try TestDirectory()
      try FileSystem.makeDirectory(pki.path)
      let change = try pki.certificates.creation(of: holders, days: nil, at: TestDirectory.now)
      #expect(change.writes.count == 9)
      try run(change, upTo: stop)
      let authority = try? pki.text("pki/ca/authority.pem")
      try pki.create(nodes: ["n1"], clients: ["alice"])
      if let authority { #expect(try pki.text("pki/ca/authority.pem") == authority) }
      #expect(try pki.set("n1").own?.node == "n1", "after \(stop) writes")
      #expect(try pki.create(nodes: ["n1"], clients: ["alice"]) == [])
    }
  }

  /// Three, as each waits for the others for 10 s at most, and a sync may take long on a busy disk.
  @Test func commandsAtTheSameTimeMakeOneAuthority() async throws {
    let pki = try TestDirectory()
    try await withThrowingTaskGroup(of: Void.self) { group in
      for number in 1...3 {
        group.addTask { _ = try pki.create(nodes: ["n\(number)", "shared"]) }
      }
      try await group.waitForAll()
    }
    let sets = try (1...3).map { try pki.set("n\($0)") } + [pki.set("shared")]
    #expect(Set(sets.map(\.authorities)).count == 1)
  }

  // MARK: Contents

  @Test func contentsListEachCertificateOnce() throws {
    let pki = try TestDirectory(nodes: ["n2", "n1"], clients: ["alice"])
    func paths(_ path: String) throws -> [String] {
      try CertificateDirectory(path: path).contents().certificates.map { pki.shortened($0.path) }
    }
    let all = [
      "ca/authority.pem", "alice/certificate.pem", "n1/certificate.pem", "n2/certificate.pem",
    ]
    #expect(try paths(pki.path) == all.map { "pki/" + $0 })
    #expect(try paths(pki.path + "/") == all.map { "pki/" + $0 })
    #expect(try paths(pki.path + "/n1") == ["pki/n1/authority.pem", "pki/n1/certificate.pem"])
  }
}
