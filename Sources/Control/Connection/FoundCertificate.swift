internal import CLinux
internal import Certificates
internal import GRPC
internal import Glibc
internal import NIOCore
internal import NIOPosix
internal import Units

/// A certificate, and the file or the server that it was found at.
struct FoundCertificate {
  var place: String
  var certificate: ParsedCertificate

  /// Larger files are refused.
  static let fileLimit = 65_536

  static func read(_ path: String) throws(Problem) -> [FoundCertificate] {
    var problems: [Problem] = []
    let found = try read(path, &problems)
    if let problem = problems.first { throw problem }
    return found
  }

  /// Reads a file, the directory of one node or client, or a directory that `cert init` made.
  ///
  /// - Parameter problems: gets why some of a directory's files cannot be read.
  static func read(
    _ path: String, _ problems: inout [Problem]
  ) throws(Problem) -> [FoundCertificate] {
    if path == "-" { return try read(file: path) }
    var info = carillon_file_t()
    guard unsafe carillon_file(path, true, &info) == 0 else {
      let why = unsafe String(cString: strerror(errno))
      throw Problem("\(path) cannot be read: \(why)", status: .missing)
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
      throw Problem("\(path) cannot be read: \(error)", status: .data)
    }
    let lines = String(decoding: text, as: UTF8.self)
    if lines.contains("PRIVATE KEY-----"), !lines.contains("-----BEGIN CERTIFICATE-----") {
      throw Problem(
        "\(path) is a private key, and keys are never shown",
        hint: "its certificate is in another file, such as certificate.pem beside it",
        status: .data)
    }
    return try withCertificates { () throws(CertificateProblem) in
      try ParsedCertificate.all(inPEM: text, of: path)
    }.map { FoundCertificate(place: path, certificate: $0) }
  }

  /// What a server shows to everybody.
  static func shown(
    by address: Address, within limit: TimeSpan
  ) async throws(Problem) -> [FoundCertificate] {
    do {
      return try await TLSProbe.certificates(
        of: address, on: MultiThreadedEventLoopGroup.singleton.any(), within: limit
      ).get().map { FoundCertificate(place: address.description, certificate: $0) }
    } catch let problem as CertificateProblem {
      throw Problem(problem, status: .unavailable)
    } catch {
      throw Problem("\(address) shows no certificate: \(error)", status: .unavailable)
    }
  }
}
