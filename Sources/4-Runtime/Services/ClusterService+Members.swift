internal import GRPC
internal import Messages
internal import Node
internal import Units

/// Implements membership changes. The leader decides on them, regardless of which node received the
/// request.
extension ClusterService {
  func registerChanges(into router: inout Router) {
    typealias Method = Methods.ClusterService
    let node = context.node
    node.serve(into: &router, Method.addMember, .leader) { call in
      perform(call) { () throws(Failure) in
        let request = try AddMemberRequest(decoding: call.request)
        try check(address: request.address)
        let change = MemberChange.announce(
          name: request.name, address: request.address, promotes: !request.learner)
        return RequestedChange(change, request.expectedConfigurationIndex, request.validateOnly) {
          clusterMember(request.name, at: request.address, promotes: !request.learner).encoded()
        }
      }
    }
    node.serve(into: &router, Method.promoteMember, .leader) { call in
      perform(call) { () throws(Failure) in
        let request = try PromoteMemberRequest(decoding: call.request)
        let id = try member(request.member)
        return RequestedChange(
          .promote(id), request.expectedConfigurationIndex, request.validateOnly
        ) {
          (clusterMember(id) ?? ClusterMember(id: id.rawValue)).encoded()
        }
      }
    }
    node.serve(into: &router, Method.moveMember, .leader) { call in
      perform(call) { () throws(Failure) in
        let request = try MoveMemberRequest(decoding: call.request)
        let (id, address) = (try member(request.member), try check(address: request.address))
        return RequestedChange(.move(id, to: address), 0, request.validateOnly) {
          (clusterMember(id) ?? ClusterMember(id: id.rawValue)).encoded()
        }
      }
    }
    node.serve(into: &router, Method.removeMember, .leader) { call in
      perform(call) { () throws(Failure) in
        let request = try RemoveMemberRequest(decoding: call.request)
        let id = try member(request.member)
        return RequestedChange(
          .remove(id), request.expectedConfigurationIndex, request.validateOnly
        ) {
          Empty().encoded()
        }
      }
    }
    node.serve(into: &router, Method.replaceMember, .leader) { call in
      perform(call) { () throws(Failure) in
        let request = try ReplaceMemberRequest(decoding: call.request)
        let old = try member(request.member)
        let name = request.name.isEmpty ? self.name(of: old) : request.name
        let address = try newcomerAddress(request, name, old)
        return RequestedChange(
          .replace(old: old, name: name, address: address), request.expectedConfigurationIndex,
          request.validateOnly
        ) { replacement(of: old, by: name).encoded() }
      }
    }
    node.serve(into: &router, Method.checkConsistency, .leader) { call in
      do throws(Failure) {
        let request = try CheckConsistencyRequest(decoding: call.request)
        node.checkConsistency(isFull: request.full, for: call) { result, position in
          switch result {
          case .failure(let failure): call.fail(failure, at: position)
          case .success(let report): call.respond(describe(report).encoded(), at: position)
          }
        }
      } catch {
        call.fail(error, at: node.appliedPosition)
      }
    }
  }

  /// A requested membership change, with the response to send when it is complete.
  private struct RequestedChange {
    var change: MemberChange
    var basedOn: LogIndex?
    var isDryRun: Bool
    var response: () -> Bytes

    init(
      _ change: MemberChange, _ index: UInt64, _ isDryRun: Bool, _ response: @escaping () -> Bytes
    ) {
      self.change = change
      basedOn = index == 0 ? nil : LogIndex(index)
      self.isDryRun = isDryRun
      self.response = response
    }
  }

  private func perform(_ call: NodeCall, _ read: () throws(Failure) -> RequestedChange) {
    let node = context.node
    do throws(Failure) {
      let requested = try read()
      let begin = {
        node.changeMembers(
          requested.change, basedOn: requested.basedOn, isDryRun: requested.isDryRun, for: call
        ) {
          answer in
          if case .failure(let failure) = answer.result {
            return call.fail(failure, at: answer.position)
          }
          call.respond(requested.response(), at: answer.position)
        }
      }
      if requested.isDryRun { return begin() }
      node.audit(call, subject: subject(of: requested.change), then: begin)
    } catch {
      call.fail(error, at: node.appliedPosition)
    }
  }

  private func subject(of change: MemberChange) -> String {
    switch change {
    case .announce(let name, let address, _): "\(name) address=\(address)"
    case .promote(let id), .remove(let id): name(of: id)
    case .move(let id, let address): "\(name(of: id)) address=\(address)"
    case .replace(let old, let new, let address): "\(name(of: old)) by=\(new) address=\(address)"
    }
  }

  @discardableResult
  private func check(address: String) throws(Failure) -> Address {
    guard let parsed = Address(address), parsed.port > 0, address.utf8.count <= 255 else {
      throw .field(
        "address", .fieldInvalid,
        "invalid address '\(address.prefix(80))': use host:port, such as 10.0.0.4:7600")
    }
    return parsed
  }

  /// Returns the new member's address: the one in the request, or else the one that the cluster
  /// already knows.
  private func newcomerAddress(
    _ request: ReplaceMemberRequest, _ name: String, _ old: NodeID
  ) throws(Failure) -> String {
    if !request.address.isEmpty {
      try check(address: request.address)
      return request.address
    }
    let own = context.node.status()
    let known = (own.announced + own.members).last { $0.name == name }
    if let known { return known.address }
    throw .field(
      "address", .fieldInvalid,
      "an address is required, because the cluster does not know the node '\(name.prefix(80))'")
  }

  // MARK: Members

  func member(_ text: String) throws(Failure) -> NodeID {
    if let id = context.node.member(named: text) { return id }
    let names = context.node.status().members.map { "\($0.name) (\($0.id))" }
    throw Failure(
      .notFound, .memberUnknown,
      "member '\(text.prefix(80))' not found; the members are \(names.joined(separator: ", "))",
      metadata: [Failure.Entry("kind", "member"), Failure.Entry("name", String(text.prefix(80)))])
  }

  func name(of id: NodeID) -> String {
    let known = context.node.status().members.first { $0.id == id }?.name ?? ""
    return known.isEmpty ? id.description : known.withoutNUL
  }

  private func clusterMember(_ id: NodeID) -> ClusterMember? {
    let own = context.node.status()
    return (own.members + own.announced).first { $0.id == id }.map { describe($0, own) }
  }

  private func clusterMember(
    _ name: String, at address: String, promotes: Bool
  ) -> ClusterMember {
    let own = context.node.status()
    if let known = (own.announced + own.members).last(where: { $0.name == name }) {
      return describe(known, own)
    }
    var member = ClusterMember()
    member.name = name
    member.address = address
    member.role = .announced
    member.promotes = promotes
    return member
  }

  private func replacement(of old: NodeID, by name: String) -> ReplaceMemberResponse {
    let own = context.node.status()
    var response = ReplaceMemberResponse()
    response.configurationIndex = own.configurationIndex.rawValue
    let newcomer = (own.announced + own.members).last { $0.name == name && $0.id != old }
    response.member = newcomer.map { describe($0, own) }
    response.step =
      switch newcomer?.role {
      case .voter where !own.members.contains { $0.id == old }: .done
      case .voter, .learner, .leaving: .catchingUp
      case .announced, nil: .expected
      }
    return response
  }

  private func describe(_ report: ConsistencyReport) -> CheckConsistencyResponse {
    func bytes(_ hash: Hash128?) -> Bytes {
      guard let hash else { return [] }
      var bytes = Bytes()
      bytes.append(bigEndian: hash.high)
      bytes.append(bigEndian: hash.low)
      return bytes
    }
    var response = CheckConsistencyResponse()
    response.index = report.index.rawValue
    response.consistent = report.isConsistent
    response.digests = report.nodes.map { node in
      CheckConsistencyResponse.NodeDigest(
        node: node.name, digest: bytes(node.digest), equal: node.isEqual, note: node.note,
        contents: bytes(node.contents))
    }
    return response
  }
}
