import Client
import GRPC
import HTTPTypes
import HummingbirdCore
import Messages
import NIOCore
import Units

/// Server streams.
extension RESTAPI {
  /// A refusal that comes within this time gets its HTTP status. A stream may be silent for good, so
  /// its head cannot wait for a response.
  private static let refusalTime = TimeSpan.seconds(1)

  func events(_ request: Request, _ call: Call, body: Bytes) async throws -> Response {
    let accepted = request.headers[.accept]?.lowercased() ?? ""
    let format = EventFormat(
      isEventStream: accepted.contains(EventFormat.eventStream), type: call.route.response)
    var query = call.target.parameters
    var position = try request.headers.single(.lastEventID)
    if call.route.hasPositions, let index = query.firstIndex(where: { $0.name == "position" }) {
      // EventSource keeps its URL when it reconnects, so the header is the newer one.
      let given = query.remove(at: index).value
      position = position ?? given
    }
    if position == EventFormat.endID { return Response(status: .noContent) }
    let message = try encode(call, request.head, body: body, query: query)
    let cursor = try RESTAPI.cursor(call.route, message, after: position ?? "")
    let stream = try streams.open(cursor, call.options)
    let first = try await stream.next(within: RESTAPI.refusalTime)
    let heartbeat = limits.heartbeat
    return Response(
      status: .ok,
      // The second header keeps nginx from holding events back.
      headers: [.contentType: format.contentType, .named("X-Accel-Buffering"): "no"],
      body: ResponseBody { writer in
        do {
          var next = first
          while let items = next {
            // While the client does not read, this waits, and flow control stops the node.
            try await writer.write(
              ByteBuffer(bytes: items.isEmpty ? format.heartbeat : format.text(of: items)))
            next = try await stream.next(within: heartbeat)
          }
          try await writer.write(ByteBuffer(bytes: format.end))
        } catch let problem as HTTPProblem {
          try await writer.write(ByteBuffer(bytes: format.failure(problem)))
        }
        try await writer.finish(nil)
      })
  }

  private static func cursor(
    _ route: Route, _ message: Bytes, after position: String
  ) throws(Failure) -> any StreamCursor {
    switch route.method {
    case Methods.EventService.subscribe:
      let offset = ScalarText.integer(position, as: UInt64.self)
      guard offset != nil || position.isEmpty else {
        throw .field(
          "position", .pageTokenInvalid, "'\(position.prefix(bytes: 40))' is no offset of an event")
      }
      return EventCursor(try SubscribeRequest(decoding: message), after: offset)
    case Methods.ExecutionService.followExecution:
      // It comes back in `id:`, where a line end would begin another field.
      guard Metadata.isLegal(value: position) else {
        throw .field("position", .pageTokenInvalid, "it is no position of a follow stream")
      }
      var request = try FollowExecutionRequest(decoding: message)
      request.position = position
      return ExecutionCursor(request)
    default: return StartCursor(path: route.method.path, request: message)
    }
  }
}

extension Route {
  /// Whether its stream can be continued with `position` or `Last-Event-ID`.
  var hasPositions: Bool {
    method == Methods.EventService.subscribe || method == Methods.ExecutionService.followExecution
  }
}
