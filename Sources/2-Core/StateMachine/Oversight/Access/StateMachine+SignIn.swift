import Definitions
import Messages
import Units

/// Sign-ins are short-lived tokens that a principal creates for itself, so that a browser does not
/// have to store the principal's long-lived token.
extension StateMachine {
  static let signInLifetime = TimeSpan.hours(12)
  static let ticketLifetime = TimeSpan.minutes(2)
  /// The maximum number of sign-ins per principal and in total, including tickets. At either limit,
  /// the oldest sign-in is removed.
  static let maxSignInsOfOne = 32
  static let maxSignIns = 10_000

  mutating func signIn(
    _ request: SignInCommand, _ command: Invocation, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    guard access.isOn else { throw .signIn(.accessOff) }
    guard let credential = request.credential else { throw .signIn(.noCredential) }
    guard let shown = access.token(credential), shown.principal == command.principal,
      time < shown.end(of: credential)
    else { throw .signIn(.credentialEnded) }
    let hash = try AccessValidation.hash(request.secretHash)
    let ticket = shown.ticket(credential)
    if ticket != nil, request.isTicket { throw .signIn(.ticketForTicket) }
    if ticket == .used {
      guard shown.secretHash == hash else { throw .signIn(.ticketUsed) }
      return answer(output) { shown.message.encoded() }
    }
    if let start = request.loginStart { try useLogin(hash, startedAt: start, &output) }
    let parent = shown.signIn?.parent ?? shown.id
    if let known = access.token(.token(hash)) {
      guard ticket == nil, known.secretHash == hash, known.signIn?.parent == parent,
        known.signIn?.isTicket == request.isTicket
      else { throw .belongsToAnother(.token, principal: known.principal) }
      return answer(output) { known.message.encoded() }
    }

    let limit = shown.signIn?.limit ?? shown.end(of: credential)
    let lifetime = request.isTicket ? StateMachine.ticketLifetime : StateMachine.signInLifetime
    let end = min(limit, time + lifetime)
    var token = TokenRecord(
      id: entry.nextID(), principal: shown.principal, credential: .token(hash), issued: time,
      end: end, creator: shown.principal)
    token.signIn = TokenRecord.SignIn(
      parent: parent, isTicket: request.isTicket, limit: request.isTicket ? limit : end)
    var change = AccessChange(access)
    if ticket == nil {
      if let oldest = signInThatGivesWay(to: shown) { change.remove(oldest) }
    } else {
      // The ticket's hash is kept, so that a call whose response was lost can be retried.
      change.remove(shown)
      (token.previous, token.previousEnd) = (shown.secretHash, shown.end)
    }
    change.put(token)
    try commit(change, &output)
    return answer(output) { token.message.encoded() }
  }

  /// Returns the sign-in to remove before adding another, or nil if no limit has been reached.
  func signInThatGivesWay(to shown: TokenRecord) -> TokenRecord? {
    let own = access.tokens.filter { $0.signIn != nil && $0.principal == shown.principal }
    let issuer = shown.signIn.flatMap { access.issuers.index(of: $0.parent) }
    let limit = issuer.map { access.issuers[$0].maxSignInsOfOne } ?? StateMachine.maxSignInsOfOne
    if own.count >= limit { return own.first { $0.id != shown.id } }
    guard access.signIns >= StateMachine.maxSignIns else { return nil }
    return access.tokens.first { $0.signIn != nil && $0.id != shown.id }
  }

  mutating func signOut(
    _ request: SignInCommand, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    guard let credential = request.credential else { throw .signIn(.noSignIn) }
    // If the token no longer exists, the caller has already signed out.
    if let token = access.token(credential) {
      guard token.signIn != nil, token.ticket(credential) == nil else { throw .signIn(.noSignIn) }
      try removeTokens([token], &output)
    }
    return answer(output) { Empty().encoded() }
  }

  /// Removes at most 100 expired sign-ins. The next entry continues with the rest.
  mutating func removeEndedSignIns(_ output: inout ApplyOutput) {
    guard access.firstSignInEnd <= time else { return }
    let ended = access.tokens.filter { $0.signIn != nil && $0.end <= time }
    // This cannot fail, because a sign-in never counts as the last admin's token.
    try? removeTokens(Array(ended.prefix(100)), &output)
    access.findFirstSignInEnd()
  }
}
