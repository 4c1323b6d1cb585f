import Certificates

/// Decides whether a running node may switch to new certificates. Certificates from another
/// certificate authority (CA) can be valid in themselves and still isolate the node. Open
/// connections are not affected, so the mistake would go unnoticed until the next restart.
struct CertificateChange: Sendable {
  /// The certificates that another member presents on new connections.
  struct Shown: Sendable {
    var name: String
    /// The member's own certificate comes first.
    var chain: [ParsedCertificate]
  }

  let old: CertificateSet
  let new: CertificateSet

  /// Whether the node still trusts all CAs that it trusted before, and one of them issued its new
  /// certificate. In that case, the other members need not be consulted.
  var keepsAuthorities: Bool {
    let keepsAll = old.authorities.allSatisfy { known in
      new.authorities.contains {
        // A renewed CA certificate has the same name and key as its predecessor.
        $0 == known || ($0.subject == known.subject && known.isIssued(by: $0))
      }
    }
    return keepsAll && CertificateChange.authority(of: new.chain, in: old) != nil
  }

  /// Returns the reason why `new` must not be used, or nil if it may be. A CA is replaced in steps,
  /// during which all nodes trust both the old CA and the new one.
  ///
  /// - Parameter others: the members that responded. Unreachable members cannot be taken into
  ///   account.
  func problem(with others: [Shown], _ files: CertificateFiles) -> CertificateProblem? {
    let remedy =
      """
      copy all three files from this cluster's pki directory; to replace the CA, first make \
      every node trust both the old and the new CA
      """
    var used: Set<ParsedCertificate> = []
    for other in others {
      guard let authority = CertificateChange.authority(of: other.chain, in: new) else {
        return CertificateProblem(
          """
          \(files.authority) does not contain the certificate authority (CA) that issued the \
          certificate of \(other.name)
          """,
          hint: remedy)
      }
      used.insert(authority)
    }
    if CertificateChange.authority(of: new.chain, in: old) != nil { return nil }
    // The node may have missed a step, or have started with wrong files that are now being
    // corrected.
    if let own = CertificateChange.authority(of: new.chain, in: new), used.contains(own) {
      return nil
    }
    let issuer = new.own?.issuer ?? ""
    return CertificateProblem(
      """
      \(files.certificate ?? "the new certificate") was issued by '\(issuer)', a certificate \
      authority (CA) that this node does not trust yet
      """,
      hint: remedy)
  }

  /// Returns the CA in `set` that a certificate chain leads to. Validity dates are ignored, so that
  /// certificates can still be renewed one at a time after all of them have expired.
  private static func authority(
    of chain: [ParsedCertificate], in set: CertificateSet
  ) -> ParsedCertificate? {
    guard var last = chain.first else { return nil }
    var others = chain.dropFirst()
    while true {
      if let authority = set.authorities.first(where: { last.isIssued(by: $0) }) {
        return authority
      }
      guard let next = others.firstIndex(where: { last.isIssued(by: $0) }) else { return nil }
      last = others.remove(at: next)
    }
  }
}
