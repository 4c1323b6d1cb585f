internal import Certificates

/// Why TLS failed on a connection, in a sentence that says what would be right.
struct TLSFailure: Error, Hashable, CustomStringConvertible {
  enum Cause: Hashable, CaseIterable {
    /// This side does not accept the peer's certificate.
    case untrusted
    /// The peer does not know the authority that issued this side's certificate.
    case unknownAuthority
    /// For the peer's clock, this side's certificate has ended or is not valid yet.
    case outOfDate
    /// The peer does not accept this side's certificate for another reason.
    case refused
    case noCommonVersion
    /// A record was altered on the way, or plain text came in its place.
    case altered
    /// The peer closed the connection during the handshake.
    case ended
    /// The first answer was not TLS, or there was none.
    case notTLS
    case other
  }

  let cause: Cause
  let problem: CertificateProblem
  /// For `notTLS`: whether the server sent no bytes at all.
  var isUnanswered = false

  var description: String { problem.description }

  /// BoringSSL's errors reach users of NIOSSL as text only. This is the one place that reads it.
  private static let causes: [(reason: String, cause: Cause)] = [
    ("CERTIFICATE_VERIFY_FAILED", .untrusted),
    ("TLSV1_ALERT_UNKNOWN_CA", .unknownAuthority),
    // An authority with the right name and another key.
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

  /// - Parameter peer: as it is called in sentences, for example `the server at 10.0.0.1:7600`.
  init(_ error: any Error, from peer: String) {
    let text = "\(error)"
    cause = TLSFailure.causes.first { text.contains($0.reason) }?.cause ?? .other
    problem = TLSFailure.problem(cause, from: peer, reason: TLSFailure.reason(in: error))
  }

  static func notTLS(_ sentence: String) -> TLSFailure {
    TLSFailure(
      .notTLS,
      CertificateProblem(
        sentence, hint: "leave the --tls options out, or give the node certificates"))
  }

  /// `NO_SHARED_CIPHER` of `…:OPENSSL_internal:NO_SHARED_CIPHER at FILE:LINE`; other errors as they
  /// are. Neither contains any part of a key.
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
        "\(peer) has a certificate that is not trusted here",
        hint: "take both from the same pki directory")
    case .unknownAuthority:
      CertificateProblem(
        "\(peer) does not trust the authority of the certificate that it was shown",
        hint: "take both from the same pki directory")
    case .outOfDate:
      CertificateProblem(
        "for \(peer), the certificate that it was shown has ended or is not valid yet",
        hint: "clusterctl cert renew, or compare the clocks of both machines")
    case .refused:
      CertificateProblem("\(peer) does not accept the certificate that it was shown (\(reason))")
    case .noCommonVersion:
      CertificateProblem(
        "\(peer) and this side have no version of TLS in common",
        hint: "nodes take older versions with --tls-minimum 1.2")
    case .altered:
      CertificateProblem("\(peer) sent bytes that are not TLS, or that were altered on the way")
    case .ended: CertificateProblem("\(peer) closed the connection during the handshake")
    case .notTLS: notTLS("\(peer) does not speak TLS").problem
    case .other: CertificateProblem("TLS with \(peer) failed: \(reason)")
    }
  }
}
