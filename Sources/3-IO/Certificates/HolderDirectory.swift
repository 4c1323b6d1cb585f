import Files
package import Units

/// The directory of one node or client, with `certificate.pem`, `key.pem` and `authority.pem`. Some
/// of these files may be missing.
///
/// Its methods return the writes to perform, so that everything is validated before the first
/// write.
struct HolderDirectory {
  let path: String
  /// Nil if the certificate file is missing.
  let certificate: ParsedCertificate?
  private let keys: [PrivateKey]
  private let trusted: TrustedFile

  private var certificatePath: String { path + "/certificate.pem" }
  private var keyPath: String { path + "/key.pem" }

  init(reading path: String) throws(CertificateProblem) {
    self.path = path
    certificate = try HolderDirectory.readCertificate(in: path)
    let renewal = HolderDirectory.renewal(of: path)
    keys = try MadeFile.read(path + "/key.pem", PrivateKey.all(inPEM:of:), madeBy: renewal)
    trusted = try TrustedFile(reading: path + "/authority.pem", madeBy: renewal)
  }

  /// Returns nil if the certificate file is missing.
  static func readCertificate(in path: String) throws(CertificateProblem) -> ParsedCertificate? {
    // Without the certificate, it is not known whether the directory belongs to a node or a client.
    let name = HolderDirectory.name(of: path)
    let command =
      """
      'clusterctl cert init \(Files.parent(of: path))' and either --client \(name) or --node \
      \(name)=HOST
      """
    return try MadeFile.read(
      path + "/certificate.pem", ParsedCertificate.all(inPEM:of:), madeBy: command
    ).first
  }

  /// Returns the quoted command that recreates this holder's certificate, key and list of CAs.
  private static func renewal(of path: String) -> String {
    "'clusterctl cert renew \(Files.parent(of: path)) \(name(of: path))'"
  }

  /// Derives the holder's name from the name of its directory.
  static func name(of path: String) -> String {
    let last = path.split(separator: "/").last ?? path[...]
    return PercentCoding.decode(last) ?? String(last)
  }

  /// Returns the writes that create the missing files of `holder`, and the resulting certificate.
  func completion(
    for holder: Holder, by authority: Authority, days: Int?, at now: Instant
  ) throws(CertificateProblem) -> (certificate: ParsedCertificate, writes: [FileWrite]) {
    if let certificate {
      try check(certificate, isFor: holder, by: authority)
      if !keys.isEmpty { return (certificate, trusting(authority, at: now)) }
    }
    // A crash may have left a key without its certificate.
    if let key = keys.first {
      return try replacement(for: holder, with: key, by: authority, days: days, at: now)
    }
    return try replacement(for: holder, with: PrivateKey(), by: authority, days: days, at: now)
  }

  /// Returns a new certificate with a new key, and the writes that replace the current ones.
  func renewal(
    for holder: Holder, by authority: Authority, days: Int?, at now: Instant
  ) throws(CertificateProblem) -> (certificate: ParsedCertificate, writes: [FileWrite]) {
    if let certificate { try check(Holder(of: certificate), isOfTheKindOf: holder) }
    return try replacement(for: holder, with: PrivateKey(), by: authority, days: days, at: now)
  }

  /// Returns the writes that make the holder trust `authority`.
  func trusting(_ authority: Authority, at now: Instant) -> [FileWrite] {
    trusted.adding(authority, at: now)
  }

  /// The key file matches the certificate after every write, because `key.pem` briefly has two keys
  /// and readers use the one that matches.
  private func replacement(
    for holder: Holder, with key: PrivateKey, by authority: Authority, days: Int?, at now: Instant
  ) throws(CertificateProblem) -> (certificate: ParsedCertificate, writes: [FileWrite]) {
    let made = try authority.issue(
      for: holder, key: key, days: days, in: Files.parent(of: path), at: now)
    var writes = trusting(authority, at: now)
    let keyWrite = FileWrite(path: keyPath, content: key.text, isSecret: true)
    let chain = FileWrite(path: certificatePath, content: [made, authority.certificate].text)
    if let certificate, let old = keys.first(where: { $0.belongs(to: certificate) }) {
      writes.append(FileWrite(path: keyPath, content: key.text + old.text, isSecret: true))
      writes += [chain, keyWrite]
    } else {
      writes += [keyWrite, chain]
    }
    return (made, writes)
  }

  private func check(
    _ present: Holder, isOfTheKindOf holder: Holder
  ) throws(CertificateProblem) {
    guard present.isNode == holder.isNode else {
      throw CertificateProblem(
        "\(path) already belongs to a \(present.isNode ? "node" : "client")",
        hint: "choose another name")
    }
  }

  private func check(
    _ certificate: ParsedCertificate, isFor holder: Holder, by authority: Authority
  ) throws(CertificateProblem) {
    let present = Holder(of: certificate)
    try check(present, isOfTheKindOf: holder)
    guard Set(present.hosts) == Set(holder.hosts) else {
      throw CertificateProblem(
        """
        \(path) already has a certificate for \(present.hostList): to change the hosts, delete \
        the directory or use 'cert renew --node \(holder.name)=HOST'
        """)
    }
    guard certificate.isIssued(by: authority.certificate) else {
      throw CertificateProblem(
        """
        \(certificatePath) was issued by '\(certificate.issuer)', which is not this directory's \
        certificate authority (CA)
        """,
        hint: "renew it with \(HolderDirectory.renewal(of: path))")
    }
    guard keys.isEmpty || keys.contains(where: { $0.belongs(to: certificate) }) else {
      throw CertificateProblem(
        "the key \(keyPath) does not match the certificate \(certificatePath)",
        hint: "renew it with \(HolderDirectory.renewal(of: path))")
    }
  }
}

/// An `authority.pem` file, which lists the CAs that a node or client trusts.
struct TrustedFile {
  let path: String
  /// Empty if the file is missing.
  private let certificates: [ParsedCertificate]

  /// - Parameter command: the command that creates the file if it is missing.
  init(reading path: String, madeBy command: String) throws(CertificateProblem) {
    self.path = path
    certificates = try MadeFile.read(path, ParsedCertificate.all(inPEM:of:), madeBy: command)
  }

  /// Returns the write that adds a CA, or no writes if it is already listed. Other CAs in the file
  /// are kept until they expire.
  func adding(_ authority: Authority, at now: Instant) -> [FileWrite] {
    guard !certificates.contains(authority.certificate) else { return [] }
    let others = certificates.filter { now <= $0.end }
    return [FileWrite(path: path, content: ([authority.certificate] + others).text)]
  }
}

extension [ParsedCertificate] {
  /// The certificates in PEM format.
  package var text: Bytes { flatMap { PEMPart.text("CERTIFICATE", $0.der) } }
}
