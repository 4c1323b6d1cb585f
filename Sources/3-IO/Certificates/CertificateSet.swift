public import Units

/// A node's or client's certificate, key and trusted certificate authorities (CAs), read from files
/// and validated.
public struct CertificateSet: Hashable, Sendable {
  /// The trusted CA certificates.
  public let authorities: [ParsedCertificate]
  /// The holder's certificate, followed by the certificates that lead to the CA. Empty for a client
  /// without a certificate.
  public let chain: [ParsedCertificate]
  /// The private key of the holder's certificate in PEM format. Empty without a certificate.
  public let key: Bytes
  /// The chain that peers verify: the holder's certificate, its issuers, and finally the CA. Other
  /// CAs in the file are omitted. Empty without a certificate.
  public let path: [CertificateInUse]

  public var own: ParsedCertificate? { chain.first }

  /// Whether chains end at `authority` although another CA issued it. Any CA may be the trust
  /// anchor (RFC 5280, section 6.1.1), and its issuer is then not trusted.
  public func isIntermediateAnchor(_ authority: ParsedCertificate) -> Bool {
    authority.issuer != authority.subject && !authorities.contains { authority.isIssued(by: $0) }
  }

  /// Reads the files and checks that peers will accept their contents. This initializer blocks.
  ///
  /// - Parameter node: the name of the node that the certificate must belong to, or nil for a
  ///   client.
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
        "\(files.authority) contains no CA certificate",
        hint: "use authority.pem from the pki directory")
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
    // A renewal replaces the files one at a time, so the key file briefly has two keys.
    guard let fitting = keys.first(where: { $0.belongs(to: own) }) else {
      throw CertificateProblem(
        "the key \(key) does not match the certificate \(certificate)",
        hint: "copy both files from the same directory")
    }
    self.key = fitting.text
    path =
      [CertificateInUse(.node, own)]
      + (between + trusted.dropLast()).map { CertificateInUse(.intermediate, $0) }
      + trusted.suffix(1).map { CertificateInUse(.authority, $0) }
  }

  /// Creates the set of a client that has no certificate.
  public init(trusting authority: ParsedCertificate) {
    (authorities, chain, key, path) = ([authority], [], [], [])
  }

  private static func checkNoneIsNeeded(
    _ files: CertificateFiles, node: String?
  ) throws(CertificateProblem) {
    if let certificate = files.certificate {
      throw CertificateProblem(
        "the certificate \(certificate) was specified without its key",
        hint: "also specify key.pem from the same directory")
    }
    if let key = files.key {
      throw CertificateProblem(
        "the key \(key) was specified without its certificate",
        hint: "also specify certificate.pem from the same directory")
    }
    if let node {
      throw CertificateProblem(
        "node '\(node)' has no certificate",
        hint: "create one with 'clusterctl cert init pki --node \(node)=HOST'")
    }
  }

  /// Follows the chain up to a trusted and valid CA. Returns the intermediate certificates, and
  /// that CA followed by its issuers in the CA file.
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
            hint: "use both files from the same pki directory")
      }
      last = others.remove(at: next)
      try last.checkDates(asIntermediateIn: certificate, at: now)
      between.append(last)
    }
    var trusted: [ParsedCertificate] = []
    repeat {
      // A renewed CA certificate has the same name and key as its predecessor.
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
  /// Omits the key, which must never appear in a log.
  public var description: String {
    let trusted = authorities.map(\.subject).joined(separator: ", ")
    guard let own else { return "no certificate, trusts \(trusted)" }
    return "\(own.subject) until \(own.end), trusts \(trusted)"
  }

  public var customMirror: Mirror {
    Mirror(self, children: ["authorities": authorities, "chain": chain])
  }
}
