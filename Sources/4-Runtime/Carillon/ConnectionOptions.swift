import Certificates
import Client
import FoundationEssentials
import GRPC
public import Logging
import NIOCore
import NIOPosix
import Units

/// The settings with which a client or worker connects to its cluster. A nil value is read from the
/// same environment variable that `clusterctl` uses. Without a token or a client certificate, the
/// user's saved login for the cluster is used, except inside a job.
public struct ConnectionOptions: Sendable {
  /// The path of the CA certificate file (`CARILLON_TLS_AUTHORITY`). Without one, TLS is used only
  /// with a saved login.
  public var authority: String?
  /// The path of the client certificate file (`CARILLON_TLS_CERTIFICATE`).
  public var certificate: String?
  /// The path of the client certificate's private key file (`CARILLON_TLS_KEY`).
  public var key: String?
  /// The access token (`CARILLON_TOKEN`). Without TLS, it is sent only to the local host.
  public var token: String?
  /// How long a call is retried, across elections and restarts. The maximum is one day.
  public var timeout: Duration
  /// The logger for warnings and connection events.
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

  /// Validates the options, reads the files that they name, and selects the saved login.
  func resolve(_ endpoints: String?) async throws -> ([Address], ClientOptions) {
    let variables = ProcessInfo.processInfo.environment
    // Inside a job, this variable holds the fencing token, which is a number.
    let logins = UInt64(variables["CARILLON_TOKEN"] ?? "") == nil ? Logins.ofUser : nil
    let list = endpoints ?? variables["CARILLON_ENDPOINTS"] ?? ""
    var addresses = try list.split { $0 == "," || $0.isWhitespace }.map {
      guard let address = Address(String($0)) else {
        throw CarillonError(invalid: "invalid endpoint '\($0)': use host:port")
      }
      return address
    }
    if endpoints == nil, addresses.isEmpty {
      do { addresses = try logins?.read().first?.addresses ?? [] } catch {
        throw CarillonError(invalid: "\(error)")
      }
    }
    guard !addresses.isEmpty else {
      throw CarillonError(
        invalid:
          "no endpoint is configured: pass host:port, set CARILLON_ENDPOINTS, or run 'clusterctl login'"
      )
    }
    guard timeout > .zero, timeout <= .seconds(86_400) else {
      throw CarillonError(
        invalid: "invalid timeout \(timeout): it must be greater than zero and at most one day")
    }
    do {
      var options = try ClientOptions.reading(
        authority: authority, certificate: certificate, key: key)
      let given = try token.map { try AccessToken(saved: Bytes($0.utf8), in: "the token") }
      try options.setToken(given ?? AccessToken.reading(file: nil), for: addresses)
      if options.token == nil {
        try await options.useSavedLogin(
          for: addresses, in: logins, on: MultiThreadedEventLoopGroup.singleton.next())
      }
      options.maxMessage = .mebibytes(64)
      return (addresses, options)
    } catch {
      throw CarillonError(invalid: "\(error)")
    }
  }
}

extension TimeSpan {
  /// Converts a duration, clamped to the range from zero to one century.
  init(_ duration: Duration) {
    let (seconds, attoseconds) = min(max(duration, .zero), .seconds(3_155_760_000)).components
    self.init(microseconds: seconds * 1_000_000 + attoseconds / 1_000_000_000_000)
  }
}
