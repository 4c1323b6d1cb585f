import Client
import Gateway
import HTTPTypes
import HummingbirdCore
import Messages
import NIOCore
import Units

/// Forwards an API stream to a page as server-sent events that contain markup. `stream.js` is the
/// client.
struct LiveStream: Sendable {
  /// Converts received items to pieces of markup, each with the stream position after it.
  typealias Renderer = @Sendable ([ResumingStream.Item]) async throws -> [Piece]

  struct Piece {
    var markup: HTML
    var position: String
  }

  /// Responses are batched for this long, so that the page receives fewer events.
  var gathering = TimeSpan.milliseconds(50)
  private static let maxGathered = 512 << 10
  /// The duration of a short poll. A browser allows six connections to a node, and a page that
  /// cannot keep one open polls instead.
  private static let briefTime = TimeSpan.milliseconds(300)

  func response(
    _ cursor: some StreamCursor, _ context: RequestContext, _ render: @escaping Renderer
  )
    throws
    -> Response
  {
    let stream = try context.node.access.open(cursor, context.node.options(isRead: true))
    let isBrief = context.input["brief"] == "1"
    let silence = isBrief ? LiveStream.briefTime : context.node.access.heartbeat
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

  /// Returns nil at the end of the stream. An error drops the batch, and the page resumes from its
  /// own position.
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

  /// Encodes the pieces as events. Each line break in the markup starts another `data` line. `HTML`
  /// never writes a carriage return.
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
