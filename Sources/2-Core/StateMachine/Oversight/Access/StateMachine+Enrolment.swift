import Definitions
import Messages
import Units

/// The credentials that belong to nodes and workers.
extension StateMachine {
  private static let machineTicketLifetime = (usual: TimeSpan.hours(1), max: TimeSpan.hours(24))

  /// Adds the request's machine to a new token, which then becomes a ticket if the machine says so.
  func bind(_ token: inout TokenRecord, to request: CreateTokenRequest) throws(Refusal) {
    guard version.follows(.enrolment), let machine = request.token?.machine else { return }
    guard [.node, .worker, .pool].contains(machine.kind) else {
      throw .unknownValue("token.machine.kind", value: machine.kind.rawValue)
    }
    guard (1...128).contains(machine.name.utf8.count),
      machine.name.utf8.allSatisfy({ (0x21...0x7E).contains($0) })
    else { throw .badName("token.machine.name", kind: .worker, name: machine.name) }
    try Bounds.check(text: machine.host, "token.machine.host", 255)
    try Bounds.check(labels: machine.labels, "token.machine.labels")
    guard let hash = token.secretHash else {
      throw .exclusive("token.machine", other: "token.subject")
    }
    let (isNode, isPool) = (machine.kind == .node, machine.kind == .pool)
    if isNode, !machine.ticket { throw .required("token.machine.ticket") }
    for (field, hasNoEffect) in [
      ("ticket", isPool && machine.ticket),
      ("host", machine.kind != .worker && !machine.host.isEmpty),
      ("labels", isNode && !machine.labels.isEmpty),
      ("labels.host", isPool && !machine.labels.value(of: LabelSelector.hostKey).isEmpty),
      ("replaces_live_member", !isNode && machine.replacesLiveMember),
    ] where hasNoEffect {
      throw .exclusive("token.machine.\(field)", other: "token.machine.kind")
    }
    token.machine = machine
    guard machine.ticket else { return }
    let lifetime = request.lifetime == .zero ? nil : request.lifetime
    let limits = StateMachine.machineTicketLifetime
    token.end = time + (try Bounds.check(span: lifetime, "lifetime", limits.max) ?? limits.usual)
    token.credential = .ticket(hash)
  }

  mutating func enrol(_ request: EnrolCommand, _ output: inout ApplyOutput) throws(Refusal)
    -> CommandOutcome
  {
    guard version.follows(.enrolment) else { throw .signIn(.noMachineTicket) }
    var keys: [TokenRecord] = []
    switch request {
    case .ticket(let ticket, let key):
      _ = try access.machine(redeeming: ticket, for: key, at: time)
      guard var token = access.token(.ticket(ticket)) else { break }
      (token.credential, token.usedTicket) = (.key(key), ticket)
      (token.issued, token.end) = (time, .distantFuture)
      token.machine?.ticket = false
      keys.append(token)
    case .members(let nodes):
      for node in nodes where access.token(.key(node.key)) == nil {
        var token = TokenRecord(
          id: entry.nextID(), principal: "node-" + node.name, credential: .key(node.key),
          issued: members.last { $0.name == node.name }?.since ?? time, end: .distantFuture)
        token.machine = Machine(kind: .node, name: node.name)
        keys.append(token)
      }
    }
    var change = AccessChange(access)
    for token in keys {
      for other in access.tokens where other.id != token.id && token.supersedes(other) {
        change.remove(other)
      }
      change.put(token)
    }
    try commit(change, &output)
    return .success([])
  }

  /// Revokes the key of a node that has left the cluster, unless a successor with its name needs it.
  mutating func revokeKey(of member: MemberRecord, _ output: inout ApplyOutput) {
    guard version.follows(.enrolment), !memberNames.hasBytes(of: member.name) else { return }
    let keys = access.tokens.filter { $0.isKey(ofNode: member.name) && $0.issued <= member.since }
    // Only the loss of an admin's token or of a member's key is refused.
    try? removeTokens(keys, &output)
  }

  /// Revokes the keys and the tickets of a lost cluster's nodes, so that none can join its successor.
  mutating func revokeKeysOfFormerNodes(_ output: inout ApplyOutput) {
    guard version.follows(.enrolment) else { return }
    let names = memberNames
    let former = access.tokens.filter { token in
      token.machine?.kind == .node && !names.contains(where: token.isKey(ofNode:))
    }
    try? removeTokens(former, &output)
  }

  /// A member without a key would be cut off while it still counts toward the quorum.
  func checkMembersKeepKeys(in table: AccessTable) throws(Refusal) {
    guard version.follows(.enrolment), !access.machineTokens.isEmpty else { return }
    let (before, after) = (access.nodeKeys, table.nodeKeys)
    if memberNames.contains(where: { before[$0] != nil && after[$0] == nil }) {
      throw .signIn(.keyOfMember)
    }
  }

  /// Announced nodes count, because the record of a restored node looks like theirs.
  private var memberNames: [String] { members.filter { !$0.isGone }.map(\.name) }
}

extension TokenRecord {
  fileprivate func isKey(ofNode name: String) -> Bool {
    machine?.kind == .node && machine?.ticket == false && machine?.name == name
  }

  /// Whether this machine's new key ends another credential. Only a later ticket can replace the machine.
  fileprivate func supersedes(_ other: TokenRecord) -> Bool {
    guard let machine else { return false }
    if let ticket = other.machine, ticket.ticket {
      return other.id < id && ticket.kind == machine.kind && other.principal == principal
    }
    return machine.kind == .node ? other.isKey(ofNode: machine.name) : other.principal == principal
  }
}
