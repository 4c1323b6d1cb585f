import Certificates
import Foundation
import GRPC
import Units

/// The certificates of one measurement, deleted with this value.
final class CostCertificates: Sendable {
  private let directory: String

  /// Where the server finds its own.
  var server: String { directory + "/server" }

  init() throws {
    directory = NSTemporaryDirectory() + "grpc-cost-" + UUID().uuidString.prefix(8)
    let node = CertificateDirectory.NodeRequest(name: "server", hosts: ["127.0.0.1"])
    _ = try CertificateDirectory(path: directory).create(
      nodes: [node], clients: ["client"], days: nil, at: CostCertificates.now)
  }

  deinit { try? FileManager.default.removeItem(atPath: directory) }

  private static var now: Instant { Instant(seconds: Int64(Date().timeIntervalSince1970)) }

  private static func credentials(_ directory: String) throws -> TLSCredentials {
    let files = CertificateFiles(directory: directory)
    return try TLSCredentials(CertificateSet(reading: files, at: now, node: nil))
  }

  /// - Parameter directory: with the server's certificate; nil for plain text.
  static func serverOptions(_ directory: String?) throws -> ServerOptions {
    var options = ServerOptions()
    if let directory {
      options.security = .tls(try credentials(directory), alsoPlaintext: false)
    }
    return options
  }

  /// Plain text without certificates.
  static func clientOptions(_ certificates: CostCertificates?) throws -> ClientOptions {
    var options = ClientOptions()
    if let certificates {
      options.security = .tls(
        try credentials(certificates.directory + "/client"), expects: .node("server"),
        orPlaintext: false)
    }
    return options
  }
}
