import Files
package import Units

/// The directory of one node or client: `certificate.pem`, `key.pem` and `authority.pem`, of which
/// some may be missing.
///
/// Its methods return what there is to write, so that everything is checked before the first write.
struct HolderDirectory {
  let path: String
  /// Nil if it is missing.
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

  /// Nil if it is missing.
  static func readCertificate(in path: String) throws(CertificateProblem) -> ParsedCertificate? {
    // Nothing else tells whether the directory is for a node or a client.
    let name = HolderDirectory.name(of: path)
    let command =
      "clusterctl cert init \(Files.parent(of: path)) --client \(name), or --node \(name)=HOST"
    return try MadeFile.read(
      path + "/certificate.pem", ParsedCertificate.all(inPEM:of:), madeBy: command
    ).first
  }

  /// The command that makes a certificate, a key and a list of authorities for the same holder.
  private static func renewal(of path: String) -> String {
    "clusterctl cert renew \(Files.parent(of: path)) \(name(of: path))"
  }

  /// The holder's name, by that of the directory.
  static func name(of path: String) -> String {
    let last = path.split(separator: "/").last ?? path[...]
    return PercentCoding.decode(last) ?? String(last)
  }

  /// What is missing for `holder`, and the certificate that is then there.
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

  /// A certificate with a key of its own in place of the present ones.
  func renewal(
    for holder: Holder, by authority: Authority, days: Int?, at now: Instant
  ) throws(CertificateProblem) -> (certificate: ParsedCertificate, writes: [FileWrite]) {
    if let certificate { try check(Holder(of: certificate), isOfTheKindOf: holder) }
    return try replacement(for: holder, with: PrivateKey(), by: authority, days: days, at: now)
  }

  /// What is to be written so that the holder trusts `authority`.
  func trusting(_ authority: Authority, at now: Instant) -> [FileWrite] {
    trusted.adding(authority, at: now)
  }

  /// After each write there is a key that belongs to the certificate: for a moment `key.pem` has
  /// two, and readers take the one that fits.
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
        "\(path) is for a \(present.isNode ? "node" : "client")", hint: "choose another name")
    }
  }

  private func check(
    _ certificate: ParsedCertificate, isFor holder: Holder, by authority: Authority
  ) throws(CertificateProblem) {
    let present = Holder(of: certificate)
    try check(present, isOfTheKindOf: holder)
    guard Set(present.hosts) == Set(holder.hosts) else {
      throw CertificateProblem(
        "\(path) is for \(present.hostList); to change that, delete the directory or use "
          + "'cert renew --node \(holder.name)=HOST'")
    }
    guard certificate.isIssued(by: authority.certificate) else {
      throw CertificateProblem(
        "\(certificatePath) was issued by '\(certificate.issuer)', which is not the authority here",
        hint: HolderDirectory.renewal(of: path))
    }
    guard keys.isEmpty || keys.contains(where: { $0.belongs(to: certificate) }) else {
      throw CertificateProblem(
        "\(keyPath) does not belong to \(certificatePath)",
        hint: HolderDirectory.renewal(of: path))
    }
  }
}

/// A file `authority.pem`: whom a node or client trusts.
struct TrustedFile {
  let path: String
  /// Empty if the file is missing.
  private let certificates: [ParsedCertificate]

  /// - Parameter command: makes the file if it is missing.
  init(reading path: String, madeBy command: String) throws(CertificateProblem) {
    self.path = path
    certificates = try MadeFile.read(path, ParsedCertificate.all(inPEM:of:), madeBy: command)
  }

  /// The write that adds an authority; none if it is listed. Others that somebody put there stay
  /// until they end.
  func adding(_ authority: Authority, at now: Instant) -> [FileWrite] {
    guard !certificates.contains(authority.certificate) else { return [] }
    let others = certificates.filter { now <= $0.end }
    return [FileWrite(path: path, content: ([authority.certificate] + others).text)]
  }
}

extension [ParsedCertificate] {
  /// In PEM form.
  package var text: Bytes { flatMap { PEMPart.text("CERTIFICATE", $0.der) } }
}
