public import Units

/// A certificate that a node or its console relies on, and how close it is to expiry. Every
/// certificate in a chain has to be valid (RFC 5280, section 6.1.3), so each of them is monitored.
public struct CertificateInUse: Hashable, Sendable {
  /// The raw values are used as metric labels.
  public enum Use: String, Hashable, Sendable, CaseIterable {
    case node
    /// A certificate between the node's certificate and the CA.
    case intermediate
    case authority
    case console
    case consoleIntermediate = "console_intermediate"

  }

  public enum Urgency: Comparable, Sendable {
    case fine
    /// The certificate is due for renewal.
    case due
    case urgent
    /// The certificate has expired or is not valid yet.
    case invalid
  }

  public var use: Use
  public var subject: String
  public var start: Instant
  public var end: Instant

  private static let day = TimeSpan.hours(24)

  public init(_ use: Use, subject: String, start: Instant, end: Instant) {
    self.use = use
    self.subject = subject
    self.start = start
    self.end = end
  }

  init(_ use: Use, _ certificate: ParsedCertificate) {
    self.init(
      use, subject: ParsedCertificate.printable(certificate.subject), start: certificate.start,
      end: certificate.end)
  }

  /// Returns the chain that a console presents: its own certificate, followed by its issuers in
  /// `chain`.
  public static func console(_ chain: [ParsedCertificate]) -> [CertificateInUse] {
    guard var last = chain.first else { return [] }
    var path = [CertificateInUse(.console, last)]
    var others = chain.dropFirst()
    // Issuers are matched by name, because browsers support signature algorithms that this program
    // does not.
    while last.issuer != last.subject,
      let next = others.filter({ $0.subject == last.issuer }).max(by: { $0.end < $1.end })
    {
      others.removeAll { $0.subject == next.subject }
      path.append(CertificateInUse(.consoleIntermediate, next))
      last = next
    }
    return path
  }

  /// Automatic issuers renew a certificate when a third of its lifetime is left, or earlier. The
  /// thresholds for short-lived certificates are therefore smaller fractions of the lifetime.
  public func urgency(at now: Instant) -> Urgency {
    guard start <= now, now < end else { return .invalid }
    let (left, term) = (end - now, (end - start).microseconds)
    if left <= min(CertificateInUse.day * 7, .microseconds(term / 10)) { return .urgent }
    return left <= min(CertificateInUse.day * 30, .microseconds(term / 4)) ? .due : .fine
  }

  /// The certificate's description in messages.
  public var title: String {
    switch use {
    case .node: "the certificate"
    case .intermediate: "the intermediate certificate '\(subject)'"
    case .authority: "the CA certificate '\(subject)'"
    case .console: "the console's certificate '\(subject)'"
    case .consoleIntermediate: "the console's intermediate certificate '\(subject)'"
    }
  }

  /// Describes the expiry, such as `expires in 12 days, on 2026-01-02`. The text changes at most
  /// once a day, so it is suitable for a log.
  public func when(at now: Instant) -> String {
    let moment = "\(end.day) at \(end.description.dropFirst(11).prefix(5)) UTC"
    guard now < end else { return "expired on \(moment), so new connections reject it" }
    guard start <= now else { return "is not valid until \(start), according to this node's clock" }
    switch (end - now).microseconds / CertificateInUse.day.microseconds {
    case 0: return "expires within a day, on \(moment)"
    case 1: return "expires in 1 day, on \(end.day)"
    case let days: return "expires in \(days) days, on \(end.day)"
    }
  }

  public func remedy(at now: Instant) -> String {
    guard start <= now else { return "check the system clock" }
    return switch use {
    case .node: "renew it with its issuer, or let the nodes renew it: 'clusterctl cert import pki'"
    case .intermediate:
      "have its issuer renew it, and replace it in the certificate file of every node"
    case .authority:
      """
      run 'clusterctl cert replace'; if it is an outside CA, have it renewed, and copy the new \
      authority.pem to every node and client
      """
    case .console, .consoleIntermediate:
      "renew it, and replace the file named in the consoleCertificate setting"
    }
  }

  public func sentence(of node: String, at now: Instant) -> String {
    "\(title) of \(node) \(when(at: now))"
  }

  /// Returns a warning with a remedy, or nil if no action is needed.
  public func warning(of node: String, at now: Instant) -> String? {
    guard urgency(at: now) > .fine else { return nil }
    return "\(sentence(of: node, at: now)): \(remedy(at: now))"
  }
}
