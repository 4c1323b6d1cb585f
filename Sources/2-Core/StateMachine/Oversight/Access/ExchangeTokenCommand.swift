import Definitions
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
  /// Empty if the user was rejected for having no role. The command then removes the stored groups.
  var secretHash: Bytes
  /// When the ID token was issued. Nil if the leader has just fetched it.
  public var issued: Instant?
  /// When an ID token that the leader has just fetched says it was issued.
  public var fetched: Instant?

  public init(
    issuer: String, issuerVersion: UInt64, displayName: String, groups: [String], secretHash: Bytes
  ) {
    (self.issuer, self.issuerVersion) = (issuer, issuerVersion)
    (self.displayName, self.groups, self.secretHash) = (displayName, groups, secretHash)
  }

  public func encoded() -> Bytes {
    var record = RecordWriter()
    record.byte(issued != nil ? 2 : fetched != nil ? 3 : 1)
    record.text(issuer)
    record.number(issuerVersion)
    record.text(displayName)
    record.texts(groups)
    record.blob(secretHash)
    if let time = issued ?? fetched { record.time(time) }
    return record.bytes
  }

  /// Returns nil if the bytes are not a valid encoding of this command.
  init?(_ bytes: ArraySlice<UInt8>) {
    var record = RecordReader(bytes)
    let format = record.byte()
    guard (1...3).contains(format) else { return nil }
    self.init(
      issuer: record.text(), issuerVersion: record.number(), displayName: record.text(),
      groups: record.texts(), secretHash: record.blob())
    if format == 2 { issued = record.time() }
    if format == 3 { fetched = record.time() }
    if record.isDamaged || !record.isAtEnd { return nil }
  }
}
