import HTTPTypes
import MessageSchema
import Messages
import Units

extension RESTAPI {
  /// Encodes a worker's request. If a completion or a failure cannot be translated, the cluster is told
  /// so, because it would otherwise run the handler again.
  func encode(report body: Bytes, _ call: Call, _ head: HTTPRequest) async throws -> Bytes {
    do {
      return try encode(call, head, body: RESTAPI.repairingTexts(in: body))
    } catch let failure as Failure {
      let name = call.route.method == Methods.WorkerService.failExecution ? "fail" : "complete"
      guard call.route.request[name] != nil else { throw failure }
      var members = [
        JSON.Member("unreadable", .string(failure.message.prefix(bytes: 2_000).withoutNUL))
      ]
      for key in ["execution", "token"] + (name == "fail" ? ["final"] : []) {
        let text = body[RESTAPI.range(of: "/\(name)/\(key)", in: body)].prefix(64)
        if let value = try? JSON(parsing: Bytes(text)) { members.append(JSON.Member(key, value)) }
      }
      let summary = Bytes(JSON.object([JSON.Member(name, .object(members))]).encoded.utf8)
      guard let request = try? encode(call, head, body: summary, query: []) else { throw failure }
      do throws(HTTPProblem) {
        _ = try await node.unary(call.route.method, request, call.options)
      } catch {
        if error.failure.code == .unavailable || error.failure.retryAfter != nil { throw error }
      }
      throw failure
    }
  }

  /// Replaces NUL and lone surrogates with U+FFFD in the texts that only people read.
  static func repairingTexts(in body: Bytes) -> Bytes {
    var repaired = body
    for pointer in ["/fail/error", "/chunk/text", "/progress/message"] {
      JSON.repairEscapes(in: range(of: pointer, in: body), of: &repaired, includingNUL: true)
    }
    return repaired
  }

  /// Finds a value in a text that need not be valid JSON. The range is empty if there is no such value.
  private static func range(of pointer: String, in body: Bytes) -> Range<Int> {
    var cursor = JSONCursor(body)
    let isFound = JSONCursor.steps(ofPointer: pointer).allSatisfy { cursor.enter($0) }
    return isFound ? cursor.skipValue() : 0..<0
  }
}
