import CCurl
import Curl
import Telemetry
import Units

/// The outcome of a request to the collector, in the terms of the OTLP specification ("OTLP/HTTP
/// Response").
enum ExportResult: Hashable, Sendable {
  /// The collector accepted all spans except `rejected`, which must not be sent again.
  case accepted(rejected: Int)
  case retryable(String, after: TimeSpan?)
  case refused(String)

  static func timedOut(after timeout: TimeSpan) -> ExportResult {
    .retryable("the collector did not respond within \(timeout)", after: nil)
  }

  init(_ response: CurlResponse, timeout: TimeSpan) {
    if response.isTooLarge {
      self = .refused("the collector's response is larger than \(ByteCount(CurlResponse.maxBytes))")
    } else if response.status >= 200 {
      // The status counts even if the rest of the response was lost.
      self.init(
        status: response.status, retryAfter: response.retryAfterSeconds, body: response.body)
    } else {
      self = Self.failure(response, timeout: timeout)
    }
  }

  init(status: Int, retryAfter seconds: Int, body: Bytes) {
    let reason = "the collector responded with HTTP status \(status)"
    switch status {
    case 200..<300: self = .accepted(rejected: OTLP.rejectedSpans(in: body))
    case 429, 502, 503, 504:
      self = .retryable(reason, after: seconds > 0 ? .seconds(Int64(min(seconds, 86_400))) : nil)
    default: self = .refused(reason)
    }
  }

  private static func failure(_ response: CurlResponse, timeout: TimeSpan) -> ExportResult {
    let reason: String
    switch response.code {
    case CURLE_OPERATION_TIMEDOUT: return .timedOut(after: timeout)
    case CURLE_UNSUPPORTED_PROTOCOL, CURLE_WEIRD_SERVER_REPLY:
      return .refused(
        "the collector's response is not HTTP/1.1: use its port for OTLP over HTTP, not over gRPC")
    case CURLE_GOT_NOTHING: reason = "the collector closed the connection without a response"
    case CURLE_COULDNT_CONNECT, CURLE_COULDNT_RESOLVE_HOST:
      reason = "the collector cannot be reached: \(response.reason)"
    case CURLE_PEER_FAILED_VERIFICATION:
      reason =
        "the collector's certificate has expired, is for another name, or is from an unknown "
        + "certificate authority: check traces.authority"
    default: reason = "the connection to the collector failed: \(response.reason)"
    }
    return .retryable(reason, after: nil)
  }
}
