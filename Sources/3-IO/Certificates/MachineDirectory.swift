import Files
import Glibc
public import Units

/// The directory `pki` in the data directory of a node or a worker, with the credentials that the machine
/// has made or received. Every change can be repeated after an interruption. All methods block.
public struct MachineDirectory: Hashable, Sendable {
  public enum File: String, Sendable, CaseIterable {
    case authority = "authority.pem"
    /// The text of an `OwnAuthority`, from which a node derives the other certificate files.
    case authorityKey = "authority.key"
    /// The CAs that a node accepts: the present one and its predecessors.
    case trusted = "trusted.pem"
    case certificate = "certificate.pem"
    case key = "key.pem"
    case secretKeys = "secret.key"
    /// The record that the machine keeps for its later starts. It is written last, and marks it as
    /// enrolled.
    case record = "machine.json"
    /// The founder's token, if it has not been saved as a login.
    case adminToken = "admin.token"
    /// A new cluster's recovery key, until the founder has taken it away.
    case recoveryKey = "recovery.key"
    /// The hash of the founder's token. A node serves no call until it has enabled access control with
    /// it.
    case founding
  }

  public let path: String

  public init(data: String) { path = data + "/pki" }

  public var files: CertificateFiles { CertificateFiles(directory: path) }

  public var nodeFiles: CertificateFiles {
    CertificateFiles(
      authority: path(of: .trusted), certificate: path(of: .certificate), key: path(of: .key))
  }

  public func path(of file: File) -> String { "\(path)/\(file.rawValue)" }

  public func has(_ file: File) -> Bool { Files.exists(path(of: file)) }

  /// Returns nil if the file does not exist.
  public func read(_ file: File) throws(CertificateProblem) -> Bytes? {
    has(file) ? try FileSystem.read(path(of: file)) : nil
  }

  public func write(_ content: Bytes, to file: File) throws(CertificateProblem) {
    let isSecret = ![.authority, .trusted, .certificate].contains(file)
    try FileSystem.makeDirectory(path)
    try FileWrite(path: path(of: file), content: content, isSecret: isSecret).run()
  }

  public func remove(_ file: File) throws(CertificateProblem) {
    guard has(file) else { return }
    guard unsafe unlink(path(of: file)) == 0 else {
      throw FileSystem.problem(path(of: file), "cannot be deleted", errno)
    }
    try FileSystem.syncDirectory(path)
  }

  // MARK: Founding

  /// Creates a CA and the founder's key, unless an earlier attempt has done so.
  public func createAuthority(at now: Instant) throws(CertificateProblem) {
    if !has(.key) { try write(PrivateKey().text, to: .key) }
    if !has(.authorityKey) { try write(OwnAuthority(at: now).text, to: .authorityKey) }
    try publishAuthority()
  }

  /// Returns nil unless this node has the key of its cluster's CA.
  public func authority() throws(CertificateProblem) -> OwnAuthority? {
    guard let text = try read(.authorityKey) else { return nil }
    return try OwnAuthority(text: text, of: path(of: .authorityKey))
  }

  /// Stores a CA, unless the node already has that one or a later one.
  public func store(_ new: OwnAuthority) throws(CertificateProblem) {
    if let old = try? authority(), !new.supersedes(old) { return }
    try write(new.text, to: .authorityKey)
  }

  /// Whether this directory belongs to the cluster of one of these CAs.
  public func continues(_ others: [ParsedCertificate]) -> Bool {
    let own =
      (try? authority())?.trusted
      ?? (try? ParsedCertificate.all(inPEM: read(.authority) ?? [], of: ""))
    return (own ?? []).contains { one in others.contains { $0.subject == one.subject } }
  }

  /// Keeps the key of a node whose outside CA has been imported.
  public func adoptKey(of set: CertificateSet) throws(CertificateProblem) {
    try write(set.key, to: .key)
    try write(set.chain.flatMap(\.pem), to: .certificate)
  }

  /// A node that has just enrolled lacks the CA's key until it has joined.
  func publishAuthority() throws(CertificateProblem) {
    let own = try authority()
    let stored = try read(.authority)
    guard let present = own?.certificate.pem ?? stored else { return }
    for (content, file) in [
      (own?.trusted.flatMap(\.pem) ?? present, File.trusted), (present, .authority),
    ]
    where try read(file) != content {
      try write(content, to: file)
    }
  }

  /// Deletes the keys of a cluster that was never founded, because the node has joined another instead.
  public func abandonFounding() throws(CertificateProblem) {
    guard has(.founding) else { return }
    for file in [File.secretKeys, .recoveryKey, .adminToken, .founding] { try remove(file) }
  }

  // MARK: Enrolling

  /// Returns the public key with which to redeem a ticket, as a SubjectPublicKeyInfo. Its private key is
  /// stored first, because a ticket accepts a second request only for the same key.
  public func publicKey(for ticket: ContentHash) throws(CertificateProblem) -> Bytes {
    let file = pendingKey(for: ticket)
    if !Files.exists(file) {
      try FileWrite(path: file, content: PrivateKey().text, isSecret: true).run()
    }
    return try PrivateKey(reading: file).publicKeyInfo
  }

  /// The public key of an enrolled machine, as a SubjectPublicKeyInfo.
  public func publicKey() throws(CertificateProblem) -> Bytes {
    try PrivateKey(reading: path(of: .key)).publicKeyInfo
  }

  /// Replaces the machine's credentials with those that a ticket has given it.
  public func adopt(_ ticket: ContentHash, certificate: Bytes, authority: Bytes, record: Bytes)
    throws(CertificateProblem)
  {
    // A CA keeps its name when it is replaced.
    let names = [try read(.authority), authority].map {
      (try? ParsedCertificate.all(inPEM: $0 ?? [], of: ""))?.first?.subject
    }
    if names[0] != names[1] {
      // These belong to another cluster, whose backups may still need its key.
      let suffix = ".before-\(ticket.description.suffix(8))"
      for file in [File.authorityKey, .secretKeys, .recoveryKey] where has(file) {
        guard unsafe rename(path(of: file), path(of: file) + suffix) == 0 else {
          throw FileSystem.problem(path(of: file), "cannot be renamed", errno)
        }
      }
    }
    for file in [File.adminToken, .founding, .authorityKey, .trusted] { try remove(file) }
    try write(authority, to: .authority)
    try write(FileSystem.read(pendingKey(for: ticket)), to: .key)
    try write(certificate, to: .certificate)
    try write(record, to: .record)
    Files.remove(Files.names(in: path).filter { $0.hasPrefix("pending-") }, in: path)
  }

  private func pendingKey(for ticket: ContentHash) -> String {
    "\(path)/pending-\(ticket.description.suffix(16)).key"
  }
}

extension PrivateKey {
  init(reading file: String) throws(CertificateProblem) {
    self = try PrivateKey.all(inPEM: FileSystem.read(file), of: file)[0]
  }
}
