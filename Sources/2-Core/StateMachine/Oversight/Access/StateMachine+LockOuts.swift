public import Definitions
import Messages
public import Units

extension AccessTable {
  func revocation(of name: String) -> RevocationRecord? {
    revocations.index(named: name).map { revocations[$0] }
  }

  package func isLocked(_ principal: String) -> Bool { revocation(of: principal)?.state == .locked }

  /// Returns when a principal was locked, or when it was revoked if it still has no role.
  public func lockOutTime(of principal: String) -> Instant? {
    guard let record = revocation(of: principal), record.state != .readmitted else { return nil }
    return grantedRights(of: principal) == .nothing ? record.time : nil
  }

  public func isLockedOut(_ principal: String) -> Bool { lockOutTime(of: principal) != nil }

  /// Checks that a principal may get a token in return for a proof that was issued at the given time.
  public func checkAdmission(of principal: String, issued: Instant) throws(Refusal) {
    let records = aliases(of: principal).compactMap(revocation)
    if records.contains(where: { $0.state == .locked }) { throw .signIn(.lockedOut) }
    if records.contains(where: { issued <= $0.time }) { throw .signIn(.issuedBeforeRevocation) }
  }

  /// Returns the name under which an email address is locked out before anybody has signed in with it.
  public static func principal(ofAddress address: String) -> String {
    let lower = address.utf8.map { Names.isCapital($0) ? $0 | 0x20 : $0 }
    return addressPrefix + String(decoding: lower, as: UTF8.self)
  }

  fileprivate static let addressPrefix = "address:"

  /// Returns the time of the last ID token with which a user signed in, if that is known.
  public func lastTokenTime(of principal: String) -> Instant? { identity(of: principal)?.tokenTime }

  /// Whether the user has a token that an admin created, which acts with the user's stored groups.
  public func hasPersonalToken(_ principal: String) -> Bool {
    tokens.contains { $0.principal == principal && $0.signIn == nil }
  }

  /// Returns the time that an ID token of this user would have if it were issued at `now`.
  fileprivate func tokenTime(of principal: String, at now: Instant) -> Instant {
    guard let user = identity(of: principal), let last = user.tokenTime else { return now }
    return max(now - user.backdating, min(last, now))
  }

  /// Returns the principal, and the same user's principals at the provider's other or former issuers.
  package func aliases(of principal: String) -> [String] {
    guard let user = ExternalPrincipal(principal) else { return [principal] }
    let (all, url) = (issuers.all.map { "user:\($0.name)/\(user.name)" }, issuerURL(of: principal))
    let current = [principal] + all.filter { $0 != principal && issuerURL(of: $0) == url }
    let others = revocations.all.filter { $0.url == url && !current.contains($0.name) }
    return current + others.map(\.name).filter { ExternalPrincipal($0)?.name == user.name }
  }
}

/// Maintains the revocation records.
extension StateMachine {
  /// The maximum number of browser logins that are confirmed and have not yet expired.
  private static let maxUsedLogins = 1_000

  mutating func setLockOut(
    _ request: SetLockOutRequest, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    let who = request.principal
    guard !who.isEmpty else { throw .required("principal") }
    // A group may give a role to a user who has never signed in.
    guard ExternalPrincipal(who)?.kind != .group,
      version.follows(settled: .providerTimes)
        && who.utf8.starts(with: AccessTable.addressPrefix.utf8) && who.utf8.count <= 300
        || access.isUser(who) || access.isLocked(who) || !access.bindings(of: who).isEmpty
        || access.tokens.contains(where: { $0.principal == who })
    else { throw .notFound(.principal, name: who) }
    let names = access.aliases(of: who).filter { access.isLocked($0) != request.locked }
    if request.locked {
      let count = access.revocations.all.count { $0.state == .locked }
      guard count < StateMachine.maxAccessRecords else { throw .quota(.principal, count: count) }
      try removeTokens(access.tokens.filter { names.contains($0.principal) }, &output)
    }
    for name in names {
      // An ID token's time is in whole seconds, and one from just after the unlocking must be accepted.
      let cutoff = access.tokenTime(of: name, at: request.locked ? time : time - .seconds(1))
      setRevocation(of: name, request.locked ? .locked : .readmitted, cutoff, &output)
    }
    return answer(.lockOut(principal: who, isLocked: request.locked), &output)
  }

  /// Describes the first of the schedules and tokens that keep working without the person.
  package func leftBehind(by names: [String]) -> [String] {
    let own = schedules.schedules.indices.filter {
      schedules[$0].isActive && schedules[$0].next != .distantFuture
        && schedules[$0].authors?.value.names.contains(where: names.contains) == true
    }
    let tokens = access.tokens.filter {
      names.contains($0.creator) && $0.signIn == nil && $0.end > time
    }
    return own.prefix(50).map { "schedule \(scheduleKey($0))" }
      + tokens.prefix(50).map { "token \($0.id) of \($0.principal)" }
  }

  /// Keeps the user's address, which earlier records still show.
  mutating func recordRevocation(of principal: String, _ output: inout ApplyOutput) {
    if let index = access.identities.index(named: principal) { forgetGroups(at: index, &output) }
    let cutoff = access.tokenTime(of: principal, at: time)
    setRevocation(of: principal, access.isLocked(principal) ? .locked : .revoked, cutoff, &output)
  }

  mutating func readmit(_ principal: String, _ output: inout ApplyOutput) {
    guard let record = access.revocation(of: principal), record.state != .readmitted else { return }
    setRevocation(of: principal, .readmitted, record.time, &output)
  }

  /// Uses up a browser login, so that it cannot make its token valid again after a revocation.
  mutating func useLogin(
    _ hash: ContentHash, startedAt start: Instant, _ output: inout ApplyOutput
  ) throws(Refusal) {
    // The node that started the login may have a clock that is slightly ahead.
    let oldest = time - .minutes(10)
    guard start > oldest, start < time + .minutes(1), access.token(.token(hash)) == nil,
      access.revocation(of: hash.description) == nil
    else { throw .signIn(.loginEnded) }
    let all = access.revocations.all
    let logins = all.indices.filter { all[$0].state == .usedLogin }
    let expired = logins.filter { all[$0].time <= oldest }.prefix(100)
    guard logins.count - expired.count < StateMachine.maxUsedLogins else {
      throw .signIn(.tooManyLogins)
    }
    for index in expired.reversed() { access.revocations.remove(at: index, &output) }
    setRevocation(of: hash.description, .usedLogin, start, &output)
  }

  mutating func setRevocation(
    of name: String, _ state: RevocationRecord.State, _ cutoff: Instant, _ output: inout ApplyOutput
  ) {
    let latest = max(cutoff, access.revocation(of: name)?.time ?? cutoff)
    let url = access.issuerURL(of: name) ?? access.revocation(of: name)?.url ?? ""
    var replaced = access.revocations.index(named: name)
    if replaced == nil, access.revocations.all.count >= 2 * StateMachine.maxAccessRecords {
      replaced = access.revocations.all.firstIndex { [.revoked, .readmitted].contains($0.state) }
    }
    if let replaced { access.revocations.remove(at: replaced, &output) }
    let new = RevocationRecord(id: entry.nextID(), name: name, state: state, time: latest, url: url)
    access.revocations.insert(new, &output)
    advanceAccessRevision(&output)
  }
}
