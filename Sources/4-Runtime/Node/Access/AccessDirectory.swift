import Definitions
import Messages
import StateMachine
import Units

/// This node's view of the principals in the replicated state. Maps a caller's credentials to a
/// principal and its rights.
final class AccessDirectory {
  private(set) var table = AccessTable()
  /// Whether `table` is at least as recent as this node's admission to the cluster. Until then, it may
  /// say that access control is off, or accept tokens that were revoked long ago.
  var isKnown = false
  /// Incremented whenever an earlier identification may have become invalid.
  private(set) var epoch: UInt64 = 0
  let anonymous = Principal(BuiltInPrincipal.anonymous)
  private var named: [String: Principal] = [:]
  /// Caches the proofs that are valid in this epoch, so that a token is hashed only once.
  private var proved: [CallerProof: Principal] = [:]
  /// The earliest expiry among the credentials that were accepted in this epoch.
  private var nextEnd = Instant.distantFuture

  private static let maxProofs = 20_000

  static let ownerLogin = """
    on a node, run 'sudo clusterd access-reset --data /var/lib/carillon', and enter its token after \
    'clusterctl login'
    """

  var isOn: Bool { table.isOn }
  var principals: [Principal] { [anonymous] + named.values }

  // MARK: Changes

  func update(to table: AccessTable) {
    self.table = table
    named = named.filter { !$1.openCalls.isEmpty || table.grantedRights(of: $0) != .nothing }
    for principal in principals { update(principal) }
    beginEpoch()
  }

  /// Returns whether a credential in use has expired.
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

  /// Returns the principal for a proof, or throws UNAUTHENTICATED. While access control is off, a
  /// caller without valid credentials is anonymous. Other callers are identified even then, so that
  /// their calls and sessions survive when access control is turned on.
  ///
  /// - Parameter path: the method's path, which determines whether a sign-in ticket is accepted.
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
    // Apply distinguishes a retried sign-in from a second use of the ticket.
    if path == Methods.AccessService.signIn.path { return }
    if ticket == .used {
      throw .unauthenticated("this sign-in ticket has already been used: create a new one")
    }
    guard path == Methods.AccessService.whoAmI.path else {
      throw .unauthenticated(
        """
        this is a sign-in ticket, not a token: sign in with it first, and use the token that \
        you receive
        """)
    }
  }

  /// Returns the principal and expiry time of a proof, whether or not access control is on.
  func holder(
    of proof: CallerProof, at now: Instant
  ) throws(Failure) -> AccessTable.Holder {
    let holder: AccessTable.Holder?
    switch proof {
    case .nothing where table.closed != .epoch && table.adminsEnd == .epoch:
      throw .unauthenticated(
        "the upgrade has enabled access control: \(AccessDirectory.ownerLogin)")
    case .nothing:
      throw .unauthenticated(
        """
        access control is on: provide a token ('clusterctl login', CARILLON_TOKEN, --token-file) \
        or a client certificate
        """)
    case .node(let name): return (BuiltInPrincipal.node(name), .distantFuture, nil)
    case .certificate(let subject):
      holder = table.holder(of: .certificate(subject))
      if holder == nil, subject.hasPrefix("key=") {
        throw .unauthenticated(
          """
          this worker's credential was revoked, or another machine has replaced it: join it again with \
          'clusterctl worker join-command'
          """)
      }
      guard holder != nil else {
        throw .unauthenticated(
          """
          the certificate '\(subject.prefix(bytes: 200))' is not assigned to any principal: ask \
          an admin to run 'clusterctl access grant NAME ROLE --certificate FILE'
          """)
      }
    case .token(let text):
      guard let credential = proof.credential else {
        throw .unauthenticated("invalid 'authorization' header: use the form 'Bearer TOKEN'")
      }
      let secret = String(text.dropFirst(7))
      holder = table.holder(of: credential)
      if holder == nil, secret.hasPrefix("eyJ") {
        throw .unauthenticated(
          """
          an issuer's token must first be exchanged for a token of this cluster: use 'clusterctl login \
          --jwt-file FILE'
          """)
      }
      // Programs may generate tokens in other formats, so only tokens with our prefix are checked.
      if holder == nil, secret.hasPrefix(AccessToken.prefix) {
        do { _ = try AccessToken(checking: secret) } catch { throw .unauthenticated("\(error)") }
      }
    }
    guard let holder else {
      throw .unauthenticated(
        """
        this token has been revoked or belongs to another cluster: ask an admin for a new one, or sign \
        in again if it came from a sign-in
        """)
    }
    guard now < holder.end else {
      throw .unauthenticated(
        """
        this credential of \(holder.principal) expired at \
        \(Instant(seconds: holder.end.seconds)): ask an admin for a new one
        """)
    }
    return holder
  }
}

extension Failure {
  static func unauthenticated(_ why: String) -> Failure {
    Failure(.unauthenticated, .unauthenticated, why)
  }
}
