import Gateway
import HTTPTypes
import HummingbirdCore
import Messages
import Units

/// Adds the header and footer to pages, and shares refreshed content between users with the same
/// permissions.
final class Views: Sendable {
  static let refreshHeader = HTTPField.Name.named("Carillon-Refresh")

  private let refreshed = SharedResults<Body>(
    fresh: .seconds(1), unchanged: .seconds(3), maximum: 256)
  private let statuses = SharedResults<ClusterStatus>(
    fresh: .seconds(1), unchanged: .seconds(2), maximum: 256)
  private let switches = SharedResults<ModuleSwitch>(
    fresh: .seconds(2), unchanged: .seconds(2), maximum: 256)

  func complete(_ context: RequestContext, _ admitted: VisitorCheck.Admitted) -> RequestContext {
    var context = context
    (context.identity, context.node) = (admitted.identity, admitted.node)
    let (key, index, node) = (context.rights, admitted.index, admitted.node)
    context.status = { [statuses] in
      try await statuses.value(key, at: .now, index: index) {
        try await node.read(Methods.ClusterService.getStatus, GetStatusRequest())
      }
    }
    return context
  }

  /// Renders a complete page. It is never shared, so that users see their own changes immediately.
  func show(_ context: RequestContext, _ headers: HTTPFields, _ render: () async throws -> Page)
    async throws
    -> Response
  {
    var page: Page
    do {
      page = try await render()
    } catch {
      let problem = try HTTPProblem(any: error)
      page = Page(problem.failure, problem.status)
    }
    // Otherwise the first refresh could show older content than this page.
    refreshed.forget(Views.key(context))
    let notice = Cookie.notice.value(in: headers)
    let document = page.document(
      for: context, strip: await Views.strip(context), modules: await moduleSwitch(context),
      notice: WriteWarnings.html(notice ?? "", above: page))
    var response = Body(
      await context.namingPeople(in: document), compresses: context.purpose == .view
    )
    .response(status: page.status, to: headers)
    if notice != nil { response.headers.append(Cookie.notice.set(nil)) }
    return response
  }

  /// Returns the parts of a page that change, or 304 if they are unchanged.
  func refresh(
    _ context: RequestContext, at index: String, _ headers: HTTPFields,
    _ render: @escaping @Sendable () async throws -> (Page, RequestContext)
  ) async throws -> Response {
    let body = try await refreshed.value(Views.key(context), at: .now, index: index) {
      let (page, context) = try await render()
      return Body(await context.namingPeople(in: Views.strip(context) + page.main))
    }
    var response =
      headers[.ifNoneMatch] == body.tag
      ? Response(status: .notModified) : body.response(to: headers)
    response.headers[.eTag] = body.tag
    return response
  }

  /// Drops all shared results, so that a change is visible immediately.
  func forgetAll() {
    refreshed.forgetAll()
    statuses.forgetAll()
    switches.forgetAll()
  }

  private static func key(_ context: RequestContext) -> String {
    "\(context.here.text) \(context.module) \(context.rights)"
  }

  private func moduleSwitch(_ context: RequestContext) async -> HTML {
    guard ModuleSwitch.isShown(at: context.here), context.may(.viewer) else { return "" }
    let known = try? await switches.value(context.rights, at: .now, index: "") {
      try await ModuleSwitch.read(context.node)
    }
    return (known ?? ModuleSwitch()).html(context)
  }

  private static func strip(_ context: RequestContext) async -> HTML {
    StatusStrip.html(context.may(.viewer) ? try? await context.status() : nil, context)
  }
}
