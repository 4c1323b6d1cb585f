/// One method of a service.
public struct Method: Hashable, Sendable {
  /// The gRPC path, such as `/carillon.v1.JobService/GetJob`.
  public let path: String
  /// The minimum role that is required to call the method, or `unspecified` if the service is not
  /// one of Carillon's.
  public let role: Access.Role
  public let isClientStreaming: Bool
  public let isServerStreaming: Bool
  /// The full names of the request and response types, as in `Registry`.
  public let request: String
  public let response: String
  /// The routes from `google.api.http`, main route first.
  public let routes: [HTTPRoute]
  /// The first machine version that has the method's command, or 0 if every version has it. Nil if
  /// the request does not become a command in the log.
  public let since: UInt32?
  public let requestRules: MessageRules
  public let responseRules: MessageRules

  init(
    path: String, role: Access.Role, isClientStreaming: Bool, isServerStreaming: Bool,
    request: String, response: String, routes: [HTTPRoute], since: UInt32?,
    requestRules: MessageRules, responseRules: MessageRules
  ) {
    self.path = path
    self.role = role
    self.isClientStreaming = isClientStreaming
    self.isServerStreaming = isServerStreaming
    self.request = request
    self.response = response
    self.routes = routes
    self.since = since
    self.requestRules = requestRules
    self.responseRules = responseRules
  }

  public var isUnary: Bool { !isClientStreaming && !isServerStreaming }

  /// The full name of the service, such as `carillon.v1.JobService`.
  public var service: Substring { path.dropFirst().prefix { $0 != "/" } }

  /// The name of the method without its service, such as `GetJob`.
  public var name: Substring { path.dropFirst(service.utf8.count + 2) }
}

/// A REST route of a method.
public struct HTTPRoute: Hashable, Sendable {
  public enum Verb: String, Hashable, Sendable {
    case get = "GET"
    case put = "PUT"
    case post = "POST"
    case delete = "DELETE"
    case patch = "PATCH"
  }
  public let verb: Verb
  /// The path pattern, such as `/api/v1/jobs/{job}`. A segment in braces is a field of the request.
  public let pattern: String
  /// The request field that the body contains. It is `*` for the whole request, and empty if there
  /// is no body.
  public let body: String

  public init(_ verb: Verb, _ pattern: String, body: String) {
    self.verb = verb
    self.pattern = pattern
    self.body = body
  }
}
