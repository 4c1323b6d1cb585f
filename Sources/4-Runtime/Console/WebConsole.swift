package import Gateway
import HTTPTypes
package import HummingbirdCore
import Messages
import Units

/// The web console. It receives all requests outside `/api/`, authenticates the user, and
/// dispatches to a page.
package final class WebConsole: Pages {
  private static let policy = """
    default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self'; \
    form-action 'self'; base-uri 'none'; frame-ancestors 'none'; require-trusted-types-for 'script'; \
    trusted-types carillon
    """

  private let visitorCheck = VisitorCheck()
  private let views = Views()
  private let manual: Manual

  package init(under base: BasePath, manualDirectory: String) {
    Link.base = base
    manual = Manual(directory: manualDirectory)
  }

  package func respond(to request: Request, _ access: NodeAccess) async throws -> Response {
    var response: Response
    do {
      response = try await answer(request, access)
    } catch {
      let problem = try HTTPProblem(any: error)
      let page = Page(problem.failure, problem.status)
      response = Body(page.bareDocument.bytes).response(status: page.status, to: request.headers)
      // The body of a POST may be unread.
      if request.method == .post { response.headers[.connection] = "close" }
    }
    if !response.headers.contains(.contentSecurityPolicy) {
      response.headers[.contentSecurityPolicy] = WebConsole.policy
    }
    // With `no-referrer`, browsers submit forms with `Origin: null`, which the gateway rejects.
    response.headers[.named("Referrer-Policy")] = "same-origin"
    return response
  }

  package func refusal(_ problem: HTTPProblem) -> Response {
    let page = Page(
      problem.failure, problem.status,
      more: "<p>Nothing was changed. Open the console at its configured URL and try again.</p>")
    var response = Body(page.plainDocument.bytes).response(status: page.status, to: HTTPFields())
    response.headers[.contentSecurityPolicy] =
      "default-src 'none'; img-src data:; frame-ancestors 'none'"
    return response
  }

  private func answer(_ request: Request, _ access: NodeAccess) async throws -> Response {
    let here = try Link(target: request.head.path ?? "/")
    let isPost = request.method == .post
    guard isPost || request.head.isRead else { throw WebConsole.notAllowed(request) }
    guard Link.base.removed(from: request.head.path ?? "/") != nil else {
      // A redirect would loop forever behind a proxy that strips the path.
      throw Failure(
        .notFound, .notFound,
        """
        the console is at \(Link.overview.text): configure the proxy to forward that path \
        unchanged
        """)
    }
    if !isPost, let asset = Assets.response(to: here, request.headers) { return asset }
    if !isPost, let file = try manual.response(to: here, request.headers) { return file }
    let token = Cookie.session.value(in: request.headers).flatMap { try? AccessToken(checking: $0) }
    guard let user = SingleSignOn.newProxyUser(in: request.headers) else {
      return try await dispatch(request, to: here, token, access)
    }
    // The session belongs to the person who used the proxy before.
    if token != nil {
      let _: Empty? = try? await NodeCaller(access: access, token: token).write(
        Methods.AccessService.signOut, Empty())
    }
    var response = try await dispatch(request, to: here, nil, access)
    if !response.headers[values: .setCookie].contains(where: {
      $0.hasPrefix(Cookie.session.name + "=")
    }) {
      response.headers.append(Cookie.session.set(nil))
    }
    response.headers.append(Cookie.proxyUser.set(user))
    return response
  }

  private func dispatch(
    _ request: Request, to here: Link, _ token: AccessToken?, _ access: NodeAccess
  ) async throws -> Response {
    let (route, isPost) = (Routes.find(here.segments), request.method == .post)
    var context = RequestContext(
      here: here, names: route?.names ?? [], input: here.query,
      node: NodeCaller(access: access, token: token))
    context.module = ModuleSwitch.chosen(in: request.headers)

    switch route?.handler {
    case .upload(let receive) where isPost:
      guard let context = try await admit(context) else { throw WebConsole.signedOut }
      return try await receive(context, request)
    case .data(let respond) where !isPost:
      guard let context = try await admit(context) else {
        return WebConsole.toSignIn(here, request.headers)
      }
      return try await respond(context)
    case .form(let make) where isPost:
      context.input = try await WebConsole.fields(of: request, here, access)
      return try await post(make, context, request.headers)
    case .page(let render) where request.headers.contains(Views.refreshHeader) && !isPost:
      return try await refresh(render, context, request.headers)
    case nil where here.segments == Link.signIn.segments:
      if isPost { context.input = try await WebConsole.fields(of: request, here, access) }
      return try await signIn(context, isPost: isPost, request.headers)
    case nil where here.segments.starts(with: Link.signIn.segments) && !isPost:
      return try await SingleSignOn(request.head, access).respond(to: here)
    case nil where here.segments == ModuleSwitch.address.segments:
      guard isPost else { return .redirect(to: SignIn.next(here.query)) }
      return try ModuleSwitch.choose(await WebConsole.fields(of: request, here, access))
    case nil where here.segments == ["sign-out"] && isPost: return try await signOut(context)
    default:
      guard !isPost else { throw WebConsole.notAllowed(request) }
      guard let context = try await admit(context, onlyReads: true) else {
        return WebConsole.toSignIn(here, request.headers)
      }
      return try await views.show(context, request.headers) {
        switch route?.handler {
        case .page(let render): return try await render(context)
        case .form(let make):
          try context.requireForForm(
            Routes.role(forFormAt: here.segments, manager: context.managerRole))
          return try await make(context).page()
        default: throw Failure(.notFound, .notFound, "there is no page at this URL")
        }
      }
    }
  }

  /// Returns the context with the user's identity, or nil if the user must sign in.
  private func admit(_ context: RequestContext, onlyReads: Bool = false) async throws
    -> RequestContext?
  {
    guard var admitted = try await visitorCheck.admit(context.node) else { return nil }
    admitted.node.hasCaughtUp = onlyReads
    return views.complete(context, admitted)
  }

  private func refresh(
    _ render: @escaping @Sendable (RequestContext) async throws -> Page, _ context: RequestContext,
    _ headers: HTTPFields
  ) async throws -> Response {
    guard let local = try await visitorCheck.admitLocally(context.node) else {
      throw WebConsole.signedOut
    }
    let known = views.complete(context, local)
    return try await views.refresh(known, at: local.index, headers) {
      guard var context = try await self.admit(context, onlyReads: true) else {
        throw WebConsole.signedOut
      }
      // The result is shared under the permissions that this node knew locally, so it must not show
      // more than those allow.
      guard context.rights == known.rights else {
        throw Failure(.unavailable, .notReady, "your roles have just changed")
      }
      context.purpose = .refresh
      return (try await render(context), context)
    }
  }

  private func post(
    _ make: @Sendable (RequestContext) async throws -> Form, _ context: RequestContext,
    _ headers: HTTPFields
  ) async throws -> Response {
    var context = context
    context.purpose = context.input.value(Form.previewName) == nil ? .submit : .preview
    var session: AccessToken?
    var problem: Failure?
    // The form came back through the sign-in page. It is shown again for review instead of being
    // submitted.
    if let typed = context.input.value(SignIn.tokenName) {
      context.input.set(SignIn.tokenName, nil)
      context.purpose = .preview
      do {
        // The token is empty if the user has signed in through an issuer in another tab.
        if !typed.isEmpty { session = try await SignIn.exchange(typed, context.node.access) }
      } catch {
        problem = try HTTPProblem(any: error).failure
      }
      if !typed.isEmpty { context.node.token = session }
    }
    let admitted: RequestContext?
    do {
      admitted = try await admit(context)
    } catch {
      return WebConsole.bare(Form.kept(context, after: try HTTPProblem(any: error)), headers)
    }
    guard let admitted else {
      let choices = await SingleSignOn.choices(context.node.access, headers, next: .overview)
      var page = SignIn.page(action: context.here, choices, kept: context.input, problem: problem)
      page.status = .forbidden
      return WebConsole.bare(page, headers)
    }
    var response: Response
    let outcome = try await Form.handle(make, admitted)
    if admitted.purpose == .submit { views.forgetAll() }
    switch outcome {
    case .done(let notice, let next):
      response = .redirect(to: next, notice: admitted.warnings.added(to: notice))
    case .show(let page): response = try await views.show(admitted, headers) { page }
    }
    if let session { response.headers.append(Cookie.session.set(session.secret)) }
    return response
  }

  private func signIn(_ context: RequestContext, isPost: Bool, _ headers: HTTPFields) async throws
    -> Response
  {
    let next = SignIn.next(context.input)
    let action = Link.signIn.leading(to: next)
    guard isPost else {
      // A signed-in user also gets the page, because its URL may contain a ticket for another
      // principal.
      let isOpen = try await admit(context)?.identity.accessEnabled == false
      let choices = await SingleSignOn.choices(context.node.access, headers, next: next)
      return isOpen
        ? .redirect(to: next) : WebConsole.bare(SignIn.page(action: action, choices), headers)
    }
    do {
      let token = try await SignIn.exchange(context.input[SignIn.tokenName], context.node.access)
      var response = Response.redirect(to: next)
      response.headers.append(Cookie.session.set(token.secret))
      return response
    } catch {
      let choices = await SingleSignOn.choices(context.node.access, headers, next: next)
      var page = SignIn.page(action: action, choices, problem: try HTTPProblem(any: error).failure)
      page.status = .forbidden
      return WebConsole.bare(page, headers)
    }
  }

  private func signOut(_ context: RequestContext) async throws -> Response {
    var response = Response.redirect(to: .signIn)
    do {
      if context.node.token != nil {
        try await context.perform(Methods.AccessService.signOut, Empty())
      }
    } catch let problem as HTTPProblem where problem.failure.code != .unauthenticated {
      let more: HTML =
        "<p>You are signed out in this browser, but the session token could not be revoked.</p>"
      response = WebConsole.bare(Page(problem.failure, problem.status, more: more), HTTPFields())
    } catch is HTTPProblem {
      // The session had ended already.
    }
    response.headers.append(Cookie.session.set(nil))
    response.headers.append(Cookie.module.set(nil))
    return response
  }

  private static func fields(of request: Request, _ here: Link, _ access: NodeAccess) async throws
    -> Parameters
  {
    // Forms are read before the sender is authenticated. The largest form has a manifest or a
    // payload of 1 MiB.
    let maximum = [.signIn, ModuleSwitch.address].contains(here.withoutQuery) ? 8 << 10 : 3 << 20
    let type = request.headers[.contentType]?.lowercased() ?? ""
    guard type.hasPrefix("application/x-www-form-urlencoded") else {
      throw HTTPProblem(
        .unsupportedMediaType,
        .field("Content-Type", .fieldInvalid, "this URL accepts only form submissions"))
    }
    return try await access.withBody(of: request, maximum: maximum) { body in
      let posted = try Parameters(
        RequestTarget.parameters(body[...], maxCount: Parameters.maxPosted))
      var input = here.query
      // Browsers do not send an unchecked checkbox, and it must not take its value from the URL.
      for pair in here.query.pairs where posted.value(FormValues.fingerprintName(pair.name)) != nil
      {
        input.set(pair.name, nil)
      }
      input.merge(posted.pairs)
      return input
    }
  }

  private static func bare(_ page: Page, _ headers: HTTPFields) -> Response {
    Body(page.bareDocument.bytes, compresses: false).response(status: page.status, to: headers)
  }

  private static func toSignIn(_ here: Link, _ headers: HTTPFields) -> Response {
    let isProxied = SingleSignOn.forwardedToken(in: headers) != nil
    return .redirect(to: (isProxied ? SingleSignOn.proxy : .signIn).leading(to: here))
  }

  private static let signedOut = HTTPProblem(
    .unauthorized,
    Failure(.unauthenticated, .permissionDenied, "your session has expired: sign in again"))

  private static func notAllowed(_ request: Request) -> HTTPProblem {
    HTTPProblem(
      .methodNotAllowed,
      Failure(
        .unimplemented, .unimplemented, "this URL does not support \(request.method.rawValue)"))
  }
}
