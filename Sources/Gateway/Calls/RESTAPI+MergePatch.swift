import APISchema
import Client
import GRPC
import HTTPTypes
import HummingbirdCore
import Messages
import Units

/// A merge patch with objects to merge: a read, and a write that expects the version that was read.
extension RESTAPI {
  /// After this many changes by others in between, the caller gets the conflict.
  private static let maxMergeTries = 8

  /// Nil if the request needs no read.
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
    // A repeat would read another version, and the node would take it for another request.
    guard hasVersion || !head.headerFields.contains(.idempotencyKey) else {
      throw Failure.field(
        "Idempotency-Key", .fieldInvalid,
        "a merge patch that merges an object can only be repeated with If-Match: send that too")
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

  /// Nil and 0 if the resource does not exist: the update says so, or makes the queue.
  private func read(before call: Call, _ head: HTTPRequest) async throws -> (JSONSlice?, UInt64) {
    guard let route = call.resource.routes.first(where: { $0.verb == .get }) else {
      preconditionFailure("\(call.route.pattern) has PATCH without GET")
    }
    let builder = RequestBuilder(route, in: schema)
    try builder.add(path: call.values)
    // Without `Carillon-Read`, which could make the read stale.
    let headers = head.headerFields.filter {
      [.authorization, .traceparent, .timeout].contains($0.name)
    }
    let options = try CallOptions(passing: headers, isRead: true)
    do {
      let answer = try await node.unary(route.method, builder.encoded(), options).message
      let json = AnswerWriter.json(answer, as: route.response, in: schema)
      let version = route.version.map { WireView(answer).number($0.number) } ?? 0
      return (try JSONSlice(validating: json), version)
    } catch let problem as HTTPProblem where problem.failure.code == .notFound {
      return (nil, 0)
    } catch let error as JSON.SyntaxError {
      throw Failure.field(
        "body", .fieldInvalid, "the resource is \(error.what): replace it with application/json")
    }
  }
}
