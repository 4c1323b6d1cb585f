import MessageSchema
import Messages
import Units

/// An HTTP route of a method, with its fields resolved against the schema.
final class Route: Sendable {
  enum Body {
    case none
    case whole
    case field(Field)
  }

  /// The way in which the method's messages are transferred over HTTP.
  enum Transfer {
    case unary
    /// The response is a stream of server-sent events or lines of JSON.
    case events
    /// The request body is the raw bytes of a bundle.
    case upload
    /// The response body is the raw bytes of a bundle.
    case download
    /// The method streams requests, which HTTP/1.1 clients cannot send while they read the
    /// response.
    case unavailable
  }

  let method: Method
  let verb: HTTPRoute.Verb
  let pattern: String
  let template: PathTemplate
  let variables: [Spelling]
  let body: Body
  let transfer: Transfer
  let request: MessageType
  let response: MessageType
  let expectedVersion: Field?
  let version: Field?
  let nextPageToken: Field?

  /// Whether requests come from other systems, which cannot be adapted to this API.
  var isHook: Bool { method == Methods.ModuleService.callHook }

  /// The field that receives the body unchanged, whatever JSON value it is.
  var jsonBody: Field? {
    if case .field(let field) = body, field.kind == .json { field } else { nil }
  }

  init(_ route: HTTPRoute, of method: Method, in schema: Schema) throws(RouteTable.Mistake) {
    func mistake(_ what: String) -> RouteTable.Mistake {
      RouteTable.Mistake(description: "\(method.path), \(route.pattern): \(what)")
    }
    guard let request = schema[method.request], let response = schema[method.response] else {
      throw mistake("the request or response type is not part of the API")
    }
    var names: [String] = []
    template = PathTemplate(route.pattern, variables: &names)
    variables = names.compactMap { schema.spelling(of: $0, in: request) }
    guard variables.count == names.count else {
      throw mistake(
        """
        the API definition is wrong: one of the path variables \(names) is not a field of \
        \(request.name)
        """)
    }
    if let field = request[route.body] {
      body = .field(field)
    } else {
      guard route.body == "*" || route.body.isEmpty else {
        throw mistake("the body is not a field of the request")
      }
      body = route.body.isEmpty ? .none : .whole
    }
    self.method = method
    verb = route.verb
    pattern = route.pattern
    self.request = request
    self.response = response
    expectedVersion = request["expected_version"]
    version = response["version"].flatMap { $0.kind == .uint64 ? $0 : nil }
    nextPageToken = response["next_page_token"]
    transfer =
      switch method {
      case Methods.ModuleService.uploadBundle: .upload
      case Methods.ModuleService.downloadBundle: .download
      default: method.isClientStreaming ? .unavailable : method.isUnary ? .unary : .events
      }
  }
}

/// Finds the route of a request. All routes come from the `google.api.http` annotations.
final class RouteTable: Sendable {
  struct Mistake: Error, CustomStringConvertible {
    var description: String
  }

  /// The routes that share a path.
  struct Resource {
    let template: PathTemplate
    var routes: [Route]
  }

  static let prefix = "/api/v1/"

  let routes: [Route]
  /// The resources, indexed by the first segment after the prefix. Resources with a verb come
  /// first, because a variable also matches a value that contains a colon.
  private let resources: [String: [Resource]]

  static var annotated: [(HTTPRoute, Method)] {
    Methods.all.flatMap { method in method.routes.map { ($0, method) } }
  }

  init(_ annotated: [(HTTPRoute, Method)] = RouteTable.annotated, in schema: Schema) throws(Mistake)
  {
    var routes: [Route] = []
    var resources: [String: [Resource]] = [:]
    for (annotation, method) in annotated {
      let route = try Route(annotation, of: method, in: schema)
      let word = RouteTable.word(of: Bytes(route.pattern.utf8)[...])
      try RouteTable.add(route, to: &resources[word, default: []])
      routes.append(route)
    }
    self.routes = routes
    self.resources = resources
  }

  /// Returns the resource at a path, and the values of its variables.
  func find(_ path: ArraySlice<UInt8>) -> (resource: Resource, values: [ArraySlice<UInt8>])? {
    let hasColon = path.contains(UInt8(ascii: ":"))
    for resource in resources[RouteTable.word(of: path)] ?? []
    where hasColon || resource.template.verb.isEmpty {
      if let values = resource.template.match(path) { return (resource, values) }
    }
    return nil
  }

  private static func word(of path: ArraySlice<UInt8>) -> String {
    let rest = path.dropFirst(prefix.utf8.count)
    return String(
      decoding: rest.prefix { $0 != UInt8(ascii: "/") && $0 != UInt8(ascii: ":") }, as: UTF8.self)
  }

  private static func add(_ route: Route, to resources: inout [Resource]) throws(Mistake) {
    for other in resources.flatMap(\.routes)
    where other.template == route.template
      ? other.verb == route.verb : overlap(other.template, route.template)
    {
      throw Mistake(description: "\(route.method.path) collides with \(other.method.path)")
    }
    if let index = resources.firstIndex(where: { $0.template == route.template }) {
      resources[index].routes.append(route)
    } else {
      let index = route.template.verb.isEmpty ? resources.count : 0
      resources.insert(Resource(template: route.template, routes: [route]), at: index)
    }
  }

  /// Returns whether some path could match both templates.
  private static func overlap(_ left: PathTemplate, _ right: PathTemplate) -> Bool {
    guard left.verb == right.verb else { return false }
    for (one, other) in zip(left.segments, right.segments) {
      if one == .rest || other == .rest { return true }
      if one != other, one != .variable, other != .variable { return false }
    }
    return left.segments.count == right.segments.count
  }
}

extension Schema {
  /// Resolves a dotted name, such as `filter.names`, to its field.
  func spelling(of name: String, in message: MessageType) -> Spelling? {
    if let own = message.spellings[name] { return own }
    var type: MessageType? = message
    var fields: [Field] = []
    var isMilliseconds = false
    for step in name.split(separator: ".", omittingEmptySubsequences: false) {
      guard let next = type?.spellings[String(step)] else { return nil }
      fields += next.parents + [next.field]
      isMilliseconds = next.isMilliseconds
      type = next.field.options.isRepeated ? nil : self.type(of: next.field)
    }
    guard let field = fields.popLast() else { return nil }
    return Spelling(name, parents: fields, field: field, isMilliseconds: isMilliseconds)
  }

  /// Returns the query parameters of a route, which are the fields that are in neither its path nor
  /// its body.
  func parameters(of route: Route) -> [Spelling] {
    func leaves(_ type: MessageType, _ parents: [Field]) -> [Spelling] {
      let own = type.fields.map { Spelling($0.jsonName, field: $0) } + type.aliases
      return own.flatMap { spelling -> [Spelling] in
        let field = spelling.field
        if let inner = self.type(of: field) {
          return field.options.isRepeated ? [] : leaves(inner, parents + [field])
        }
        let name = (parents.map(\.jsonName) + [spelling.name]).joined(separator: ".")
        return [Spelling(name, parents: parents + spelling.parents, field: field)]
      }
    }
    if case .whole = route.body { return [] }
    return leaves(route.request, []).filter { route.isInQuery($0) }
  }
}

extension Route {
  func isInQuery(_ spelling: Spelling) -> Bool {
    switch body {
    case .whole: return false
    case .field(let field): if field === spelling.parents.first ?? spelling.field { return false }
    case .none: break
    }
    switch spelling.field.kind {
    case .map, .message, .json: return false
    // The gateway computes the checksum of each chunk of an upload.
    case .fixed32 where transfer == .upload: return false
    default: return !variables.contains { $0.field === spelling.field }
    }
  }
}
