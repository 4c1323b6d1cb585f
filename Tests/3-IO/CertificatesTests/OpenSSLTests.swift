import Foundation
import TestKit
import Testing
import Units

@testable import Certificates

/// The program `openssl`.
enum OpenSSL {
  static let isInstalled = (try? run(["version"], in: "/"))?.status == 0

  static func run(
    _ arguments: [String], in directory: String
  ) throws -> (status: Int32, output: String) {
    let process = Foundation.Process()
    process.executableURL = URL(filePath: "/usr/bin/env")
    process.arguments = ["openssl"] + arguments
    process.currentDirectoryURL = URL(filePath: directory)
    let pipe = Pipe()
    process.standardOutput = pipe
    process.standardError = pipe
    try process.run()
    let output = try pipe.fileHandleForReading.readToEnd() ?? Data()
    process.waitUntilExit()
    return (process.terminationStatus, String(decoding: output, as: UTF8.self))
  }
}

/// OpenSSL accepts what is made here, and what it makes is read.
@Suite struct OpenSSLTests {
  @Test(.enabled(if: OpenSSL.isInstalled, "needs openssl"))
  func certificatesAreAccepted() throws {
    let pki = try TestDirectory()
    let long = String(repeating: "n", count: 128)
    try pki.create(nodes: ["n1", long], clients: ["alice"], hosts: ["10.0.0.1", "n1.example"])
    let time = "\(TestDirectory.now.seconds)"
    func verify(_ arguments: [String]) throws -> (status: Int32, output: String) {
      try OpenSSL.run(
        ["verify", "-x509_strict", "-attime", time, "-CAfile", "authority.pem"] + arguments,
        in: pki.path)
    }
    for arguments in [
      ["-purpose", "sslserver", "-verify_ip", "10.0.0.1", "n1/certificate.pem"],
      ["-purpose", "sslserver", "-verify_hostname", "n1.example", "n1/certificate.pem"],
      ["-purpose", "sslclient", "n1/certificate.pem"], ["\(long)/certificate.pem"],
      ["-purpose", "sslclient", "alice/certificate.pem"],
    ] {
      let (status, output) = try verify(arguments)
      #expect(status == 0, "\(arguments): \(output)")
    }
    #expect(try verify(["-purpose", "sslserver", "alice/certificate.pem"]).status != 0)
    #expect(try verify(["-verify_ip", "10.0.0.2", "n1/certificate.pem"]).status != 0)
    let text = try OpenSSL.run(
      ["x509", "-in", "n1/certificate.pem", "-noout", "-text"], in: pki.path)
    #expect(text.output.contains("URI:urn:carillon:node:n1"), "\(text.output)")
    let shown = try OpenSSL.run(
      ["x509", "-in", "n1/certificate.pem", "-noout", "-fingerprint", "-sha256"], in: pki.path)
    let fingerprint = try #require(try pki.set("n1").own).fingerprint.description
    #expect(shown.output.replacing(":", with: "").lowercased().contains(fingerprint))
  }

  private func read(keyMadeBy command: [String]) throws -> CertificateSet {
    let folder = try TemporaryDirectory()
    func openssl(_ arguments: [String]) throws {
      let (status, output) = try OpenSSL.run(arguments, in: folder.path)
      try #require(status == 0, "\(arguments): \(output)")
    }
    try openssl(command)
    try openssl([
      "req", "-x509", "-key", "key.pem", "-subj", "/CN=own", "-days", "10", "-out", "authority.pem",
    ])
    let now = Instant(seconds: Int64(Date().timeIntervalSince1970))
    return try CertificateSet(
      reading: CertificateFiles(
        authority: folder.path + "/authority.pem", certificate: folder.path + "/authority.pem",
        key: folder.path + "/key.pem"), at: now, node: nil)
  }

  /// Of all kinds that TLS accepts, in the forms of old and new commands.
  @Test(
    .enabled(if: OpenSSL.isInstalled, "needs openssl"),
    arguments: [
      ["ecparam", "-name", "prime256v1", "-genkey", "-out", "key.pem"],
      ["ecparam", "-name", "secp384r1", "-genkey", "-out", "key.pem"],
      ["genrsa", "-traditional", "-out", "key.pem", "2048"],
    ])
  func otherKeysAreRead(_ command: [String]) throws {
    let set = try read(keyMadeBy: command)
    #expect(set.own?.subject == "CN=own" && !set.key.isEmpty)
  }

  @Test(.enabled(if: OpenSSL.isInstalled, "needs openssl"))
  func keyThatOthersRefuseIsNamed() throws {
    let problem = #expect(throws: CertificateProblem.self) {
      try read(keyMadeBy: ["genpkey", "-algorithm", "ed25519", "-out", "key.pem"])
    }
    #expect(problem?.sentence.hasSuffix("has a key type that TLS peers do not accept") == true)
  }
}
