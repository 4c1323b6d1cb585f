import Files
public import Units

/// The pki directory, which holds a cluster's certificates and its certificate authority (CA), and
/// which `clusterctl cert` manages. Every method blocks.
///
/// ```
/// authority.pem                                            for clients without a certificate
/// ca/authority.pem, ca/key.pem                             the CA
/// NAME/certificate.pem, NAME/key.pem, NAME/authority.pem   a node or client
/// ```
public struct CertificateDirectory: Sendable {
  /// A node that needs a certificate, with the host names and addresses at which others reach it.
  public struct NodeRequest: Hashable, Sendable {
    public var name: String
    public var hosts: [String]

    public init(name: String, hosts: [String]) {
      self.name = name
      self.hosts = hosts
    }
  }

  /// A directory such as `pki/n1`, and the time at which its certificate expires.
  public struct Made: Hashable, Sendable {
    public var path: String
    public var end: Instant

    public init(path: String, end: Instant) {
      self.path = path
      self.end = end
    }
  }

  /// A planned change. Everything is validated before it runs, so an error leaves nothing half
  /// done.
  struct Change {
    var made: [Made] = []
    /// The files of every node and client remain usable after each of these writes.
    var writes: [FileWrite] = []

    func run() throws(CertificateProblem) -> [Made] {
      for write in writes { try write.run() }
      return made
    }
  }

  /// The path as it was given, without trailing slashes. All paths in results and messages begin
  /// with it.
  public let path: String

  /// - Parameter path: the directory. If it is empty, nothing can be created or read.
  public init(path: String) { self.path = FileSystem.trimmed(path) }

  /// Creates the missing certificates and returns them. Nothing is written if there is any error.
  ///
  /// - Parameter days: how long new certificates are valid, or nil for a year.
  public func create(
    nodes: [NodeRequest], clients: [String], days: Int?, at now: Instant
  ) throws(CertificateProblem) -> [Made] {
    var holders: [Holder] = []
    for node in nodes { try holders.append(Holder(node: node.name, hosts: node.hosts)) }
    for client in clients { try holders.append(Holder(client: client)) }
    try CertificateDirectory.check(holders, days: days, at: now)
    try checkIsForAll(isRenewal: false)
    try FileSystem.makeDirectory(path)
    let lock = try FileSystem.lock(path)
    defer { FileSystem.unlock(lock) }
    return try creation(of: holders, days: days, at: now).run()
  }

  func creation(
    of holders: [Holder], days: Int?, at now: Instant
  ) throws(CertificateProblem) -> Change {
    var change = Change()
    let authority: Authority
    if let present = try readAuthority() {
      authority = present
    } else {
      let key = try newAuthorityKey()
      authority = try Authority(key: key, at: now)
      change.made.append(Made(path: path + "/ca", end: authority.certificate.end))
      change.writes = [
        FileWrite(path: authorityKeyPath, content: key.text, isSecret: true),
        FileWrite(path: authorityPath, content: [authority.certificate].text),
      ]
    }
    change.writes += try trustedFile().adding(authority, at: now)
    for holder in holders {
      let directory = try HolderDirectory(reading: path + "/" + Holder.directory(of: holder.name))
      let (certificate, missing) = try directory.completion(
        for: holder, by: authority, days: days, at: now)
      if !missing.isEmpty { change.made.append(Made(path: directory.path, end: certificate.end)) }
      change.writes += missing
    }
    return change
  }

  // MARK: The certificate authority

  var authorityPath: String { path + "/ca/authority.pem" }
  var authorityKeyPath: String { path + "/ca/key.pem" }

  /// Returns the CA, or nil if there is none. Its key may be stored elsewhere.
  func readAuthority() throws(CertificateProblem) -> Authority? {
    guard Files.exists(authorityPath) else { return nil }
    let certificate = try ParsedCertificate.all(
      inPEM: FileSystem.read(authorityPath), of: authorityPath)[0]
    guard certificate.isAuthority else {
      throw CertificateProblem("\(authorityPath) is not a CA certificate")
    }
    guard Files.exists(authorityKeyPath) else {
      return Authority(certificate, key: nil)
    }
    let keys = try PrivateKey.all(
      inPEM: FileSystem.read(authorityKeyPath), of: authorityKeyPath)
    guard let key = keys.first(where: { $0.belongs(to: certificate) }) else {
      throw CertificateProblem(
        "the key \(authorityKeyPath) does not match the certificate \(authorityPath)",
        hint: "copy both files from the same directory")
    }
    return Authority(certificate, key: key)
  }

  /// Returns the key for a new CA. The key may already exist if a crash prevented its certificate
  /// from being written.
  private func newAuthorityKey() throws(CertificateProblem) -> PrivateKey {
    // This file is written after the CA's own files, so a CA once existed and others may trust it.
    guard !Files.exists(path + "/authority.pem") else {
      throw CertificateProblem(
        """
        \(authorityPath) is missing, but the directory has certificates from that certificate \
        authority (CA)
        """,
        hint: "restore \(path)/ca, or start again in an empty directory")
    }
    guard Files.exists(authorityKeyPath) else { return try PrivateKey() }
    return try PrivateKey.all(
      inPEM: FileSystem.read(authorityKeyPath), of: authorityKeyPath)[0]
  }

  /// The CA certificates that clients without their own certificate trust.
  func trustedFile() throws(CertificateProblem) -> TrustedFile {
    try TrustedFile(reading: path + "/authority.pem", madeBy: "'clusterctl cert init \(path)'")
  }

  // MARK: Checks

  static func check(
    _ holders: [Holder], days: Int?, at now: Instant
  ) throws(CertificateProblem) {
    var names: Set<String> = []
    for holder in holders where !names.insert(holder.name).inserted {
      throw CertificateProblem("'\(holder.name)' is listed twice", hint: "list each name only once")
    }
    try Authority.check(days: days)
    // 2020-01-01. Certificates issued with a clock that was never set would have expired long ago.
    guard now >= Instant(seconds: 1_577_836_800) else {
      throw CertificateProblem(
        "this host's clock shows \(now.day), which cannot be correct", hint: "set the system clock")
    }
  }
}
