import Foundation
import TestKit
import Testing
import Units

@testable import Certificates

/// Certificates with signatures that swift-certificates does not read.
@Suite(.enabled(if: OpenSSL.isInstalled, "needs openssl")) struct SignatureTests {
  private let folder: TemporaryDirectory
  private static let pss = "-sigopt rsa_padding_mode:pss -sigopt rsa_pss_saltlen:"

  init() throws {
    folder = try TemporaryDirectory()
    try openssl(
      "req -x509 -newkey rsa:2048 -nodes -subj /CN=root -keyout root.key -out authority.pem "
        + SignatureTests.pss + "digest")
    try openssl(
      "req -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=own -keyout key.pem -out csr"
    )
  }

  private func openssl(_ words: String) throws {
    let (status, output) = try OpenSSL.run(
      words.split(separator: " ").map(String.init), in: folder.path)
    try #require(status == 0, "\(words): \(output)")
  }

  private func read(signedWith options: String) throws -> CertificateSet {
    try openssl(
      "x509 -req -in csr -CA authority.pem -CAkey root.key -out certificate.pem \(options)")
    return try CertificateSet(
      reading: CertificateFiles(directory: folder.path),
      at: Instant(seconds: Int64(Date().timeIntervalSince1970) + 5), node: nil)
  }

  @Test func pssIsChecked() throws {
    for hash in ["sha256", "sha384", "sha512"] {
      let set = try read(signedWith: "-\(hash) \(SignatureTests.pss)digest")
      #expect(set.path.map(\.subject) == ["CN=own", "CN=root"])
      let own = try #require(set.own)
      #expect(own.signatureProblem("it") == nil)
      var forged = own.der
      forged[forged.count - 1] ^= 1
      #expect(try !ParsedCertificate(der: forged).isIssued(by: set.authorities[0]))
      // The subject is a part of what is signed.
      forged = own.der
      forged[try #require(forged.firstRange(of: Bytes("own".utf8))).lowerBound] = 0x41
      #expect(try !ParsedCertificate(der: forged).isIssued(by: set.authorities[0]))
    }
  }

  @Test func signatureThatTLSRefusesIsNamed() throws {
    for (options, words) in [
      (SignatureTests.pss + "max", "RSASSA-PSS"),
      (SignatureTests.pss + "digest -sigopt rsa_mgf1_md:sha1", "RSASSA-PSS"),
      ("-sha3-256", "the unsupported algorithm 2.16.840.1.101.3.4.3.14"),
    ] {
      let problem = #expect(throws: CertificateProblem.self) { try read(signedWith: options) }
      #expect(problem?.sentence.contains("certificate.pem is signed with \(words)") == true)
      // A console only shows it.
      let file = folder.path + "/certificate.pem"
      let chain = try ParsedCertificate.all(inPEM: FileSystem.read(file), of: file)
      #expect(CertificateInUse.console(chain).map(\.subject) == ["CN=own"])
    }
  }
}
