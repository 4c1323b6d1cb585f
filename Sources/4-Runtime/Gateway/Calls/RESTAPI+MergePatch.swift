import Client
import HTTPTypes
import HummingbirdCore
import MessageSchema
import Messages
import Units

/// Applies a merge patch that contains nested objects. It reads the resource, merges the patch, and
/// writes the result on condition that the version has not changed.
extension RESTAPI {
  /// The maximum number of tries. If other clients keep changing the resource, the caller gets the
  /// conflict.
  private static let maxMergeTries = 8

  /// Returns the request's merge patch, or nil if the request can be applied without reading the
  /// resource.
  func mergePatch(in body: Bytes, _ head: HTTPRequest, _ call: Call) -> MergePatch? {
    guard call.route.verb == .patch, JSONBodies.mediaType(of: head) == MergePatch.contentType,
      let patch = try? JSONSlice(validating: body)
    else { return nil }
    return MergePatch(patch, of: call.route.response, in: schema)
  }

  func apply(_ patch: MergePatch, _ head: HTTPRequest, _ call: Call) async throws -> Response {
    let hasVersion =
      try head.headerFields[.ifMatch].flatMap(EntityTag.version) != nil
      || call.target.parameters.contains {
        call.route.request.spellings[$0.name]?.field === call.route.expectedVersion
      }
    // A retry could read a different version, and the node would then treat it as a different
    // request.
    guard hasVersion || !head.headerFields.contains(.idempotencyKey) else {
      throw Failure.field(
        "Idempotency-Key", .fieldInvalid,
        """
        a merge patch with nested objects can use an idempotency key only if it also has an \
        If-Match header
        """)
    }
    var tries = 0
    while true {
      tries += 1
      let (resource, version) = try await read(before: call, head)
      var query = call.target.parameters
      if !hasVersion { query.append(.init(name: "expectedVersion", value: "\(version)")) }
      let message = try encode(call, head, body: patch.applied(to: resource), query: query)
      do {
        return try await unary(message, head, call)
      } catch let problem as HTTPProblem
        where problem.failure.reason == .versionMismatch && !hasVersion
        && tries < RESTAPI.maxMergeTries
      {
        continue
      }
    }
  }

  /// Returns the resource and its version. Returns nil and 0 if the resource does not exist, in
  /// which case the update reports that, or creates the queue.
  private func read(before call: Call, _ head: HTTPRequest) async throws -> (JSONSlice?, UInt64) {
    guard let route = call.resource.routes.first(where: { $0.verb == .get }) else {
      preconditionFailure("\(call.route.pattern) has PATCH without GET")
    }
    let builder = RequestBuilder(route, in: schema)
    try builder.add(path: call.values)
    // Omit `Carillon-Read`, which could make the read stale.
    let headers = head.headerFields.filter {
      [.authorization, .traceparent, .timeout].contains($0.name)
    }
    let options = try CallOptions(passing: headers, isRead: true)
    do {
      let answer = try await node.unary(route.method, builder.encoded(), options).message
      let json = MessageWriter.json(answer, as: route.response, in: schema)
      let version = route.version.map { WireView(answer).number($0.number) } ?? 0
      return (try JSONSlice(validating: json), version)
    } catch let problem as HTTPProblem where problem.failure.code == .notFound {
      return (nil, 0)
    } catch let error as JSON.SyntaxError {
      throw Failure.field(
        "body", .fieldInvalid,
        """
        the patch cannot be merged because the resource is \(error.what): send it as \
        application/json to replace the fields instead
        """)
    }
  }
}
