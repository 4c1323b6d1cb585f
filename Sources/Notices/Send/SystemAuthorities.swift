internal import FoundationEssentials
internal import Units

/// The authorities that the system trusts. The tar's libcurl knows only Debian's place for them.
enum SystemAuthorities {
  private static let paths = [
    "/etc/ssl/certs/ca-certificates.crt", "/etc/pki/tls/certs/ca-bundle.crt",
    "/etc/ssl/ca-bundle.pem", "/etc/ssl/cert.pem",
  ]

  /// In PEM, and empty if the system has none.
  static func read() -> Bytes {
    for path in paths {
      if let data = FileManager.default.contents(atPath: path) { return Bytes(data) + [0x0A] }
    }
    return []
  }
}
