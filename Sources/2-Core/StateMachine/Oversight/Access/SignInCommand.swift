import Definitions
public import Messages
public import Units

/// A `SignIn` or `SignOut` request, with the credential that the caller presented. Apply checks the
/// credential again, because an earlier command may have revoked it or used it up.
public struct SignInCommand: Hashable, Sendable {
  /// Nil if the caller was not authenticated by a token or a certificate.
  public var credential: Credential?
  /// Empty for `SignOut`.
  public var secretHash: Bytes
  public var isTicket: Bool
  /// When the browser login that this command confirms was started.
  public var loginStart: Instant?

  public init(_ request: SignInRequest = SignInRequest(), by credential: Credential?) {
    self.credential = credential
    secretHash = request.secretHash
    isTicket = request.ticket
  }

  public func encoded() -> Bytes {
    var record = RecordWriter()
    record.byte(loginStart == nil ? 1 : 2)
    switch credential {
    case nil: record.byte(0)
    case .token(let hash):
      record.byte(1)
      record.content(hash)
    case .certificate(let subject):
      record.byte(2)
      record.text(subject)
    }
    record.blob(secretHash)
    record.flag(isTicket)
    if let loginStart { record.time(loginStart) }
    return record.bytes
  }

  /// Returns nil if the bytes are not a valid encoding of this command.
  public init?(_ bytes: ArraySlice<UInt8>) {
    var record = RecordReader(bytes)
    let format = record.byte()
    guard format == 1 || format == 2 else { return nil }
    switch record.byte() {
    case 0: credential = nil
    case 1: credential = .token(record.content())
    case 2: credential = .certificate(record.text())
    default: return nil
    }
    secretHash = record.blob()
    isTicket = record.flag()
    if format == 2 { loginStart = record.time() }
    if record.isDamaged || !record.isAtEnd { return nil }
  }
}
