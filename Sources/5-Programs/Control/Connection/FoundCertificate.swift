internal import CLinux
internal import Certificates
internal import GRPC
internal import Glibc
internal import NIOCore
internal import NIOPosix
internal import Units

/// A certificate, together with the file or server where it was found.
struct FoundCertificate {
  var place: String
  var certificate: ParsedCertificate

  /// The maximum size of a certificate file, in bytes.
  static let fileLimit = 65_536

  static func read(_ path: String) throws(Problem) -> [FoundCertificate] {
    var problems: [Problem] = []
    let found = try read(path, &problems)
    if let problem = problems.first { throw problem }
    return found
  }

  /// Reads a file, the directory of one node or client, or a directory created by `cert init`.
  ///
  /// - Parameter problems: Receives an error for each file in a directory that cannot be read.
  static func read(
    _ path: String, _ problems: inout [Problem]
  ) throws(Problem) -> [FoundCertificate] {
    if path == "-" { return try read(file: path) }
    var info = carillon_file_t()
    guard unsafe carillon_file(path, true, &info) == 0 else {
      let why = unsafe String(cString: strerror(errno))
      throw Problem("cannot read \(path): \(why)", status: .missing)
    }
    guard info.mode & S_IFMT == S_IFDIR else { return try read(file: path) }
    let contents = try withCertificates { () throws(CertificateProblem) in
      try CertificateDirectory(path: path).contents()
    }
    problems += contents.problems.map { Problem($0, status: .data) }
    return contents.certificates.map {
      FoundCertificate(place: $0.path, certificate: $0.certificate)
    }
  }

  private static func read(file path: String) throws(Problem) -> [FoundCertificate] {
    let text: Bytes
    do throws(SmallFile.Failure) {
      text = try SmallFile.read(path, limit: fileLimit)
    } catch {
      throw Problem("cannot read \(path): \(error)", status: .data)
    }
    let lines = String(decoding: text, as: UTF8.self)
    if lines.contains("PRIVATE KEY-----"), !lines.contains("-----BEGIN CERTIFICATE-----") {
      throw Problem(
        "\(path) is a private key, not a certificate",
        hint:
          "specify the certificate instead, which is usually certificate.pem in the same directory",
        status: .data)
    }
    return try withCertificates { () throws(CertificateProblem) in
      try ParsedCertificate.all(inPEM: text, of: path)
    }.map { FoundCertificate(place: path, certificate: $0) }
  }

  /// Returns the certificates that a server presents in the TLS handshake.
  static func shown(
    by address: Address, within limit: TimeSpan
  ) async throws(Problem) -> [FoundCertificate] {
    do {
      return try await TLSProbe.certificates(
        of: address, on: Cluster.eventLoops.any(), within: limit
      ).get().map { FoundCertificate(place: address.description, certificate: $0) }
    } catch let problem as CertificateProblem {
      throw Problem(problem, status: .unavailable)
    } catch {
      throw Problem("cannot get a certificate from \(address): \(error)", status: .unavailable)
    }
  }
}
