package import Definitions
package import Units

/// A user's details, as the issuer sent them at the last sign-in. The record outlives the sign-in, so
/// that an operation which the user has started keeps its rights.
package struct IdentityRecord: StoredResource {
  package static let keyKind = Keys.Kind.identity
  package static let kind = Refusal.ResourceKind.principal

  package var id: RecordID
  /// The user's principal.
  package var name: String
  package var displayName: String
  /// The principals of the user's groups that had a binding, sorted by their bytes.
  package var groups: [String]
  package var signInTime: Instant
  /// The `iat` of the newest ID token. Some providers set it back by minutes, so it can be compared
  /// only with that of other tokens.
  var tokenTime: Instant?
  /// By how much the provider set back the last token that the leader fetched itself.
  var backdating = TimeSpan.zero

  package var version: UInt64 { 1 }
}

extension IdentityRecord {
  package func encoded() -> Bytes {
    var record = RecordWriter()
    record.byte(1)
    record.text(name)
    record.text(displayName)
    record.texts(groups)
    record.time(signInTime)
    if let tokenTime {
      record.time(tokenTime)
      record.duration(backdating)
    }
    return record.bytes
  }

  package init?(_ id: RecordID, _ bytes: Bytes) {
    var record = RecordReader(bytes)
    guard record.byte() == 1 else { return nil }
    self.init(
      id: id, name: record.text(), displayName: record.text(), groups: record.texts(),
      signInTime: record.time())
    if !record.isAtEnd { (tokenTime, backdating) = (record.time(), record.duration()) }
    if record.isDamaged { return nil }
  }
}
