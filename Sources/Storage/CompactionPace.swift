internal import Units

/// How much of its time a background compaction pauses. Replicas compact at the same moment, for
/// several seconds, and every call would wait for a processor meanwhile. The pauses end long before
/// RocksDB would slow writes down.
enum CompactionPace {
  /// The files in level 0 at which a compaction begins, and at which RocksDB delays writes.
  static let beginsAtFiles = 16
  static let delaysWritesAtFiles = 32

  /// The work between two pauses.
  static let slice = Timeout.microseconds(250)

  /// The pause after each slice, which shrinks as files pile up.
  ///
  /// - Parameter debt: RocksDB's estimate of the bytes that compactions have to rewrite.
  static func pause(levelZeroFiles: Int, debt: ByteCount) -> Timeout {
    guard debt < .gibibytes(1) else { return .zero }
    return switch levelZeroFiles - beginsAtFiles {
    case ...1: slice * 7
    case 2: slice * 3
    case 3: slice
    default: .zero
    }
  }
}
