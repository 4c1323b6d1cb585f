public import Certificates
public import GRPC
internal import Glibc
internal import SystemClock
internal import Units

extension ClientOptions {
  /// Options for TLS with the authority's certificate in the file `authority`, and with a client's
  /// own certificate if one is named. For an argument that is nil, a variable counts unless it is
  /// empty: `CARILLON_TLS_AUTHORITY`, `CARILLON_TLS_CERTIFICATE`, `CARILLON_TLS_KEY`. Without an
  /// authority, connections are in plain text. Reads files, and so blocks.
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
        "--tls-\(name) is empty", hint: "name a file, or leave the option out")
    }
    func value(_ argument: String?, _ variable: String) -> String? {
      argument ?? environment(variable).flatMap { $0.isEmpty ? nil : $0 }
    }
    let certificate = value(certificate, "CARILLON_TLS_CERTIFICATE")
    let key = value(key, "CARILLON_TLS_KEY")
    guard let authority = value(authority, "CARILLON_TLS_AUTHORITY") else {
      // Plain text would surprise whoever named a certificate.
      guard certificate == nil, key == nil else {
        throw CertificateProblem(
          "a client's certificate is given, but no authority to check the server with",
          hint: "name its certificate with --tls-authority FILE or CARILLON_TLS_AUTHORITY")
      }
      return ClientOptions()
    }
    guard (certificate == nil) == (key == nil) else {
      throw certificate == nil
        ? CertificateProblem(
          "a client's key is given without its certificate",
          hint: "name it with --tls-certificate FILE or CARILLON_TLS_CERTIFICATE")
        : CertificateProblem(
          "a client's certificate is given without its key",
          hint: "name it with --tls-key FILE or CARILLON_TLS_KEY")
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
