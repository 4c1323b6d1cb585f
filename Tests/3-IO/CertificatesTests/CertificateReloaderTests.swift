import TestKit
import Testing
import Units

@testable import Certificates

/// Replaced files are used once they are whole and right, and never before.
@Suite struct CertificateReloaderTests {
  /// A poll's outcome in short.
  enum Seen: Equatable {
    case unchanged
    case replaced(ParsedCertificate?)
    case refused(String)
  }

  /// A node's files, which change while it runs.
  final class Node {
    let pki: TestDirectory
    private var reloader: CertificateReloader
    var now = TestDirectory.now

    init() throws {
      pki = try TestDirectory(nodes: ["n1"])
      reloader = CertificateReloader(
        CertificateFiles(directory: pki.folder.path + "/used"), node: "n1")
      try copy()
    }

    func copy(_ files: String...) throws {
      if files.isEmpty { try FileSystem.makeDirectory(pki.folder.path + "/used") }
      for file in files.isEmpty ? ["authority.pem", "certificate.pem", "key.pem"] : files {
        try pki.write(try pki.text("pki/n1/\(file)"), to: "used/\(file)")
      }
    }

    func poll() -> Seen {
      switch reloader.poll(at: now) {
      case .unchanged: .unchanged
      case .replaced(let set): .replaced(set.own)
      case .refused(let problem): .refused(pki.shortened(problem.sentence))
      }
    }
  }

  @Test func setIsReportedOnceAndWhenItChanges() throws {
    let node = try Node()
    let first = try node.pki.set("n1").own
    #expect(node.poll() == .unchanged)
    // The files may have changed since their user read them.
    #expect(node.poll() == .replaced(first))
    for _ in 0..<3 { #expect(node.poll() == .unchanged) }
    _ = try node.pki.certificates.renew(["n1"], days: nil, at: node.now)
    try node.copy()
    let second = try node.pki.set("n1").own
    #expect(second != first)
    #expect(
      [node.poll(), node.poll(), node.poll()] == [.unchanged, .replaced(second), .unchanged])
    // The same files again, with another time.
    try node.copy()
    #expect([node.poll(), node.poll(), node.poll()] == [.unchanged, .unchanged, .unchanged])
  }

  @Test func halfCopiedFilesAreIgnoredAndTakenLater() throws {
    let node = try Node()
    _ = (node.poll(), node.poll())
    _ = try node.pki.certificates.renew(["n1"], days: nil, at: node.now)
    let renewed = try node.pki.set("n1").own
    try node.copy("certificate.pem")
    #expect(node.poll() == .unchanged)
    try node.copy("key.pem")
    #expect(node.poll() == .unchanged)
    #expect(node.poll() == .replaced(renewed))
  }

  @Test func reasonIsReportedOnceUntilTheFilesAreRight() throws {
    let node = try Node()
    _ = (node.poll(), node.poll())
    let old = try node.pki.text("pki/n1/certificate.pem")
    _ = try node.pki.certificates.renew(["n1"], days: nil, at: node.now)
    try node.copy("certificate.pem")
    #expect(node.poll() == .unchanged)
    #expect(
      node.poll()
        == .refused("the key used/key.pem does not match the certificate used/certificate.pem"))
    for _ in 0..<3 { #expect(node.poll() == .unchanged) }
    node.pki.remove("used/certificate.pem")
    #expect(node.poll() == .unchanged)
    #expect(
      node.poll() == .refused("used/certificate.pem cannot be read: no such file or directory"))
    // Whoever goes back to the old files has to hear that the problem is gone.
    try node.pki.write(old, to: "used/certificate.pem")
    #expect(node.poll() == .unchanged)
    guard case .replaced = node.poll() else {
      Issue.record("the problem is still there")
      return
    }
    #expect(node.poll() == .unchanged)
  }

  @Test func filesAreTakenWhenTheClockIsSet() throws {
    let node = try Node()
    _ = (node.poll(), node.poll())
    _ = try node.pki.certificates.renew(["n1"], days: nil, at: node.now + 2)
    try node.copy()
    #expect(node.poll() == .unchanged)
    guard case .refused = node.poll() else {
      Issue.record("a certificate of the future is in use")
      return
    }
    node.now = node.now + 2
    let renewed = try node.pki.set("n1", at: node.now).own
    #expect(node.poll() == .replaced(renewed))
  }
}
