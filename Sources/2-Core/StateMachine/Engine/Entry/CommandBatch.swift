public import Units

/// The payload of an entry: all commands that the leader received in one turn of its event loop.
///
/// ```
/// version u8 = 1 | flags u8 | time i64 | seed u64 | count u32 | command × count
/// command: kind u16 | flags u8 | principal: u8 length, bytes
///        | [session u64] | [scope 2 × u64, body 2 × u64 | [ttl u16] | [checked record u64]]
///        | [trace: u8 length, bytes] | [origin: u8 length, bytes] | body: u32 length, bytes
///        | [number of audit bytes at the end of the body u16]
/// ```
/// Little-endian. Flags of the entry: 1 small step, 2 first entry after an outage.
/// Flags of a command: 1 session, 2 idempotency, 4 trace, 8 origin, 16 ttl, 32 checked record,
/// 64 audit values.
public struct CommandBatch: Sendable {
  /// The size at which a batch stops growing, in bytes. A batch's first command may exceed it.
  public static let softLimit = 1 << 20
  /// The maximum size of a batch, in bytes.
  public static let hardLimit = 8 << 20
  /// The maximum number of commands in a batch. Each may create several records, and an entry has
  /// only 65,535 ids.
  public static let maxCommands = 8_192

  static let headerSize = 22

  /// The encoded batch. Its time and seed are zero until `stamp` is called.
  public private(set) var bytes: Bytes
  public private(set) var count: Int

  public init(reservingCapacity capacity: Int = 1_024) {
    bytes = []
    bytes.reserveCapacity(capacity)
    bytes.append(1)
    bytes.append(contentsOf: repeatElement(0, count: CommandBatch.headerSize - 1))
    count = 0
  }

  public var isEmpty: Bool { count == 0 }

  /// Whether another command of `size` bytes fits into the batch.
  public func hasRoom(for size: Int) -> Bool {
    count < CommandBatch.maxCommands
      && (count == 0
        ? bytes.count + size <= CommandBatch.hardLimit
        : bytes.count + size <= CommandBatch.softLimit)
  }

  public mutating func append(_ command: Command) {
    append(command.header, body: command.body)
  }

  public mutating func append(_ header: CommandHeader, body: Bytes) {
    count += 1
    let ttl = header.idempotency?.ttl ?? 0
    let checked = header.idempotency?.checkedThrough ?? RecordID.none
    let keyFlags: UInt8 = (ttl == 0 ? 0 : 16) | (checked == .none ? 0 : 32)
    let auditFlag: UInt8 = header.auditBytes == 0 ? 0 : 64
    let flags: UInt8 =
      (header.session == .none ? 0 : 1) | (header.idempotency == nil ? 0 : 2)
      | (header.trace.isEmpty ? 0 : 4) | (header.origin.isEmpty ? 0 : 8)
      | keyFlags | auditFlag
    bytes.append(littleEndian: header.kind.rawValue)
    bytes.append(flags)
    appendShort(header.principal)
    if header.session != .none { bytes.append(littleEndian: header.session.rawValue) }
    if let key = header.idempotency {
      bytes.append(littleEndian: key.scope.high)
      bytes.append(littleEndian: key.scope.low)
      bytes.append(littleEndian: key.body.high)
      bytes.append(littleEndian: key.body.low)
      if ttl != 0 { bytes.append(littleEndian: ttl) }
      if checked != .none { bytes.append(littleEndian: checked.rawValue) }
    }
    if !header.trace.isEmpty { appendShort(header.trace) }
    if !header.origin.isEmpty { appendShort(header.origin) }
    bytes.append(littleEndian: UInt32(body.count))
    bytes.append(contentsOf: body)
    if auditFlag != 0 { bytes.append(littleEndian: header.auditBytes) }
  }

  /// Writes the leader's time and seed. The batch is then ready to be proposed.
  ///
  /// - Parameter takesSmallStep: May be true only if `StateMachine.mayTakeSmallStep` is, because
  ///   older builds cannot read such an entry. Likewise, `endsOutage` needs `mayEndOutage`.
  public mutating func stamp(
    time: Instant, seed: UInt64, takesSmallStep: Bool = false, endsOutage: Bool = false
  ) {
    bytes[1] = (takesSmallStep ? 1 : 0) | (endsOutage ? 2 : 0)
    replace(at: 2, with: UInt64(bitPattern: time.microseconds))
    replace(at: 10, with: seed)
    let number = UInt32(count)
    for index in 0..<4 { bytes[18 + index] = UInt8(truncatingIfNeeded: number >> (8 * index)) }
  }

  private mutating func replace(at offset: Int, with value: UInt64) {
    for index in 0..<8 { bytes[offset + index] = UInt8(truncatingIfNeeded: value >> (8 * index)) }
  }

  private mutating func appendShort(_ text: String) {
    var text = text
    // The bytes are copied within the closure.
    text.withUTF8 { all in
      let part = unsafe UnsafeBufferPointer(rebasing: all.prefix(255))
      bytes.append(UInt8(part.count))
      unsafe bytes.append(contentsOf: part)
    }
  }
}

/// Decodes a batch, one command at a time.
public struct CommandBatchReader: Sendable {
  public let time: Instant
  public let seed: UInt64
  public let count: Int
  /// Whether the leader has requested that this entry create fewer executions of a large batch.
  public let takesSmallStep: Bool
  let endsOutage: Bool
  private var reader: ByteReader
  private let batch: Bytes
  private var left: Int

  /// A command as encoded in its batch.
  public struct Item: Sendable {
    /// The kind's number in the log. It is not a `CommandKind`, so that a kind that is unknown to
    /// this build can be reported.
    public var kind: UInt16
    fileprivate var auditBytes: UInt16 = 0
    public var session = RecordID.none
    public var idempotency: CommandHeader.Idempotency?
    // These are ranges because each slice would cost a reference count operation.
    fileprivate var batch: Bytes
    fileprivate var principalRange: Range<Int>
    fileprivate var traceRange = 0..<0
    fileprivate var originRange = 0..<0
    fileprivate var bodyRange: Range<Int>

    public var principal: ArraySlice<UInt8> { batch[principalRange] }
    public var trace: ArraySlice<UInt8> { batch[traceRange] }
    public var origin: ArraySlice<UInt8> { batch[originRange] }
    public var body: ArraySlice<UInt8> { batch[bodyRange] }
    var auditValues: Bytes { Bytes(batch[bodyRange.upperBound...].prefix(Int(auditBytes))) }
    var bodySize: Int { bodyRange.count }

    package func replacing(principal new: String? = nil, body: Bytes? = nil) -> Item {
      let (principal, body) = (
        new.map { Bytes($0.utf8)[...] } ?? principal, body?[...] ?? self.body
      )
      var item = self
      item.batch = []
      func append(_ bytes: some Collection<UInt8>) -> Range<Int> {
        item.batch += bytes
        return item.batch.count - bytes.count..<item.batch.count
      }
      let ranges = (append(principal), append(trace), append(origin), append(body))
      (item.principalRange, item.traceRange, item.originRange, item.bodyRange) = ranges
      item.batch += auditValues
      return item
    }
  }

  /// Returns nil if the bytes are not a batch in a format that this build knows.
  public init?(_ bytes: Bytes) {
    var reader = ByteReader(bytes)
    guard reader.littleEndian(UInt8.self) == 1, let flags = reader.littleEndian(UInt8.self),
      flags <= 3,
      let time = reader.littleEndian(Int64.self), let seed = reader.littleEndian(UInt64.self),
      let count = reader.littleEndian(UInt32.self)
    else { return nil }
    self.time = Instant(microseconds: time)
    self.seed = seed
    self.takesSmallStep = flags & 1 != 0
    self.endsOutage = flags & 2 != 0
    self.count = Int(count)
    self.left = Int(count)
    self.reader = reader
    batch = bytes
  }

  /// Returns the next command. Returns nil after the last command, and also if the batch is
  /// truncated (see `isDamaged`).
  public mutating func next() -> Item? {
    guard left > 0 else { return nil }
    guard let kind = reader.littleEndian(UInt16.self), let flags = reader.littleEndian(UInt8.self),
      let principal = short()
    else { return nil }
    var (session, key) = (RecordID.none, CommandHeader.Idempotency?.none)
    if flags & 1 != 0 {
      guard let number = reader.littleEndian(UInt64.self) else { return nil }
      session = RecordID(number)
    }
    if flags & 2 != 0 {
      guard let scope = hash(), let body = hash(),
        let ttl = flags & 16 == 0 ? 0 : reader.littleEndian(UInt16.self),
        let checked = flags & 32 == 0 ? 0 : reader.littleEndian(UInt64.self)
      else { return nil }
      key = CommandHeader.Idempotency(scope: scope, body: body)
      key?.ttl = ttl
      key?.checkedThrough = RecordID(checked)
    }
    guard let trace = flags & 4 == 0 ? 0..<0 : short(),
      let origin = flags & 8 == 0 ? 0..<0 : short(),
      let length = reader.littleEndian(UInt32.self), var body = reader.skip(Int(length))
    else { return nil }
    var auditBytes: UInt16 = 0
    if flags & 64 != 0 {
      guard let count = reader.littleEndian(UInt16.self), count <= length else { return nil }
      (auditBytes, body) = (count, body.dropLast(Int(count)))
    }
    left -= 1
    return Item(
      kind: kind, auditBytes: auditBytes, session: session, idempotency: key, batch: batch,
      principalRange: principal,
      traceRange: trace, originRange: origin, bodyRange: body)
  }

  /// Whether `next` returned nil before the last command.
  public var isDamaged: Bool { left > 0 }

  /// Returns the kind of a batch's first command without decoding the batch.
  static func firstKind(in batch: Bytes) -> UInt16? {
    let start = CommandBatch.headerSize
    return batch.count < start + 2 ? nil : UInt16(batch[start]) | UInt16(batch[start + 1]) << 8
  }

  private mutating func short() -> Range<Int>? {
    guard let length = reader.littleEndian(UInt8.self) else { return nil }
    return reader.skip(Int(length))
  }

  private mutating func hash() -> Hash128? {
    guard let high = reader.littleEndian(UInt64.self), let low = reader.littleEndian(UInt64.self)
    else { return nil }
    return Hash128(high: high, low: low)
  }
}

extension Command {
  /// Copies a command out of its batch.
  init(_ kind: CommandKind, _ item: CommandBatchReader.Item) {
    var header = CommandHeader(
      kind, principal: String(decoding: item.principal, as: UTF8.self), session: item.session,
      idempotency: item.idempotency, trace: String(decoding: item.trace, as: UTF8.self))
    header.origin = String(decoding: item.origin, as: UTF8.self)
    self.init(header, body: Bytes(item.body))
    attach(auditValues: item.auditValues)
  }
}

extension CommandBatchReader.Item {
  /// Wraps a command that is not in a batch yet, with the fields that access control reads.
  package init(_ command: Command) {
    let bytes = command.body + command.header.principal.utf8
    self.init(
      kind: command.header.kind.rawValue, session: command.header.session, batch: bytes,
      principalRange: command.body.count..<bytes.count, bodyRange: command.body.indices)
  }
}
