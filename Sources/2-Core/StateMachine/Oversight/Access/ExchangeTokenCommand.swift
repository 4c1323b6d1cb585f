public import Units

/// Signs in the user in the command's header, whose token the leader has verified. The command never
/// contains that token.
public struct ExchangeTokenCommand: Hashable, Sendable {
  /// The ID and version of the issuer whose settings the token was verified with.
  var issuer: String
  var issuerVersion: UInt64
  var displayName: String
  /// The principals of the user's groups.
  var groups: [String]
  var secretHash: Bytes

  public init(
    issuer: String, issuerVersion: UInt64, displayName: String, groups: [String], secretHash: Bytes
  ) {
    (self.issuer, self.issuerVersion) = (issuer, issuerVersion)
    (self.displayName, self.groups, self.secretHash) = (displayName, groups, secretHash)
  }

  public func encoded() -> Bytes {
    var record = RecordWriter()
    record.byte(1)
    record.text(issuer)
    record.number(issuerVersion)
    record.text(displayName)
    record.texts(groups)
    record.blob(secretHash)
    return record.bytes
  }

  /// Returns nil if the bytes are not a valid encoding of this command.
  init?(_ bytes: ArraySlice<UInt8>) {
    var record = RecordReader(bytes)
    guard record.byte() == 1 else { return nil }
    self.init(
      issuer: record.text(), issuerVersion: record.number(), displayName: record.text(),
      groups: record.texts(), secretHash: record.blob())
    if record.isDamaged || !record.isAtEnd { return nil }
  }
}
