import Definitions
public import Units

/// The metadata that the leader adds to a client's request: the caller, the session and the
/// idempotency key.
public struct CommandHeader: Hashable, Sendable {
  public var kind: CommandKind
  /// The number of bytes that `Command.attach(auditValues:)` has appended to the body.
  var auditBytes: UInt16 = 0
  /// The caller. A name longer than 255 bytes of UTF-8 is truncated.
  public var principal: String
  /// The worker's session, or `none` for kinds that do not need one.
  public var session: RecordID
  public var idempotency: Idempotency?
  /// A W3C `traceparent` of at most 255 bytes. Empty if the request had none.
  public var trace: String
  /// The caller's host, for the audit event, in at most 255 bytes. It must be empty before
  /// `MachineVersion.v5`, because older builds cannot read an entry that has an origin.
  public var origin = ""

  /// Identifies one request of one principal, so that a retry can be recognized.
  public struct Idempotency: Hashable, Sendable {
    /// The hash of the principal, method and key. See
    /// `Idempotency.init(principal:method:key:body:)`.
    public var scope: Hash128
    /// The hash of the request's bytes.
    public var body: Hash128
    /// How many seconds the client needs the key to be kept, or 0 for the cluster's setting. It
    /// must be 0 before `MachineVersion.v9`, because older builds cannot read an entry that has a
    /// TTL.
    public var ttl: UInt16 = 0
    /// The leader has verified that no record up to this id contains the key. It is set only after a
    /// `PossibleRepeat`, and therefore never before `MachineVersion.v10`.
    package var checkedThrough = RecordID.none

    public init(scope: Hash128, body: Hash128) {
      self.scope = scope
      self.body = body
    }

    public init(principal: String, method: String, key: String, body: Bytes) {
      self.init(principal: principal, method: method, key: key, hash: Hash128(of: body))
    }

    /// - Parameter hash: The hash of the request's bytes.
    public init(principal: String, method: String, key: String, hash: Hash128) {
      self.init(scope: Hash128(ofTexts: principal, method, key), body: hash)
    }

    /// Encodes the body of `QueryKind.keyedAnswer`.
    public func encoded() -> Bytes {
      var record = RecordWriter(capacity: 32)
      record.hash(scope)
      record.hash(body)
      return record.bytes
    }
  }

  public init(
    _ kind: CommandKind, principal: String = "", session: RecordID = .none,
    idempotency: Idempotency? = nil, trace: String = ""
  ) {
    self.kind = kind
    self.principal = principal
    self.session = session
    self.idempotency = idempotency
    self.trace = trace
  }
}

/// One command of an entry: a header and the bytes of a request.
public struct Command: Hashable, Sendable {
  public var header: CommandHeader
  public var body: Bytes

  public init(_ header: CommandHeader, body: Bytes = []) {
    self.header = header
    self.body = body
  }

  /// Appends an encoded `AuditEvent` of less than 64 KiB, which apply stores without reading it. It
  /// must be the last change to the command, and requires `MachineVersion.v11`.
  public mutating func attach(auditValues values: Bytes) {
    header.auditBytes = UInt16(values.count)
    body += values
  }

  /// An upper bound on the command's size in a batch, in bytes.
  public var size: Int {
    64 + header.principal.utf8.count + header.trace.utf8.count + header.origin.utf8.count
      + body.count
  }
}
