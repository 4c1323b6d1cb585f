import Client
import GRPC
package import HTTPTypes
import HummingbirdCore
import MessageSchema
import Messages
import Units

/// Serves the requests under `/api/`, each by calling the node on behalf of the client.
final class RESTAPI: Sendable {
  /// The action that a request's method, path and headers ask for.
  enum Plan {
    case document
    case call(Call)
  }

  struct Call {
    let resource: RouteTable.Resource
    let route: Route
    let target: RequestTarget
    let values: [ArraySlice<UInt8>]
    let options: CallOptions
    /// A hook's unsupported content type, which is reported after the body has been read.
    var refusal: HTTPProblem?
  }

  static let documentPath = RouteTable.prefix + "openapi.json"
  /// The node's limit on the size of a request, in bytes.
  static let maxRequest = 4 << 20

  let schema = Schema.api
  let node: NodeAccess
  private let routes: RouteTable
  private let base: BasePath
  private let newWork: NewWorkGate

  var limits: GatewayLimits { node.limits }
  var streams: OpenStreams { node.streams }

  init(routes: RouteTable, base: BasePath, node: NodeAccess, newWork: NewWorkGate) {
    self.routes = routes
    self.base = base
    self.node = node
    self.newWork = newWork
  }

  /// Returns the path and query of a request, without the base path.
  func target(of head: HTTPRequest) -> String {
    let target = head.path ?? ""
    return base.removed(from: target) ?? target
  }

  /// Routes a request, and throws any error that can be detected before the body is read.
  func plan(_ head: HTTPRequest) throws -> Plan {
    let target = try RequestTarget(self.target(of: head))
    if target.path.elementsEqual(RESTAPI.documentPath.utf8) {
      guard head.isRead else { throw RESTAPI.notAllowed(head, ["GET", "HEAD"]) }
      return .document
    }
    guard let (resource, values) = routes.find(target.path) else { throw RESTAPI.notFound(target) }
    guard let route = resource.routes.first(where: { $0.answers(head.method) }) else {
      // The last segment matched as a name with a colon, but is really an unknown verb.
      if resource.template.verb.isEmpty, values.last?.contains(UInt8(ascii: ":")) == true {
        throw RESTAPI.notFound(target)
      }
      let methods: [HTTPRequest.Method] = [.get, .head, .post, .put, .patch, .delete]
      throw RESTAPI.notAllowed(
        head, methods.filter { m in resource.routes.contains { $0.answers(m) } }.map(\.rawValue))
    }
    guard route.transfer != .unavailable else { throw RESTAPI.needsGRPC(route) }
    var refusal: HTTPProblem?
    do throws(HTTPProblem) {
      if route.transfer != .upload { try node.bodies.check(head, of: route) }
    } catch {
      guard route.isHook, error.status == .unsupportedMediaType else { throw error }
      refusal = error
    }
    var options = try CallOptions(passing: head.headerFields, isRead: route.verb == .get)
    if route.isHook { options.pass(toHook: head.headerFields) }
    return .call(
      Call(
        resource: resource, route: route, target: target, values: values, options: options,
        refusal: refusal))
  }

  func respond(to request: Request, _ plan: Plan) async throws -> Response {
    guard case .call(let call) = plan else {
      return Response(json: OpenAPIDocument.served(under: base), headers: HTTPFields())
    }
    if call.route.transfer == .upload { return try await upload(request, call) }
    return try await node.withBody(of: request) { body in
      // The body is read first, so that the client can use its connection again.
      if let rejection = newWork.rejection(of: call.route) { return rejection }
      if call.route.isHook { return try await hook(request.head, call, body: body) }
      if let patch = mergePatch(in: body, request.head, call) {
        return try await apply(patch, request.head, call)
      }
      return switch call.route.transfer {
      case .events: try await events(request, call, body: body)
      case .download: try await download(encode(call, request.head), call)
      case _ where call.route.method.role == .worker:
        try await unary(encode(report: body, call, request.head), request.head, call)
      default:
        try await unary(encode(call, request.head, body: body), request.head, call, body: body)
      }
    }
  }

  private func hook(_ head: HTTPRequest, _ call: Call, body: Bytes) async throws -> Response {
    // Slack does not sign the request with which it checks the certificate.
    if head.isForm, body.count <= 1_024,
      body.split(separator: UInt8(ascii: "&")).contains(where: {
        $0.elementsEqual("ssl_check=1".utf8)
      })
    {
      return Response(status: .ok)
    }
    let message: Bytes
    do {
      if let refusal = call.refusal { throw refusal }
      message = try encode(call, head, body: body)
    } catch {
      await reportRejection(call, body: body)
      throw error
    }
    return try await unary(message, head, call, body: body)
  }

  /// Lets the node count a rejected call. Only the node can tell whether its signature is right.
  private func reportRejection(_ call: Call, body: Bytes) async {
    guard call.options.metadata[HookSignature.metadataKey] != nil, body.count < RESTAPI.maxRequest,
      !call.target.parameters.contains(where: { $0.name.hasPrefix("validate") })
    else { return }
    var (request, options) = (CallHookRequest(), call.options)
    let names = call.values.map {
      String(decoding: PercentCoding.decode(bytes: $0).bytes, as: UTF8.self)
    }
    (request.module, request.route) = (names.first ?? "", names.last ?? "")
    // The call must never publish its event.
    (request.payload, request.validateOnly) = (body, true)
    options.metadata.add(HookHeaders.rejectedKey, "true")
    _ = try? await node.unary(call.route.method, request.encoded(), options)
  }

  /// Returns the encoded gRPC request for the call.
  func encode(
    _ call: Call, _ head: HTTPRequest, body: Bytes? = nil, query: [RequestTarget.Parameter]? = nil
  ) throws -> Bytes {
    var builder = RequestBuilder(call.route, in: schema)
    if let body { try builder.add(body: body, isForm: call.route.isHook && head.isSlackForm) }
    try builder.add(path: call.values)
    try builder.add(query: query ?? call.target.parameters)
    if call.route.verb != .get { try addPreconditions(head.headerFields, call.route, to: builder) }
    let message = builder.encoded()
    guard message.count <= RESTAPI.maxRequest else {
      throw Failure.field(
        "body", .payloadTooLarge,
        """
        the encoded request is \(message.count) bytes, which exceeds the limit of \
        \(RESTAPI.maxRequest)
        """)
    }
    return message
  }

  /// Translates `If-Match` to the expected version. A precondition that cannot be checked is
  /// rejected, because the write must not happen unconditionally.
  private func addPreconditions(_ headers: HTTPFields, _ route: Route, to builder: RequestBuilder)
    throws
  {
    guard headers[.ifNoneMatch] == nil else {
      throw Failure.field(
        "If-None-Match", .fieldInvalid, "this header is supported only for GET and HEAD")
    }
    guard let header = headers[.ifMatch], let version = try EntityTag.version(in: header) else {
      return
    }
    guard let field = route.expectedVersion else {
      throw Failure.field(
        "If-Match", .fieldInvalid,
        "\(route.method.name) does not support version checks: remove this header")
    }
    try builder.add(version, to: field, header: "If-Match")
  }

  func unary(_ message: Bytes, _ head: HTTPRequest, _ call: Call, body: Bytes = []) async throws
    -> Response
  {
    let ticket = newWork.begin(call.route, message)
    defer { if let ticket { newWork.end(ticket) } }
    var answer: Client.Answer
    do throws(HTTPProblem) {
      answer = try await node.unary(call.route.method, message, call.options)
    } catch {
      var problem = error
      if problem.failure.code == .aborted, problem.failure.reason == .versionMismatch,
        head.headerFields.contains(.ifMatch)
      {
        problem.status = .preconditionFailed
      }
      if call.route.verb == .put, problem.failure.violations.first?.field == "job.handler" {
        problem.failure.message +=
          "; PUT replaces the whole job, so use PATCH to change individual fields"
      }
      throw problem
    }
    answer.message = call.route.warningAboutName(in: body, answer: answer.message)
    return try response(answer, head, call)
  }

  private func response(_ answer: Client.Answer, _ head: HTTPRequest, _ call: Call) throws
    -> Response
  {
    let route = call.route
    var headers = HTTPFields()
    headers.reserveCapacity(16)
    headers.append(trailers: answer.trailers)
    // Slack would take a body for a message to its user.
    if route.isHook, head.isSlackForm { return Response(status: .ok, headers: headers) }
    if route.verb == .get || route.version != nil {
      let tag = EntityTag.of(answer.message, version: route.version)
      headers.append(HTTPField(name: .eTag, value: tag))
      if route.verb == .get, let header = head.headerFields[.ifMatch],
        let version = try EntityTag.version(in: header), !tag.hasPrefix("\"\(version)-")
      {
        throw EntityTag.mismatch(
          "If-Match: the precondition failed because the current ETag is \(tag)")
      }
      if let header = head.headerFields[.ifNoneMatch], EntityTag.isAmong(tag, header) {
        var response = Response(status: .notModified, headers: headers)
        response.headers[.contentLength] = nil
        return response
      }
    }
    if let field = route.nextPageToken {
      let token = WireView(answer.message).text(field.number)
      if !token.isEmpty {
        headers[.link] = "<\(base.text)\(call.target.link(toPage: token))>; rel=\"next\""
      }
    }
    return Response(
      json: MessageWriter.json(answer.message, as: route.response, in: schema), headers: headers)
  }

  // MARK: Errors

  static func full(_ what: String, _ maximum: Int) -> HTTPProblem {
    HTTPProblem(
      .serviceUnavailable,
      Failure(
        .resourceExhausted, .quotaExceeded,
        """
        this node is at its limit of \(maximum) concurrent \(what): try again later, or use \
        another node
        """,
        retryAfter: .seconds(1)))
  }

  static func notFound(_ target: RequestTarget) -> HTTPProblem {
    let path = String(decoding: target.path.prefix(200), as: UTF8.self)
    return HTTPProblem(
      Failure(
        .notFound, .notFound, "no route matches \(path); see \(documentPath) for the list of routes"
      )
    )
  }

  private static func notAllowed(_ head: HTTPRequest, _ allowed: [String]) -> HTTPProblem {
    let list = allowed.joined(separator: ", ")
    var problem = HTTPProblem(
      .methodNotAllowed,
      Failure(
        .unimplemented, .unimplemented,
        "method \(head.method.rawValue) is not allowed for this path: use \(list)"))
    problem.headers[.allow] = list
    return problem
  }

  private static func needsGRPC(_ route: Route) -> HTTPProblem {
    let instead =
      route.method == Methods.WorkerService.work
      ? "POST /api/v1/sessions and the session's :lease route"
      : "the consumer's :fetch and :acknowledge routes"
    return HTTPProblem(
      Failure(
        .unimplemented, .unimplemented,
        """
        \(route.method.name) is a bidirectional stream, which requires gRPC; over HTTP, use \
        \(instead)
        """
      ))
  }
}

extension Route {
  fileprivate func answers(_ method: HTTPRequest.Method) -> Bool {
    method.rawValue == verb.rawValue || method == .head && verb == .get && transfer == .unary
  }
}

extension HTTPRequest {
  package var isRead: Bool { method == .get || method == .head }
  var contentLength: Int? { headerFields[.contentLength].map { Int($0) ?? .max } }
  var hasBody: Bool { contentLength ?? 0 > 0 || headerFields.contains(.transferEncoding) }
  /// Other forms are not accepted, because a page of any site could make a browser send them.
  var isSlackForm: Bool { isForm && headerFields.contains(.named(HookHeaders.slackSignature)) }
  fileprivate var isForm: Bool {
    JSONBodies.mediaType(of: self) == "application/x-www-form-urlencoded"
  }
}
