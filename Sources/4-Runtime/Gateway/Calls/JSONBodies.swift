import HTTPTypes
import HummingbirdCore
import Messages
import NIOCore
import Synchronization
import Units

/// Reads request bodies. It limits both the size of each body and their total size, because bodies
/// arrive before the caller is authenticated.
final class JSONBodies: Sendable {
  private let limits: GatewayLimits
  private let held = Atomic(0)

  init(_ limits: GatewayLimits) { self.limits = limits }

  func check(_ head: HTTPRequest, of route: Route) throws(HTTPProblem) {
    guard head.hasBody else { return }
    if case .none = route.body {
      throw HTTPProblem(
        .field(
          "body", .fieldInvalid, "this request takes no body: pass its fields as query parameters"))
    }
    if head.contentLength ?? 0 > limits.body { throw JSONBodies.tooLarge(limits.body) }
    let accepted = ["application/json"] + (route.verb == .patch ? [MergePatch.contentType] : [])
    guard let type = JSONBodies.mediaType(of: head),
      accepted.contains(type) || route.isHook && head.isSlackForm
        || route.isHook && type.hasPrefix("application/") && type.hasSuffix("+json")
    else {
      let type = head.headerFields[.contentType] ?? ""
      throw JSONBodies.unsupported(
        "Content-Type",
        """
        unsupported content type '\(type.prefix(bytes: 80))': use \
        \(accepted.joined(separator: " or ")), encoded as UTF-8
        """)
    }
    try JSONBodies.checkIsPlain(head)
  }

  static func checkIsPlain(_ head: HTTPRequest) throws(HTTPProblem) {
    guard let coding = head.headerFields[.contentEncoding], coding != "identity" else { return }
    throw unsupported("Content-Encoding", "compressed request bodies are not supported")
  }

  /// Reads the body. It counts against the total limit until it is passed to `release`.
  func read(_ request: Request, maximum: Int? = nil) async throws -> Bytes {
    let maximum = maximum ?? limits.body
    guard request.head.contentLength ?? 0 <= maximum else {
      throw JSONBodies.tooLarge(maximum).closing
    }
    guard request.head.hasBody else { return [] }
    let deadline = NIODeadline.now() + .microseconds(limits.bodyTime.microseconds)
    var body = Bytes()
    do {
      for try await part in request.body {
        body.append(contentsOf: part.readableBytesView)
        let all = held.add(part.readableBytes, ordering: .relaxed).newValue
        guard body.count <= maximum else { throw JSONBodies.tooLarge(maximum).closing }
        guard all <= limits.allBodies else {
          throw RESTAPI.full("request bytes", limits.allBodies).closing
        }
        guard NIODeadline.now() < deadline else {
          let message = "the request body did not arrive within \(limits.bodyTime)"
          throw HTTPProblem(.requestTimeout, Failure(.deadlineExceeded, .expired, message)).closing
        }
      }
      // The sequence also ends if the connection closes early.
      guard body.count == request.head.contentLength ?? body.count else {
        throw CancellationError()
      }
    } catch {
      release(body)
      throw error
    }
    return body
  }

  func release(_ body: Bytes) { held.subtract(body.count, ordering: .relaxed) }

  private static func tooLarge(_ maximum: Int) -> HTTPProblem {
    HTTPProblem(
      .field("body", .payloadTooLarge, "the request body exceeds the limit of \(maximum) bytes"))
  }

  /// Returns the content type without its parameters, or nil if its charset is not UTF-8.
  static func mediaType(of head: HTTPRequest) -> String? {
    let type = head.headerFields[.contentType] ?? ""
    if type == "application/json" { return type }
    let parts = type.lowercased().filter { $0 != " " && $0 != "\"" }.split(separator: ";")
    let isUTF8 = parts.dropFirst().allSatisfy { !$0.hasPrefix("charset=") || $0 == "charset=utf-8" }
    return isUTF8 ? parts.first.map(String.init) : nil
  }

  private static func unsupported(_ header: String, _ what: String) -> HTTPProblem {
    HTTPProblem(.unsupportedMediaType, .field(header, .fieldInvalid, what))
  }
}
