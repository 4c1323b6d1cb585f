import HTTPTypes
package import HummingbirdCore
import Messages
import NIOCore

/// Serves the requests outside `/api/`. They have already passed the checks of `Host` and `Origin`,
/// and the gateway adds the security headers to their responses.
package protocol Pages: Sendable {
  func respond(to request: Request, _ node: NodeAccess) async throws -> Response
  /// Returns the response to a request that failed those checks.
  func refusal(_ problem: HTTPProblem) -> Response
}

/// Handles every request: it applies `BrowserGuard`, calls the API or a page, and adds the common
/// response headers.
struct Responder: Sendable {
  let browsers: BrowserGuard
  let api: RESTAPI
  let pages: (any Pages)?

  /// How long a client that is still sending has to read its error response. Closing immediately
  /// would reset the connection, which discards the data that the client has not read.
  private static let lingering = TimeAmount.seconds(2)

  func respond(to request: Request, _ writer: consuming ResponseWriter, on channel: any Channel)
    async throws
  {
    var response: Response
    var isBodyUnread = request.head.hasBody
    let pages = api.target(of: request.head).hasPrefix("/api/") ? nil : pages
    do {
      try browsers.check(request.head)
      let plan = pages == nil ? try api.plan(request.head) : nil
      if isBodyUnread, request.headers[.expect]?.lowercased() == "100-continue" {
        try await writer.writeInformationalHead(HTTPResponse(status: .continue))
      }
      isBodyUnread = false
      if let plan {
        response = try await api.respond(to: request, plan)
      } else {
        response = try await pages?.respond(to: request, api.node) ?? Response(status: .notFound)
      }
    } catch let failure as Failure {
      response = HTTPProblem(failure).response
    } catch let problem as HTTPProblem {
      response = pages?.refusal(problem) ?? problem.response
    }
    if isBodyUnread { response.headers[.connection] = "close" }
    try await Responder.write(response, to: request, writer, on: channel)
  }

  static func write(
    _ response: consuming Response, to request: Request, _ writer: consuming ResponseWriter,
    on channel: any Channel
  ) async throws {
    BrowserGuard.protect(&response.headers)
    response.headers.append(DateHeader.now)
    let closes = response.headers.contains(.connection)
    let head = response.head
    try await writer.write(response: head, body: request.method == .head ? .init() : response.body)
    if closes { channel.eventLoop.scheduleTask(in: lingering) { channel.close(promise: nil) } }
  }
}
