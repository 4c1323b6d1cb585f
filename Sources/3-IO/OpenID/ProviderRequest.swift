import CCurl
import Curl
import Messages
import Units

/// One HTTP request to a provider. It follows no redirects, and its response is limited to 64 KiB.
struct ProviderRequest: Sendable {
  typealias Response = (status: Int, body: Bytes)
  typealias Transport = @Sendable (ProviderRequest) async -> Result<Response, Failure>

  /// A sign-in usually makes at most three requests, and the console waits 15 seconds for it.
  private static let timeout = TimeSpan.seconds(4)

  let issuer: Issuer
  let url: ParsedURL
  var headers = ["Accept: application/json"]
  /// The body of a POST, or nil for a GET.
  var form: String?

  /// Sends the request on a thread of its own.
  func send() async -> Result<Response, Failure> {
    await withCheckedContinuation { continuation in
      if TransferThread.start({ continuation.resume(returning: perform()) }) { return }
      continuation.resume(returning: .failure(.provider(issuer, "this node cannot start a thread")))
    }
  }

  private func perform() -> Result<Response, Failure> {
    let proxy = url.isLoopback ? "" : issuer.proxy
    guard
      let handle = CurlHandle(url, proxy: proxy, timeout: Self.timeout, sockets: TransferSockets())
    else { return .failure(.provider(issuer, "this node cannot initialize libcurl")) }
    if url.scheme == "https" {
      handle.trust(SystemAuthorities.read() + issuer.trustedCertificates.utf8)
    }
    handle.useHTTP(userAgent: "Carillon", headers: headers)
    if let form { handle.post(Bytes(form.utf8)) }
    let response = handle.perform()
    guard response.code == CURLE_OK else {
      let why = response.isTooLarge ? "the response is larger than 64 KiB" : response.reason
      return .failure(
        .provider(
          issuer,
          "the request to \(url.text.quoted) failed (\(why)); try again later, or sign in with a token"
        ))
    }
    return .success((response.status, response.body))
  }
}
