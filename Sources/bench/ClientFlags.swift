import ArgumentParser
import Certificates
import Client
import GRPC
import Units

/// How to connect to a cluster whose nodes have certificates.
struct ClientFlags: ParsableArguments {
  @Option(
    help: ArgumentHelp(
      "The authority of the nodes' certificates; else CARILLON_TLS_AUTHORITY, else plain text.",
      valueName: "file"))
  var tlsAuthority: String?

  @Option(
    help: ArgumentHelp(
      "A client's certificate; else CARILLON_TLS_CERTIFICATE, else none.", valueName: "file"))
  var tlsCertificate: String?

  @Option(
    help: ArgumentHelp("The key of that certificate; else CARILLON_TLS_KEY.", valueName: "file"))
  var tlsKey: String?

  @Option(help: ArgumentHelp("A file with a token; else CARILLON_TOKEN.", valueName: "file"))
  var tokenFile: String?

  /// Reads the files.
  func options() throws -> ClientOptions {
    do throws(CertificateProblem) {
      var options = try ClientOptions.reading(
        authority: tlsAuthority, certificate: tlsCertificate, key: tlsKey)
      options.token = try AccessToken.reading(file: tokenFile)
      return options
    } catch {
      throw ValidationError(error.description)
    }
  }
}
