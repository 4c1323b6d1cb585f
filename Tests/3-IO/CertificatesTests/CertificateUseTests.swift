import Crypto
import TestKit
import Testing
import Units
import X509

@testable import Certificates

/// Certificates that every other end of TLS would refuse are refused where they are read.
@Suite struct CertificateUseTests {
  static let both = "certificate.pem is not valid for both server and client authentication"

  private func authority(_ name: String, issuer: CustomCertificate? = nil) throws
    -> CustomCertificate
  {
    try CustomCertificate(
      name, issuer: issuer,
      constraints: .isCertificateAuthority(maxPathLength: issuer == nil ? 1 : 0))
  }

  /// Reads the certificate of n1, as that node or, if `node` is nil, as a client. Returns what is
  /// wrong with it.
  private func refusal(
    node: String?, authority: CustomCertificate, chain: [CustomCertificate] = [],
    uses: [ExtendedKeyUsage.Usage]? = nil, keyUsage: KeyUsage? = nil,
    key: Certificate.PrivateKey = Certificate.PrivateKey(P256.Signing.PrivateKey())
  ) throws -> CertificateProblem? {
    let folder = try TemporaryDirectory()
    let own = try CustomCertificate(
      "n1", names: [.uniformResourceIdentifier("urn:carillon:node:n1")],
      issuer: chain.first ?? authority, uses: uses, keyUsage: keyUsage, key: key)
    let files = try own.write(chain, trusting: authority, to: folder.path)
    do throws(CertificateProblem) {
      _ = try CertificateSet(reading: files, at: TestDirectory.now, node: node)
      return nil
    } catch {
      return CertificateProblem(
        error.sentence.replacing(folder.path + "/", with: ""), hint: error.hint)
    }
  }

  @Test func keyHasToBeOfAKindThatOthersAccept() throws {
    let root = try authority("root")
    for node in ["n1", nil] {
      for key in [
        Certificate.PrivateKey(Curve25519.Signing.PrivateKey()),
        Certificate.PrivateKey(P521.Signing.PrivateKey()),
      ] {
        let problem = try refusal(node: node, authority: root, key: key)
        #expect(problem?.sentence == "certificate.pem has a key type that TLS peers do not accept")
        #expect(problem?.hint == "use P-256, P-384 or RSA")
      }
      let accepted = Certificate.PrivateKey(P384.Signing.PrivateKey())
      #expect(try refusal(node: node, authority: root, key: accepted) == nil)
    }
    // The authority's key signs certificates alone.
    let other = try CustomCertificate(
      "other", constraints: .isCertificateAuthority(maxPathLength: 0),
      key: Certificate.PrivateKey(Curve25519.Signing.PrivateKey()))
    #expect(try refusal(node: "n1", authority: other) == nil)
  }

  @Test(
    arguments: [
      (nil, nil, nil), ([.serverAuth, .clientAuth], nil, nil), ([.clientAuth], both, nil),
      ([.serverAuth], both, "certificate.pem is not valid for client authentication"),
      // TLS does not take it for the others.
      ([.any], both, "certificate.pem is not valid for client authentication"),
    ] as [([ExtendedKeyUsage.Usage]?, String?, String?)])
  func nodeIsServerAndClient(
    _ uses: [ExtendedKeyUsage.Usage]?, _ asNode: String?, _ asClient: String?
  ) throws {
    let root = try authority("root")
    let node = try refusal(node: "n1", authority: root, uses: uses)
    #expect(node?.sentence == asNode)
    #expect(
      node?.hint
        == asNode.map { _ in "issue it with the extended key usage serverAuth and clientAuth" })
    let client = try refusal(node: nil, authority: root, uses: uses)
    #expect(client?.sentence == asClient)
    #expect(client?.hint == asClient.map { _ in "issue it with the extended key usage clientAuth" })
  }

  /// The authority of a web server's certificate is often for servers only.
  @Test func usesOfTheCertificatesBetweenCountToo() throws {
    let root = try authority("root")
    let between = try CustomCertificate(
      "between", issuer: root, constraints: .isCertificateAuthority(maxPathLength: 0),
      uses: [.serverAuth])
    let refused = try refusal(node: "n1", authority: root, chain: [between])
    #expect(refused?.sentence == "'CN=between' in \(CertificateUseTests.both)")
    let silent = try authority("silent", issuer: root)
    #expect(try refusal(node: "n1", authority: root, chain: [silent]) == nil)
  }

  @Test func keyUsageHasToAllowWhatTheKeyIsFor() throws {
    let root = try authority("root")
    let own = try refusal(
      node: "n1", authority: root, keyUsage: KeyUsage(keyEncipherment: true))
    #expect(own?.sentence == "the key usage of certificate.pem does not allow signing")
    #expect(own?.hint == "issue it with the key usage digitalSignature")
    let mute = try CustomCertificate(
      "mute", constraints: .isCertificateAuthority(maxPathLength: 0),
      keyUsage: KeyUsage(digitalSignature: true))
    #expect(
      try refusal(node: "n1", authority: mute)?.sentence
        == "authority.pem contains no CA certificate")
  }
}
