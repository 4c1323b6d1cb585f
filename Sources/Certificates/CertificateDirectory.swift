import Files
public import Units

/// A directory with the certificates of one cluster and its authority, on which `clusterctl cert`
/// works. Every method blocks.
///
/// ```
/// authority.pem                                            for clients without a certificate
/// ca/authority.pem, ca/key.pem                             the authority
/// NAME/certificate.pem, NAME/key.pem, NAME/authority.pem   a node or client
/// ```
public struct CertificateDirectory: Sendable {
  /// A node that is to have a certificate, and the names and addresses at which others reach it.
  public struct NodeRequest: Hashable, Sendable {
    public var name: String
    public var hosts: [String]

    public init(name: String, hosts: [String]) {
      self.name = name
      self.hosts = hosts
    }
  }

  /// A directory such as `pki/n1`, and when its certificate ends.
  public struct Made: Hashable, Sendable {
    public var path: String
    public var end: Instant

    public init(path: String, end: Instant) {
      self.path = path
      self.end = end
    }
  }

  /// Everything is checked before there is a change, so nothing is half done if anything is wrong.
  struct Change {
    var made: [Made] = []
    /// After each of them the files of every node and client can be used.
    var writes: [FileWrite] = []

    func run() throws(CertificateProblem) -> [Made] {
      for write in writes { try write.run() }
      return made
    }
  }

  /// As it was given, without slashes at its end. All paths in results and messages begin with it.
  public let path: String

  /// - Parameter path: an empty one names no directory: nothing can be made or read there.
  public init(path: String) { self.path = FileSystem.trimmed(path) }

  /// Makes what is missing, and returns that. Nothing is written if anything is wrong.
  ///
  /// - Parameter days: how long new certificates are valid; a year if nil.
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

  // MARK: The authority

  var authorityPath: String { path + "/ca/authority.pem" }
  var authorityKeyPath: String { path + "/ca/key.pem" }

  /// Nil if there is none. Its key may be kept elsewhere.
  func readAuthority() throws(CertificateProblem) -> Authority? {
    guard Files.exists(authorityPath) else { return nil }
    let certificate = try ParsedCertificate.all(
      inPEM: FileSystem.read(authorityPath), of: authorityPath)[0]
    guard certificate.isAuthority else {
      throw CertificateProblem("\(authorityPath) is no certificate of an authority")
    }
    guard Files.exists(authorityKeyPath) else {
      return Authority(certificate, key: nil)
    }
    let keys = try PrivateKey.all(
      inPEM: FileSystem.read(authorityKeyPath), of: authorityKeyPath)
    guard let key = keys.first(where: { $0.belongs(to: certificate) }) else {
      throw CertificateProblem(
        "\(authorityKeyPath) does not belong to \(authorityPath)",
        hint: "copy both from the same directory")
    }
    return Authority(certificate, key: key)
  }

  /// The key for a new authority, which may be there already if a crash kept its certificate from
  /// being written.
  private func newAuthorityKey() throws(CertificateProblem) -> PrivateKey {
    // Written after the authority's own files: so there was one, and others trust it.
    guard !Files.exists(path + "/authority.pem") else {
      throw CertificateProblem(
        "\(authorityPath) is missing, and there are certificates of that authority",
        hint: "put \(path)/ca back, or begin in an empty directory")
    }
    guard Files.exists(authorityKeyPath) else { return try PrivateKey() }
    return try PrivateKey.all(
      inPEM: FileSystem.read(authorityKeyPath), of: authorityKeyPath)[0]
  }

  /// What clients without a certificate trust.
  func trustedFile() throws(CertificateProblem) -> TrustedFile {
    try TrustedFile(reading: path + "/authority.pem", madeBy: "clusterctl cert init \(path)")
  }

  // MARK: Checks

  static func check(
    _ holders: [Holder], days: Int?, at now: Instant
  ) throws(CertificateProblem) {
    var names: Set<String> = []
    for holder in holders where !names.insert(holder.name).inserted {
      throw CertificateProblem("'\(holder.name)' is given twice", hint: "give each name once")
    }
    try Authority.check(days: days)
    // 2020-01-01. Certificates from a clock that was never set would have ended long ago.
    guard now >= Instant(seconds: 1_577_836_800) else {
      throw CertificateProblem("this machine's clock says \(now.day)", hint: "set the clock")
    }
  }
}
