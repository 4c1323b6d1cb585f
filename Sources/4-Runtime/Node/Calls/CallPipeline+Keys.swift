import Definitions
import Messages
import Queries
public import StateMachine
import Units

/// The last step before the handler: finds out whether a write is a retry. Memory holds only the
/// fingerprints of idempotency keys, so a key that may be known is read from the store.
extension CallPipeline {
  /// Returns true if it has started a read, after which it routes the call again.
  func readKnownKeys(of call: NodeCall) -> Bool {
    guard call.keyScope != nil, call.knownKeys == nil, let scopes = possibleKeys(of: call),
      let query = node.readMachine({ $0.knownKeysQuery(for: scopes) })
    else { return false }
    node.query(query, .stale, for: nil) { [weak node] answer in
      switch answer.result {
      case .failure: call.finish(answer)
      case .success(let bytes):
        call.knownKeys = KnownKey.list(bytes)
        node?.pipeline.route(call)
      }
    }
    return true
  }

  /// Returns the hashes under which the call's idempotency key may be stored, or nil if it is not stored.
  func possibleKeys(of call: NodeCall) -> [Hash128]? {
    guard let own = call.keyScope else { return nil }
    // The client may have made its first call before it had a token.
    var anonymous = own
    if call.requester.principal.name != BuiltInPrincipal.anonymous, let key = call.idempotencyKey {
      anonymous = call.method.scope(ofKey: key, principal: BuiltInPrincipal.anonymous)
    }
    // Nearly every key is new, and needs no list of scopes.
    func mayKnow(_ scope: Hash128) -> Bool { node.readMachine { $0.mayKnowKey(scope) } ?? false }
    guard mayKnow(own) || anonymous != own && mayKnow(anonymous) else { return nil }
    return anonymous == own ? [own] : [own, anonymous]
  }
}

extension NodeCall {
  /// Whether the call's idempotency key is stored, for the caller or for the anonymous principal.
  public var hasKnownKey: Bool { knownKeys?.isEmpty == false }

  /// Whether the key is stored and was used for exactly this request.
  public func repeats(_ key: CommandHeader.Idempotency?) -> Bool { known(key) != nil }

  /// Whether a command with this key is certain to get a stored response instead of being applied.
  /// It is always false for the key of another principal, such as a hook's signer.
  public func isAnswered(_ key: CommandHeader.Idempotency?) -> Bool {
    guard let known = known(key), let time = method.pipeline?.node.readMachine({ $0.time }) else {
      return false
    }
    return time < known.trustedUntil
  }

  private func known(_ key: CommandHeader.Idempotency?) -> KnownKey? {
    key.flatMap { key in knownKeys?.first { $0.matches(key) } }
  }
}
