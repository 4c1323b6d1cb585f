import Client
import Gateway
import HTTPTypes
import HummingbirdCore
import Messages
import NIOCore
import Units

/// The log on an execution's page, and the requests with which `log.js` loads the rest of it.
enum LogRequests {
  /// The log that the URL names: that of one attempt, or the joint log of a flow.
  private struct Source: Sendable {
    let context: RequestContext
    let execution: String
    /// 0 for a joint log.
    let attempt: UInt32
    let isJoint: Bool
    var stream: LogLine.Stream { context.input["stream"] == "stderr" ? .stderr : .unspecified }

    init(
      _ context: RequestContext, of id: String? = nil, attempt: UInt32? = nil, isJoint: Bool? = nil
    ) {
      (self.context, execution) = (context, id ?? context.name)
      self.isJoint = isJoint ?? (context.input["parts"] == "1")
      self.attempt = self.isJoint ? 0 : attempt ?? UInt32(context.input["attempt"]) ?? 0
    }

    func link(_ base: Link) -> Link {
      (isJoint ? base.with("parts", "1") : base.with("attempt", String(attempt)))
        .with("stream", context.input["stream"])
    }

    var log: Link { .execution(execution) / "log" }

    func tail(before place: LogTail.Place, maximum: Int, bytes: Int) async throws -> LogTail {
      let list = { try await page($0, $1) }
      return isJoint
        ? try await LogTail(jointBefore: place, maximum: maximum, bytes: bytes, list: list)
        : try await LogTail(before: place, maximum: maximum, bytes: bytes, list: list)
    }

    /// - Parameter size: the number of chunks or, in a joint log, of lines.
    func page(_ token: String, _ size: UInt32, tail: Bool = true) async throws -> ListLogsResponse {
      try await context.read(
        Methods.ExecutionService.listLogs,
        ListLogsRequest(
          execution: execution, attempt: attempt, stream: stream, pageSize: size,
          pageToken: token, tail: tail, parts: isJoint))
    }
  }

  /// Returns the log of `execution` and its tools, for the page of `run`.
  static func section(
    _ execution: Execution, attempt: UInt32, isJoint: Bool, in run: Execution, at page: Link,
    _ context: RequestContext
  ) async throws -> HTML {
    let source = Source(context, of: execution.id, attempt: attempt, isJoint: isJoint)
    let isFiltered = source.stream == .stderr
    // A refresh does not change the log lines.
    let lines: HTML =
      context.purpose == .refresh
      ? #"<div id="log" data-keep></div>"# : try await view(execution, source, at: page)
    return """
      <div class="actions" id="log-tools"><form class="filter" role="search" aria-label="Log" \
      action="\(Link("logs"))"><input type="hidden" name="execution" \
      value="\(run.id)"><input name="q" type="search" required \
      aria-label="Search this run's logs" placeholder="Search this run's logs"></form><span \
      id="log-state" data-keep></span><a class="button" \
      href="\(page.with("stream", isFiltered ? "" : "stderr"))">\
      \(isFiltered ? "All output" : "Only stderr")</a>\
      <label class="button scripted"><input type="checkbox" id="wrap" checked autocomplete="off"> \
      Wrap</label><a class="button" href="\(source.link(source.log))">Download</a></div>\(lines)
      """
  }

  private static func view(_ execution: Execution, _ source: Source, at page: Link) async throws
    -> HTML
  {
    let place = LogTail.Place(source.context.input)
    let target = source.isJoint ? nil : UInt64(source.context.input["line"])
    var tail: LogTail
    var isAtEnd = place == LogTail.Place()
    do {
      tail = try await source.tail(before: place, maximum: 200, bytes: 32 << 10)
      if let target, tail.earlier != nil, target < tail.lines.first?.offset ?? .max {
        (tail, isAtEnd) = (try await LogTail(around: target, list: source.page), false)
      }
    } catch let problem as HTTPProblem where problem.failure.reason == .logUnavailable {
      return #"<div id="log" data-keep><div id="lines">\#(problem.failure.message)</div></div>"#
    }
    var attributes = HTML()
    let isLive =
      source.isJoint
      ? tail.isOpen : !execution.state.hasEnded && source.attempt >= execution.attempt
    if isLive, isAtEnd {
      let follow = source.link(source.log / "follow")
      attributes = #" data-follow="\#(follow)" data-position="\#(value: tail.followPosition)""#
    }
    let here = source.link(page)
    let earlier = tail.earlier.map { place -> HTML in
      """
      <a id="earlier" href="\(place.added(to: here))" \
      data-more="\(place.added(to: source.link(source.log / "earlier")))">Earlier lines</a>
      """
    }
    let later = HTML.line(
      tail.later.map { .link("Later lines", here.with("line", String($0))) },
      .link("End of the log", here))
    let lines = LogText.blocks(tail.lines, of: source.context.name, target: target)
    return """
      <div id="log" data-keep role="region" aria-label="Log lines" tabindex="0" \
      data-attempt="\(source.attempt)" data-time="\(tail.lines.last?.time?.stamp ?? "")"\(attributes)>\
      <div>\(earlier)<div id="lines">\(lines)</div>\
      \(if: !isAtEnd, #"<p id="later">\#(later)</p>"#)</div></div>
      """
  }

  /// Serves blocks of earlier lines. The `Link` header points to the lines before them.
  static func earlier(_ context: RequestContext) async throws -> Response {
    let source = Source(context)
    let tail = try await source.tail(
      before: LogTail.Place(context.input), maximum: 4_000, bytes: 512 << 10)
    var response = Body(LogText.blocks(tail.lines, of: context.name).bytes, compresses: false)
      .response(
        to: HTTPFields())
    if let place = tail.earlier {
      response.headers[.named("Link")] = "<\(place.added(to: context.here).text)>; rel=\"prev\""
    }
    return response
  }

  /// Streams the lines after a position, and continues with later attempts.
  static func follow(_ context: RequestContext) throws -> Response {
    let position = context.input["position"]
    // The position is echoed in `id:`, where a line break would start another field.
    guard position.utf8.allSatisfy({ $0 > 0x20 && $0 < 0x7F }) else {
      throw Failure.field("position", .pageTokenInvalid, "invalid stream position")
    }
    let (stream, isJoint) = (Source(context).stream, Source(context).isJoint)
    let cursor = ExecutionCursor(
      FollowExecutionRequest(execution: context.name, position: position, partLogs: isJoint))
    return try LiveStream().response(cursor, context) { items in
      try stride(from: 0, to: items.count, by: LogText.blockLines).map { start in
        var piece = LiveStream.Piece(markup: "", position: position)
        for item in items[start...].prefix(LogText.blockLines) {
          piece.position = item.position ?? piece.position
          guard case .line(let line) = try FollowExecutionResponse(decoding: item.message).item,
            stream == .unspecified || stream == line.stream
          else { continue }
          piece.markup += LogText.line(line, of: context.name)
        }
        return piece
      }
    }
  }

  /// Serves the log as plain text, exactly as the job wrote it. In a joint log, each line
  /// follows the name of its part.
  static func download(_ context: RequestContext) async throws -> Response {
    let source = Source(context)
    let size: UInt32 = source.isJoint ? 1_000 : 200
    let first = try await source.page("", size, tail: false)
    let body = ResponseBody { writer in
      var page = first
      while true {
        var text = ByteBuffer()
        for line in page.lines {
          // The name of an item is the user's text, and may contain a line break.
          let label =
            line.part.isEmpty ? "" : String(line.source.map { $0.isNewline ? " " : $0 }) + " | "
          if line.followsUnexplainedGap {
            text.writeString("\(label)[\(line.droppedBytes) bytes were dropped]\n")
          }
          text.writeString(label + line.text)
          if line.text.utf8.last != 10 { text.writeString("\n") }
        }
        if text.readableBytes > 0 { try await writer.write(text) }
        guard !page.nextPageToken.isEmpty else { break }
        page = try await source.page(page.nextPageToken, size, tail: false)
      }
      try await writer.finish(nil)
    }
    let name = source.isJoint ? context.name : "\(context.name)-\(source.attempt)"
    return .download("\(name).log", type: "text/plain; charset=utf-8", body)
  }
}
