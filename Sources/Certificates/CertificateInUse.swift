public import Units

/// A certificate on which a node or its console relies, and how near its end is. Every certificate
/// of a path has to be valid (RFC 5280, section 6.1.3), so each of them is watched.
public struct CertificateInUse: Hashable, Sendable {
  /// The raw values are those of the metrics' label.
  public enum Use: String, Hashable, Sendable, CaseIterable {
    case node
    /// Between the node's certificate and the authority.
    case intermediate
    case authority
    case console
    case consoleIntermediate = "console_intermediate"

  }

  public enum Urgency: Comparable, Sendable {
    case fine
    /// It should have been renewed.
    case due
    case urgent
    /// It has ended, or has not begun.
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

  /// The path that a console shows: its own certificate, and those in `chain` that lead on from it.
  public static func console(_ chain: [ParsedCertificate]) -> [CertificateInUse] {
    guard var last = chain.first else { return [] }
    var path = [CertificateInUse(.console, last)]
    var others = chain.dropFirst()
    // Names decide, because browsers check kinds of signatures that this program does not know.
    while last.issuer != last.subject,
      let next = others.filter({ $0.subject == last.issuer }).max(by: { $0.end < $1.end })
    {
      others.removeAll { $0.subject == next.subject }
      path.append(CertificateInUse(.consoleIntermediate, next))
      last = next
    }
    return path
  }

  /// Issuers that renew by themselves do so when a third of the term is left, or earlier. So a short
  /// term is judged by shares that are below that.
  public func urgency(at now: Instant) -> Urgency {
    guard start <= now, now < end else { return .invalid }
    let (left, term) = (end - now, (end - start).microseconds)
    if left <= min(CertificateInUse.day * 7, .microseconds(term / 10)) { return .urgent }
    return left <= min(CertificateInUse.day * 30, .microseconds(term / 4)) ? .due : .fine
  }

  /// What sentences call it.
  public var title: String {
    switch use {
    case .node: "the certificate"
    case .intermediate: "the intermediate certificate '\(subject)'"
    case .authority: "the authority's certificate '\(subject)'"
    case .console: "the console's certificate '\(subject)'"
    case .consoleIntermediate: "the console's intermediate certificate '\(subject)'"
    }
  }

  /// `ends in 12 days, on 2026-01-02`. The text changes once a day at most, so it suits a log.
  public func when(at now: Instant) -> String {
    let moment = "\(end.day) at \(end.description.dropFirst(11).prefix(5)) UTC"
    guard now < end else { return "ended on \(moment), and no new connection accepts it" }
    guard start <= now else { return "is valid only from \(start) on, by this node's clock" }
    switch (end - now).microseconds / CertificateInUse.day.microseconds {
    case 0: return "ends within a day, on \(moment)"
    case 1: return "ends in 1 day, on \(end.day)"
    case let days: return "ends in \(days) days, on \(end.day)"
    }
  }

  public func remedy(for node: String, at now: Instant) -> String {
    guard start <= now else { return "set the clock" }
    return switch use {
    case .node: "clusterctl cert renew pki \(node), and copy it there"
    case .intermediate: "have its issuer renew it, and replace it in the files of every node"
    case .authority:
      "clusterctl cert renew pki ca, or renew it where it was made; then give every node and client "
        + "the new authority.pem"
    case .console, .consoleIntermediate: "renew it, and replace the file of consoleCertificate"
    }
  }

  public func sentence(of node: String, at now: Instant) -> String {
    "\(title) of \(node) \(when(at: now))"
  }

  /// Nil while there is nothing to do.
  public func warning(of node: String, at now: Instant) -> String? {
    guard urgency(at: now) > .fine else { return nil }
    return "\(sentence(of: node, at: now)): \(remedy(for: node, at: now))"
  }
}
