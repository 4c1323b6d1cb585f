import Certificates
import GRPC
import Glibc
import Node
import Sandbox
import Sealing

/// Reads a node's TLS settings.
extension NodeSettings {
  /// Unsets TLS variables that are empty, which is how scripts clear them. They would otherwise
  /// override the configuration file.
  static func unsetEmptyVariables() {
    for key in keys where key.hasPrefix("tls.") || key == "consoleTlsMinimum" {
      let variable = SettingReader.variable(key)
      if HostFiles.variable(variable) == "" { unsafe unsetenv(variable) }
    }
  }

  /// Returns nil if no certificates are configured, in which case the node uses only plaintext.
  static func readTLS(
    _ reader: SettingReader, data: String, allowsPlaintext: Bool
  ) throws(UsageFailure) -> NodeTLS? {
    let minimum = try readMinimum("tls.minimum", reader)
    guard let files = try readFiles(reader) else { return nil }
    if let key = files.key { try checkIsApart(key, data: data) }
    var tls = NodeTLS(files: files)
    if let minimum { tls.minimum = minimum }
    tls.allowsPlaintext = allowsPlaintext
    tls.isRenewedElsewhere = try reader.bool("tls.renewedElsewhere") ?? false
    return tls
  }

  /// Rejects `tls.minimum` without certificates: an operator who sets it does not expect plaintext
  /// on every port.
  func checkMinimumHasAUse(_ reader: SettingReader) throws(UsageFailure) {
    guard options.tls == nil, console?.files == nil,
      try NodeSettings.readMinimum("tls.minimum", reader) != nil
    else { return }
    throw reader.invalid(
      "tls.minimum",
      "this setting has no effect without certificates: set tls.directory, or remove the setting")
  }

  /// The private key files of the node and its console.
  var keyFiles: [String] { [options.tls?.files.key, console?.files?.key].compactMap { $0 } }

  var hasKeys: Bool { !keyFiles.isEmpty || options.keyFile != nil }

  /// The directories that only the node may read: its data directory and those that contain its
  /// keys.
  var privateDirectories: [String] {
    var directories = [Daemon.absolute(options.dataDirectory)]
    for directory in keyFiles.flatMap({ ResolvedPath.directories(of: $0) }).map(\.description)
    where !directories.contains(directory) {
      directories.append(directory)
    }
    if let backups = options.backups?.directory, !backups.hasPrefix(directories[0] + "/") {
      try? HostFiles.makeDirectories(backups)
      directories.append(backups)
    }
    // The key file may be a link to another directory.
    for case let file? in [options.keyFile, options.keyFile.flatMap(HostFiles.resolved)] {
      let path = KeyFile(file).privatePath
      if !directories.contains(where: { (path + "/").hasPrefix($0 + "/") }) {
        directories.append(path)
      }
    }
    return directories
  }

  static func readMinimum(
    _ key: String, _ reader: SettingReader
  ) throws(UsageFailure) -> TLSMinimum? {
    // In a file the version may also be written as a number.
    let text =
      if case .decimal(let number)? = reader[key] { "\(number)" } else { try reader.string(key) }
    guard let version = text else { return nil }
    guard let minimum = TLSMinimum(rawValue: version) else {
      let known = TLSMinimum.allCases.map(\.rawValue).joined(separator: ", ")
      throw reader.invalid(key, "invalid TLS version '\(version)': use one of \(known)")
    }
    return minimum
  }

  private static func readFiles(
    _ reader: SettingReader
  ) throws(UsageFailure) -> CertificateFiles? {
    let directory = try readPath("tls.directory", reader)
    /// Returns the path that a key sets. Returns nil if the directory comes from a source with
    /// higher precedence: `--tls-directory` overrides files named in the environment, which may be
    /// a client's.
    func file(_ key: String) throws(UsageFailure) -> String? {
      if directory != nil, reader.source(of: key) < reader.source(of: "tls.directory") {
        return nil
      }
      return try readPath(key, reader)
    }
    let certificate = try file("tls.certificate")
    let key = try file("tls.key")
    let authority = try file("tls.authority")
    if let directory {
      guard !HostFiles.isFile(directory) else {
        throw reader.invalid(
          "tls.directory",
          """
          \(directory) is a file: specify the directory that contains certificate.pem, key.pem \
          and authority.pem
          """
        )
      }
      var files = CertificateFiles(directory: directory)
      if let certificate { files.certificate = certificate }
      if let key { files.key = key }
      if let authority { files.authority = authority }
      return files
    }
    if let certificate, let key, let authority {
      return CertificateFiles(authority: authority, certificate: certificate, key: key)
    }
    let settings = [
      ("tls.certificate", certificate), ("tls.key", key), ("tls.authority", authority),
    ]
    let given = settings.filter { $0.1 != nil }.map(\.0)
    let missing = settings.filter { $0.1 == nil }.map(\.0)
    guard let first = given.first else { return nil }
    // Clients use this variable too, so on its own it does not mean that the node should use TLS.
    if first == "tls.authority", reader.source(of: first) == .variable { return nil }
    throw reader.invalid(
      first,
      """
      \(missing.joined(separator: " and ")) must also be set; alternatively, tls.directory sets \
      all three files
      """
    )
  }

  /// Reads a path. An empty path is an error, because `--tls-directory "$UNSET"` must not turn TLS
  /// off.
  static func readPath(
    _ key: String, _ reader: SettingReader
  ) throws(UsageFailure) -> String? {
    let path = try reader.string(key)
    if path == "" { throw reader.invalid(key, "the path is empty") }
    return path
  }

  /// Checks that the key has a directory of its own. That directory is hidden from handlers, so it
  /// must not contain anything that they need.
  static func checkIsApart(_ key: String, data: String) throws(UsageFailure) {
    let needed = [
      data, "/bin", "/dev", "/etc", "/lib", "/proc", "/run", "/sys", "/tmp", "/usr", "/var",
    ]
    for directory in ResolvedPath.directories(of: key) {
      for other in needed.map({ ResolvedPath($0) }) where other.isInside(directory) {
        let use = other == directory ? "is also used for other files" : "also contains \(other)"
        throw UsageFailure(
          .configuration,
          """
          the private key's directory \(directory) \(use): move the key to a directory of its own, \
          because the directory that contains the key is hidden from handlers
          """)
      }
    }
  }
}
