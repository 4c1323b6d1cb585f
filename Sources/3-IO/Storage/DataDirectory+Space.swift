public import Units

/// The thresholds for free disk space, and the size of the reserve for a full disk.
public struct SpaceThresholds: Hashable, Sendable {
  /// The free space below which the level is `low`.
  public var low: ByteCount
  /// The free space below which the level is `critical`.
  public var critical: ByteCount
  /// The full size of the reserve file.
  public var reserve: ByteCount

  public init(
    low: ByteCount = .gibibytes(1), critical: ByteCount = .mebibytes(256),
    reserve: ByteCount = .mebibytes(64)
  ) {
    self.low = low
    self.critical = critical
    self.reserve = reserve
  }

  /// Returns the thresholds for a file system of `total` bytes. `low` is capped at 1/8 of the
  /// total, and `critical` and `reserve` at 1/32 each.
  public func fitted(to total: ByteCount) -> SpaceThresholds {
    SpaceThresholds(
      low: min(low, ByteCount(total.rawValue / 8)),
      critical: min(critical, ByteCount(total.rawValue / 32)),
      reserve: min(reserve, ByteCount(total.rawValue / 32)))
  }

  /// Returns the level for `free` bytes, given the previous level. To improve, the free space must
  /// exceed the threshold by an eighth, so that the level does not flap.
  public func level(free: ByteCount, after before: DiskLevel = .normal) -> DiskLevel {
    let free = free.rawValue
    func isBelow(_ threshold: ByteCount, _ isWithin: Bool) -> Bool {
      free < threshold.rawValue + (isWithin ? threshold.rawValue / 8 : 0)
    }
    if isBelow(critical, before == .critical) { return .critical }
    return isBelow(low, before != .normal) ? .low : .normal
  }
}

/// The reserve is a file that keeps disk blocks allocated. On a full disk it shrinks in steps,
/// which makes space for the work that frees more (retention and compaction).
public enum Reserve {
  /// The number of steps in which the reserve is released.
  public static let steps: UInt64 = 4

  /// Returns the desired size of the reserve, given the free space and the reserve's present size.
  /// The reserve shrinks by one step below the critical threshold. It grows by one step if the free
  /// space then still stays clear of the low threshold.
  public static func wanted(
    thresholds: SpaceThresholds, free: ByteCount, present: ByteCount
  ) -> ByteCount {
    let whole = thresholds.reserve.rawValue
    let step = max(1, whole / steps)
    let present = present.rawValue
    if free < thresholds.critical { return ByteCount(present > step ? present - step : 0) }
    guard present < whole else { return ByteCount(whole) }
    let next = min(whole, present + step)
    let left = free.rawValue - min(free.rawValue, next - present)
    let low = thresholds.low.rawValue
    return ByteCount(left >= low + low / 8 ? next : present)
  }

  static func path(_ directory: String) -> String { directory + "/reserve" }

  /// Returns the size of the reserve in the data directory `directory`, or zero if there is none.
  public static func size(in directory: String) -> ByteCount {
    guard let file = try? OpenFile(path(directory), .read), let size = try? file.size() else {
      return .zero
    }
    return ByteCount(UInt64(size))
  }

  /// Sets the size of the reserve, which allocates or frees blocks. May block on the disk if the
  /// file system cannot allocate without writing.
  public static func set(_ size: ByteCount, in directory: String) throws(StorageError) {
    if size == .zero { return try System.remove(path(directory)) }
    try OpenFile(path(directory), .create).reserve(Int(size.rawValue))
  }

  /// Releases one step of the reserve if less than 1 MiB is free, because opening a directory needs
  /// to write a little.
  static func shrinkForOpening(_ directory: String) {
    let present = size(in: directory).rawValue
    guard present > 0, let free = try? System.space(directory).free, free < .mebibytes(1) else {
      return
    }
    // If this fails, a later write fails too and reports the error.
    try? set(ByteCount(present - max(1, min(present, present / steps + (1 << 20)))), in: directory)
  }
}

extension DataDirectory {
  /// Returns the free and total bytes of the file system that contains `path`. It calls statvfs,
  /// which takes microseconds.
  public static func space(
    _ path: String
  ) throws(StorageError) -> (free: ByteCount, total: ByteCount) { try System.space(path) }
}
