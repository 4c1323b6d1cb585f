package import Definitions
package import Units

/// Rejects credentials that the cluster does not store and therefore cannot delete: a user's ID tokens,
/// and the code of a browser login.
package struct RevocationRecord: StoredResource {
  package static let keyKind = Keys.Kind.revocation
  package static let kind = Refusal.ResourceKind.principal

  package enum State: UInt8 {
    case locked = 1
    case revoked = 2
    /// The principal was unlocked, has signed in again, or has only lost a group.
    case readmitted = 3
    case usedLogin = 4
  }

  package var id: RecordID
  /// A principal, or the hash of a browser login's token.
  package var name: String
  package var state: State
  /// ID tokens that were issued up to this time are rejected in every state.
  var time: Instant
  /// The URL of the user's issuer, so that the record also covers an issuer that replaces it.
  var url = ""

  package var version: UInt64 { 1 }
}

extension RevocationRecord {
  package func encoded() -> Bytes {
    var record = RecordWriter()
    record.byte(1)
    record.byte(state.rawValue)
    record.text(name)
    record.time(time)
    if !url.isEmpty { record.text(url) }
    return record.bytes
  }

  package init?(_ id: RecordID, _ bytes: Bytes) {
    var record = RecordReader(bytes)
    guard record.byte() == 1, let state = State(rawValue: record.byte()) else { return nil }
    self.init(id: id, name: record.text(), state: state, time: record.time())
    if !record.isAtEnd { url = record.text() }
    if record.isDamaged { return nil }
  }
}
