import Messages
import StateMachine
import Units

/// The principals of the replicated state at this node: whom a proof stands for, with what rights.
final class AccessDirectory {
  private(set) var table = AccessTable()
  /// Grows whenever an earlier identification may have become wrong.
  private(set) var epoch: UInt64 = 0
  let anonymous = Principal(BuiltInPrincipal.anonymous)
  private var named: [String: Principal] = [:]
  /// Proofs that are valid in this epoch, so that a token is hashed once and not for each call.
  private var proved: [CallerProof: Principal] = [:]
  /// When the first of them ends.
  private var nextEnd = Instant.distantFuture

  private static let maxProofs = 20_000

  var isOn: Bool { table.isOn }
  var principals: [Principal] { [anonymous] + named.values }

  // MARK: Changes

  func update(to table: AccessTable) {
    self.table = table
    named = named.filter { !$1.openCalls.isEmpty || table.grantedRights(of: $0) != .nothing }
    for principal in principals { update(principal) }
    beginEpoch()
  }

  /// Returns whether a credential that was in use has ended.
  func advance(to now: Instant) -> Bool {
    guard now >= nextEnd else { return false }
    beginEpoch()
    return true
  }

  private func beginEpoch() {
    epoch += 1
    proved = [:]
    nextEnd = .distantFuture
  }

  private func update(_ principal: Principal) {
    principal.rights = table.rights(of: principal.name)
    let limits = table.quota(of: principal.name)
    guard limits != principal.quota?.limits else { return }
    principal.quota = limits == QuotaLimits() ? nil : Quota(limits, of: principal.name)
  }

  // MARK: Identification

  /// Throws UNAUTHENTICATED. While access control is off, whoever proves nothing is anonymous; the
  /// others are known by name already, so that their calls and sessions outlast the switch.
  ///
  /// - Parameter path: of the method, which decides whether a ticket counts.
  func principal(
    _ proof: CallerProof, calling path: @autoclosure () -> String = "",
    at now: @autoclosure () -> Instant
  ) throws(Failure) -> Principal {
    if case .nothing = proof, !isOn { return anonymous }
    if let known = proved[proof] { return known }
    let holder: AccessTable.Holder
    do throws(Failure) {
      holder = try self.holder(of: proof, at: now())
      if let ticket = holder.ticket { try AccessDirectory.check(ticket, calling: path()) }
    } catch {
      if isOn { throw error }
      return anonymous
    }
    let principal = named[holder.principal] ?? Principal(holder.principal)
    if named.updateValue(principal, forKey: principal.name) == nil { update(principal) }
    if holder.ticket == nil, proved.count < AccessDirectory.maxProofs { proved[proof] = principal }
    nextEnd = min(nextEnd, holder.end)
    return principal
  }

  private static func check(_ ticket: Ticket, calling path: String) throws(Failure) {
    // Apply tells the repeat of a sign-in from a second one.
    if path == Methods.AccessService.signIn.path { return }
    if ticket == .used { throw .unauthenticated("this ticket was used already: make a new one") }
    guard path == Methods.AccessService.whoAmI.path else {
      throw .unauthenticated(
        "this is a ticket: call SignIn with it, and use the token that it makes")
    }
  }

  /// Whom a proof stands for and until when, whether access control is on or not.
  func holder(
    of proof: CallerProof, at now: Instant
  ) throws(Failure) -> AccessTable.Holder {
    let holder: AccessTable.Holder?
    switch proof {
    case .nothing:
      throw .unauthenticated(
        "access control is on: give a token (clusterctl login, CARILLON_TOKEN, --token-file) or a "
          + "client certificate")
    case .node(let name): return (BuiltInPrincipal.node(name), .distantFuture, nil)
    case .certificate(let subject):
      holder = table.holder(of: .certificate(subject))
      guard holder != nil else {
        throw .unauthenticated(
          "nobody is known by the certificate '\(subject.prefix(bytes: 200))': an admin names it with "
            + "'clusterctl access grant NAME ROLE --certificate FILE'")
      }
    case .token(let text):
      guard let credential = proof.credential else {
        throw .unauthenticated("the metadata 'authorization' has to be 'Bearer ' and the token")
      }
      let secret = String(text.dropFirst(7))
      holder = table.holder(of: credential)
      // Programs may draw tokens of another form.
      if holder == nil, secret.hasPrefix(AccessToken.prefix) {
        do { _ = try AccessToken(checking: secret) } catch { throw .unauthenticated("\(error)") }
      }
    }
    guard let holder else {
      throw .unauthenticated(
        "this token was revoked, or is another cluster's: ask an admin for a new one")
    }
    guard now < holder.end else {
      throw .unauthenticated(
        "this credential of \(holder.principal) ended at \(Instant(seconds: holder.end.seconds)): ask an "
          + "admin for a new one")
    }
    return holder
  }
}

extension Failure {
  static func unauthenticated(_ why: String) -> Failure {
    Failure(.unauthenticated, .unauthenticated, why)
  }
}
