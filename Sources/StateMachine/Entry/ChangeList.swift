public import Units

/// A write to the store.
public struct Change: Hashable, Sendable {
  public var key: Bytes
  /// Nil deletes the key.
  public var value: Bytes?
  /// Whether `key` never had a value before. If a later delete meets this put while it is still in
  /// the overlay, neither has to be written.
  public var isFresh: Bool

  public init(key: Bytes, value: Bytes?, isFresh: Bool) {
    self.key = key
    self.value = value
    self.isFresh = isFresh
  }

  public init(_ row: ChangeList.Row, in arena: ByteArena) {
    key = arena.bytes(in: row.key)
    value = row.action == .delete ? nil : arena.bytes(in: row.value)
    isFresh = row.action == .insert
  }
}

/// Changes in the order in which apply made them. Keys and values are encoded straight into one arena,
/// so a change allocates nothing. A node reads `rows`; the collection copies each change out.
public struct ChangeList: Sendable, RandomAccessCollection {
  public enum Action: UInt8, Sendable {
    case put
    /// A put under a key that never had a value.
    case insert
    case delete
  }

  /// Where a change lies in its arena. The value follows the key.
  public struct Row: Sendable {
    public let start: Int
    public let keySize: UInt32
    public let valueSize: UInt32
    public var action: Action

    @inlinable public var key: Range<Int> { start..<start + Int(keySize) }
    @inlinable public var value: Range<Int> {
      start + Int(keySize)..<start + Int(keySize) + Int(valueSize)
    }
  }

  public private(set) var rows: [Row] = []
  private var writer = RecordWriter(capacity: 0)

  /// The memory of a larger entry is not kept for the next one.
  private static let maxKeptBytes = 2 << 20

  public init() {}

  public var arena: ByteArena { writer.arena }

  public var startIndex: Int { 0 }
  public var endIndex: Int { rows.count }

  public subscript(index: Int) -> Change { Change(rows[index], in: arena) }

  public mutating func append(_ change: Change) {
    append(change.value == nil ? .delete : change.isFresh ? .insert : .put) {
      $0.append(change.key)
    } value: {
      $0.append(change.value ?? [])
    }
  }

  @inline(__always)
  mutating func append(
    _ action: Action, key: (inout RecordWriter) -> Void, value: (inout RecordWriter) -> Void
  ) {
    let start = writer.count
    key(&writer)
    let keyEnd = writer.count
    value(&writer)
    rows.append(
      Row(
        start: start, keySize: UInt32(keyEnd - start), valueSize: UInt32(writer.count - keyEnd),
        action: action))
  }

  mutating func removeAll() {
    guard writer.arena.capacity <= ChangeList.maxKeptBytes else {
      self = ChangeList()
      return
    }
    rows.removeAll(keepingCapacity: true)
    writer.removeAll()
  }
}
