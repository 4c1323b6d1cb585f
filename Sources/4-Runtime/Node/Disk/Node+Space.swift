import GRPC
import Journal
import Logging
import Messages
import NIOCore
import NIOPosix
import Replica
import StateMachine
import Storage
import Units

/// A node's measurements of its disk and memory, and the state of the background work that
/// maintains them.
struct DiskMaintenance {
  var usage = DiskUsage()
  var gauge = DiskGauge()
  var merging: MergeState?
  var reclaiming = Reclaiming()
  var compactionWaiters: [(_ isStopped: Bool) -> Void] = []
  var scrub = Scrub()
  var memory = FreedMemory()
}

/// Measures free disk space, reports it to the replica, and frees space by compacting the state.
extension Node {
  /// Measures every second, more often while space is low, and every 20 ms during a compaction.
  func watchSpace() {
    guard end == nil else { return }
    let (path, limits, gauge, state) = (
      options.dataDirectory, options.limits, maintenance.gauge, disk?.state
    )
    pool.runIfActive(eventLoop: turn.eventLoop) {
      gauge.measure(path, limits, tables: state?.tableBytes ?? .zero)
    }
    .assumeIsolated().whenComplete { [weak self] result in
      guard let self, end == nil else { return }
      if case .success(let gauge) = result { apply(gauge) }
      continueScrub()
      returnFreedMemory()
      let pause: TimeAmount =
        maintenance.reclaiming.isInProgress
        ? .milliseconds(20) : maintenance.gauge.level == .normal ? .seconds(1) : .milliseconds(250)
      turn.eventLoop.assumeIsolated().scheduleTask(in: pause) { [weak self] in
        self?.watchSpace()
      }
    }
  }

  private func returnFreedMemory() {
    let live = replicaBox?.read { $0.machine.counts.waiting + $0.machine.counts.running } ?? 0
    let freedKeys = replicaBox?.read { $0.machine.freedKeys } ?? 0
    guard
      maintenance.memory.isWorthReturning(live: Int(clamping: live))
        || maintenance.memory.isWorthReturning(freedKeys: freedKeys)
    else { return }
    _ = pool.runIfActive(eventLoop: turn.eventLoop) { FreedMemory.returnToKernel() }
  }

  private func apply(_ gauge: DiskGauge) {
    let before = maintenance.gauge
    maintenance.gauge = gauge
    let metadata: Logger.Metadata = [
      "level": "\(gauge.level)", "free": "\(gauge.free)", "low": "\(gauge.thresholds.low)",
      "critical": "\(gauge.thresholds.critical)", "reserve": "\(gauge.reserve)",
      "directory": "\(options.dataDirectory)",
    ]
    if gauge.level > before.level {
      logger.warning(
        "the disk is running out of space: free some space or enlarge the disk", metadata: metadata)
    } else if gauge.level < before.level {
      logger.notice("free disk space has recovered", metadata: metadata)
    } else if gauge.reserve < before.reserve {
      logger.warning("released part of the reserved disk space", metadata: metadata)
    }
    if let error = gauge.error, error != before.error {
      logger.warning("cannot measure or reserve disk space", metadata: ["why": "\(error)"])
    }
    guard let replicaBox else { return }
    if replicaBox.read({ $0.diskLevel }) != gauge.level { step(.disk(gauge.level)) }
    setAutomaticCompaction()
    superviseTransfers()
    if gauge.level > .normal || maintenance.reclaiming.isInProgress { reclaim() }
  }

  /// Turns background compactions off below the low threshold, because a compaction needs extra
  /// space until it finishes. Only `reclaim` compacts then. A state installed from a snapshot
  /// starts with compactions off.
  private func setAutomaticCompaction() {
    guard let disk, let state = disk.state else { return }
    let wanted = MergeState(
      generation: disk.generation, isAllowed: maintenance.gauge.level == .normal)
    guard wanted != maintenance.merging else { return }
    maintenance.merging = wanted
    pool.runIfActive(eventLoop: turn.eventLoop) {
      try state.setAutomaticCompaction(wanted.isAllowed)
    }
    .assumeIsolated().whenFailure { [weak self] error in
      // The option takes effect even if RocksDB has no space to save it.
      if let error = error as? StorageError, !error.isShortage { self?.stopOnDiskError(error) }
    }
  }

  /// Deleted rows occupy space until they are compacted. While space is low, this starts a
  /// compaction if rows were deleted since the last one, and stops it if it uses too much of the
  /// free space.
  func reclaim() {
    guard let disk, let state = disk.state else { return }
    if maintenance.reclaiming.isInProgress {
      guard maintenance.gauge.free < maintenance.reclaiming.minimumFree,
        !maintenance.reclaiming.isStopped
      else {
        return
      }
      maintenance.reclaiming.isStopped = true
      return pool.submit { _ in state.stopReclaiming() }
    }
    guard disk.hasDeletedRows, turn.now >= maintenance.reclaiming.nextStart else { return }
    startReclaiming()
  }

  func startReclaiming() {
    guard let disk, let state = disk.state else { return }
    maintenance.reclaiming.begin(maintenance.gauge)
    disk.hasDeletedRows = false
    let inbox = disk.inbox
    state.reclaim { inbox.post(.reclaimed($0)) }
  }

  func reclaimed(_ result: Result<Void, StorageError>) {
    switch result {
    case .success:
      logger.info(
        maintenance.reclaiming.isStopped
          ? "not enough disk space to finish compacting the state; will retry later"
          : "compacted the state to free disk space",
        metadata: ["free": "\(maintenance.gauge.free)"])
    // Too many operations are queued, or a snapshot replaced the state: try again later.
    case .failure(let error) where error.code == .tooLarge || error.code == .failed:
      maintenance.reclaiming.isStopped = true
    case .failure(let error): return stopOnDiskError(error)
    }
    if maintenance.reclaiming.isStopped { disk?.hasDeletedRows = true }
    for waiter in exchange(&maintenance.compactionWaiters, with: []) {
      waiter(maintenance.reclaiming.isStopped)
    }
    maintenance.reclaiming.end(at: turn.now)
  }

  /// Returns the reason why this node cannot accept a snapshot that is too new or too large, or nil
  /// if it can.
  func rejection(of snapshot: SnapshotHeader) -> String? {
    if snapshot.machineVersion > options.machineVersion {
      return
        """
        the snapshot has machine version \(snapshot.machineVersion), but \(options.name) only \
        supports versions up to \(options.machineVersion): upgrade it to the cluster's release
        """
    }
    // The files of an interrupted transfer are either reused or deleted.
    let total = snapshot.manifest.totalSize
    let bytes = total - min(total, maintenance.usage.incoming)
    let gauge = maintenance.gauge
    guard gauge.free > .zero else { return nil }
    let needed = ByteCount(bytes + gauge.thresholds.critical.rawValue)
    guard gauge.level == .critical || gauge.free < needed else { return nil }
    return
      """
      not enough disk space on \(options.name): the snapshot needs \(needed), but only \
      \(gauge.free) is free
      """
  }
}

/// Whether background compactions are enabled for one generation of the state.
struct MergeState: Hashable, Sendable {
  var generation: UInt64
  var isAllowed: Bool
}

/// A compaction of the state that frees disk space.
struct Reclaiming: Sendable {
  private(set) var isInProgress = false
  var isStopped = false
  /// The compaction is stopped when free space falls below this.
  private(set) var minimumFree = ByteCount.zero
  /// The earliest time at which the next compaction may start.
  private(set) var nextStart = Monotonic.zero
  private var pause = TimeSpan.seconds(2)

  mutating func begin(_ gauge: DiskGauge) {
    isInProgress = true
    let (low, critical) = (gauge.thresholds.low.rawValue, gauge.thresholds.critical.rawValue)
    minimumFree =
      gauge.level == .critical
      ? ByteCount(gauge.free.rawValue / 2) : ByteCount(critical + (low - critical) / 4)
  }

  /// Schedules the next compaction. After a stopped one, the delay doubles up to ten minutes,
  /// because there may be nothing to free.
  mutating func end(at now: Monotonic) {
    pause = isStopped ? min(pause * 2, .seconds(600)) : .seconds(2)
    nextStart = now + pause
    isInProgress = false
    isStopped = false
  }
}
