public import Units

/// A log as a released build applied it, with that build's results for each entry.
///
/// ```
/// file:  magic "CARILLOG" | version u8 = 1 | count u32 | entry × count | CRC32C of all before, u32
/// entry: index u64 | term u64 | commands: u16 length, text | isCommand u8
///      | digest 2 × u64 | outcomes 2 × u64 | [batch, where isCommand is 1]
/// batch: size u32 | piece ×, until they add up to `size`
/// piece: (count << 1) u32 and the bytes, or (count << 1 | 1) u32 and one byte that is repeated
/// ```
/// Little-endian. `commands` names the kinds for people: `createJob, enqueue ×3`. A piece that repeats
/// a byte keeps payloads that are too large out of the repository.
public struct ReleasedLog: Sendable {
  public struct Entry: Sendable {
    public var index: LogIndex
    public var term: Term
    public var commands: String
    /// The batch of commands; nil for an entry without any.
    public var batch: Bytes?
    /// `StateMachine.digest` after the entry.
    public var digest: Hash128
    /// `OutcomeRecord.hash` of what the entry answered.
    public var outcomes: Hash128

    public init(
      index: LogIndex, term: Term, commands: String, batch: Bytes?, digest: Hash128,
      outcomes: Hash128
    ) {
      self.index = index
      self.term = term
      self.commands = commands
      self.batch = batch
      self.digest = digest
      self.outcomes = outcomes
    }
  }

  /// Why the bytes are not a released log.
  public struct Damage: Error, CustomStringConvertible {
    public var description: String
  }

  static let magic = Bytes("CARILLOG".utf8)
  static let version: UInt8 = 1
  /// `CommandBatch.hardLimit`: no log ever had a larger batch.
  static let maxBatch = 8 << 20

  public var entries: [Entry] = []

  public init() {}

  // MARK: Writing

  public func encoded() -> Bytes {
    var bytes = ReleasedLog.magic
    bytes.append(ReleasedLog.version)
    bytes.append(littleEndian: UInt32(entries.count))
    for entry in entries {
      bytes.append(littleEndian: entry.index.rawValue)
      bytes.append(littleEndian: entry.term.rawValue)
      let commands = Bytes(entry.commands.utf8.prefix(Int(UInt16.max)))
      bytes.append(littleEndian: UInt16(commands.count))
      bytes.append(contentsOf: commands)
      bytes.append(entry.batch == nil ? 0 : 1)
      for hash in [entry.digest, entry.outcomes] {
        bytes.append(littleEndian: hash.high)
        bytes.append(littleEndian: hash.low)
      }
      if let batch = entry.batch { ReleasedLog.pack(batch, into: &bytes) }
    }
    bytes.append(littleEndian: CRC32C(bytes).value)
    return bytes
  }

  /// Shorter runs of one byte are not compressed.
  private static let minRepeated = 32

  private static func pack(_ batch: Bytes, into bytes: inout Bytes) {
    bytes.append(littleEndian: UInt32(batch.count))
    var written = 0
    func copy(until end: Int) {
      guard end > written else { return }
      bytes.append(littleEndian: UInt32(end - written) << 1)
      bytes.append(contentsOf: batch[written..<end])
      written = end
    }
    var index = 0
    while index < batch.count {
      var end = index + 1
      while end < batch.count && batch[end] == batch[index] { end += 1 }
      if end - index >= minRepeated {
        copy(until: index)
        bytes.append(littleEndian: UInt32(end - index) << 1 | 1)
        bytes.append(batch[index])
        written = end
      }
      index = end
    }
    copy(until: batch.count)
  }

  // MARK: Reading

  public init(_ bytes: Bytes) throws(Damage) {
    var reader = ByteReader(bytes)
    guard reader.take(ReleasedLog.magic.count)?.elementsEqual(ReleasedLog.magic) == true else {
      throw Damage(description: "it does not begin as a released log")
    }
    guard let version = reader.littleEndian(UInt8.self), version == ReleasedLog.version else {
      throw Damage(description: "it is of another version of the format")
    }
    guard bytes.count >= 4, let count = reader.littleEndian(UInt32.self),
      let sum = ReleasedLog.sum(bytes), sum == CRC32C(Bytes(bytes.dropLast(4))).value
    else { throw Damage(description: "its checksum is wrong") }
    for number in 0..<count {
      guard let entry = ReleasedLog.entry(&reader) else {
        throw Damage(description: "record \(number) of \(count) cannot be read")
      }
      entries.append(entry)
    }
    guard reader.remaining == 4 else {
      throw Damage(description: "\(reader.remaining) bytes follow the last record, not 4")
    }
  }

  private static func sum(_ bytes: Bytes) -> UInt32? {
    var reader = ByteReader(bytes[(bytes.count - 4)...])
    return reader.littleEndian(UInt32.self)
  }

  private static func entry(_ reader: inout ByteReader) -> Entry? {
    guard let index = reader.littleEndian(UInt64.self), let term = reader.littleEndian(UInt64.self),
      let length = reader.littleEndian(UInt16.self), let text = reader.take(Int(length)),
      let isCommand = reader.littleEndian(UInt8.self), isCommand <= 1,
      let digest = hash(&reader), let outcomes = hash(&reader)
    else { return nil }
    var entry = Entry(
      index: LogIndex(index), term: Term(term), commands: String(decoding: text, as: UTF8.self),
      batch: nil, digest: digest, outcomes: outcomes)
    if isCommand == 1 {
      guard let batch = unpack(&reader) else { return nil }
      entry.batch = batch
    }
    return entry
  }

  private static func hash(_ reader: inout ByteReader) -> Hash128? {
    guard let high = reader.littleEndian(UInt64.self), let low = reader.littleEndian(UInt64.self)
    else { return nil }
    return Hash128(high: high, low: low)
  }

  private static func unpack(_ reader: inout ByteReader) -> Bytes? {
    guard let size = reader.littleEndian(UInt32.self), size <= maxBatch else { return nil }
    var batch = Bytes()
    batch.reserveCapacity(Int(size))
    while batch.count < size {
      guard let mark = reader.littleEndian(UInt32.self) else { return nil }
      let count = Int(mark >> 1)
      guard count > 0, count <= Int(size) - batch.count else { return nil }
      if mark & 1 == 1 {
        guard let byte = reader.littleEndian(UInt8.self) else { return nil }
        // Without optimization, appending megabytes byte by byte takes seconds.
        var run = [byte]
        while run.count < count { run += run }
        batch += run.prefix(count)
      } else {
        guard let piece = reader.take(count) else { return nil }
        batch.append(contentsOf: piece)
      }
    }
    return batch
  }
}
