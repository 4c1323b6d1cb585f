internal import Units

/// Decides how long a background compaction pauses. All replicas compact at the same moment and for
/// several seconds, so without pauses every call would have to wait for a CPU. The pauses stop long
/// before RocksDB would slow down writes.
struct CompactionPace {
  /// The number of level-0 files at which a compaction begins, and (below) at which RocksDB delays
  /// writes.
  static let beginsAtFiles = 16
  static let delaysWritesAtFiles = 32

  /// The working time between two pauses.
  static let slice = TimeSpan.microseconds(250)

  /// The peak number of level-0 files since the last time that no compaction was pending. Emptying
  /// level 0 only moves the backlog down, and the level's next compaction has to wait for the
  /// deeper ones.
  private var peakFiles = 0

  /// Returns the pause after each slice, which shrinks as files pile up.
  ///
  /// - Parameter debt: RocksDB's estimate of the bytes that compactions still have to rewrite.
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
