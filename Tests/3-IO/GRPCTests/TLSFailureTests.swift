import Certificates
import Testing
import Units

@testable import GRPC

/// What users read when TLS fails.
@Suite struct TLSFailureTests {
  /// An error of BoringSSL as NIOSSL passes it on.
  struct Reported: Error, CustomStringConvertible {
    let reason: String
    var description: String {
      "handshakeFailed(NIOSSL.BoringSSLError.sslError([Error: 268435581 error:1000007d:SSL "
        + "routines:OPENSSL_internal:\(reason) at /build/ssl/handshake.cc:393]))"
    }
  }

  @Test(
    arguments: [
      ("CERTIFICATE_VERIFY_FAILED", .untrusted, "a certificate that is not trusted"),
      ("TLSV1_ALERT_UNKNOWN_CA", .unknownAuthority, "does not trust the certificate authority"),
      ("TLSV1_ALERT_DECRYPT_ERROR", .unknownAuthority, "does not trust the certificate authority"),
      ("SSLV3_ALERT_CERTIFICATE_EXPIRED", .outOfDate, "expired or not yet valid"),
      ("SSLV3_ALERT_BAD_CERTIFICATE", .refused, "(SSLV3_ALERT_BAD_CERTIFICATE)"),
      ("SSLV3_ALERT_CERTIFICATE_UNKNOWN", .refused, "rejected this side's certificate"),
      ("UNSUPPORTED_PROTOCOL", .noCommonVersion, "no TLS version in common"),
      ("TLSV1_ALERT_PROTOCOL_VERSION", .noCommonVersion, "no TLS version in common"),
      ("DECRYPTION_FAILED_OR_BAD_RECORD_MAC", .altered, "altered in transit"),
      ("WRONG_VERSION_NUMBER", .altered, "not TLS"),
      ("HTTP_REQUEST", .notTLS, "the server at A does not support TLS"),
      (
        "NO_SHARED_CIPHER", .other,
        "the TLS connection with the server at A failed: NO_SHARED_CIPHER"
      ),
    ] as [(String, TLSFailure.Cause, String)])
  func eachReasonHasASentence(_ reason: String, _ cause: TLSFailure.Cause, _ part: String) {
    let failure = TLSFailure(Reported(reason: reason), from: "the server at A")
    #expect(failure.cause == cause)
    #expect(failure.problem.sentence.contains(part), "\(failure)")
    // No path of the machine that built this program.
    #expect(!failure.description.contains("/build"))
  }

  /// A peer says why it refuses a certificate only roughly. This side looks at the certificate.
  @Test func refusalNamesDatesAndIssuers() throws {
    let set = try TestIdentity.n1.set
    let own = try #require(set.own)
    let address = Address(host: "10.0.0.9", port: 7_600)
    let server = TLSPeer(
      server: TLSPeer.Server(address: address, expected: .host), authorities: set.authorities)
    func refusal(_ certificate: ParsedCertificate, at now: Instant) -> String {
      server.refusal(of: certificate, at: now).description
    }
    let name = "the server at 10.0.0.9:7600"
    let end = own.end.description.prefix(10)
    #expect(
      refusal(own, at: own.end)
        == "the certificate of \(name) expired on \(end): renew it with 'clusterctl cert renew pki n1'"
    )
    let early = refusal(own, at: own.start - .seconds(1))
    #expect(early.hasPrefix("the certificate of \(name) is not valid until"))
    let stranger = try #require(try TestIdentity.stranger.set.own)
    #expect(
      refusal(stranger, at: TLSPeer.now).hasPrefix(
        "\(name) presented a certificate issued by '\(stranger.issuer)', which is not a trusted"))
    let wrongHost = try #require(server.problem(with: own, at: TLSPeer.now))
    #expect(
      wrongHost.sentence.hasPrefix("\(name) presented the certificate of n1, which is valid for "))
    #expect(wrongHost.sentence.contains("127.0.0.1"))
  }

  /// Resumed sessions are not checked by BoringSSL again.
  @Test func clientWithAnEndedCertificateIsRefused() throws {
    let set = try TestIdentity.alice.set
    let client = TLSPeer(server: nil, authorities: set.authorities)
    let own = try #require(set.own)
    #expect(client.problem(with: own, at: own.end) == nil)
    #expect(client.problem(with: own, at: own.end + .seconds(1)) != nil)
    #expect(client.problem(with: nil, at: own.end) == nil)
  }

  @Test func certificatesOfStrangersCannotControlATerminal() {
    #expect(TLSPeer.shown("CN=\u{1B}[31mred\n") == "CN=\u{FFFD}[31mred\u{FFFD}")
    #expect(TLSPeer.shown(String(repeating: "x", count: 5_000)).utf8.count == 100)
  }

  @Test(
    arguments: [
      ("node.example", "node.example"), ("localhost", "localhost"), ("10.0.0.1", nil),
      ("::1", nil), ("fe80::1%eth0", nil), ("", nil),
    ] as [(String, String?)])
  func onlyNamesAreSentToTheServer(host: String, name: String?) {
    #expect(Address(host: host, port: 7_600).serverName == name)
  }

  @Test func credentialsShowNoKey() throws {
    let set = try TestIdentity.n1.set
    let credentials = try TLSCredentials(set)
    #expect(credentials.current == set)
    let security = ClientSecurity.tls(credentials, expects: .host, orPlaintext: false)
    // The key as text, and as the bytes of an array.
    let key = String(decoding: set.key, as: UTF8.self)
    for text in ["\(credentials.current)", "\(security)", String(reflecting: credentials)] {
      #expect(!text.contains(key) && !text.contains("\(set.key)"))
    }
  }
}
