internal import CRocksDB
internal import Glibc
internal import Synchronization
internal import Units

/// Pauses background compactions as `CompactionPace` dictates. It is implemented as a compaction
/// filter that keeps every row, because RocksDB's own rate limiter counts bytes written, which say
/// little about CPU time.
final class CompactionPacer: Sendable {
  private let pace = Mutex(CompactionPace())
  private let pauseMicroseconds = Atomic<Int64>(0)
  private let isHurried = Atomic(false)
  private let isOff = Atomic(false)
  private let nextReview = Atomic<Int>(0)
  /// The number of times that compactions have paused.
  let pauses = Atomic<Int>(0)

  /// Updates the pause from RocksDB's backlog, at most ten times a second. It is called after
  /// writes, because nothing else adds to the backlog.
  func review(_ database: OpaquePointer) {
    let now = Condition.monotonicMilliseconds
    guard !isOff.load(ordering: .relaxed), now >= nextReview.load(ordering: .relaxed) else {
      return
    }
    nextReview.store(now + 100, ordering: .relaxed)
    let debt = unsafe Rocks.property("rocksdb.estimate-pending-compaction-bytes", of: database)
    let files = unsafe Rocks.levelZeroFiles(of: database)
    let pause = files.map { files in
      pace.withLock { $0.pause(levelZeroFiles: files, debt: ByteCount(debt)) }
    }
    pauseMicroseconds.store(pause?.microseconds ?? 0, ordering: .relaxed)
  }

  /// Suspends or resumes the pauses. They are suspended while the disk is filling up, because a
  /// compaction frees its input only when it ends.
  func setHurried(_ isHurried: Bool) { self.isHurried.store(isHurried, ordering: .relaxed) }

  fileprivate func turnOff() {
    isOff.store(true, ordering: .relaxed)
    pauseMicroseconds.store(0, ordering: .relaxed)
  }

  /// Installs the pacer in `options`. Stores that are opened with these options keep the pacer
  /// alive.
  func install(in options: OpaquePointer?) {
    let factory = unsafe rocksdb_compactionfilterfactory_create(
      Unmanaged.passRetained(self).toOpaque(), release,
      { pacer, context in
        // This closure runs on the compaction thread.
        StateStore.stopCounting()
        // Do not pace a manual compaction, because a caller is waiting for it.
        guard let pacer = unsafe pacer,
          unsafe rocksdb_compactionfiltercontext_is_manual_compaction(context) == 0
        else { return nil }
        return unsafe Unmanaged<CompactionPacer>.fromOpaque(pacer).takeUnretainedValue()
          .makeFilter()
      }, name)
    unsafe rocksdb_options_set_compaction_filter_factory(options, factory)
  }

  /// Creates the filter for one compaction, which takes ownership of it.
  private func makeFilter() -> OpaquePointer? {
    unsafe rocksdb_compactionfilter_create(
      Unmanaged.passRetained(Run(self)).toOpaque(), release,
      { run, _, _, _, _, _, _, _, _ in
        if let run = unsafe run {
          unsafe Unmanaged<Run>.fromOpaque(run).takeUnretainedValue().row()
        }
        return 0
      }, name)
  }

  /// The state of one compaction. RocksDB passes only live rows to the filter, so a compaction does
  /// not pause while it processes deleted rows.
  private final class Run {
    private let pacer: CompactionPacer
    private var rows = 0
    private var sliceBegan = SuspendingClock.now

    init(_ pacer: CompactionPacer) { self.pacer = pacer }

    func row() {
      rows += 1
      guard rows % 8 == 0 else { return }
      let pause = pacer.pauseMicroseconds.load(ordering: .relaxed)
      guard pause > 0, !pacer.isHurried.load(ordering: .relaxed),
        .now - sliceBegan >= Duration.microseconds(CompactionPace.slice.microseconds)
      else { return }
      pacer.pauses.add(1, ordering: .relaxed)
      usleep(UInt32(pause))
      sliceBegan = .now
    }
  }
}

extension StateStore {
  /// Disables compaction pauses. Call this before other threads write to the store.
  public func turnPacingOff() { pacer.turnOff() }
}

private func release(_ object: UnsafeMutableRawPointer?) {
  if let object = unsafe object { unsafe Unmanaged<AnyObject>.fromOpaque(object).release() }
}

private func name(_: UnsafeMutableRawPointer?) -> UnsafePointer<CChar>? {
  let name: StaticString = "CompactionPacer"
  return unsafe UnsafeRawPointer(name.utf8Start).assumingMemoryBound(to: CChar.self)
}
