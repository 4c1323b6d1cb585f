public import Journal
public import Units

/// Owns the segmented log in one directory. Only one thread may use it, and `LogWriter` provides
/// that thread.
///
///     NNNNNNNNNNNNNNNNNNNN.seg   segments in use, by number: `SegmentHeader`, then records
///     spare-N.seg                zero-filled or recycled, ready for use
///     spare-N.tmp                still being filled; safe to delete
///     headers.ring               `HeaderRing`
///
/// An append is one write and one sync into blocks that were written before, so that the sync has
/// no metadata to write. A failed append is fatal.
public struct RaftLog: ~Copyable {
  public struct Options: Hashable, Sendable {
    /// The size of a segment file, at least 64 KiB. An entry must fit into one segment.
    public var segmentSize: ByteCount
    /// The number of headers that the header ring keeps, at 96 bytes each. The log becomes
    /// unreadable if an older header is damaged, so the ring should cover the longest possible log:
    /// `ReplicaLimits.flushEntries`, plus `tailEntries`, plus the entries that arrive during a
    /// flush.
    public var ringSlots: Int
    /// The number of spare segments to keep ready. Any others are deleted.
    public var spares: Int

    public init(
      segmentSize: ByteCount = .mebibytes(64), ringSlots: Int = 131_072, spares: Int = 2
    ) {
      self.segmentSize = segmentSize
      self.ringSlots = ringSlots
      self.spares = spares
    }
  }

  public struct Counters: Hashable, Sendable {
    public var syncs: UInt64 = 0
    public var batches: UInt64 = 0
    public var records: UInt64 = 0
    /// The number of bytes written to segments, including headers and padding.
    public var bytes: UInt64 = 0
    public var segmentSwitches: UInt64 = 0
    /// The number of segment switches that found no spare ready and had to zero-fill one while
    /// appends waited.
    public var segmentStalls: UInt64 = 0

    public init() {}
  }

  private var core: LogCore

  /// Opens the log in `directory`, or creates an empty one there.
  ///
  /// - Parameters:
  ///   - owner: The node that the log belongs to or, for a new log, will belong to.
  ///   - isExpected: Whether the node already belongs to a cluster and so must have a log. A
  ///     directory without a segment is then unreadable, and no log is created.
  /// - Throws: `StorageError`, with code `unreadable` if recovery finds damage that no other node
  ///   can repair, or `foreign` if the log belongs to another node.
  public init(
    directory: String, options: Options = Options(), owner: Incarnation, isExpected: Bool = false
  ) throws(StorageError) {
    core = try LogCore(
      directory: directory, options: options, owner: owner, isExpected: isExpected)
  }

  public var directory: String { core.directory }
  /// The contents of the log when it was opened.
  public var recovered: RecoveredLog { core.recovered }
  public var counters: Counters { core.counters }
  /// The number of segments in use. Each takes `Options.segmentSize` on disk, and spares take
  /// additional space.
  public var segmentCount: Int { core.segmentCount }
  /// The position of the last entry, or the base if there are no entries.
  public var last: LogPosition { core.last }
  /// The position just before the first entry.
  public var base: LogPosition { core.base }
  public var hardState: HardState { core.hardState }
  /// Returns the header of the entry at `index`, or nil if the log does not have it. O(1).
  public func header(at index: LogIndex) -> JournalEntryHeader? { core.header(at: index) }
  /// Returns the payload's checksum (CRC32C) from the entry's header, even if the payload is
  /// damaged. O(1).
  public func checksum(at index: LogIndex) -> UInt32? { core.checksum(at: index) }

  /// Writes the batches in order and returns when they are durable. This takes one write and one
  /// sync, plus one more for each segment that fills up. After a crash, the log contains either all
  /// of a batch or none of it, except that a batch larger than a segment may end after any of its
  /// entries.
  ///
  /// - Throws: `StorageError`. The error is fatal, except for `tooLarge`, which is thrown before
  ///   anything is written.
  public mutating func append(_ batches: [LogBatch]) throws(StorageError) {
    try core.append(batches)
  }

  /// Returns the entries `first ... last` in order. Stops when their payloads reach `maxBytes`, but
  /// always returns at least one entry. Verifies the checksum of each payload.
  ///
  /// - Throws: `missing` if `first` is compacted or not in the log, or `damaged` if a payload is
  ///   damaged.
  public func read(
    from first: LogIndex, through last: LogIndex, maxBytes: Int
  ) throws(StorageError) -> [JournalEntry] {
    try core.read(from: first, through: last, maxBytes: maxBytes)
  }

  /// Writes the newest headers to the ring without a sync, if enough are pending or if `isDue`.
  /// Call this after the responses to an append have been sent.
  mutating func writeRing(isDue: Bool) throws(StorageError) -> Bool {
    try core.writeRing(isDue: isDue)
  }

  /// The error that occurred while writing a spare segment, if any. Appends fail from then on.
  var spareFailure: StorageError? { core.spareFailure }

  /// Calls `body` on another thread when there is a `spareFailure`.
  func onSpareFailure(_ body: @escaping @Sendable () -> Void) { core.onSpareFailure(body) }

  /// Whether `syncRing` has something to do.
  public var needsRingSync: Bool { core.needsRingSync }

  /// Writes the newest headers, which also record how far the log was synced, to the header ring
  /// and syncs it. Call this after 100 ms without a write, so that no response has to wait for it.
  public mutating func syncRing() throws(StorageError) { try core.syncRing() }
}
