import Definitions
import Messages
import Units

/// Signs in the users of issuers.
extension StateMachine {
  /// The maximum number of groups with a binding that one user may be in.
  static let maxBoundGroups = 256
  /// How long a user's groups are remembered after the last sign-in.
  private static let identityAge = TimeSpan.hours(24 * 30)

  /// Checks the issuer and the bindings again, because they may have changed while the leader was
  /// verifying the token.
  mutating func exchangeToken(
    _ request: ExchangeTokenCommand, _ command: Invocation, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    guard access.isOn else { throw .signIn(.accessOff) }
    guard let issuer = access.issuers.all.first(where: { $0.definition.id == request.issuer }),
      issuer.version == request.issuerVersion
    else { throw .signIn(.issuerChanged) }
    let (user, groups) = (command.principal, access.bound(among: request.groups))
    try access.checkAdmission(of: user, issued: request.issued ?? .distantFuture)
    if access.isLocked(AccessTable.principal(ofAddress: request.displayName)) {
      throw .signIn(.lockedOut)
    }
    let earlier = access.tokens.filter { $0.principal == user && $0.signIn != nil }
    // After the loss of a group, an earlier ID token must not restore it. Its time is in whole seconds.
    let tokenTime = min(request.issued ?? request.fetched ?? time, time)
    let cutoff = tokenTime - .seconds(1)
    if request.secretHash.isEmpty, version.follows(settled: .people) {
      try removeTokens(earlier, &output)
      if let index = access.identities.index(named: user) { forgetGroups(at: index, &output) }
      setRevocation(of: user, access.revocation(of: user)?.state ?? .readmitted, cutoff, &output)
      return .success([])
    }
    guard !groups.isEmpty || !access.bindings(of: user).isEmpty else {
      throw .signIn(.issuerChanged)
    }
    guard groups.count <= StateMachine.maxBoundGroups else {
      throw .tooMany("groups", count: groups.count, maximum: StateMachine.maxBoundGroups)
    }
    let hash = try AccessValidation.hash(request.secretHash)
    if let known = access.token(.token(hash)) {
      guard known.principal == user, known.ticket(.token(hash)) == nil else {
        throw .belongsToAnother(.token, principal: known.principal)
      }
      return answer(output) { known.message.encoded() }
    }

    var token = TokenRecord(
      id: entry.nextID(), principal: user, credential: .token(hash), issued: time,
      end: time + issuer.signInLifetime, creator: user)
    token.signIn = TokenRecord.SignIn(parent: issuer.id, isTicket: false, limit: token.end)
    var change = AccessChange(access)
    if !earlier.isEmpty, access.identity(of: user)?.groups != groups {
      // Rights belong to the principal, so these sign-ins would get groups that they never proved.
      for signIn in earlier { change.remove(signIn) }
    } else if let oldest = signInThatGivesWay(to: token) {
      change.remove(oldest)
    }
    change.put(token)
    try commit(change, &output)
    readmit(user, &output)
    let before = access.bound(among: access.identity(of: user)?.groups ?? [])
    if version.follows(settled: .people), cutoff > .epoch, !before.allSatisfy(groups.contains) {
      setRevocation(of: user, .readmitted, cutoff, &output)
    }
    var identity = IdentityRecord(
      id: token.id, name: user, displayName: request.displayName, groups: groups, signInTime: time)
    let (old, age) = (access.identity(of: user), time - tokenTime)
    identity.tokenTime = max(tokenTime, min(old?.tokenTime ?? .epoch, time))
    // A user can present an old token at any time, so only a fetched one shows the provider's habit.
    let measured = age < .minutes(1) ? .zero : min(age - .seconds(2), .minutes(10))
    identity.backdating = request.fetched == nil ? old?.backdating ?? .zero : measured
    forgetIdentity(of: user, &output)
    removeUnusedIdentities(&output)
    access.identities.insert(identity, &output)
    return answer(output) { token.message.encoded() }
  }

  mutating func forgetIdentity(of principal: String, _ output: inout ApplyOutput) {
    guard let index = access.identities.index(named: principal) else { return }
    access.identities.remove(at: index, &output)
    advanceAccessRevision(&output)
  }

  mutating func forgetGroups(at index: Int, _ output: inout ApplyOutput) {
    access.identities[index].groups = []
    access.identities.write(index, &output)
  }

  /// Forgets at most 100 users that have neither a token nor an operation, if they are old or the
  /// table is full. While there is capacity, their addresses are kept for the records that name them.
  private mutating func removeUnusedIdentities(_ output: inout ApplyOutput) {
    let all = access.identities.all
    let cutoff = all.count < StateMachine.maxSignIns ? time - StateMachine.identityAge : time
    let keepsNames = all.count < StateMachine.maxSignIns
    let old = all.indices.prefix { all[$0].signInTime <= cutoff }
      .filter { !keepsNames || !all[$0].groups.isEmpty }
    guard !old.isEmpty else { return }
    let used = Set(access.tokens.map(\.principal) + operations.all.map(\.creator))
    for index in old.filter({ !used.contains(all[$0].name) }).prefix(100).reversed() {
      if keepsNames {
        forgetGroups(at: index, &output)
      } else {
        access.identities.remove(at: index, &output)
      }
    }
  }
}
