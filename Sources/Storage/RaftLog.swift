public import Journal
public import Units

/// Owns the segmented log in one directory. Only one thread may use it: `LogWriter` provides that
/// thread.
///
///     NNNNNNNNNNNNNNNNNNNN.seg   segments in use, by number: `SegmentHeader`, then records
///     spare-N.seg                zero-filled or used before, ready for use
///     spare-N.tmp                being filled; worth nothing
///     headers.ring               `HeaderRing`
///
/// An append is one write and one sync into blocks that were written before, so that the sync has
/// no metadata to write. A failed append is final.
public struct RaftLog: ~Copyable {
  public struct Options: Hashable, Sendable {
    /// The size of a segment file, at least 64 KiB. An entry must fit into one segment.
    public var segmentSize: ByteCount
    /// The number of headers that the header ring keeps, at 96 bytes each. The log becomes
    /// unreadable if a header older than these is damaged, so the ring should hold as many as the
    /// log may have entries (`ReplicaLimits.flushEntries` and `tailEntries`, and what arrives
    /// during a flush).
    public var ringSlots: Int
    /// The number of segments kept ready for use; surplus ones are deleted.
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
    /// Bytes written to segments, headers and padding included.
    public var bytes: UInt64 = 0
    public var segmentSwitches: UInt64 = 0
    /// Switches that found no spare ready and had to fill one with zeros while appends waited.
    public var segmentStalls: UInt64 = 0

    public init() {}
  }

  private var core: LogCore

  /// Opens the log in `directory`, or creates an empty one there.
  ///
  /// - Parameters:
  ///   - owner: the node that the log belongs to or, for a new log, will belong to.
  ///   - isExpected: whether the node already belongs to a cluster and so must have a log. A
  ///     directory without a segment is then unreadable, and no log is created.
  /// - Throws: `StorageError`; with code `unreadable` if recovery finds damage that no other node
  ///   can repair, `foreign` if the log belongs to another node.
  public init(
    directory: String, options: Options = Options(), owner: Incarnation, isExpected: Bool = false
  ) throws(StorageError) {
    core = try LogCore(
      directory: directory, options: options, owner: owner, isExpected: isExpected)
  }

  public var directory: String { core.directory }
  /// What the directory held when it was opened.
  public var recovered: RecoveredLog { core.recovered }
  public var counters: Counters { core.counters }
  /// Segments in use. They take this number times `Options.segmentSize` on disk; spares come on
  /// top.
  public var segmentCount: Int { core.segmentCount }
  /// The last entry, or the base if there is none.
  public var last: LogPosition { core.last }
  /// The entry right before the first one.
  public var base: LogPosition { core.base }
  public var hardState: HardState { core.hardState }
  /// The header of the entry at `index`, if the log has it. O(1).
  public func header(at index: LogIndex) -> JournalEntryHeader? { core.header(at: index) }
  /// The payload's checksum (CRC32C) from the entry's header, even if the payload is damaged. O(1).
  public func checksum(at index: LogIndex) -> UInt32? { core.checksum(at: index) }

  /// Writes the batches, in order, with one write and one sync (one more for each segment that
  /// fills up), and returns when they are durable. After a crash the log has each batch whole or
  /// not at all; a batch larger than a segment may end after any of its entries.
  ///
  /// - Throws: `StorageError`. It is final, except for `tooLarge`, which is thrown before anything
  ///   is written.
  public mutating func append(_ batches: [LogBatch]) throws(StorageError) {
    try core.append(batches)
  }

  /// Returns the entries `first ... last` in order, until their payloads reach `maxBytes`, but
  /// always at least one. Verifies the checksum of each payload.
  ///
  /// - Throws: `missing` if `first` is compacted or not in the log, `damaged` if a payload is
  ///   damaged.
  public func read(
    from first: LogIndex, through last: LogIndex, maxBytes: Int
  ) throws(StorageError) -> [JournalEntry] {
    try core.read(from: first, through: last, maxBytes: maxBytes)
  }

  /// Writes the newest headers to the ring, without a sync, if enough are waiting or if `isDue`.
  /// Call it after the answers to an append have been sent.
  mutating func writeRing(isDue: Bool) throws(StorageError) -> Bool {
    try core.writeRing(isDue: isDue)
  }

  /// Why a spare segment could not be written. Appends fail from then on.
  var spareFailure: StorageError? { core.spareFailure }

  /// Calls `body` on another thread when there is a `spareFailure`.
  func onSpareFailure(_ body: @escaping @Sendable () -> Void) { core.onSpareFailure(body) }

  /// Whether `syncRing` has something to do.
  public var needsRingSync: Bool { core.needsRingSync }

  /// Writes the newest headers, which also record how far the log was synced, to the header ring
  /// and syncs it. Call it after 100 ms without a write, so that no answer waits for it.
  public mutating func syncRing() throws(StorageError) { try core.syncRing() }
}
