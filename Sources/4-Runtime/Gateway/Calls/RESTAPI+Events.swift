import Client
import GRPC
import HTTPTypes
import HummingbirdCore
import Messages
import NIOCore
import Units

/// Serves the methods that stream their responses.
extension RESTAPI {
  /// How long the HTTP status is delayed, so that an early error can still set it. The head cannot
  /// wait for the first item, because a stream may stay idle indefinitely.
  private static let refusalTime = TimeSpan.seconds(1)

  func events(_ request: Request, _ call: Call, body: Bytes) async throws -> Response {
    let accepted = request.headers[.accept]?.lowercased() ?? ""
    let format = EventFormat(
      isEventStream: accepted.contains(EventFormat.eventStream), type: call.route.response)
    var query = call.target.parameters
    var position = try request.headers.single(.lastEventID)
    if call.route.hasPositions, let index = query.firstIndex(where: { $0.name == "position" }) {
      // The header takes precedence, because EventSource reconnects with its original URL.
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
      // The second header prevents nginx from buffering the events.
      headers: [.contentType: format.contentType, .named("X-Accel-Buffering"): "no"],
      body: ResponseBody { writer in
        do {
          var next = first
          while let items = next {
            // This write waits while the client is not reading, and flow control then pauses the
            // node.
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
          "position", .pageTokenInvalid,
          "'\(position.prefix(bytes: 40))' is not a valid event offset")
      }
      return EventCursor(try SubscribeRequest(decoding: message), after: offset)
    case Methods.ExecutionService.followExecution:
      // The position is echoed in `id:`, where a line break would inject another field.
      guard Metadata.isLegal(value: position) else {
        throw .field(
          "position", .pageTokenInvalid,
          "the value is not a valid stream position: use the position of an earlier item")
      }
      var request = try FollowExecutionRequest(decoding: message)
      request.position = position
      return ExecutionCursor(request)
    default: return StartCursor(path: route.method.path, request: message)
    }
  }
}

extension Route {
  /// Whether the route's stream can be resumed with `position` or `Last-Event-ID`.
  var hasPositions: Bool {
    method == Methods.EventService.subscribe || method == Methods.ExecutionService.followExecution
  }
}
