import Definitions
package import Messages
public import Units

/// A credential that a caller presents to authenticate as a principal.
public enum Credential: Hashable, Sendable {
  /// The SHA-256 of a bearer token.
  case token(ContentHash)
  /// The subject of a certificate that TLS has verified.
  case certificate(String)

  /// An enrolled machine is known by the hash of its key, because anybody who has seen the CA's key can
  /// forge a subject. No certificate has a subject of this form.
  public static func key(_ hash: ContentHash) -> Credential { .certificate(subject(ofKey: hash)) }

  public static func subject(ofKey hash: ContentHash) -> String { "key=\(hash)" }

  /// A machine's unused ticket. No caller can present it as a credential.
  static func ticket(_ hash: ContentHash) -> Credential { .certificate("ticket=\(hash)") }
}

/// The state of a ticket: a token in a link, which is valid for one sign-in.
public enum Ticket: Hashable, Sendable {
  case unused
  /// A used ticket is valid only for retrying the call that used it.
  case used
}

/// A stored credential of a principal.
package struct TokenRecord: Hashable, Sendable {
  package var id = RecordID.none
  package var principal: String
  var credential: Credential
  /// When the token was created or last rotated.
  var issued: Instant
  package var end: Instant
  /// The hash before the last rotation, which stays valid until `previousEnd`. For a sign-in, the
  /// hash of the ticket that it was created with.
  var previous: ContentHash?
  var previousEnd = Instant.epoch
  var creator = ""
  /// Set if `SignIn` or `ExchangeToken` created the token.
  package var signIn: SignIn?
  /// If true, use by a connected worker does not extend `end`.
  var hasFixedExpiry = false
  /// When `end` was last extended; nil if that has not happened since `issued`.
  var renewed: Instant?
  var machine: Machine?
  /// The hash of the ticket that a machine has redeemed for this credential.
  var usedTicket: ContentHash?

  var validSince: Instant { renewed ?? issued }
  package var lifetime: TimeSpan { end - validSince }

  package struct SignIn: Hashable, Sendable {
    /// The token, certificate or issuer whose end also ends this sign-in. It is never another
    /// sign-in.
    var parent: RecordID
    var isTicket: Bool
    /// The latest expiry of any sign-in created from this one. Only a ticket's limit is later than
    /// its own expiry.
    var limit: Instant
  }

  /// The hash of the bearer token, or nil for a certificate.
  var secretHash: ContentHash? { if case .token(let hash) = credential { hash } else { nil } }

  var credentials: [Credential] { [credential] + (previous.map { [.token($0)] } ?? []) }

  /// Returns the expiry of `shown`, which must be one of `credentials`.
  func end(of shown: Credential) -> Instant { shown == credential ? end : previousEnd }

  /// Returns nil unless `shown`, which must be one of `credentials`, is a ticket.
  func ticket(_ shown: Credential) -> Ticket? {
    guard let signIn else { return nil }
    return shown != credential ? .used : signIn.isTicket ? .unused : nil
  }

  package var message: Token {
    var token = Token(id: id.text, principal: principal)
    if case .certificate(let subject) = credential { token.subject = subject }
    token.expireTime = end == .distantFuture ? nil : end
    token.previousExpireTime = signIn == nil ? Rendering.time(previousEnd) : nil
    token.parent = signIn?.parent.text ?? ""
    token.fixedExpiry = hasFixedExpiry
    token.renewTime = renewed
    token.createTime = issued
    token.creator = creator
    token.machine = machine
    return token
  }
}

extension TokenRecord {
  func encoded() -> Bytes {
    var record = RecordWriter()
    record.byte(1)
    record.text(principal)
    record.flag(secretHash != nil)
    switch credential {
    case .token(let hash): record.content(hash)
    case .certificate(let subject): record.text(subject)
    }
    record.time(issued)
    record.time(end)
    // Earlier releases wrote only the lowest bit.
    let marks = [
      previous != nil, hasFixedExpiry, renewed != nil, machine != nil, usedTicket != nil,
    ]
    record.byte(marks.reversed().reduce(0) { $0 << 1 | ($1 ? 1 : 0) })
    if let previous { record.content(previous) }
    if let renewed { record.time(renewed) }
    record.time(previousEnd)
    record.text(creator)
    if let machine { record.blob(machine.encoded()) }
    if let usedTicket { record.content(usedTicket) }
    if let signIn {
      record.id(signIn.parent)
      record.flag(signIn.isTicket)
      record.time(signIn.limit)
    }
    return record.bytes
  }

  init?(_ id: RecordID, _ bytes: Bytes) {
    var record = RecordReader(bytes)
    guard record.byte() == 1 else { return nil }
    self.id = id
    principal = record.text()
    credential = record.flag() ? .token(record.content()) : .certificate(record.text())
    issued = record.time()
    end = record.time()
    let marks = record.byte()
    previous = marks & 1 != 0 ? record.content() : nil
    hasFixedExpiry = marks & 2 != 0
    renewed = marks & 4 != 0 ? record.time() : nil
    previousEnd = record.time()
    creator = record.text()
    if marks & 8 != 0 {
      guard let stored = try? Machine(decoding: record.blob()) else { return nil }
      machine = stored
    }
    usedTicket = marks & 16 != 0 ? record.content() : nil
    if !record.isAtEnd {
      signIn = SignIn(parent: record.id(), isTicket: record.flag(), limit: record.time())
    }
    if record.isDamaged { return nil }
  }
}
