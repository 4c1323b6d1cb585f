public import Certificates
public import GRPC
internal import Glibc
internal import SystemClock
internal import Units

extension ClientOptions {
  /// Returns TLS options with the CA certificate in the file `authority`, and with a client
  /// certificate if one is specified. A nil argument falls back to its environment variable unless
  /// that is empty: `CARILLON_TLS_AUTHORITY`, `CARILLON_TLS_CERTIFICATE` or `CARILLON_TLS_KEY`.
  /// Without a CA certificate, connections use plaintext. This blocks while it reads the files.
  public static func reading(
    authority: String? = nil, certificate: String? = nil, key: String? = nil
  ) throws(CertificateProblem) -> ClientOptions {
    try reading(
      authority: authority, certificate: certificate, key: key, environment: environmentVariable)
  }

  static func reading(
    authority: String?, certificate: String?, key: String?, environment: (String) -> String?
  ) throws(CertificateProblem) -> ClientOptions {
    for (name, path) in [("authority", authority), ("certificate", certificate), ("key", key)]
    where path == "" {
      throw CertificateProblem(
        "--tls-\(name) is empty", hint: "specify a file, or omit the option")
    }
    func value(_ argument: String?, _ variable: String) -> String? {
      argument ?? environment(variable).flatMap { $0.isEmpty ? nil : $0 }
    }
    let certificate = value(certificate, "CARILLON_TLS_CERTIFICATE")
    let key = value(key, "CARILLON_TLS_KEY")
    guard let authority = value(authority, "CARILLON_TLS_AUTHORITY") else {
      // A user who specified a certificate does not expect a plaintext connection.
      guard certificate == nil, key == nil else {
        throw CertificateProblem(
          "a client certificate was specified, but no CA certificate to verify the server",
          hint: "add --tls-authority FILE or set CARILLON_TLS_AUTHORITY")
      }
      return ClientOptions()
    }
    guard (certificate == nil) == (key == nil) else {
      throw certificate == nil
        ? CertificateProblem(
          "a client key was specified without its certificate",
          hint: "add --tls-certificate FILE or set CARILLON_TLS_CERTIFICATE")
        : CertificateProblem(
          "a client certificate was specified without its key",
          hint: "add --tls-key FILE or set CARILLON_TLS_KEY")
    }
    let set = try CertificateSet(
      reading: CertificateFiles(authority: authority, certificate: certificate, key: key),
      at: WallClock.now, node: nil)
    let credentials = try TLSCredentials(set)
    var options = ClientOptions()
    options.security = .tls(credentials, expects: .host, orPlaintext: false)
    return options
  }

  static func environmentVariable(_ name: String) -> String? {
    guard let value = unsafe getenv(name) else { return nil }
    return unsafe String(cString: value)
  }
}
