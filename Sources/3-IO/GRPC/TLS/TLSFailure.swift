internal import Certificates

/// The reason why TLS failed on a connection, with a message that says how to fix it.
struct TLSFailure: Error, Hashable, CustomStringConvertible {
  enum Cause: Hashable, CaseIterable {
    /// This side does not accept the peer's certificate.
    case untrusted
    /// The peer does not know the CA that issued this side's certificate.
    case unknownAuthority
    /// According to the peer's clock, this side's certificate has expired or is not valid yet.
    case outOfDate
    /// The peer does not accept this side's certificate for another reason.
    case refused
    case noCommonVersion
    /// A record was altered in transit, or plaintext arrived instead.
    case altered
    /// The peer closed the connection during the handshake.
    case ended
    /// The first response was not TLS, or there was no response.
    case notTLS
    case other
  }

  let cause: Cause
  let problem: CertificateProblem
  /// For `notTLS`: whether the server sent no bytes at all.
  var isUnanswered = false

  var description: String { problem.description }

  /// NIOSSL only exposes BoringSSL's errors as text. This is the only place that parses that text.
  private static let causes: [(reason: String, cause: Cause)] = [
    ("CERTIFICATE_VERIFY_FAILED", .untrusted),
    ("TLSV1_ALERT_UNKNOWN_CA", .unknownAuthority),
    // The peer trusts a CA with the right name but a different key.
    ("TLSV1_ALERT_DECRYPT_ERROR", .unknownAuthority),
    ("SSLV3_ALERT_CERTIFICATE_EXPIRED", .outOfDate),
    ("SSLV3_ALERT_BAD_CERTIFICATE", .refused),
    ("SSLV3_ALERT_UNSUPPORTED_CERTIFICATE", .refused),
    ("SSLV3_ALERT_CERTIFICATE_REVOKED", .refused),
    ("SSLV3_ALERT_CERTIFICATE_UNKNOWN", .refused),
    ("TLSV1_ALERT_CERTIFICATE_REQUIRED", .refused),
    ("TLSV1_ALERT_ACCESS_DENIED", .refused),
    ("UNSUPPORTED_PROTOCOL", .noCommonVersion),
    ("TLSV1_ALERT_PROTOCOL_VERSION", .noCommonVersion),
    ("DECRYPTION_FAILED_OR_BAD_RECORD_MAC", .altered),
    ("WRONG_VERSION_NUMBER", .altered),
    ("ENCRYPTED_LENGTH_TOO_LONG", .altered),
    ("HTTP_REQUEST", .notTLS),
    ("EOF during", .ended),
  ]

  init(_ cause: Cause, _ problem: CertificateProblem) {
    self.cause = cause
    self.problem = problem
  }

  /// - Parameter peer: the peer's description in messages, such as `the server at 10.0.0.1:7600`.
  init(_ error: any Error, from peer: String) {
    let text = "\(error)"
    cause = TLSFailure.causes.first { text.contains($0.reason) }?.cause ?? .other
    problem = TLSFailure.problem(cause, from: peer, reason: TLSFailure.reason(in: error))
  }

  static func notTLS(_ sentence: String) -> TLSFailure {
    TLSFailure(
      .notTLS,
      CertificateProblem(
        sentence, hint: "omit the --tls options, or configure certificates on that node"))
  }

  /// Extracts the reason, such as `NO_SHARED_CIPHER`, from `…:OPENSSL_internal:NO_SHARED_CIPHER at
  /// FILE:LINE`. Other errors are returned unchanged. The result never contains key material.
  static func reason(in error: any Error) -> String {
    let text = "\(error)"
    let mark = "OPENSSL_internal:"
    guard let start = text.firstRange(of: mark)?.upperBound else { return text }
    return String(text[start...].prefix { $0 == "_" || $0.isLetter || $0.isNumber })
  }

  private static func problem(
    _ cause: Cause, from peer: String, reason: String
  ) -> CertificateProblem {
    switch cause {
    case .untrusted:
      CertificateProblem(
        "\(peer) presented a certificate that is not trusted",
        hint: "use certificates from the same pki directory on both sides")
    case .unknownAuthority:
      CertificateProblem(
        """
        \(peer) does not trust the certificate authority (CA) that issued this side's \
        certificate
        """,
        hint: "use certificates from the same pki directory on both sides")
    case .outOfDate:
      CertificateProblem(
        "\(peer) rejected this side's certificate as expired or not yet valid",
        hint: "run 'clusterctl cert renew', or check the clocks of both hosts")
    case .refused:
      CertificateProblem("\(peer) rejected this side's certificate (\(reason))")
    case .noCommonVersion:
      CertificateProblem(
        "\(peer) and this side have no TLS version in common",
        hint: "start the node with --tls-minimum 1.2 to accept TLS 1.2")
    case .altered:
      CertificateProblem("\(peer) sent data that is not TLS or was altered in transit")
    case .ended: CertificateProblem("\(peer) closed the connection during the TLS handshake")
    case .notTLS: notTLS("\(peer) does not support TLS").problem
    case .other: CertificateProblem("the TLS connection with \(peer) failed: \(reason)")
    }
  }
}
