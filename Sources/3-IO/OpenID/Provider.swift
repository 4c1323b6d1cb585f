import Curl
package import Messages
import Units

/// A provider's endpoints and keys, as OpenID Connect Discovery reports them.
package struct Provider: Sendable {
  private static let maxKeys = 100

  private let issuer: Issuer
  private let configuration: JSON
  private var keys: [SigningKey] = []

  /// Checks the URL of an issuer. The error never quotes the URL, which may contain a password.
  package static func check(url text: String) throws(Failure) {
    let url: ParsedURL
    do { url = try ParsedURL(text, schemes: ["https", "http"]) } catch {
      throw .field("issuer.url", .fieldInvalid, error.message)
    }
    let rules = [
      (
        url.scheme == "https" || url.isLoopback,
        "use https:// unless its host is a loopback address"
      ),
      (
        !url.hasLogin && !text.contains("?") && !text.contains("#"),
        "have no login, query or fragment"
      ),
      (!url.path.hasSuffix(discoveryPath), "be given without \(discoveryPath)"),
    ]
    for (holds, rule) in rules where !holds {
      throw .field("issuer.url", .fieldInvalid, "the URL must \(rule)")
    }
  }

  private static let discoveryPath = "/.well-known/openid-configuration"

  init(discovering issuer: Issuer, _ send: ProviderRequest.Transport) async throws(Failure) {
    let base = issuer.url.hasSuffix("/") ? String(issuer.url.dropLast()) : issuer.url
    self.issuer = issuer
    configuration = try await Self.get(
      Self.url(base + Self.discoveryPath, "issuer", issuer), issuer, send)
    let reported = configuration["issuer"]?.text ?? ""
    guard reported == issuer.url else {
      throw .provider(
        issuer,
        "the provider calls itself \(reported.quoted), and the issuer's URL must be exactly the same"
      )
    }
    keys = try await Self.get(endpoint("jwks_uri"), issuer, send)["keys"].elements
      .prefix(Self.maxKeys).compactMap(SigningKey.init)
  }

  func hasSigned(_ token: SignedToken) -> Bool { keys.contains { $0.hasSigned(token) } }

  /// Returns `SignInOptions.authorizationUrl`.
  package func authorizationURL() throws(Failure) -> String {
    let url = try endpoint("authorization_endpoint")
    let usual = ["openid", "profile", "email"]
    let scope = (usual + issuer.scopes.filter { !usual.contains($0) }).joined(separator: " ")
    return url.text + (url.query == nil ? "?" : "&")
      + Self.form(["response_type": "code", "client_id": issuer.clientId, "scope": scope])
  }

  /// Redeems an authorization code for an ID token (RFC 6749, section 4.1.3, and RFC 7636).
  func redeem(
    _ grant: ExchangeTokenRequest, secret: String?, _ send: ProviderRequest.Transport
  ) async throws(Failure) -> (id: SignedToken, access: String) {
    var request = ProviderRequest(issuer: issuer, url: try endpoint("token_endpoint"))
    var form = Self.form([
      "grant_type": "authorization_code", "code": grant.code, "redirect_uri": grant.redirectUri,
      "code_verifier": grant.codeVerifier,
    ])
    let methods = configuration["token_endpoint_auth_methods_supported"].elements.map(\.text)
    if let secret, methods.isEmpty || methods.contains("client_secret_basic") {
      let login = Bytes("\(issuer.clientId.percentEncoded):\(secret.percentEncoded)".utf8)
      request.headers.append(
        "Authorization: Basic " + String(decoding: Base64.encode(login), as: UTF8.self))
    } else {
      form += "&" + Self.form(["client_id": issuer.clientId])
      if let secret { form += "&" + Self.form(["client_secret": secret]) }
    }
    request.form = form
    let response = try await send(request).get()
    let body = try? JSON(parsing: response.body)
    if response.status == 200, let token = body?["id_token"]?.text {
      return (try SignedToken(token), body?["access_token"]?.text ?? "")
    }
    // The provider's description of the error is omitted, because it may quote the client secret.
    let error = body?["error"]?.text
    if error == "invalid_grant" {
      throw .rejected(
        "the provider rejected the authorization code, which may have expired: sign in again")
    }
    throw .provider(
      issuer,
      """
      the provider responded with \(error?.quoted ?? "status \(response.status)") instead of an ID token; \
      ask an admin to check the client ID and the client secret
      """)
  }

  /// Returns the user's claims from the userinfo endpoint, or nil if the provider has none (OpenID
  /// Connect Core, section 5.3).
  func userInfo(
    of token: SignedToken, access: String, _ send: ProviderRequest.Transport
  ) async throws(Failure) -> JSON? {
    guard configuration["userinfo_endpoint"] != nil, !access.isEmpty,
      access.utf8.allSatisfy({ (0x20...0x7E).contains($0) })
    else { return nil }
    var request = ProviderRequest(issuer: issuer, url: try endpoint("userinfo_endpoint"))
    request.headers.append("Authorization: Bearer " + access)
    let response = try await send(request).get()
    guard response.status == 200, let claims = try? JSON(parsing: response.body),
      claims["sub"]?.text == token.claims["sub"]?.text
    else {
      throw .provider(
        issuer, "the userinfo endpoint did not describe this user (status \(response.status))")
    }
    return claims
  }

  private func endpoint(_ name: String) throws(Failure) -> ParsedURL {
    try Self.url(configuration[name]?.text ?? "", name, issuer)
  }

  /// A remote provider may not direct a node to the node's own loopback addresses.
  private static func url(_ text: String, _ name: String, _ issuer: Issuer) throws(Failure)
    -> ParsedURL
  {
    let schemes = ["https", "http"]
    guard let url = try? ParsedURL(text, schemes: schemes), !url.hasLogin, !text.contains("#"),
      url.isLoopback
        ? (try? ParsedURL(issuer.url, schemes: schemes))?.isLoopback == true : url.scheme == "https"
    else {
      throw .provider(issuer, "the provider's configuration has no valid HTTPS URL in '\(name)'")
    }
    return url
  }

  private static func get(
    _ url: ParsedURL, _ issuer: Issuer, _ send: ProviderRequest.Transport
  ) async throws(Failure) -> JSON {
    let response = try await send(ProviderRequest(issuer: issuer, url: url)).get()
    guard response.status == 200, let json = try? JSON(parsing: response.body) else {
      let what = response.status == 200 ? "invalid JSON" : "status \(response.status)"
      throw .provider(issuer, "\(url.text.quoted) responded with \(what); check the issuer's URL")
    }
    return json
  }

  private static func form(_ fields: KeyValuePairs<String, String>) -> String {
    fields.map { "\($0.key)=\($0.value.percentEncoded)" }.joined(separator: "&")
  }
}
