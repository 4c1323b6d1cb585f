public import Units

/// Changes to the state that take effect atomically, in the order given. Writing keys in ascending
/// order is several times cheaper than in random order.
public struct StateBatch: Sendable {
  enum Kind: UInt8, Sendable { case put, delete, deleteRange }

  /// The offsets in `arena` at which a row's key and value end. This needs one buffer per batch
  /// instead of two per row.
  struct Row: Sendable {
    var kind: Kind
    var keyEnd: Int
    var valueEnd: Int
  }

  var arena: Bytes = []
  var rows: [Row] = []

  public init() {}

  public var isEmpty: Bool { rows.isEmpty }
  public var count: Int { rows.count }
  /// The total size of the keys and values in bytes.
  public var byteCount: Int { arena.count }

  public mutating func put(_ key: Bytes, _ value: Bytes) { add(.put, key, value) }
  public mutating func put(_ key: ArraySlice<UInt8>, _ value: ArraySlice<UInt8>) {
    add(.put, key, value)
  }
  public mutating func delete(_ key: Bytes) { add(.delete, key, Bytes()) }
  /// Deletes `lower ..< upper`.
  public mutating func deleteRange(from lower: Bytes, to upper: Bytes) {
    add(.deleteRange, lower, upper)
  }

  // This is generic because converting to slices would add reference counting for each key and
  // value.
  private mutating func add(
    _ kind: Kind, _ key: some Collection<UInt8>, _ value: some Collection<UInt8>
  ) {
    arena.append(contentsOf: key)
    let keyEnd = arena.count
    arena.append(contentsOf: value)
    rows.append(Row(kind: kind, keyEnd: keyEnd, valueEnd: arena.count))
  }
}

/// A key and its value.
public struct StateRow: Hashable, Sendable {
  public var key: Bytes
  public var value: Bytes

  public init(key: Bytes, value: Bytes) {
    self.key = key
    self.value = value
  }
}

/// A scan over `lower ..< upper`.
public struct StateScan: Hashable, Sendable {
  public var lower: Bytes
  public var upper: Bytes
  /// Whether the scan runs from the highest key to the lowest.
  public var reversed: Bool
  /// The maximum number of rows.
  public var limit: Int
  /// The scan stops after the row that brings the keys and values to this many bytes.
  public var byteLimit: Int

  public init(
    lower: Bytes, upper: Bytes, reversed: Bool = false, limit: Int = 1_000,
    byteLimit: Int = 1 << 20
  ) {
    self.lower = lower
    self.upper = upper
    self.reversed = reversed
    self.limit = limit
    self.byteLimit = byteLimit
  }

  /// The result of a scan.
  public struct Page: Hashable, Sendable {
    public var rows: [StateRow]
    /// Whether a limit ended the scan before the end of the range.
    public var hasMore: Bool

    public init(rows: [StateRow], hasMore: Bool) {
      self.rows = rows
      self.hasMore = hasMore
    }
  }
}
