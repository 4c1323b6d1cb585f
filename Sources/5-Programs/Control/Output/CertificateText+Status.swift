internal import Certificates
internal import Messages
internal import Units

extension CertificateText {
  /// Returns the line of `status` about the certificate that expires first, or nil if no node
  /// reports any.
  static func firstToEnd(in status: ClusterStatus) -> String? {
    let all = status.members.flatMap { member in
      member.certificates.compactMap(CertificateInUse.init).map { (node: member.name, one: $0) }
    }
    guard let first = all.min(by: { $0.one.end < $1.one.end }), let now = status.time else {
      return nil
    }
    return "CERTIFICATES  first to expire: \(first.one.sentence(of: first.node, at: now))"
  }
}

extension CertificateInUse {
  /// Returns nil for a use that this release does not know.
  fileprivate init?(_ term: CertificateTerm) {
    let use: Use? =
      switch term.use {
      case .node: .node
      case .intermediate: .intermediate
      case .authority: .authority
      case .console: .console
      case .consoleIntermediate: .consoleIntermediate
      case .unspecified, .unrecognized: nil
      }
    guard let use, let start = term.startTime, let end = term.endTime else { return nil }
    self.init(use, subject: ParsedCertificate.printable(term.subject), start: start, end: end)
  }
}
