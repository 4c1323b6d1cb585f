import Storage
import Units

/// The free space on the data directory's disk, as last measured.
struct DiskGauge: Sendable {
  var level = DiskLevel.normal
  var free = ByteCount.zero
  var reserve = ByteCount.zero
  var thresholds = SpaceThresholds()
  /// The error that prevented measuring the space or resizing the reserve.
  var error: String?

  /// Measures the free space, and shrinks or restores the reserve by one step. May block.
  ///
  /// The low threshold is at least the critical threshold plus the space that one compaction of the
  /// state may need. A compaction that starts above the low threshold therefore ends above the
  /// critical one.
  func measure(_ path: String, _ limits: NodeLimits, tables: ByteCount) -> DiskGauge {
    var next = self
    next.error = nil
    do throws(StorageError) {
      let space = try DataDirectory.space(path)
      let usual = SpaceThresholds().fitted(to: space.total)
      let critical = limits.diskCritical ?? usual.critical
      let merged = critical.rawValue + min(tables, StateStore.maxCompaction).rawValue
      next.thresholds = SpaceThresholds(
        low: max(limits.diskLow ?? usual.low, ByteCount(merged)), critical: critical,
        reserve: limits.diskReserve ?? usual.reserve)
      next.free = space.free
      next.reserve = Reserve.size(in: path)
      let wanted = Reserve.wanted(
        thresholds: next.thresholds, free: next.free, present: next.reserve)
      if wanted != next.reserve {
        try Reserve.set(wanted, in: path)
        next.reserve = wanted
        next.free = try DataDirectory.space(path).free
      }
    } catch { next.error = error.description }
    next.level = next.thresholds.level(free: next.free, after: level)
    return next
  }
}
