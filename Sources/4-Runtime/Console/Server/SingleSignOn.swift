import GRPC
import Gateway
import HTTPTypes
import HummingbirdCore
import Messages
import Units

/// The URLs below `/sign-in`, which sign a user in through an issuer. A failure always ends on a page
/// that explains it, so the browser is never redirected in a circle.
struct SingleSignOn {
  static let proxy = Link.signIn / "proxy"
  private static let done = Link.signIn / "done"

  private let head: HTTPRequest
  private let node: NodeCaller

  init(_ head: HTTPRequest, _ access: NodeAccess) {
    (self.head, node) = (head, NodeCaller(access: access))
  }

  /// Returns the issuer's token that a proxy has added to the request. Its header is JSON in Base64.
  static func forwardedToken(in headers: HTTPFields) -> String? {
    guard let value = headers[.authorization], value.prefix(7).lowercased() == "bearer ",
      value.dropFirst(7).hasPrefix("ey")
    else { return nil }
    return String(value.dropFirst(7))
  }

  /// Returns the new value of `Cookie.proxyUser` if the forwarded token is another user's. The token is
  /// not verified, because this can only end the sender's own session.
  static func newProxyUser(in headers: HTTPFields) -> String? {
    guard let parts = forwardedToken(in: headers)?.utf8.split(separator: UInt8(ascii: ".")),
      parts.count > 1, let bytes = Base64.decode(Bytes(parts[1])[...], allowsURLDigits: true),
      let claims = try? JSON(parsing: bytes)
    else { return nil }
    let names = JSON.array(["iss", "sub"].map { claims[$0] ?? .null }).encoded
    let user = Base64.urlText(ContentHash(of: Bytes(names.utf8)).bytes)
    return user == Cookie.proxyUser.value(in: headers) ? nil : user
  }

  /// Returns the sign-in page's buttons. No provider is contacted, so tokens work while one is down.
  static func choices(_ access: NodeAccess, _ headers: HTTPFields, next: Link) async -> [SignIn
    .Choice]
  {
    let options: SignInOptions? = try? await NodeCaller(access: access, isStale: true).read(
      Methods.AccessService.getSignInOptions, GetSignInOptionsRequest())
    var choices: [SignIn.Choice] = (options?.issuers ?? []).map {
      ("Sign in with \($0)", Link.signIn / "with" / $0)
    }
    if forwardedToken(in: headers) != nil {
      choices.insert(("Sign in through the proxy", proxy), at: 0)
    }
    return choices.map { ($0.label, $0.target.leading(to: next)) }
  }

  func respond(to here: Link) async throws -> Response {
    let (headers, name) = (head.headerFields, here.segments.last ?? "")
    var next = SignIn.next(here.query)
    do {
      switch here.withoutQuery {
      case Link.signIn / "with" / name: return try await begin(name, next: next)
      case CodeFlow.callback(of: name):
        // Some providers omit the state from an error. Their text is then not shown, since any link
        // could supply it.
        if here.query["state"].isEmpty {
          throw Self.failure("the provider did not sign you in: try again")
        }
        guard
          let flow = Cookie.codeFlow(here.query["state"]).value(in: headers).flatMap(
            CodeFlow.init(cookie:)),
          flow.issuer == name, flow.state == here.query["state"]
        else {
          throw Self.failure(
            "this sign-in has expired or was started in another browser: sign in again")
        }
        next = SignIn.next(flow.next)
        return try await complete(flow, here.query, next: next)
      case Self.proxy:
        guard let token = Self.forwardedToken(in: headers) else {
          throw Self.failure("the proxy did not forward a token in the Authorization header")
        }
        return try await exchange(ExchangeTokenRequest(jwt: token), next: next)
      case Self.done:
        guard Cookie.session.value(in: headers) != nil else {
          throw Self.failure(
            "your browser did not store the session cookie: use HTTPS, and allow cookies")
        }
        return .redirect(to: next)
      default: return .redirect(to: Link.signIn.leading(to: next))
      }
    } catch {
      let page = SignIn.page(
        action: Link.signIn.leading(to: next), await Self.choices(node.access, headers, next: next),
        problem: try HTTPProblem(any: error).failure)
      return Body(page.bareDocument.bytes, compresses: false).response(
        status: .forbidden, to: headers)
    }
  }

  private func begin(_ issuer: String, next: Link) async throws -> Response {
    let options: SignInOptions = try await node.read(
      Methods.AccessService.getSignInOptions, GetSignInOptionsRequest(issuer: issuer))
    guard !options.authorizationUrl.isEmpty else { throw Failure.notFound("issuer", issuer) }
    let flow = CodeFlow(issuer: issuer, scheme: scheme, next: next)
    let target = flow.authorizationURL(options.authorizationUrl, host: host)
    var response = Response(status: .seeOther, headers: [.location: target])
    response.headers.append(Cookie.codeFlow(flow.state).set(flow.cookie))
    // Abandoned flows must not push the request's headers over a proxy's limit.
    for old in Cookie.codeFlows(in: head.headerFields).dropLast(4).prefix(16) {
      response.headers.append(old.set(nil))
    }
    return response
  }

  private func complete(_ flow: CodeFlow, _ query: Parameters, next: Link) async throws -> Response
  {
    guard !query["code"].isEmpty else {
      let why = [query["error"], query["error_description"]].filter { !$0.isEmpty }.joined(
        separator: ": ")
      throw Self.failure("the provider did not sign you in: '\(why.prefix(bytes: 400))'")
    }
    var response = try await exchange(flow.request(code: query["code"], host: host), next: next)
    response.headers.append(Cookie.codeFlow(flow.state).set(nil))
    return response
  }

  private func exchange(_ request: ExchangeTokenRequest, next: Link) async throws -> Response {
    var (request, random) = (request, SystemRandomNumberGenerator())
    let session = AccessToken(using: &random)
    request.secretHash = session.hash.bytes
    let _: Token = try await node.write(Methods.AccessService.exchangeToken, request)
    var response = Response.redirect(to: Self.done.leading(to: next))
    response.headers.append(Cookie.session.set(session.secret))
    return response
  }

  /// The gateway has checked that this is one of the console's names.
  private var host: String { head.authority ?? "" }

  /// The scheme that the browser uses, which a proxy may hide from the node. Browsers store the session
  /// cookie over plain HTTP only on loopback addresses.
  private var scheme: String {
    let isLoopback = (Address(host) ?? Address(host + ":0"))?.isLoopback == true
    let isSecure = head.headerFields[.referer]?.hasPrefix("https://\(host)/") == true
    return isLoopback && !isSecure ? "http" : "https"
  }

  private static func failure(_ why: String) -> Failure {
    Failure(.unauthenticated, .unauthenticated, why)
  }
}
