package import Messages
import Units

/// A JSON Web Token in compact form (RFC 7519). Nothing in it can be trusted until
/// `ProviderDirectory.verify` has accepted its signature.
package struct SignedToken: Sendable {
  enum Algorithm: String, Sendable {
    case rs256 = "RS256"
    case es256 = "ES256"
  }

  static let maxBytes = 32 << 10
  /// How far the provider's clock may be ahead of this node's.
  private static let maxSkew = 300.0

  let algorithm: Algorithm
  let keyID: String?
  let signedBytes: Bytes
  let signature: Bytes
  private(set) var claims: JSON

  package init(_ text: String) throws(Failure) {
    guard text.utf8.count <= Self.maxBytes else {
      throw .rejected(
        "the token is larger than 32 KiB: configure the provider to send fewer groups")
    }
    let bytes = Bytes(text.utf8)
    let texts = bytes.split(
      separator: UInt8(ascii: "."), maxSplits: 3, omittingEmptySubsequences: false)
    let parts = texts.compactMap { Base64.decode($0, allowsURLDigits: true) }
    guard texts.count == 3, parts.count == 3, let header = try? JSON(parsing: parts[0]),
      let claims = try? JSON(parsing: parts[1])
    else {
      throw .rejected(
        "this is not a JSON Web Token: use an ID token, which has three parts separated by dots"
      )
    }
    let name = header["alg"]?.text ?? "none"
    guard let algorithm = Algorithm(rawValue: name) else {
      throw .rejected(
        "the token's signature algorithm is \(name.quoted): configure the provider to use RS256 or ES256"
      )
    }
    guard header["crit"] == nil else {
      throw .rejected("the token requires extensions in its 'crit' header, which are not supported")
    }
    (self.algorithm, self.claims) = (algorithm, claims)
    (keyID, signature) = (header["kid"]?.text, parts[2])
    signedBytes = Bytes(bytes[..<texts[1].endIndex])
  }

  /// Returns the issuers that have the token's `iss` claim as their URL, of which there is at least one.
  package func issuers(among issuers: [Issuer]) throws(Failure) -> [Issuer] {
    let url = claims["iss"]?.text ?? ""
    let found = issuers.filter { $0.url.utf8.elementsEqual(url.utf8) }
    guard !found.isEmpty else {
      throw .rejected(
        """
        the token comes from \(url.quoted), which is not the expected issuer: ask an admin to compare it \
        with 'clusterctl access issuer list'
        """)
    }
    return found
  }

  /// Checks the claims as in section 3.1.3.7 of OpenID Connect Core. The errors never reveal the expected
  /// values, because anyone may be able to obtain a token from the provider.
  ///
  /// - Parameter nonce: the expected nonce, or an empty string if the token may have any.
  func checkClaims(for issuer: Issuer, nonce: String, at now: Instant) throws(Failure) {
    _ = try issuers(among: [issuer])
    // In the code flow, a token with several audiences belongs to the client that `azp` names.
    let hasParty = !nonce.isEmpty && values(of: "aud").count > 1 && claims["azp"] != nil
    for claim in hasParty ? ["aud", "azp"] : ["aud"] where !names(issuer, in: claim) {
      let audience = values(of: claim).joined(separator: ", ")
      throw .rejected(
        """
        the token is meant for the audience \(audience.quoted): request a token for \
        the client ID or audience of issuer '\(issuer.name)'
        """)
    }
    guard let end = try seconds("exp") else { throw .rejected("the token has no expiry time") }
    guard Double(now.seconds) < end else {
      throw .rejected("the token has expired: request a new one")
    }
    for name in ["nbf", "iat"] where try seconds(name) ?? 0 > Double(now.seconds) + Self.maxSkew {
      throw .rejected("the token is not valid yet: check the clocks of the provider and the nodes")
    }
    guard nonce.isEmpty || claims["nonce"]?.text == nonce else {
      throw .rejected("the token's nonce belongs to another sign-in: sign in again")
    }
    for bound in issuer.boundClaims {
      let found = values(of: bound.key)
      if found.contains(where: { Glob.matches(bound.value, $0) }) { continue }
      let value = found.isEmpty ? "missing" : found.joined(separator: ", ").quoted
      throw .rejected(
        "the token's claim \(bound.key.quoted) is \(value), which issuer '\(issuer.name)' does not accept"
      )
    }
  }

  /// Whether a claim contains the issuer's client ID or audience.
  func names(_ issuer: Issuer, in claim: String) -> Bool {
    let accepted = [issuer.clientId, issuer.audience].map { Bytes($0.utf8) }
    return values(of: claim).contains { !$0.isEmpty && accepted.contains(Bytes($0.utf8)) }
  }

  /// Returns a claim's value or the elements of its list, as texts.
  ///
  /// - Parameter name: the claim's name, or a JSON pointer.
  func values(of name: String) -> [String] {
    (name.hasPrefix("/") ? claims.value(at: name) : claims[name]).elements.compactMap {
      switch $0 {
      case .string(let text), .number(let text): text
      case .bool(let value): "\(value)"
      default: nil
      }
    }
  }

  mutating func addMissingClaims(from other: JSON?) {
    guard case .object(let own) = claims, case .object(let more)? = other else { return }
    let known = Set(own.map(\.key))
    claims = .object(own + more.filter { !known.contains($0.key) })
  }

  func seconds(_ name: String) throws(Failure) -> Double? {
    guard let claim = claims[name] else { return nil }
    guard case .number(let text) = claim, let seconds = Double(text), seconds.isFinite else {
      throw .rejected("the token's claim '\(name)' is not a valid time")
    }
    return seconds
  }
}
