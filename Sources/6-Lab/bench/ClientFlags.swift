import ArgumentParser
import Certificates
import Client
import GRPC
import Units

/// The TLS and token options for connecting to a cluster.
struct ClientFlags: ParsableArguments {
  @Option(
    help: ArgumentHelp(
      """
      The CA certificate that signed the nodes' certificates (default: CARILLON_TLS_AUTHORITY). \
      Without a CA, connections are not encrypted.
      """,
      valueName: "file"))
  var tlsAuthority: String?

  @Option(
    help: ArgumentHelp(
      "The client certificate, if any (default: CARILLON_TLS_CERTIFICATE).", valueName: "file"))
  var tlsCertificate: String?

  @Option(
    help: ArgumentHelp(
      "The client certificate's private key (default: CARILLON_TLS_KEY).", valueName: "file"))
  var tlsKey: String?

  @Option(
    help: ArgumentHelp(
      "A file with an access token (default: the token in CARILLON_TOKEN).", valueName: "file"))
  var tokenFile: String?

  /// Reads the certificate and token files, and returns the connection options.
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
