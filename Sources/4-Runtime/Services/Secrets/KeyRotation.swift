internal import Messages
internal import Node
internal import Queries
internal import Sealing
internal import StateMachine
internal import Units

/// Implements `RotateSecretKey`: re-encrypts the secrets, one log entry at a time. The remaining
/// work is derived from the state, so a new leader continues when the call reaches it.
final class KeyRotation {
  private let call: NodeCall
  private let node: Node
  private let key: SecretKey
  private let isForced: Bool
  private var unreadable: Set<String> = []
  private var response = RotateSecretKeyResponse()

  init(_ request: RotateSecretKeyRequest, _ call: NodeCall, _ node: Node) throws(Failure) {
    let id = UInt64(request.key, radix: 16).map { KeyID($0) }
    guard request.key.isEmpty || id?.description == request.key else {
      // The value is not quoted, because it may be the key itself.
      throw .field("key", .fieldInvalid, "invalid key ID: must be 16 hexadecimal digits")
    }
    key = try node.sealingKey(id)
    (self.call, self.node, isForced) = (call, node, request.force)
    response.key = key.id.description
  }

  func start() {
    KeySurvey(node: node).gather(for: call) { [self] survey in
      var obstacles = survey.nodes.filter { !$0.keys.contains(response.key) }.map {
        $0.answered ? "\($0.node) does not have key \(key.id)" : "\($0.node) is not responding"
      }
      let own = node.keyRing.ids.map(\.description)
      obstacles += survey.keys.filter { $0.secrets > 0 && !own.contains($0.id) }.map {
        "\(node.options.name) does not have the old key \($0.id)"
      }
      guard isForced || obstacles.isEmpty else {
        return call.fail(
          .keyProblem(
            """
            \(Findings.list(obstacles)): first give every node a key file with both the old and \
            the new key, or force the rotation
            """))
      }
      response.warnings = obstacles
      node.query(Query(.barrier, []), for: call) { [self] answer in
        guard case .success = answer.result else { return call.finish(answer) }
        guard let active = node.readMachine({ $0.activeSecretKey }) else { return finish() }
        step(from: active)
      }
    }
  }

  /// The last step has no items. It confirms through the log that no other rotation has taken over.
  private func step(from previous: KeyID) {
    let due = node.readMachine { $0.secretsToReseal(with: key.id, except: unreadable) } ?? []
    var items: [ResealCommand.Item] = []
    for var item in due {
      do {
        item.value = key.seal(try node.open(item.value, named: item.name), named: item.name)
        items.append(item)
      } catch {
        guard isForced else { return call.fail(error, at: node.appliedPosition) }
        unreadable.insert(item.name)
      }
    }
    let body = ResealCommand(from: previous, to: key.id, items).encoded()
    node.submit(Command(node.header(.resealSecrets, for: call), body: body), for: call) {
      [self] answer in
      guard case .success(let bytes) = answer.result else { return call.finish(answer) }
      response.resealed += (try? RotateSecretKeyResponse(decoding: bytes))?.resealed ?? 0
      if due.isEmpty, previous == key.id { finish() } else { step(from: key.id) }
    }
  }

  private func finish() {
    if !unreadable.isEmpty {
      response.warnings.append(
        """
        cannot decrypt these secrets, so set their values again: \
        \(Findings.list(unreadable.sorted()))
        """)
    }
    call.respond(response.encoded(), at: node.appliedPosition)
  }
}
