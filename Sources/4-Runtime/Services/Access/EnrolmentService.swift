internal import Certificates
internal import Definitions
internal import GRPC
internal import Messages
internal import NIOCore
internal import Node
internal import Queries
internal import StateMachine
internal import Units

/// Implements `ReplaceAuthority` and `Enrol`. The callers of `Enrol` are not authenticated, so only a
/// valid ticket reaches the log.
final class EnrolmentService {
  private let node: Node
  /// The calls that this node has received from each host since `countedSince`.
  private var counts: [String: Int] = [:]
  private var countedSince = Monotonic.zero

  private static let maxBytes = 16 << 10
  private static let maxPerSecond = (host: 20, hosts: 200)

  init(_ node: Node) { self.node = node }

  func register(into router: inout Router) {
    node.serve(into: &router, Methods.AccessService.replaceAuthority, .leader) { [self] call in
      do throws(Failure) { try replaceAuthority(call) } catch { call.fail(error) }
    }
    node.serve(
      into: &router, Methods.AccessService.enrol, .leader,
      answersLocally: { [self] call in
        guard let failure = excess(call) else { return false }
        call.fail(failure)
        return true
      }
    ) { [self] call in
      // A new leader may not have applied the ticket yet.
      node.query(Query(.barrier, []), for: call) { [self] answer in
        guard case .success = answer.result else { return call.finish(answer) }
        do throws(Failure) { try enrol(call) } catch { call.fail(error, at: answer.position) }
      }
    }
  }

  private func replaceAuthority(_ call: NodeCall) throws(Failure) {
    let key = try ReplaceAuthorityRequest(decoding: call.request).privateKey
    guard key.utf8.count <= Self.maxBytes else {
      throw .field(
        "private_key", .fieldInvalid, "the key is larger than \(ByteCount(Self.maxBytes))")
    }
    guard node.machineVersion.follows(.enrolment) else {
      throw Failure(.unimplemented, .unimplemented, "the cluster must finish its upgrade first")
    }
    node.audit(call, subject: key.isEmpty ? "new CA" : "imported CA") { [self] in
      node.replaceAuthority(importing: key.isEmpty ? nil : Bytes(key.utf8)) { [self] result in
        switch result {
        case .failure(let failure): call.fail(failure)
        case .success(let authority):
          respond(call, once: authority, by: node.turn.now + .seconds(15))
        }
      }
    }
  }

  /// A client that trusts only the new CA needs nodes that already use it.
  private func respond(_ call: NodeCall, once authority: ParsedCertificate, by end: Monotonic) {
    if call.isEnded { return call.release() }
    let pending = node.members(without: authority)
    guard pending.isEmpty && !node.access.nodeKeys.isEmpty || node.turn.now >= end else {
      node.shareKeysSoon()
      node.turn.eventLoop.assumeIsolated().scheduleTask(in: .milliseconds(250)) { [self] in
        respond(call, once: authority, by: end)
      }
      return
    }
    let text = String(decoding: authority.pem, as: UTF8.self)
    call.respond(
      ReplaceAuthorityResponse(authority: text, pendingNodes: pending).encoded(),
      at: node.appliedPosition)
  }

  private func excess(_ call: NodeCall) -> Failure? {
    guard call.request.count <= Self.maxBytes else {
      return .field(
        "request", .fieldInvalid, "the request is larger than \(ByteCount(Self.maxBytes))")
    }
    guard !call.requester.isForwarded else { return nil }
    if node.turn.now >= countedSince + .seconds(1) { (counts, countedSince) = ([:], node.turn.now) }
    let count = counts[call.requester.origin, default: 0]
    guard count < Self.maxPerSecond.host, count > 0 || counts.count < Self.maxPerSecond.hosts else {
      return Failure(
        .resourceExhausted, .rateLimited, "too many enrolment requests: try again",
        retryAfter: .seconds(1))
    }
    counts[call.requester.origin] = count + 1
    return nil
  }

  private func enrol(_ call: NodeCall) throws(Failure) {
    let request = try EnrolRequest(decoding: call.request)
    guard let directory = node.options.machineDirectory, node.hasOwnAuthority else {
      throw Failure(
        .failedPrecondition, .fieldInvalid,
        "this cluster has no certificate authority of its own, so it cannot enrol machines")
    }
    guard let key = MachineKey(request.publicKey) else {
      throw .field("public_key", .fieldInvalid, "use the SubjectPublicKeyInfo of a P-256 key")
    }
    /// The certificate is made before a ticket is used up, because making it can fail.
    func response(for machine: Machine) throws(Failure) -> Bytes {
      var machine = machine
      machine.ticket = false
      let hosts = machine.kind == .node ? request.hosts : nil
      guard hosts != nil || request.hosts.isEmpty else {
        throw .field(
          "hosts", .fieldInvalid, "this is a worker's ticket: use it with 'clusterd worker'")
      }
      guard hosts?.isEmpty != true else {
        throw .field("hosts", .fieldInvalid, "this is a node's ticket, so a worker cannot use it")
      }
      do {
        let made = try directory.issue(to: machine.name, key: key, hosts: hosts, at: node.wallClock)
        let authority = try directory.authority()?.certificate.pem ?? []
        return EnrolResponse(
          certificate: String(decoding: made, as: UTF8.self), machine: machine,
          authority: String(decoding: authority, as: UTF8.self)
        ).encoded()
      } catch { throw Failure(.failedPrecondition, .fieldInvalid, error.description) }
    }
    guard !request.ticket.isEmpty else {
      guard let machine = node.access.machine(withKey: key.hash), machine.kind == .worker else {
        throw Failure(
          .unauthenticated, .unauthenticated,
          "no worker is enrolled with this key: join it again with 'clusterctl worker join-command'"
        )
      }
      return call.respond(try response(for: machine), at: node.appliedPosition)
    }
    let ticket = ContentHash(of: Bytes(request.ticket.utf8))
    let machine: Machine
    do {
      machine = try node.access.machine(redeeming: ticket, for: key.hash, at: node.wallClock)
    } catch { throw error.clientFailure }
    let response = try response(for: machine)
    guard machine.ticket else { return call.respond(response, at: node.appliedPosition) }
    if machine.kind == .node { try checkReplacement(by: machine) }
    let body = EnrolCommand.ticket(ticket, key: key.hash).encoded()
    // The caller has no role yet, so the leader acts for it.
    var header = CommandHeader(.enrol, principal: BuiltInPrincipal.node(node.options.name))
    header.origin = call.requester.origin
    node.submit(Command(header, body: body), for: call) { answer in
      guard case .success = answer.result else { return call.finish(answer) }
      call.respond(response, at: answer.position)
    }
  }

  /// A ticket for a member's name cuts that member off at once.
  private func checkReplacement(by machine: Machine) throws(Failure) {
    guard !node.access.nodeKeys.isEmpty else {
      throw Failure(
        .failedPrecondition, .memberUnknown,
        "some members have not received the CA's key yet: start or remove the members that are down"
      )
    }
    let members = node.status().members
    guard let old = members.first(where: { $0.name == machine.name }) else { return }
    let voters = members.filter { $0.role == .voter }
    guard voters.count(where: { $0.isConnected && $0.id != old.id }) > voters.count / 2 else {
      throw Failure(
        .failedPrecondition, .quorumAtRisk,
        """
        \(machine.name) is a member, and the other voters that are up would not be a majority without \
        it: give the new node another name
        """)
    }
    guard old.isConnected, !machine.replacesLiveMember else { return }
    throw Failure(
      .failedPrecondition, .memberUnknown,
      """
      \(machine.name) is a running member: give the new node another name, or replace that member with \
      'clusterctl member join-command \(machine.name) --yes'
      """)
  }
}
