public import Units

/// What the leader adds to the bytes of a client's request: the caller, the session and the keys.
public struct CommandHeader: Hashable, Sendable {
  public var kind: CommandKind
  /// The caller; longer names are shortened to 255 bytes of UTF-8.
  public var principal: String
  /// The worker's session, for the kinds that need one; else `none`.
  public var session: RecordID
  public var idempotency: Idempotency?
  /// A W3C `traceparent`, empty if none came; at most 255 bytes.
  public var trace: String
  /// The caller's host, for the audit event; at most 255 bytes. It has to be empty before
  /// `MachineVersion.v5`, because older builds cannot read an entry that has one.
  public var origin = ""

  /// Identifies one request of one principal, so that a repeat is recognized.
  public struct Idempotency: Hashable, Sendable {
    /// Hash of principal, method and key: `Idempotency.init(principal:method:key:body:)`.
    public var scope: Hash128
    /// Hash of the request's bytes.
    public var body: Hash128
    /// For how many seconds the client needs the key; 0 for as long as the cluster keeps keys. It has
    /// to be 0 before `MachineVersion.v9`, because older builds cannot read an entry that has one.
    public var ttl: UInt16 = 0

    public init(scope: Hash128, body: Hash128) {
      self.scope = scope
      self.body = body
    }

    public init(principal: String, method: String, key: String, body: Bytes) {
      self.init(principal: principal, method: method, key: key, hash: Hash128(of: body))
    }

    /// - Parameter hash: hash of the request's bytes.
    public init(principal: String, method: String, key: String, hash: Hash128) {
      var named = ByteArena(
        capacity: 12 + principal.utf8.count + method.utf8.count + key.utf8.count)
      for part in [principal, method, key] {
        for index in 0..<4 {
          named.append(UInt8(truncatingIfNeeded: part.utf8.count >> (8 * index)))
        }
        named.append(utf8: part)
      }
      self.init(scope: named.hash(of: 0..<named.count), body: hash)
    }

    /// The body of `QueryKind.keyedAnswer`.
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

  /// An upper bound for its size in a batch, in bytes.
  public var size: Int {
    64 + header.principal.utf8.count + header.trace.utf8.count + header.origin.utf8.count
      + body.count
  }

  /// About how many records the command makes. For a command with many items it is estimated from
  /// the size.
  public var weight: Int {
    switch header.kind {
    case .enqueueItems: max(1, EnqueueItemsCommand.count(in: body))
    case .enqueueBatch, .applyJobs, .publishEvents, .grant, .requeue, .clean:
      max(1, body.count / 24)
    case .startCancel, .startDiscard: max(1, body.count / 8)
    case .operationStep: StateMachine.maxPerStep
    default: 1
    }
  }
}
