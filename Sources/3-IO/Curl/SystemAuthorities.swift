internal import Files
package import Units

/// The certificate authorities that the system trusts. The libcurl in the release archive looks only
/// where Debian keeps them, so the other distributions' paths are listed here.
package enum SystemAuthorities {
  private static let paths = [
    "/etc/ssl/certs/ca-certificates.crt", "/etc/pki/tls/certs/ca-bundle.crt",
    "/etc/ssl/ca-bundle.pem", "/etc/ssl/cert.pem",
  ]

  /// Returns the certificates in PEM format, or no bytes if the system has none.
  package static func read() -> Bytes {
    for path in paths {
      if let pem = Files.readRegular(path, limit: 16 << 20) { return pem + [0x0A] }
    }
    return []
  }
}
