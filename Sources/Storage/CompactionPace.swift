internal import Units

/// How much of its time a background compaction pauses. Replicas compact at the same moment, for
/// several seconds, and every call would wait for a processor meanwhile. The pauses end long before
/// RocksDB would slow writes down.
struct CompactionPace {
  /// The files in level 0 at which a compaction begins, and at which RocksDB delays writes.
  static let beginsAtFiles = 16
  static let delaysWritesAtFiles = 32

  /// The work between two pauses.
  static let slice = TimeSpan.microseconds(250)

  /// The most files that level 0 has had since no compaction was due. Emptying that level only moves
  /// the backlog down, and its next compaction has to wait for the deeper ones.
  private var peakFiles = 0

  /// The pause after each slice, which shrinks as files pile up.
  ///
  /// - Parameter debt: RocksDB's estimate of the bytes that compactions have to rewrite.
  mutating func pause(levelZeroFiles: Int, debt: ByteCount) -> TimeSpan {
    peakFiles = debt == ByteCount(0) ? levelZeroFiles : max(peakFiles, levelZeroFiles)
    guard debt < .gibibytes(1) else { return .zero }
    return switch peakFiles - Self.beginsAtFiles {
    case ...1: Self.slice * 7
    case 2: Self.slice * 3
    case 3: Self.slice
    default: .zero
    }
  }
}
