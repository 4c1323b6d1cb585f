import Client
import Gateway
import HTTPTypes
import HummingbirdCore
import Messages
import NIOCore
import Units

/// Sends a stream of the API to a page as server-sent events with markup; `stream.js` is the other end.
struct LiveStream: Sendable {
  /// Turns what has arrived into pieces of markup, each with the position after it.
  typealias Renderer = @Sendable ([ResumingStream.Item]) async throws -> [Piece]

  struct Piece {
    var markup: HTML
    var position: String
  }

  /// Responses are gathered this long, so that the page gets few events.
  var gathering = TimeSpan.milliseconds(50)
  private static let maxGathered = 512 << 10
  /// A browser has six connections to a node. A page that gets none to keep asks for this long.
  private static let briefTime = TimeSpan.milliseconds(300)

  func response(_ cursor: some StreamCursor, _ visit: RequestContext, _ render: @escaping Renderer)
    throws
    -> Response
  {
    let stream = try visit.node.access.open(cursor, visit.node.options(isRead: true))
    let isBrief = visit.input["brief"] == "1"
    let silence = isBrief ? LiveStream.briefTime : visit.node.access.heartbeat
    let body = ResponseBody { writer in
      var last = "end"
      do {
        try await writer.write(ByteBuffer(string: ":\n\n"))
        let deadline = Instant.now + LiveStream.briefTime
        while let items = try await gather(stream, within: silence) {
          try await writer.write(ByteBuffer(bytes: LiveStream.events(try await render(items))))
          guard isBrief, items.isEmpty || Instant.now > deadline else { continue }
          last = "pause"
          break
        }
      } catch let problem as HTTPProblem {
        last =
          [.unavailable, .resourceExhausted].contains(problem.failure.code) ? "pause" : "refused"
      }
      try await writer.write(ByteBuffer(string: "event: \(last)\ndata:\n\n"))
      try await writer.finish(nil)
    }
    return Response(
      status: .ok,
      headers: [
        .contentType: "text/event-stream", .cacheControl: "no-store",
        .named("X-Accel-Buffering"): "no",
      ], body: body)
  }

  /// Nil at the end. An error drops what was gathered: the page goes on from its own position.
  private func gather(_ stream: OpenStreams.Stream, within wait: TimeSpan) async throws
    -> [ResumingStream.Item]?
  {
    guard var items = try await stream.next(within: wait) else { return nil }
    let deadline = Instant.now + gathering
    var bytes = items.reduce(0) { $0 + $1.message.count }
    while !items.isEmpty, bytes < LiveStream.maxGathered {
      let rest = deadline - Instant.now
      guard rest > .zero, rest <= gathering, let more = try await stream.next(within: rest) else {
        break
      }
      items += more
      bytes += more.reduce(0) { $0 + $1.message.count }
    }
    return items
  }

  /// Each line end in the markup begins another `data` line. `HTML` writes no carriage return.
  static func events(_ pieces: [Piece]) -> Bytes {
    guard !pieces.isEmpty else { return Bytes(":\n\n".utf8) }
    var text = Bytes()
    for piece in pieces {
      text += "id: \(piece.position)\n".utf8
      for line in piece.markup.bytes.split(separator: 10, omittingEmptySubsequences: false) {
        text += "data: ".utf8
        text += line
        text.append(10)
      }
      text.append(10)
    }
    return text
  }
}
