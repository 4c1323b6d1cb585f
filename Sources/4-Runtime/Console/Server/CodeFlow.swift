import Messages
import Units

/// One sign-in by OpenID Connect's code flow. It is stored only in the browser's cookie, so any node can
/// complete it, and a visitor who is not signed in takes up no memory.
struct CodeFlow: Hashable {
  /// A longer return address is dropped, so that the flow fits into its cookie.
  private static let maxNextBytes = 500

  /// The random value from which the state, the nonce and the PKCE verifier are derived.
  private let seed: String
  private let scheme: String
  let issuer: String
  let next: String

  init(issuer: String, scheme: String, next: Link) {
    var random = SystemRandomNumberGenerator()
    seed = Base64.urlText((0..<32).map { _ in random.next() })
    (self.issuer, self.scheme) = (issuer, scheme)
    self.next = (next.text.utf8.count <= Self.maxNextBytes ? next : .overview).text
  }

  init?(cookie: String) {
    let parts = cookie.split(separator: " ").map(String.init)
    guard parts.count == 4 else { return nil }
    (seed, scheme, issuer, next) = (parts[0], parts[1], parts[2], parts[3])
  }

  var cookie: String { [seed, scheme, issuer, next].joined(separator: " ") }
  var state: String { Self.hash("state " + seed) }
  private var nonce: String { Self.hash("nonce " + seed) }
  private var verifier: String { Self.hash("verifier " + seed) }

  /// Each issuer has its own address, so that one provider cannot obtain another's code (RFC 9700,
  /// section 4.4.2).
  static func callback(of issuer: String) -> Link { .signIn / "callback" / issuer }

  /// Completes `SignInOptions.authorizationUrl`.
  func authorizationURL(_ start: String, host: String) -> String {
    let parameters = [
      ("redirect_uri", redirectURI(host)), ("state", state), ("nonce", nonce),
      ("code_challenge", Self.hash(verifier)), ("code_challenge_method", "S256"),
    ]
    return start + parameters.map { "&\($0)=\(PercentCoding.encode($1.utf8))" }.joined()
  }

  func request(code: String, host: String) -> ExchangeTokenRequest {
    ExchangeTokenRequest(
      issuer: issuer, code: code, codeVerifier: verifier, redirectUri: redirectURI(host),
      nonce: nonce)
  }

  private func redirectURI(_ host: String) -> String {
    "\(scheme)://\(host)\(Self.callback(of: issuer).text)"
  }

  private static func hash(_ text: String) -> String {
    Base64.urlText(ContentHash(of: Bytes(text.utf8)).bytes)
  }
}
