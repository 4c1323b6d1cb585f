import Certificates
import Client
import FoundationEssentials
import GRPC
public import Logging
import Units

/// How a client or a worker reaches its cluster. For a value that is nil, the variable counts that
/// `clusterctl` reads.
public struct ConnectionOptions: Sendable {
  /// The file with the authority's certificate (`CARILLON_TLS_AUTHORITY`). Without one there is no TLS.
  public var authority: String?
  /// The files of a client's certificate (`CARILLON_TLS_CERTIFICATE`, `CARILLON_TLS_KEY`).
  public var certificate: String?
  public var key: String?
  /// `CARILLON_TOKEN`. Without TLS it is sent only to this host.
  public var token: String?
  /// How long a call is tried, across elections and restarts. At most a day.
  public var timeout: Duration
  public var logger = Logger(label: "carillon")

  public init(
    authority: String? = nil, certificate: String? = nil, key: String? = nil, token: String? = nil,
    timeout: Duration = .seconds(30)
  ) {
    self.authority = authority
    self.certificate = certificate
    self.key = key
    self.token = token
    self.timeout = timeout
  }

  /// Reads the files.
  func resolve(_ endpoints: String?) throws -> ([Address], ClientOptions) {
    let list = endpoints ?? ProcessInfo.processInfo.environment["CARILLON_ENDPOINTS"] ?? ""
    let addresses = try list.split { $0 == "," || $0.isWhitespace }.map {
      guard let address = Address(String($0)) else {
        throw CarillonError(invalid: "the endpoint '\($0)' is no address: write host:port")
      }
      return address
    }
    guard !addresses.isEmpty else {
      throw CarillonError(
        invalid: "there is no endpoint: pass host:port, or set CARILLON_ENDPOINTS")
    }
    guard timeout > .zero, timeout <= .seconds(86_400) else {
      throw CarillonError(invalid: "the timeout is \(timeout): it is above zero, and at most a day")
    }
    do {
      var options = try ClientOptions.reading(
        authority: authority, certificate: certificate, key: key)
      let given = try token.map { try AccessToken(saved: Bytes($0.utf8), in: "the token") }
      try options.setToken(given ?? AccessToken.reading(file: nil), for: addresses)
      options.maxMessage = .mebibytes(64)
      return (addresses, options)
    } catch {
      throw CarillonError(invalid: "\(error)")
    }
  }
}

extension TimeSpan {
  /// From zero to a century.
  init(_ duration: Duration) {
    let (seconds, attoseconds) = min(max(duration, .zero), .seconds(3_155_760_000)).components
    self.init(microseconds: seconds * 1_000_000 + attoseconds / 1_000_000_000_000)
  }
}
