import Certificates

/// Whether a running node may go over to other certificates. Those of another authority can be right
/// by themselves and still cut the node off. Since open connections stay, nobody would notice before
/// the next restart.
struct CertificateChange: Sendable {
  /// What another member shows on new connections.
  struct Shown: Sendable {
    var name: String
    /// Its own certificate first.
    var chain: [ParsedCertificate]
  }

  let old: CertificateSet
  let new: CertificateSet

  /// Whether the node goes on to trust all authorities that it trusted, and one of them has issued
  /// its certificate. Then the other members need not be asked.
  var keepsAuthorities: Bool {
    let keepsAll = old.authorities.allSatisfy { known in
      new.authorities.contains {
        // A renewed authority has the name and key of the one before it.
        $0 == known || ($0.subject == known.subject && known.isIssued(by: $0))
      }
    }
    return keepsAll && CertificateChange.authority(of: new.chain, in: old) != nil
  }

  /// Why `new` is not used; nil if it may be. An authority is replaced in steps, and in between all
  /// nodes trust both the old one and the new one.
  ///
  /// - Parameter others: the members that answer. The others cannot be taken into account.
  func problem(with others: [Shown], _ files: CertificateFiles) -> CertificateProblem? {
    let remedy =
      "take all three files from the pki directory of this cluster; to replace its authority, first "
      + "let every node trust both"
    var used: Set<ParsedCertificate> = []
    for other in others {
      guard let authority = CertificateChange.authority(of: other.chain, in: new) else {
        return CertificateProblem(
          "\(files.authority) lacks the authority that issued the certificate of \(other.name)",
          hint: remedy)
      }
      used.insert(authority)
    }
    if CertificateChange.authority(of: new.chain, in: old) != nil { return nil }
    // The node may have missed a step, or have started with wrong files that are put right now.
    if let own = CertificateChange.authority(of: new.chain, in: new), used.contains(own) {
      return nil
    }
    let issuer = new.own?.issuer ?? ""
    return CertificateProblem(
      "\(files.certificate ?? "it") was issued by '\(issuer)', which this node has not trusted so far",
      hint: remedy)
  }

  /// The authority in `set` to which a chain of certificates leads. Looks at no date: when all
  /// certificates of a cluster have ended, they are still renewed one after the other.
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
