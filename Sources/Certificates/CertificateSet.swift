public import Units

/// What a node or a client shows to others, and whom it trusts: read from files, and checked.
public struct CertificateSet: Hashable, Sendable {
  /// Whose certificates are trusted.
  public let authorities: [ParsedCertificate]
  /// The own certificate, then those that lead to the authority. Empty for a client without one.
  public let chain: [ParsedCertificate]
  /// The private key of the own certificate in PEM form. Empty without a certificate.
  public let key: Bytes
  /// What others check of the own certificate: itself, its issuers, and last the authority. Other
  /// authorities in the file are left out. Empty without a certificate.
  public let path: [CertificateInUse]

  public var own: ParsedCertificate? { chain.first }

  /// Whether paths end at `authority` although another one has issued it. Any authority may be the
  /// trust anchor (RFC 5280, section 6.1.1), and its issuer is then not trusted.
  public func isIntermediateAnchor(_ authority: ParsedCertificate) -> Bool {
    authority.issuer != authority.subject && !authorities.contains { authority.isIssued(by: $0) }
  }

  /// Reads the files and checks that others will accept what is in them. Blocks.
  ///
  /// - Parameter node: the node to which the certificate has to belong, by name; nil for a client.
  public init(
    reading files: CertificateFiles, at now: Instant, node: String?
  ) throws(CertificateProblem) {
    if let certificate = files.certificate {
      try CertificateDirectory.checkIsForOne(certificate, node: node)
    }
    let listed = try ParsedCertificate.all(
      inPEM: FileSystem.read(files.authority), of: files.authority)
    authorities = listed.filter(\.isAuthority)
    guard !authorities.isEmpty else {
      throw CertificateProblem(
        "\(files.authority) holds no certificate of an authority",
        hint: "take authority.pem from the pki directory")
    }
    guard let certificate = files.certificate, let key = files.key else {
      try CertificateSet.checkNoneIsNeeded(files, node: node)
      chain = []
      self.key = []
      path = []
      return
    }
    chain = try ParsedCertificate.all(inPEM: FileSystem.read(certificate), of: certificate)
    let keys = try PrivateKey.all(inPEM: FileSystem.read(key), of: key)
    let own = chain[0]
    try own.checkDates(at: now, of: certificate)
    try own.checkKey(of: certificate)
    let (between, trusted) = try CertificateSet.checkIssuers(
      of: chain, authorities, files, certificate, at: now)
    if let node { try own.checkBelongs(to: node, certificate) }
    try own.checkUses(isNode: node != nil, certificate)
    for issuer in between {
      try issuer.checkUses(isNode: node != nil, "'\(issuer.subject)' in \(certificate)")
    }
    // Renewal replaces one file after the other, and for a moment the file has two keys.
    guard let fitting = keys.first(where: { $0.belongs(to: own) }) else {
      throw CertificateProblem(
        "\(key) does not belong to \(certificate)", hint: "copy both from the same directory")
    }
    self.key = fitting.text
    path =
      [CertificateInUse(.node, own)]
      + (between + trusted.dropLast()).map { CertificateInUse(.intermediate, $0) }
      + trusted.suffix(1).map { CertificateInUse(.authority, $0) }
  }

  private static func checkNoneIsNeeded(
    _ files: CertificateFiles, node: String?
  ) throws(CertificateProblem) {
    if let certificate = files.certificate {
      throw CertificateProblem(
        "\(certificate) is given without its key", hint: "key.pem is in the same directory")
    }
    if let key = files.key {
      throw CertificateProblem(
        "\(key) is given without its certificate", hint: "certificate.pem is in the same directory")
    }
    if let node {
      throw CertificateProblem(
        "the node '\(node)' has no certificate",
        hint: "clusterctl cert init pki --node \(node)=HOST")
    }
  }

  /// Follows the chain up to an authority that is trusted and valid. Returns the certificates
  /// between that and the own one, and then that authority with those above it in its file.
  private static func checkIssuers(
    of chain: [ParsedCertificate], _ authorities: [ParsedCertificate], _ files: CertificateFiles,
    _ certificate: String, at now: Instant
  ) throws(CertificateProblem) -> (between: [ParsedCertificate], trusted: [ParsedCertificate]) {
    var last = chain[0]
    var others = chain.dropFirst()
    var between: [ParsedCertificate] = []
    while !authorities.contains(where: { last.isIssued(by: $0) }) {
      guard let next = others.firstIndex(where: { last.isIssued(by: $0) }) else {
        let name = between.isEmpty ? certificate : "'\(last.subject)' in \(certificate)"
        throw last.signatureProblem(name)
          ?? CertificateProblem(
            "\(certificate) was issued by '\(chain[0].issuer)', which is not in \(files.authority)",
            hint: "take both from the same pki directory")
      }
      last = others.remove(at: next)
      try last.checkDates(asIntermediateIn: certificate, at: now)
      between.append(last)
    }
    var trusted: [ParsedCertificate] = []
    repeat {
      // A renewed authority has the name and key of the one before it.
      let issuers = authorities.filter { !trusted.contains($0) && last.isIssued(by: $0) }
        .sorted { $0.end > $1.end }
      guard let issuer = issuers.first(where: { $0.isValid(at: now) }) ?? issuers.first else {
        break
      }
      if issuer.issuer == issuer.subject {
        try issuer.checkDates(at: now, of: files.authority)
      } else {
        try issuer.checkDates(asIntermediateIn: files.authority, at: now)
      }
      trusted.append(issuer)
      last = issuer
    } while last.issuer != last.subject
    return (between, trusted)
  }
}

extension CertificateSet: CustomStringConvertible, CustomReflectable {
  /// Without the key, which must not get into a log.
  public var description: String {
    let trusted = authorities.map(\.subject).joined(separator: ", ")
    guard let own else { return "no certificate, trusts \(trusted)" }
    return "\(own.subject) until \(own.end), trusts \(trusted)"
  }

  public var customMirror: Mirror {
    Mirror(self, children: ["authorities": authorities, "chain": chain])
  }
}
