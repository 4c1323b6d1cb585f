import Glibc

/// The paths of a node's or client's certificate files.
public struct CertificateFiles: Hashable, Sendable {
  /// The file with one or more trusted CA certificates.
  public var authority: String
  /// The file with the certificate to present, followed by any intermediate certificates.
  public var certificate: String?
  /// The file with the certificate's private key.
  public var key: String?

  public init(authority: String, certificate: String? = nil, key: String? = nil) {
    self.authority = authority
    self.certificate = certificate
    self.key = key
  }

  /// The three files that `clusterctl cert init` writes for one node or client.
  public init(directory: String) {
    let path = FileSystem.trimmed(directory)
    self.init(
      authority: path + "/authority.pem", certificate: path + "/certificate.pem",
      key: path + "/key.pem")
  }

  /// Returns the inode, size and modification time of each file, or zeros for a missing file. The
  /// result changes when a file is replaced. This method blocks.
  public func stamp() -> [UInt64] {
    var stamp: [UInt64] = []
    for path in [authority, certificate, key] {
      var file = stat()
      if let path, unsafe stat(path, &file) != 0 { file = stat() }
      stamp += [
        UInt64(file.st_ino), UInt64(bitPattern: Int64(file.st_size)),
        UInt64(bitPattern: Int64(file.st_mtim.tv_sec)),
        UInt64(bitPattern: Int64(file.st_mtim.tv_nsec)),
      ]
    }
    return stamp
  }
}
