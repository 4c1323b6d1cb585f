import Certificates
import Configuration
import GRPC
import Glibc
import Node
import Sandbox
import Sealing

/// Which certificates a node uses.
extension NodeSettings {
  /// Removes variables for TLS that are set to nothing, as scripts do to clear them. They would
  /// otherwise override the configuration file.
  static func unsetEmptyVariables() {
    for key in keys where key.hasPrefix("tls.") || key == "consoleTlsMinimum" {
      let variable = SettingReader.variable(key)
      if HostFiles.variable(variable) == "" { unsafe unsetenv(variable) }
    }
  }

  /// Returns nil if no certificates are set: the node then speaks plain text only.
  static func readTLS(
    _ reader: SettingReader, data: String, allowsPlaintext: Bool
  ) throws(UsageFailure) -> NodeTLS? {
    let minimum = try readMinimum("tls.minimum", reader)
    guard let files = try readFiles(reader) else { return nil }
    if let key = files.key { try checkIsApart(key, data: data) }
    var tls = NodeTLS(files: files)
    if let minimum { tls.minimum = minimum }
    tls.allowsPlaintext = allowsPlaintext
    return tls
  }

  /// Whoever sets a minimum does not expect plain text on every port.
  func checkMinimumHasAUse(_ reader: SettingReader) throws(UsageFailure) {
    guard options.tls == nil, console?.files == nil,
      try NodeSettings.readMinimum("tls.minimum", reader) != nil
    else { return }
    throw reader.invalid(
      "tls.minimum", "the node has no certificates: name them with tls.directory")
  }

  /// The files of the node's key and of its console's.
  var keyFiles: [String] { [options.tls?.files.key, console?.files?.key].compactMap { $0 } }

  var hasKeys: Bool { !keyFiles.isEmpty || options.keyFile != nil }

  /// What only the node itself may read: its data, and the directories of its keys.
  var privateDirectories: [String] {
    var directories = [Daemon.absolute(options.dataDirectory)]
    for directory in keyFiles.flatMap({ ResolvedPath.directories(of: $0) }).map(\.description)
    where !directories.contains(directory) {
      directories.append(directory)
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
    let number = reader.config.double(forKey: ConfigKey(key)).map { "\($0)" }
    var text = reader.config.string(forKey: ConfigKey(key)) ?? number
    if text == nil { text = try reader.string(key) }
    guard let version = text else { return nil }
    guard let minimum = TLSMinimum(rawValue: version) else {
      let known = TLSMinimum.allCases.map(\.rawValue).joined(separator: ", ")
      throw reader.invalid(key, "'\(version)' is not one of \(known)")
    }
    return minimum
  }

  private static func readFiles(
    _ reader: SettingReader
  ) throws(UsageFailure) -> CertificateFiles? {
    let directory = try readPath("tls.directory", reader)
    /// Nil also if the directory was set in a stronger place: `--tls-directory` overrides files
    /// that the environment names, which may be a client's.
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
          "\(directory) is a file: name the directory of certificate.pem, key.pem and authority.pem"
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
    // Clients have this variable too, and by itself it says nothing about a node.
    if first == "tls.authority", reader.source(of: first) == .variable { return nil }
    throw reader.invalid(
      first,
      "a node also needs \(missing.joined(separator: " and ")); tls.directory names all three files"
    )
  }

  /// An empty path is an error, since `--tls-directory "$UNSET"` must not turn TLS off.
  static func readPath(
    _ key: String, _ reader: SettingReader
  ) throws(UsageFailure) -> String? {
    let path = try reader.string(key)
    if path == "" { throw reader.invalid(key, "the path is empty") }
    return path
  }

  /// Handlers do not see the directory of the node's key, so nothing that they need may be there.
  static func checkIsApart(_ key: String, data: String) throws(UsageFailure) {
    let needed = [
      data, "/bin", "/dev", "/etc", "/lib", "/proc", "/run", "/sys", "/tmp", "/usr", "/var",
    ]
    for directory in ResolvedPath.directories(of: key) {
      for other in needed.map({ ResolvedPath($0) }) where other.isInside(directory) {
        let use = other == directory ? "has other uses" : "also holds \(other)"
        throw UsageFailure(
          .configuration,
          "the key's directory \(directory) \(use): keep the key in a directory of its own, which "
            + "handlers do not see")
      }
    }
  }
}
