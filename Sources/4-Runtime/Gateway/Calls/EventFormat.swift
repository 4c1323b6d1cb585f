import Client
import MessageSchema
import Messages
import Units

/// Formats the responses of a stream as server-sent events or as lines of JSON.
struct EventFormat {
  /// The ID of the event that ends a stream. EventSource reconnects even after that event, and
  /// sends this ID back.
  static let endID = "end"
  static let eventStream = "text/event-stream"
  static let lines = "application/x-ndjson"

  let isEventStream: Bool
  let type: MessageType

  var contentType: String { isEventStream ? EventFormat.eventStream : EventFormat.lines }

  /// The bytes that are sent on an idle stream, so that proxies keep the connection open and a
  /// disconnected client is detected.
  var heartbeat: Bytes { Bytes(isEventStream ? ":\n\n".utf8 : "{}\n".utf8) }

  var end: Bytes {
    isEventStream ? Bytes("event: end\nid: \(EventFormat.endID)\ndata: {}\n\n".utf8) : []
  }

  /// Returns the last item of a failed stream. The event is not named `error`, because EventSource
  /// uses that name for a lost connection.
  func failure(_ problem: HTTPProblem) -> Bytes {
    guard isEventStream else { return problem.json + "\n".utf8 }
    return Bytes("event: failure\ndata: ".utf8) + problem.json + "\n\n".utf8
  }

  func text(of items: [ResumingStream.Item]) -> Bytes {
    let hasOwnPosition = type["position"] != nil
    var writer = MessageWriter(.api)
    for item in items {
      if isEventStream {
        if let position = item.position { writer.output.put(text: "id: \(position)\n") }
        writer.output.put(text: "data: ")
      }
      writer.output.put("{")
      if let position = item.position, !hasOwnPosition {
        writer.output.put(text: #""position":"#)
        writer.output.string(position)
      }
      writer.members(of: WireView(item.message), as: type)
      writer.output.put(text: isEventStream ? "}\n\n" : "}\n")
    }
    return writer.output.bytes
  }
}
