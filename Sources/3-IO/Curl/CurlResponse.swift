package import CCurl
internal import Glibc
package import Units

/// The result of one transfer. It omits libcurl's detailed error text, which may quote a secret URL.
package struct CurlResponse {
  /// The limit on the size of a response's headers, and separately on the size of its body.
  package static let maxBytes = 64 << 10

  package var code = CURLE_OK
  /// The HTTP status or SMTP reply code, or 0 if none was received.
  package var status = 0
  /// The proxy's status for a CONNECT request, or 0.
  package var proxyStatus = 0
  package var systemError = 0
  /// The delay that a Retry-After header requests, or 0.
  package var retryAfterSeconds = 0
  package var body = Bytes()
  var entityTag = ""
  var headerBytes = 0
  /// Whether the transfer was aborted because the response exceeded `maxBytes`.
  package var isTooLarge = false

  /// Describes the failure, using the system's error if the connection could not be established.
  package var reason: String {
    if code == CURLE_COULDNT_CONNECT, systemError != 0 {
      return unsafe String(cString: strerror(Int32(clamping: systemError)))
    }
    return unsafe String(cString: curl_easy_strerror(code))
  }
}
