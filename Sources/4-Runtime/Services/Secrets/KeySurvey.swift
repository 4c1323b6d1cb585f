internal import GRPC
internal import Messages
internal import Node
internal import Queries
internal import Sealing
internal import StateMachine
internal import Units

/// Asks the members which keys they have. Only the leader uses its keys, so a wrong key file on
/// another node would otherwise go unnoticed until the next failover.
struct KeySurvey {
  let node: Node

  var own: SecretKeys {
    let active = node.readMachine { $0.activeSecretKey }
    let keys = (node.readMachine { $0.secretKeys } ?? []).map {
      SecretKeys.Key(id: $0.id.description, secrets: UInt32($0.count), active: $0.id == active)
    }
    let holder = SecretKeys.Holder(
      node: node.options.name.withoutNUL, keys: node.keyRing.ids.map(\.description),
      problem: node.keyRing.problem?.description.withoutNUL ?? "", answered: true)
    return SecretKeys(keys: keys, nodes: [holder])
  }

  func gather(for call: NodeCall, _ completion: @escaping (SecretKeys) -> Void) {
    var all = own
    let others = node.status().members.map(\.id).filter { $0 != node.id }
    func finishIfComplete() {
      guard all.nodes.count > others.count else { return }
      all.nodes.sort { $0.node < $1.node }
      all.warnings = all.problems
      completion(all)
    }
    finishIfComplete()
    for member in others {
      node.callMember(
        member, Methods.SecretService.getSecretKeys, GetSecretKeysRequest(local: true).encoded(),
        for: call, deadline: node.turn.now + Diagnosis.memberPatience
      ) { reply in
        let name = node.name(of: member).withoutNUL
        let holder = (try? SecretKeys(decoding: reply.get()))?.nodes.first { $0.node == name }
        all.nodes.append(
          holder ?? SecretKeys.Holder(node: name, problem: "the node is not responding"))
        finishIfComplete()
      }
    }
  }
}

extension SecretKeys {
  /// Lists the problems with the nodes' keys. While there are no secrets, the last key of any node
  /// may become the first active key.
  fileprivate var problems: [String] {
    let needed = keys.isEmpty ? Set(nodes.compactMap(\.keys.last)).sorted() : keys.map(\.id)
    var problems = needed.compactMap { id -> String? in
      let lacking = nodes.filter { $0.answered && !$0.keys.contains(id) }.map(\.node)
      guard !lacking.isEmpty else { return nil }
      return
        "key \(id) is missing on \(Findings.list(lacking)): all nodes need the same key file"
    }
    if let active = keys.first(where: \.active), keys.count > 1 {
      problems.append(
        """
        some secrets are still encrypted with older keys: run 'clusterctl secret key rotate \
        \(active.id)'
        """)
    }
    return problems
  }
}

extension Findings {
  /// Returns nil if no node has a key and none needs one.
  var secretKeys: Finding? {
    guard let survey = facts.secretKeys else { return nil }
    guard survey.warnings.isEmpty else {
      return .warning(
        survey.warnings.joined(separator: "; "), "run 'clusterctl secret key list' for details")
    }
    return survey.keys.first.map { .good("every responding node has key \($0.id)") }
  }

  var keyFile: Finding? {
    guard let warning = facts.keyWarning else { return nil }
    let remedy = "give the node the cluster's key file, readable only by the node's user"
    return facts.secretKeys?.keys.isEmpty == false
      ? .bad(warning, remedy) : .warning(warning, remedy)
  }
}
