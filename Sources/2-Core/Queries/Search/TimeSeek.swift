import StateMachine
import Units

/// Finds the first log entry whose ended executions were created at or after a given time. Ids
/// increase with the creation time, so the execution records are already sorted by time, and no
/// separate index has to be written.
struct TimeSeek: Sendable {
  private let time: Instant
  /// The ended executions of entries below `low` are older than `time`. Those of entries from
  /// `high` on are not.
  private var low: UInt64
  private var high: UInt64

  /// Each round divides the remaining range into this many parts. Ten million entries take eight
  /// rounds.
  private static let parts: UInt64 = 8

  /// - Parameter ids: the range of ids to search.
  init(_ time: Instant, among ids: Range<UInt64>) {
    self.time = time
    low = RecordID(ids.lowerBound).index.rawValue
    high = RecordID(ids.upperBound + 0xFFFF).index.rawValue
    if time <= .epoch { high = low }
    if time == .distantFuture { low = high }
  }

  /// The first id at or after the time. It is valid once `reads` is empty.
  var id: UInt64 { TimeSeek.firstID(high) }

  private static func firstID(_ entry: UInt64) -> UInt64 { entry << 16 }

  private var ranges: [Range<UInt64>] {
    let width = (high - low + TimeSeek.parts - 1) / TimeSeek.parts
    guard width > 0 else { return [] }
    return stride(from: low, to: high, by: Int(width)).map { $0..<min($0 + width, high) }
  }

  /// The reads for the next round, which fetch the first ended execution of each part.
  var reads: [StoreRead] {
    ranges.map { entries in
      let range = Keys.Range(
        lower: Keys.key(.finished, TimeSeek.firstID(entries.lowerBound)),
        upper: Keys.key(.finished, TimeSeek.firstID(entries.upperBound)))
      return .scan(range, reversed: false, limit: 1, bytes: 1)
    }
  }

  mutating func add(_ found: ArraySlice<[StoreRecord]>, _ rewinds: Rewinds = Rewinds()) {
    // The result is in the last part that begins with an older execution, or directly after that
    // part.
    let ranges = ranges
    high = low
    for (entries, records) in zip(ranges, found) {
      guard let record = records.first, let id = Keys.id(record.key),
        let ended = FinishedExecution(record.value)
      else { continue }
      guard rewinds.ordered(ended.created, of: id) < time else { break }
      (low, high) = (id.index.rawValue + 1, entries.upperBound)
    }
  }
}
