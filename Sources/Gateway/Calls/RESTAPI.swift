import APISchema
import Client
import GRPC
package import HTTPTypes
import HummingbirdCore
import Messages
import Units

/// Answers the requests under `/api/`, each with a call to the node in the caller's name.
final class RESTAPI: Sendable {
  /// What the head of a request asks for.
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
  }

  static let documentPath = RouteTable.prefix + "openapi.json"
  /// The node's limit for a request.
  static let maxRequest = 4 << 20

  let schema = Schema.api
  let node: NodeAccess
  private let routes: RouteTable
  private let base: BasePath

  var limits: GatewayLimits { node.limits }
  var streams: OpenStreams { node.streams }

  init(routes: RouteTable, base: BasePath, node: NodeAccess) {
    self.routes = routes
    self.base = base
    self.node = node
  }

  /// The path and query of a request, without the base path if it has that.
  func target(of head: HTTPRequest) -> String {
    let target = head.path ?? ""
    return base.removed(from: target) ?? target
  }

  /// Refuses what can be refused before the body is read.
  func plan(_ head: HTTPRequest) throws -> Plan {
    let target = try RequestTarget(self.target(of: head))
    if target.path.elementsEqual(RESTAPI.documentPath.utf8) {
      guard head.isRead else { throw RESTAPI.notAllowed(head, ["GET", "HEAD"]) }
      return .document
    }
    guard let (resource, values) = routes.find(target.path) else { throw RESTAPI.notFound(target) }
    guard let route = resource.routes.first(where: { $0.answers(head.method) }) else {
      // What looked like a name with a colon is an unknown verb.
      if resource.template.verb.isEmpty, values.last?.contains(UInt8(ascii: ":")) == true {
        throw RESTAPI.notFound(target)
      }
      let methods: [HTTPRequest.Method] = [.get, .head, .post, .put, .patch, .delete]
      throw RESTAPI.notAllowed(
        head, methods.filter { m in resource.routes.contains { $0.answers(m) } }.map(\.rawValue))
    }
    guard route.transfer != .unavailable else { throw RESTAPI.needsGRPC(route) }
    if route.transfer != .upload { try node.bodies.check(head, of: route) }
    var options = try CallOptions(passing: head.headerFields, isRead: route.verb == .get)
    if route.method == Methods.ModuleService.callHook {
      options.pass(signaturesIn: head.headerFields)
    }
    return .call(
      Call(resource: resource, route: route, target: target, values: values, options: options))
  }

  func respond(to request: Request, _ plan: Plan) async throws -> Response {
    guard case .call(let call) = plan else {
      return Response(json: OpenAPIDocument.served(under: base), headers: HTTPFields())
    }
    if call.route.transfer == .upload { return try await upload(request, call) }
    return try await node.withBody(of: request) { body in
      if let patch = mergePatch(in: body, request.head, call) {
        return try await apply(patch, request.head, call)
      }
      return switch call.route.transfer {
      case .events: try await events(request, call, body: body)
      case .download: try await download(encode(call, request.head), call)
      default: try await unary(encode(call, request.head, body: body), request.head, call)
      }
    }
  }

  /// The request of the call's method.
  func encode(
    _ call: Call, _ head: HTTPRequest, body: Bytes? = nil, query: [RequestTarget.Parameter]? = nil
  ) throws -> Bytes {
    var builder = RequestBuilder(call.route, in: schema)
    if let body { try builder.add(body: body) }
    try builder.add(path: call.values)
    try builder.add(query: query ?? call.target.parameters)
    if call.route.verb != .get { try addPreconditions(head.headerFields, call.route, to: builder) }
    let message = builder.encoded()
    guard message.count <= RESTAPI.maxRequest else {
      throw Failure.field(
        "body", .payloadTooLarge,
        "it makes a request of \(message.count) bytes, the most is \(RESTAPI.maxRequest)")
    }
    return message
  }

  /// A condition that cannot be checked is refused: the write must not happen without it.
  private func addPreconditions(_ headers: HTTPFields, _ route: Route, to builder: RequestBuilder)
    throws
  {
    guard headers[.ifNoneMatch] == nil else {
      throw Failure.field("If-None-Match", .fieldInvalid, "only GET and HEAD take it")
    }
    guard let header = headers[.ifMatch], let version = try EntityTag.version(in: header) else {
      return
    }
    guard let field = route.expectedVersion else {
      throw Failure.field(
        "If-Match", .fieldInvalid, "\(route.method.name) cannot compare versions: leave it out")
    }
    try builder.add(version, to: field, header: "If-Match")
  }

  func unary(_ message: Bytes, _ head: HTTPRequest, _ call: Call) async throws -> Response {
    let answer: Client.Answer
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
        problem.failure.message += "; PUT replaces the whole job, and PATCH changes single fields"
      }
      throw problem
    }
    return try response(answer, head, call)
  }

  private func response(_ answer: Client.Answer, _ head: HTTPRequest, _ call: Call) throws
    -> Response
  {
    let route = call.route
    var headers = HTTPFields()
    headers.reserveCapacity(16)
    headers.append(trailers: answer.trailers)
    if route.verb == .get || route.version != nil {
      let tag = EntityTag.of(answer.message, version: route.version)
      headers.append(HTTPField(name: .eTag, value: tag))
      if route.verb == .get, let header = head.headerFields[.ifMatch],
        let version = try EntityTag.version(in: header), !tag.hasPrefix("\"\(version)-")
      {
        throw EntityTag.mismatch("If-Match: the ETag is \(tag)")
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
      json: AnswerWriter.json(answer.message, as: route.response, in: schema), headers: headers)
  }

  // MARK: Refusals

  static func full(_ what: String, _ maximum: Int) -> HTTPProblem {
    HTTPProblem(
      .serviceUnavailable,
      Failure(
        .resourceExhausted, .quotaExceeded,
        "\(maximum) \(what) are open at this node, as many as it takes: try again, or ask another node",
        retryAfter: .seconds(1)))
  }

  static func notFound(_ target: RequestTarget) -> HTTPProblem {
    let path = String(decoding: target.path.prefix(200), as: UTF8.self)
    return HTTPProblem(
      Failure(.notFound, .notFound, "there is nothing at \(path); \(documentPath) lists the routes")
    )
  }

  private static func notAllowed(_ head: HTTPRequest, _ allowed: [String]) -> HTTPProblem {
    let list = allowed.joined(separator: ", ")
    var problem = HTTPProblem(
      .methodNotAllowed,
      Failure(
        .unimplemented, .unimplemented, "this path takes \(list), not \(head.method.rawValue)"))
    problem.headers[.allow] = list
    return problem
  }

  private static func needsGRPC(_ route: Route) -> HTTPProblem {
    let instead =
      route.method == Methods.WorkerService.work
      ? "POST /api/v1/sessions and its :lease" : "a consumer's :fetch and :acknowledge"
    return HTTPProblem(
      Failure(
        .unimplemented, .unimplemented,
        "\(route.method.name) streams in both directions, which needs gRPC; over HTTP use \(instead)"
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
}
