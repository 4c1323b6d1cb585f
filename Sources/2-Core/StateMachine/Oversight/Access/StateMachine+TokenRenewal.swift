import Definitions
import Messages
public import Units

/// Extends the token of a connected worker. The leader proposes it, with the worker's principal in the
/// header.
///
/// The secret stays the same, so the worker has nothing to store, and no crash or lost answer can leave
/// it with a token that the cluster does not accept.
public struct RenewTokenCommand: Hashable, Sendable {
  /// The hash of the secret that the worker has presented.
  public var secretHash: ContentHash

  public init(secretHash: ContentHash) { self.secretHash = secretHash }

  public func encoded() -> Bytes {
    var record = RecordWriter()
    record.byte(1)
    record.content(secretHash)
    return record.bytes
  }

  /// Returns nil if the bytes are not a valid encoding of this command.
  public init?(_ bytes: ArraySlice<UInt8>) {
    var record = RecordReader(bytes)
    guard record.byte() == 1 else { return nil }
    secretHash = record.content()
    if record.isDamaged || !record.isAtEnd { return nil }
  }
}

extension AccessTable {
  /// Whether use by a connected worker extends the token. A principal with any other role is excluded,
  /// because opening a session must not make an operator's or an admin's token permanent.
  package func isRenewable(_ token: TokenRecord, at time: Instant) -> Bool {
    guard token.secretHash != nil, token.signIn == nil, !token.hasFixedExpiry, time < token.end,
      !isUser(token.principal)
    else { return false }
    let bindings = bindings(of: token.principal)
    return !bindings.isEmpty && bindings.allSatisfy { $0.grant.role == .worker }
  }

  /// Whether the token with this secret is renewable and a third of its lifetime has passed. That
  /// leaves two thirds for a host that is switched off. A secret that was replaced by a rotation is
  /// never renewed.
  public func isDueForRenewal(_ secretHash: ContentHash, at time: Instant) -> Bool {
    guard let token = token(.token(secretHash)), token.secretHash == secretHash else {
      return false
    }
    let dueTime = token.validSince + TimeSpan(microseconds: token.lifetime.microseconds / 3)
    return time >= dueTime && isRenewable(token, at: time)
  }
}

extension StateMachine {
  /// Checks the conditions again, because an earlier command may have revoked, rotated or renewed the
  /// token.
  mutating func renewToken(
    _ request: RenewTokenCommand, _ command: Invocation, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    guard access.isDueForRenewal(request.secretHash, at: time),
      var token = access.token(.token(request.secretHash))
    else { return .success([]) }
    token.end = time + token.lifetime
    token.renewed = time
    var change = AccessChange(access)
    change.put(token)
    try commit(change, &output)
    entry.audit.add(
      AuditRecord(
        principal: token.principal, origin: command.origin, method: "RenewToken",
        subject: "\(token.principal) token=\(token.id)"))
    return .success([])
  }
}
