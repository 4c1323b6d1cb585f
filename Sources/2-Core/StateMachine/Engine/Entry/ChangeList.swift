import Definitions
public import Units

/// A write to the store.
public struct Change: Hashable, Sendable {
  public var key: Bytes
  /// The new value, or nil to delete the key.
  public var value: Bytes?
  /// Whether `key` has never had a value. If the key is deleted while this put is still in the
  /// overlay, neither change has to be written.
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

/// Changes in the order in which apply made them. Keys and values are encoded directly into one
/// arena, so a change needs no allocation. A node reads `rows`, whereas the collection interface
/// copies each change out of the arena.
public struct ChangeList: Sendable, RandomAccessCollection {
  public enum Action: UInt8, Sendable {
    case put
    /// A put under a key that never had a value.
    case insert
    case delete
  }

  /// The location of a change in the arena. The value directly follows the key.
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

  /// A buffer that has grown larger than this is freed instead of being reused for the next entry.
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
