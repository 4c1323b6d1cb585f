import Client
import Gateway
import HTTPTypes
import HummingbirdCore
import Messages
import NIOCore
import Units

/// The log on an execution's page, and the requests with which `log.js` loads the rest of it.
enum LogRequests {
  /// The log of the attempt that the URL names.
  private struct Source: Sendable {
    let visit: RequestContext
    let attempt: UInt32
    var stream: LogLine.Stream { visit.input["stream"] == "stderr" ? .stderr : .unspecified }

    init(_ visit: RequestContext, attempt: UInt32? = nil) {
      self.visit = visit
      self.attempt = attempt ?? UInt32(visit.input["attempt"]) ?? 0
    }

    func link(_ base: Link) -> Link {
      base.with("attempt", String(attempt)).with("stream", visit.input["stream"])
    }

    var log: Link { .execution(visit.name) / "log" }

    func page(_ token: String, _ chunks: UInt32, tail: Bool = true) async throws -> ListLogsResponse
    {
      try await visit.read(
        Methods.ExecutionService.listLogs,
        ListLogsRequest(
          execution: visit.name, attempt: attempt, stream: stream, pageSize: chunks,
          pageToken: token,
          tail: tail))
    }
  }

  static func section(_ execution: Execution, attempt: UInt32, _ visit: RequestContext) async throws
    -> HTML
  {
    let source = Source(visit, attempt: attempt)
    let isFiltered = source.stream == .stderr
    let other = visit.here.withoutQuery.with("attempt", visit.input["attempt"])
      .with("stream", isFiltered ? "" : "stderr")
    let tools: HTML = """
      <div class="actions"><span id="log-state" data-keep></span>\
      <a class="button" href="\(other)">\(isFiltered ? "All output" : "Only stderr")</a>\
      <label class="button scripted">\
      <input type="checkbox" id="wrap" checked autocomplete="off"> Wrap</label>\
      <a class="button" href="\(source.link(source.log))">Download</a></div>
      """
    let title = execution.attempt > 1 ? "Log of attempt \(attempt)" : "Log"
    let head: HTML = #"<div class="heading"><h2>\#(title)</h2>\#(tools)</div>"#
    // A refresh does not change the log lines.
    let lines: HTML =
      visit.purpose == .refresh
      ? #"<div id="log" data-keep></div>"# : try await view(execution, source)
    return #"<section id="output">\#(head)\#(lines)</section>"#
  }

  private static func view(_ execution: Execution, _ source: Source) async throws -> HTML {
    let place = LogTail.Place(source.visit.input)
    let tail = try await LogTail(before: place, maximum: 200, bytes: 32 << 10) {
      try await source.page($0, $1)
    }
    var attributes = HTML()
    if !execution.state.hasEnded, source.attempt >= execution.attempt, place == LogTail.Place() {
      let follow = source.link(source.log / "follow")
      attributes = #" data-follow="\#(follow)" data-position="\#(value: tail.followPosition)""#
    }
    let earlier = tail.earlier.map { place -> HTML in
      """
      <a id="earlier" href="\(place.added(to: source.link(.execution(execution.id))))" \
      data-more="\(place.added(to: source.link(source.log / "earlier")))">Earlier lines</a>
      """
    }
    return """
      <div id="log" data-keep role="region" aria-label="Log lines" tabindex="0" \
      data-attempt="\(source.attempt)" data-time="\(tail.lines.last?.time?.stamp ?? "")"\(attributes)>\
      <div>\(earlier)<div id="lines">\(LogText.blocks(tail.lines))</div></div></div>
      """
  }

  /// Serves blocks of earlier lines. The `Link` header points to the lines before them.
  static func earlier(_ visit: RequestContext) async throws -> Response {
    let source = Source(visit)
    let tail = try await LogTail(
      before: LogTail.Place(visit.input), maximum: 4_000, bytes: 512 << 10
    ) {
      try await source.page($0, $1)
    }
    var response = Body(LogText.blocks(tail.lines).bytes, compresses: false).response(
      to: HTTPFields())
    if let place = tail.earlier {
      response.headers[.named("Link")] = "<\(place.added(to: visit.here).text)>; rel=\"prev\""
    }
    return response
  }

  /// Streams the lines after a position, and continues with later attempts.
  static func follow(_ visit: RequestContext) throws -> Response {
    let position = visit.input["position"]
    // The position is echoed in `id:`, where a line break would start another field.
    guard position.utf8.allSatisfy({ $0 > 0x20 && $0 < 0x7F }) else {
      throw Failure.field("position", .pageTokenInvalid, "invalid stream position")
    }
    let cursor = ExecutionCursor(FollowExecutionRequest(execution: visit.name, position: position))
    let stream = Source(visit).stream
    return try LiveStream().response(cursor, visit) { items in
      try stride(from: 0, to: items.count, by: LogText.blockLines).map { start in
        var piece = LiveStream.Piece(markup: "", position: position)
        for item in items[start...].prefix(LogText.blockLines) {
          piece.position = item.position ?? piece.position
          guard case .line(let line) = try FollowExecutionResponse(decoding: item.message).item,
            stream == .unspecified || stream == line.stream
          else { continue }
          piece.markup += LogText.line(line)
        }
        return piece
      }
    }
  }

  /// Serves the log as plain text, exactly as the job wrote it.
  static func download(_ visit: RequestContext) async throws -> Response {
    let source = Source(visit)
    let first = try await source.page("", 200, tail: false)
    let body = ResponseBody { writer in
      var page = first
      while true {
        var text = ByteBuffer()
        for line in page.lines {
          if line.followsUnexplainedGap {
            text.writeString("[\(line.droppedBytes) bytes were dropped]\n")
          }
          text.writeString(line.text)
          if line.text.utf8.last != 10 { text.writeString("\n") }
        }
        if text.readableBytes > 0 { try await writer.write(text) }
        guard !page.nextPageToken.isEmpty else { break }
        page = try await source.page(page.nextPageToken, 200, tail: false)
      }
      try await writer.finish(nil)
    }
    return .download("\(visit.name)-\(source.attempt).log", type: "text/plain; charset=utf-8", body)
  }
}
