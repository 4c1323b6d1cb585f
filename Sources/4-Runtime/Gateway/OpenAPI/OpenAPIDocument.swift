import MessageSchema
import Messages
import Units

/// Builds the OpenAPI 3.1 document from the same tables that serve the routes.
struct OpenAPIDocument {
  /// The encoded document, which is built on first use.
  static let json: Bytes = {
    let routes = (try? RouteTable(in: .api))?.routes ?? []
    var document = OpenAPIDocument(.api, routes: routes)
    return Bytes(document.make(routes).encoded.utf8)
  }()

  static func served(under base: BasePath) -> Bytes {
    guard base != .root else { return json }
    return Bytes(#"{"servers":[{"url":"\#(base.text)"}],"#.utf8) + Bytes(json.dropFirst())
  }

  private let schema: Schema
  private var catalog: SchemaCatalog

  private init(_ schema: Schema, routes: [Route]) {
    self.schema = schema
    catalog = SchemaCatalog(schema, routes: routes)
  }

  private mutating func make(_ all: [Route]) -> JSON {
    let routes = all.filter(NodeFacts.isServed)
    let others = all.filter { !NodeFacts.isServed($0) }
    var paths: [String: [JSON.Member]] = [:]
    for route in routes {
      let member = JSON.Member(route.verb.rawValue.lowercased(), operation(route))
      paths[OpenAPIDocument.path(of: route), default: []].append(member)
    }
    let services = Set(routes.map { String($0.method.service) }).sorted()
    return .of([
      "openapi": .string("3.1.0"),
      "info": .of(["title": .string("Carillon"), "version": .string("v1")]),
      // The empty alternative says that no token is needed while access control is off.
      "security": .array([.of(["token": .array([])]), .of([:])]),
      "tags": .array(
        services.map {
          .of(["name": .string(Schema.shortName($0)), "description": catalog.comment(on: $0)])
        }),
      "paths": .object(
        paths.sorted { $0.key < $1.key }.map { JSON.Member($0.key, .object($0.value)) }),
      "x-not-served": .strings(
        others.map { "\($0.verb.rawValue) \(OpenAPIDocument.path(of: $0))" }),
      "components": .of([
        "securitySchemes": .of([
          "token": .of(["type": .string("http"), "scheme": .string("bearer")])
        ]),
        "parameters": .object(SharedParts.headers),
        "responses": .of(["Error": SharedParts.errorResponse]),
        "schemas": .object(catalog.members + [JSON.Member("Error", SharedParts.error)]),
      ]),
    ])
  }

  /// Returns the route's OpenAPI path, in which `{job.name}` and `{schedule=**}` become `{job}` and
  /// `{schedule}`.
  private static func path(of route: Route) -> String {
    route.pattern.split(separator: "/", omittingEmptySubsequences: false).map { part in
      guard part.hasPrefix("{"), let end = part.firstIndex(of: "}") else { return String(part) }
      return String(part.prefix { $0 != "." && $0 != "=" && $0 != "}" }) + part[end...]
    }.joined(separator: "/")
  }

  private mutating func operation(_ route: Route) -> JSON {
    let method = route.method
    let isMain = method.routes.first?.pattern == route.pattern
    let suffix = route.variables.map { "By" + $0.name.prefix(1).uppercased() + $0.name.dropFirst() }
    let comment = catalog.comment(on: "\(method.service).\(method.name)")?.text
    let runners = method.admitsRunners ? " Runners may call it for their own jobs and runs." : ""
    let role = "Required role: \(method.role.protoName?.lowercased() ?? "none").\(runners)"
    var note: String?
    var name = String(method.name) + (isMain ? "" : suffix.joined())
    if route.verb == .patch {
      name = name.replacing("Update", with: "Patch")
      note =
        """
        PATCH changes only the fields in the body, and `null` resets a field. With the content \
        type `\(MergePatch.contentType)`, it also merges labels, configuration and payload.
        """
    }
    return .of([
      "operationId": .string(name),
      "tags": .strings([Schema.shortName(String(method.service))]),
      "description": .string([note, comment, role].compactMap { $0 }.joined(separator: " ")),
      "parameters": .array(parameters(route)), "requestBody": body(route),
      "responses": responses(route),
    ])
  }

  private mutating func parameters(_ route: Route) -> [JSON] {
    var all: [JSON] = route.variables.map { variable in
      .of([
        "name": .string((variable.parents.first ?? variable.field).name), "in": .string("path"),
        "required": .bool(true),
        "description": catalog.comment(on: "\(route.request.name).\(variable.name)"),
        "schema": .of(["type": .string("string"), "minLength": .whole(1)]),
      ])
    }
    for spelling in schema.parameters(of: route)
    where !route.hasPositions || spelling.name != "position" {
      let text = catalog.comment(on: "\(route.request.name).\(spelling.field.name)")
      let value = catalog.value(of: spelling, .parameter)
      let isRequired = NodeFacts.requiredFields(of: route.request).contains {
        $0 === spelling.field
      }
      let parameter = JSON.of([
        "name": .string(spelling.name), "in": .string("query"),
        "required": isRequired ? .bool(true) : nil, "schema": value,
      ])
      all.append(catalog.describe(parameter, as: spelling.field, of: route.request, text))
    }
    var shared = route.verb == .get ? ["Carillon-Read", "Carillon-Min-Index"] : []
    if route.transfer == .unary {
      shared.append("Carillon-Timeout")
      shared += route.verb == .get ? ["If-None-Match"] : ["Idempotency-Key", "Idempotency-TTL"]
    }
    if route.expectedVersion != nil { shared.append("If-Match") }
    if route.hasPositions { shared += ["position", "Last-Event-ID"] }
    return all + shared.map { .reference("parameters", $0) }
  }

  private mutating func body(_ route: Route) -> JSON? {
    if route.transfer == .upload {
      return .of(["required": .bool(true), "content": SharedParts.bytes])
    }
    if route.jsonBody != nil {
      return .of(["content": SharedParts.content("application/json", .of([:]))])
    }
    switch route.body {
    case .none: return nil
    case .whole:
      let object = catalog.object(route.request, .body, without: route.variables.map(\.field))
      return .of([
        "required": NodeFacts.requiredFields(of: route.request).isEmpty ? nil : .bool(true),
        "content": SharedParts.content("application/json", object),
      ])
    case .field(let field):
      guard let type = schema.type(of: field) else { return nil }
      // The required fields are listed next to the reference, so that a generated client uses one
      // type for both creating and updating.
      let object = SchemaCatalog.requiring(
        NodeFacts.requiredFields(of: type, in: route), of: type,
        in: catalog.reference(to: type, .body))
      let content = SharedParts.content("application/json", object)
      return .of(["required": .bool(true), "content": content])
    }
  }

  private mutating func responses(_ route: Route) -> JSON {
    let error = JSON.reference("responses", "Error")
    let isCached = route.verb == .get && route.transfer == .unary
    return .of([
      "200": success(route, hasTag: isCached || route.version != nil),
      "204": route.transfer == .events
        ? .of(["description": .string("The stream has ended.")]) : nil,
      "304": isCached
        ? .of([
          "description": .string("The response has not changed since the ETag in `If-None-Match`.")
        ]) : nil,
      "4XX": error, "5XX": error,
    ])
  }

  private mutating func success(_ route: Route, hasTag: Bool) -> JSON {
    if route.transfer == .download {
      return .of(["description": .string("The bundle's archive."), "content": SharedParts.bytes])
    }
    let message = catalog.reference(to: route.response, .answer)
    guard route.transfer == .events else {
      return .of([
        "description": .string(route.response.shortName),
        "headers": .of([
          "ETag": hasTag
            ? SharedParts.header("The resource's version and a hash of the response.") : nil,
          "Link": route.nextPageToken.map { _ in SharedParts.header("The URL of the next page.") },
          "Carillon-Index": SharedParts.header("The log index that the response reflects."),
        ]), "content": SharedParts.content("application/json", message),
      ])
    }
    return .of([
      "description": .string(
        "A stream in which each event or line holds one \(route.response.shortName)."),
      "content": .of([
        EventFormat.lines: .of(["schema": catalog.line(of: route), "x-itemSchema": message]),
        EventFormat.eventStream: .of([
          "schema": .of(["type": .string("string")]), "x-itemSchema": message,
        ]),
      ]),
    ])
  }
}
