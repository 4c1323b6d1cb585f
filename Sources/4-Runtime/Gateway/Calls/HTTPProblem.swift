import Client
import GRPC
package import HTTPTypes
import HummingbirdCore
import MessageSchema
package import Messages
import NIOCore
import Units

/// An error from the node or the gateway, with its HTTP status and headers.
package struct HTTPProblem: Error {
  package var status: HTTPResponse.Status
  package var failure: Failure
  var headers = HTTPFields()
  /// The error details that the node sent, which may contain more than `failure` does.
  private var details: [Google.AnyMessage]?

  init(_ failure: Failure) {
    self.failure = failure
    status = HTTPProblem.status(of: failure)
  }

  /// Creates a problem for which HTTP has a more specific status than gRPC.
  package init(_ status: HTTPResponse.Status, _ failure: Failure) {
    self.status = status
    self.failure = failure
  }

  /// Converts an error to a problem. Rethrows errors that have no HTTP response, such as a
  /// cancellation or a lost connection.
  package init(any error: any Error) throws {
    switch error {
    case let problem as HTTPProblem: self = problem
    case let failure as Failure: self.init(failure)
    case let error as CallError: self.init(error)
    default: throw error
    }
  }

  /// - Parameter isWrite: Whether the call may have changed something even though its response was
  ///   lost.
  init(_ error: CallError, isWrite: Bool = false) {
    let code = StatusCode(rawValue: error.status.code.rawValue) ?? .unknown
    var failure = Failure(code: code, message: error.status.message, details: error.status.details)
    if !error.isFromServer, code == .unavailable || code == .deadlineExceeded {
      failure.reason = code == .unavailable ? .notReady : .expired
      failure.message = "the node did not respond: \(error.status.message)"
      if isWrite {
        failure.message += "; the write may have taken effect"
        failure.metadata.append(HTTPProblem.unknownOutcome)
      }
    }
    self.init(failure)
    if error.isFromServer {
      details = (try? Google.Status(decoding: error.status.details))?.details
    }
    headers.append(trailers: error.trailers)
  }

  private static let unknownOutcome = Failure.Entry("outcome", "unknown")

  static let shuttingDown = HTTPProblem(
    Failure(
      .unavailable, .shuttingDown, "this node is shutting down: send the request to another node"))

  /// Returns the HTTP status for a failure. It follows google/rpc/code.proto, except for 413 and
  /// two cases of 400.
  private static func status(of failure: Failure) -> HTTPResponse.Status {
    if failure.reason == .payloadTooLarge || failure.reason == .resultTooLarge {
      return .contentTooLarge
    }
    return switch failure.code {
    case .invalidArgument, .failedPrecondition, .outOfRange: .badRequest
    case .unauthenticated: .unauthorized
    case .permissionDenied: .forbidden
    case .notFound: .notFound
    case .alreadyExists, .aborted: .conflict
    case .resourceExhausted: .tooManyRequests
    case .cancelled: HTTPResponse.Status(code: 499, reasonPhrase: "Client Closed Request")
    // An unknown field is the caller's mistake, and proxies count 5xx as outages.
    case .unimplemented
    where !failure.violations.isEmpty
      && !failure.metadata.contains(where: { $0.key == "required_machine_version" }):
      .badRequest
    case .unimplemented: .notImplemented
    case .unavailable: .serviceUnavailable
    case .deadlineExceeded: .gatewayTimeout
    // An upload that does not match its hash is the caller's mistake.
    case .dataLoss where failure.reason == .bundleCorrupt: .badRequest
    case .ok, .unknown, .internal, .dataLoss: .internalServerError
    }
  }

  /// The same problem with `Connection: close`, for a request whose body is not read.
  var closing: HTTPProblem {
    var problem = self
    problem.headers[.connection] = "close"
    return problem
  }

  var json: Bytes {
    var writer = MessageWriter(.api)
    let name = Status.Code(rawValue: failure.code.rawValue)?.name ?? "UNKNOWN"
    writer.output.put(text: #"{"error":{"code":\#(status.code),"status":"\#(name)","message":"#)
    writer.output.string(failure.message)
    writer.output.put(text: #","details":["#)
    for detail in details ?? failure.status.details {
      let name = detail.typeUrl.split(separator: "/").last ?? ""
      guard let type = Schema.api[String(name)] else { continue }
      writer.output.separate()
      writer.output.put(text: #"{"@type":"#)
      writer.output.string(detail.typeUrl)
      writer.members(of: WireView(detail.value), as: type)
      writer.output.put("}")
    }
    writer.output.put(text: "]}}")
    return writer.output.bytes
  }

  var response: Response {
    var headers = headers
    // Clients retry a response with `Retry-After`, so a write with an unknown outcome must not get
    // it.
    let mayRepeat =
      status == .serviceUnavailable && !failure.metadata.contains(HTTPProblem.unknownOutcome)
    if let wait = failure.retryAfter ?? (mayRepeat ? .seconds(1) : nil) {
      headers[.retryAfter] = String(max(1, (wait.milliseconds + 999) / 1_000))
    }
    if status == .unauthorized { headers[.wwwAuthenticate] = "Bearer" }
    return Response(json: json, status: status, headers: headers)
  }
}

extension Response {
  private static let jsonType = HTTPField(name: .contentType, value: "application/json")

  init(json: Bytes, status: HTTPResponse.Status = .ok, headers: consuming HTTPFields) {
    headers.append(Response.jsonType)
    var buffer = ByteBufferAllocator().buffer(capacity: json.count + 1)
    buffer.writeBytes(json)
    buffer.writeInteger(UInt8(ascii: "\n"))
    self.init(status: status, headers: headers, body: ResponseBody(byteBuffer: buffer))
  }
}
