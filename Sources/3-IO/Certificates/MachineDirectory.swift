import Files
import Glibc
public import Units

/// The directory `pki` in the data directory of a node or a worker, with the credentials that the machine
/// has made or received. Every change can be repeated after an interruption. All methods block.
public struct MachineDirectory: Hashable, Sendable {
  public enum File: String, Sendable, CaseIterable {
    case authority = "authority.pem"
    case authorityKey = "authority.key"
    case certificate = "certificate.pem"
    case key = "key.pem"
    case secretKeys = "secret.key"
    /// What the machine remembers for its later starts. It is written last, and marks it as enrolled.
    case record = "machine.json"
    /// The founder's token, if it has not been saved as a login.
    case adminToken = "admin.token"
    /// The hash of that token. A node serves no call until it has enabled access control with it.
    case founding
  }

  public let path: String

  /// A CA lasts so long because every client has a copy of its certificate.
  private static let authorityDays = 36_500

  public init(data: String) { path = data + "/pki" }

  public var files: CertificateFiles { CertificateFiles(directory: path) }

  public func path(of file: File) -> String { "\(path)/\(file.rawValue)" }

  public func has(_ file: File) -> Bool { Files.exists(path(of: file)) }

  /// Returns nil if the file does not exist.
  public func read(_ file: File) throws(CertificateProblem) -> Bytes? {
    has(file) ? try FileSystem.read(path(of: file)) : nil
  }

  public func write(_ content: Bytes, to file: File) throws(CertificateProblem) {
    let isSecret = file != .authority && file != .certificate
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
    guard !has(.authority) || !has(.authorityKey) else { return }
    let key = try PrivateKey()
    let authority = try Authority(key: key, days: MachineDirectory.authorityDays, at: now)
    try remove(.certificate)
    try remove(.authority)
    try write(key.text, to: .authorityKey)
    try write(authority.certificate.pem, to: .authority)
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
    if try read(.authority) != authority {
      // These belong to another cluster, whose backups may still need its key.
      let suffix = ".before-\(ticket.description.suffix(8))"
      for file in [File.authorityKey, .secretKeys] where has(file) {
        guard unsafe rename(path(of: file), path(of: file) + suffix) == 0 else {
          throw FileSystem.problem(path(of: file), "cannot be renamed", errno)
        }
      }
    }
    try remove(.founding)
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
