package import Messages
package import Units

/// Verifies tokens, and caches the providers' keys. Its callers are not authenticated, so it limits the
/// requests that they can cause.
package actor ProviderDirectory {
  /// The time of a call. The wall clock decides about tokens, and the monotonic clock about the cache.
  package typealias Time = (wall: Instant, monotonic: Monotonic)

  private struct Entry {
    let issuer: Issuer
    var fetch: Task<Result<Provider, Failure>, Never>
    var fetchTime: Monotonic
    var isFetching = true
    /// The last successful result, which a failed fetch does not replace.
    var known: (provider: Provider, time: Monotonic)?
  }

  /// The maximum time for which a withdrawn key is still accepted.
  private static let maxAge = TimeSpan.minutes(1)
  private static let minFetchInterval = TimeSpan.seconds(5)
  private static let maxRedemptions = 32

  private let send: ProviderRequest.Transport
  private var entries: [String: Entry] = [:]
  private var redemptions = 0

  package init() { send = { await $0.send() } }

  init(send: @escaping ProviderRequest.Transport) { self.send = send }

  /// Returns the token's user at each issuer that accepts the token, of which there is at least one.
  package func verify(
    _ token: SignedToken, among issuers: [Issuer], nonce: String, at now: Time
  ) async throws(Failure) -> [VerifiedUser] {
    var users: [VerifiedUser] = []
    var failure: Failure?
    for issuer in try token.issuers(among: issuers) {
      do throws(Failure) {
        // The signature comes first, so that forged tokens cannot be used to guess the bound claims.
        try await checkSignature(of: token, issuer, at: now.monotonic)
        try token.checkClaims(for: issuer, nonce: nonce, at: now.wall)
        users.append(try VerifiedUser(token, of: issuer))
      } catch {
        // The most useful error is that of an issuer for which the token is meant.
        if failure == nil || token.names(issuer, in: "aud") { failure = error }
      }
    }
    if users.isEmpty, let failure { throw failure }
    return users
  }

  /// Redeems an authorization code, and verifies the resulting token.
  package func redeem(
    _ grant: ExchangeTokenRequest, of issuer: Issuer, secret: String?, at now: Time
  ) async throws(Failure) -> [VerifiedUser] {
    let provider = try await provider(of: issuer, at: now.monotonic)
    guard redemptions < Self.maxRedemptions else { throw Self.busy }
    redemptions += 1
    defer { redemptions -= 1 }
    var (token, access) = try await provider.redeem(grant, secret: secret, send)
    var user = try await verify(token, among: [issuer], nonce: grant.nonce, at: now)[0]
    guard user.groups.isEmpty || token.claims["email"] == nil else { return [user] }
    do throws(Failure) {
      token.addMissingClaims(from: try await provider.userInfo(of: token, access: access, send))
      user = try VerifiedUser(token, of: issuer)
    } catch {
      // The ID token alone may give the user a role.
      user.userInfoProblem = error.message
    }
    return [user]
  }

  package static let busy = Failure(
    .resourceExhausted, .rateLimited,
    "too many sign-ins are in progress: try again in a few seconds",
    retryAfter: .seconds(1))

  package func provider(of issuer: Issuer, at now: Monotonic) async throws(Failure) -> Provider {
    if let known = entry(of: issuer)?.known, now < known.time + Self.maxAge {
      return known.provider
    }
    return try await refresh(issuer, at: now)
  }

  private func checkSignature(of token: SignedToken, _ issuer: Issuer, at now: Monotonic)
    async throws(Failure)
  {
    if try await provider(of: issuer, at: now).hasSigned(token) { return }
    // The provider may have begun to use a new key.
    if try await refresh(issuer, at: now).hasSigned(token) { return }
    throw .rejected(
      "the token's signature does not match any key that the provider publishes: request a new token"
    )
  }

  /// Returns nil if the issuer's settings have changed since the entry was made.
  private func entry(of issuer: Issuer) -> Entry? {
    entries[issuer.id].flatMap { $0.issuer == issuer ? $0 : nil }
  }

  /// Fetches the keys, or shares the result of a fetch that is running or has only just been made.
  private func refresh(_ issuer: Issuer, at now: Monotonic) async throws(Failure) -> Provider {
    let last = entry(of: issuer)
    if let last, last.isFetching || now < last.fetchTime + Self.minFetchInterval {
      return try await last.fetch.value.get()
    }
    let fetch = Task { [send] () -> Result<Provider, Failure> in
      do throws(Failure) { return .success(try await Provider(discovering: issuer, send)) } catch {
        return .failure(error)
      }
    }
    entries = entries.filter { now < $1.fetchTime + Self.maxAge }
    entries[issuer.id] = Entry(issuer: issuer, fetch: fetch, fetchTime: now, known: last?.known)
    let result = await fetch.value
    if entries[issuer.id]?.fetch == fetch {
      entries[issuer.id]?.isFetching = false
      if case .success(let provider) = result { entries[issuer.id]?.known = (provider, now) }
    }
    return try result.get()
  }
}
