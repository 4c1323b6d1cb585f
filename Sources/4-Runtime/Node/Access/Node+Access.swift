public import Definitions
import GRPC
import Logging
public import Messages
import NIOCore
import Queries
import Raft
import Replica
public import StateMachine
public import Units

/// The state of a node's background work for access control.
struct AccessWork {
  var audit = PendingAudit()
  var isWritingAudit = false
  var isResetting = false
  var ticks: UInt64 = 0
  var adminsEnd = Instant.epoch
  var nextWarning = Monotonic.zero
  /// The tokens with a renewal in progress.
  var renewingTokens: Set<ContentHash> = []
  /// The hash of the founder's token, until this node has enabled access control with it.
  var founderToken: ContentHash?
  /// The public half of a new cluster's recovery key, which the founder then records too.
  var recoveryKey: String?
  var isClosing = false
  var lockedOut = LockedOutCallers()
  /// The keys that this node accepts from its peers. `TLSCredentials` has a copy.
  var nodeKeys = NodeKeys()
  var sharing = KeySharing()
}

/// Keeps this node's view of access control up to date, and exposes it to the services.
extension Node {
  /// The maximum time for which an expired token is still accepted.
  private static let accessTick = TimeAmount.milliseconds(250)
  private static let adminNotice = TimeSpan.hours(30 * 24)

  func updateAccess() {
    let directory = pipeline.directory
    if !directory.isKnown, let members = replicaBox?.read({ $0.machine.allMembers }) {
      // The record of a node that continues a backup has no incarnation, like that of an announced node.
      directory.isKnown =
        members.contains { $0.node == id && !$0.isAnnounced }
        || configuration.configuration.isVoter(id) && configuration.index <= appliedPosition.index
    }
    defer { updateNodeKeys() }
    guard let replicaBox,
      replicaBox.read({ $0.machine.access.revision }) != directory.table.revision
    else { return }
    let wasOn = directory.isOn
    directory.update(to: replicaBox.read { $0.machine.access })
    accessWork.adminsEnd = directory.table.adminsEnd
    if directory.isOn != wasOn { logger.notice("access control is \(wasOn ? "off" : "on")") }
    pipeline.endRefusedCalls()
  }

  func watchAccess() {
    guard end == nil else { return }
    logClockChange()
    if pipeline.directory.advance(to: wallClock) { pipeline.endRefusedCalls() }
    writePendingAudit()
    closeNewCluster()
    shareKeysIfDue()
    accessWork.ticks += 1
    if accessWork.ticks % 4 == 0 { checkForReset() }
    if turn.now >= accessWork.nextWarning, let warning = adminWarning {
      accessWork.nextWarning = turn.now + .hours(24)
      logger.warning("\(warning)")
    }
    turn.eventLoop.assumeIsolated().scheduleTask(in: Node.accessTick) { [weak self] in
      self?.watchAccess()
    }
  }

  /// A warning that starts 30 days before the last admin token expires.
  public var adminWarning: String? {
    let (end, now) = (accessWork.adminsEnd, wallClock)
    guard pipeline.directory.isOn, end < now + Node.adminNotice else { return nil }
    guard end > .epoch else {
      return "access control is on, and there is no admin yet: \(AccessDirectory.ownerLogin)"
    }
    let date = end.description.prefix(10)
    return end > now
      ? """
      the last admin token expires on \(date): renew it with 'clusterctl access rotate NAME \
      --days 365'
      """
      : """
      the last admin token expired on \(date): create a new one with 'clusterd access-reset \
      --data DIRECTORY'
      """
  }

  // MARK: For services

  public var access: AccessTable { pipeline.directory.table }

  /// Whether this node knows that access control is off.
  public var isOpenToAll: Bool { pipeline.directory.isKnown && !pipeline.directory.isOn }

  /// Returns the records that the caller may see, or nil if the caller may see everything.
  public func visibility(for call: NodeCall) -> Visibility? {
    guard pipeline.directory.isOn else { return nil }
    return replicaBox?.read { $0.machine.visibility(for: call.requester.principal.name) }
  }

  public func standing(of call: NodeCall, in session: RecordID) -> SessionStanding {
    replicaBox?.read { $0.machine.standing(of: call.requester.principal.name, in: session) }
      ?? .foreign
  }

  /// Whether the session belongs to another principal. Always false while access control is off.
  public func isForeign(_ session: RecordID, to call: NodeCall) -> Bool {
    pipeline.directory.isOn && standing(of: call, in: session) == .foreign
  }

  /// See `StateMachine.grant(of:_:for:named:)`.
  public func grant(
    of rights: AccessRights, _ role: Access.Role, for kind: Refusal.ResourceKind, named name: String
  ) -> AccessGrant? {
    replicaBox?.read { $0.machine.grant(of: rights, role, for: kind, named: name) }
  }

  /// The token or certificate that the caller presented, even if it is unknown.
  public func credential(of call: NodeCall) -> Credential? { call.requester.proof.credential }

  /// Returns the caller's principal, how it authenticated, and when its credential expires.
  public func identity(of call: NodeCall) -> WhoAmIResponse {
    var identity = WhoAmIResponse(principal: BuiltInPrincipal.anonymous, accessEnabled: access.isOn)
    identity.enrolsMachines = access.isOn && hasOwnAuthority && machineVersion.follows(.enrolment)
    let proof = call.requester.proof
    guard let holder = try? pipeline.directory.holder(of: proof, at: wallClock) else {
      return identity
    }
    identity.principal = holder.principal
    identity.displayName = access.displayName(of: holder.principal)
    identity.means =
      if case .token = proof { "token" } else if call.call.isEncrypted { "certificate" } else {
        "loopback"
      }
    identity.expireTime = holder.end == .distantFuture ? nil : holder.end
    identity.bindings = access.describeBindings(of: holder.principal)
    let rights = access.grantedRights(of: holder.principal)
    identity.role = Access.Role.grantable.first { rights.has($0) } ?? .unspecified
    return identity
  }
}
