internal import Definitions
internal import GRPC
internal import Messages
internal import Node
internal import OpenID
internal import Queries
internal import StateMachine
internal import Units

/// Implements the two methods that need no credentials. Only a user with a verified token and a binding
/// causes a command.
struct SingleSignOn {
  /// The maximum number of calls of each method that wait for a provider.
  private static let maxPending = 256

  private let context: ServiceContext
  private let providers = ProviderDirectory()
  private let discoveries: BackgroundTasks<Result<String, Failure>>
  private let verifications: BackgroundTasks<Result<[VerifiedUser], Failure>>

  private var node: Node { context.node }

  init(_ context: ServiceContext) {
    self.context = context
    (discoveries, verifications) = (BackgroundTasks(context.node), BackgroundTasks(context.node))
  }

  func sendOptions(to call: NodeCall) throws(Failure) {
    let request = try GetSignInOptionsRequest(decoding: call.request)
    let (name, login) = (request.issuer, request.browserLogin ? try browserLogin(of: call) : nil)
    let all = node.access.trustedIssuers
    let offered = all.filter { !$0.clientId.isEmpty }
    func respond(_ url: String) {
      let options = SignInOptions(issuers: offered.map(\.name), authorizationUrl: url, login: login)
      call.respond(options.encoded(), at: node.appliedPosition)
    }
    if name.isEmpty { return respond("") }
    // An admin may name any issuer, to test the connection to its provider.
    let issuer = try find(
      name, in: call.requester.principal.rights.hasEverywhere(.admin) ? all : offered)
    try run(on: discoveries, for: call, then: respond) {
      [providers, now = node.turn.now] () throws(Failure) in
      let provider = try await providers.provider(of: issuer, at: now)
      return issuer.clientId.isEmpty ? "" : try provider.authorizationURL()
    }
  }

  private func browserLogin(of call: NodeCall) throws(Failure) -> BrowserLogin {
    guard node.access.isOn else { throw Refusal.signIn(.accessOff).clientFailure }
    guard case .token(let hash) = node.credential(of: call) else {
      throw .field(
        "browser_login", .fieldInvalid, "generate a token, and send it as the bearer token")
    }
    let login = LoginChallenge(hash: hash, seconds: UInt32(clamping: node.wallClock.seconds))
    let url = node.readMachine { $0.noticeSettings.consoleUrl } ?? ""
    return BrowserLogin(
      id: login.id, code: login.code, consoleUrl: url.isEmpty ? node.consoleURL : url,
      confirmed: node.access.holder(of: .token(hash)) != nil)
  }

  func exchange(_ call: NodeCall) throws(Failure) {
    let header = try context.header(.exchangeToken, call, Methods.AccessService.exchangeToken)
    let request = try ExchangeTokenRequest(decoding: call.request)
    do { try Self.check(request) } catch { throw error.clientFailure }
    guard node.access.isOn else { throw Refusal.signIn(.accessOff).clientFailure }
    // A code can be redeemed only once, so a retry gets the stored response.
    if call.isAnswered(header.idempotency) {
      let ended = Refusal.signIn(.credentialEnded).clientFailure
      return context.finish(call, NodeAnswer(.failure(ended), at: node.appliedPosition), header)
    }
    let usable = node.access.trustedIssuers.filter { request.code.isEmpty || !$0.clientId.isEmpty }
    let issuers = request.issuer.isEmpty ? usable : [try find(request.issuer, in: usable)]
    let secret = request.code.isEmpty ? nil : try node.line(ofSecret: issuers[0].clientSecretName)
    let now = (wall: node.wallClock, monotonic: node.turn.now)
    func finish(_ users: [VerifiedUser]) { signIn(users, request, header, call) }
    try run(on: verifications, for: call, then: finish) { [providers] () throws(Failure) in
      guard request.code.isEmpty else {
        return try await providers.redeem(request, of: issuers[0], secret: secret, at: now)
      }
      return try await providers.verify(
        SignedToken(request.jwt), among: issuers, nonce: request.nonce, at: now)
    }
  }

  private static func check(_ request: ExchangeTokenRequest) throws(Refusal) {
    guard request.secretHash.count == 32 else {
      throw .badSecretHash(bytes: request.secretHash.count)
    }
    let ofCode = [
      ("code", request.code), ("code_verifier", request.codeVerifier),
      ("redirect_uri", request.redirectUri),
    ]
    if !request.jwt.isEmpty {
      for (field, text) in ofCode where !text.isEmpty { throw .exclusive(field, other: "jwt") }
      return
    }
    guard !request.code.isEmpty else { throw .required("jwt") }
    for (field, text) in ofCode + [("issuer", request.issuer), ("nonce", request.nonce)]
    where text.isEmpty {
      throw .required(field)
    }
  }

  /// Signs in the first of the users that has a binding. There must be at least one user.
  private func signIn(
    _ users: [VerifiedUser], _ request: ExchangeTokenRequest, _ header: CommandHeader,
    _ call: NodeCall
  ) {
    let access = node.access
    guard
      let user = users.first(where: { !access.bound(among: [$0.principal] + $0.groups).isEmpty })
    else {
      let names = [users[0].principal, users[0].displayName].filter { !$0.isEmpty }
      node.auditRejectedSignIn(call, of: names.joined(separator: " "))
      return reject(users, isFresh: !request.code.isEmpty, header, call)
    }
    let isFresh = !request.code.isEmpty
    var header = header
    header.principal = user.principal
    var command = ExchangeTokenCommand(
      issuer: user.issuer.id, issuerVersion: user.issuer.version, displayName: user.displayName,
      groups: access.bound(among: user.groups), secretHash: request.secretHash)
    if !isFresh { command.issued = user.issued }
    if isFresh { command.fetched = time(of: user) }
    // Apply checks this too, but a rejected user must not be able to fill the log.
    do throws(Refusal) {
      try access.checkAdmission(of: user.principal, issued: command.issued ?? .distantFuture)
      try access.checkAdmission(
        of: AccessTable.principal(ofAddress: user.displayName), issued: .distantFuture)
      if !user.statesGroups(isFresh: isFresh), access.hasPersonalToken(user.principal),
        !access.person(user.principal).groups.isEmpty
      {
        throw Refusal.signIn(.groupsMissing)
      }
    } catch {
      node.auditRejectedSignIn(call, of: "\(user.principal) \(user.displayName)")
      return call.fail(error.clientFailure, at: node.appliedPosition)
    }
    // The token may also show that the same person has lost the groups of the provider's other issuer.
    let others = users.filter { access.bound(among: [$0.principal] + $0.groups).isEmpty }
    for demotion in demotions(of: others, isFresh: isFresh, header) {
      node.submit(demotion, for: nil) { _ in }
    }
    context.submit(Command(header, body: command.encoded()), call)
  }

  /// Returns the time of a user's ID token, if it has one and the cluster can store it.
  private func time(of user: VerifiedUser) -> Instant? { user.issued > .epoch ? user.issued : nil }

  /// Rejects a user without a role, once the earlier sign-ins have lost their groups too.
  private func reject(
    _ users: [VerifiedUser], isFresh: Bool, _ header: CommandHeader, _ call: NodeCall
  ) {
    let (commands, failure) = (
      demotions(of: users, isFresh: isFresh, header), users[0].missingBinding
    )
    guard let last = commands.last else { return call.fail(failure, at: node.appliedPosition) }
    for command in commands.dropLast() { node.submit(command, for: nil) { _ in } }
    node.submit(last, for: call) { call.fail(failure, at: $0.position) }
  }

  /// Returns the commands that take away the groups that the provider has just shown to be gone.
  /// - Parameter isFresh: whether the leader has fetched the token and the userinfo itself.
  private func demotions(of users: [VerifiedUser], isFresh: Bool, _ header: CommandHeader)
    -> [Command]
  {
    let access = node.access
    return users.compactMap { user in
      let known = access.person(user.principal)
      let last = access.lastTokenTime(of: user.principal) ?? known.signInTime ?? .epoch
      // An ID token's time is in whole seconds.
      guard !known.groups.isEmpty, user.statesGroups(isFresh: isFresh),
        isFresh || user.issued + .seconds(1) > last,
        (try? access.checkAdmission(of: user.principal, issued: .distantFuture)) != nil
      else { return nil }
      var header = header
      (header.principal, header.idempotency) = (user.principal, nil)
      var command = ExchangeTokenCommand(
        issuer: user.issuer.id, issuerVersion: user.issuer.version, displayName: user.displayName,
        groups: [], secretHash: [])
      command.fetched = time(of: user)
      return Command(header, body: command.encoded())
    }
  }

  private func find(_ name: String, in issuers: [Issuer]) throws(Failure) -> Issuer {
    guard let issuer = issuers.first(where: { $0.name == name }) else {
      throw Refusal.notFound(.issuer, name: name.prefix(bytes: 80)).clientFailure
    }
    return issuer
  }

  private func run<Value>(
    on tasks: BackgroundTasks<Result<Value, Failure>>, for call: NodeCall,
    then proceed: @escaping (Value) -> Void,
    _ work: @escaping @Sendable () async throws(Failure) -> Value
  ) throws(Failure) where Value: Sendable {
    guard call.request.count <= ServiceContext.largeRequestSize else {
      throw .field("request", .fieldInvalid, "a request to sign in must not be larger than 64 KiB")
    }
    guard tasks.count < Self.maxPending else { throw ProviderDirectory.busy }
    tasks.start {
      do throws(Failure) { return .success(try await work()) } catch { return .failure(error) }
    } then: { result in
      if call.isEnded { return call.release() }
      switch result {
      case .success(let value): proceed(value)
      case .failure(let failure): call.fail(failure, at: node.appliedPosition)
      }
    }
  }
}
