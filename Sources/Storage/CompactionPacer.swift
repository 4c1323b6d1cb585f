internal import CRocksDB
internal import Glibc
internal import Synchronization
internal import Units

/// Makes background compactions pause as `CompactionPace` says. It is a compaction filter that keeps
/// every row: RocksDB's own rate limiter counts bytes written, which say little about processor time.
final class CompactionPacer: Sendable {
  private let pace = Mutex(CompactionPace())
  private let pauseMicroseconds = Atomic<Int64>(0)
  private let isHurried = Atomic(false)
  private let isOff = Atomic(false)
  private let nextReview = Atomic<Int>(0)
  /// How often compactions have paused.
  let pauses = Atomic<Int>(0)

  /// Sets the pause from RocksDB's backlog, ten times a second at most. Called after writes, since
  /// nothing else adds to the backlog.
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

  /// For a disk that is filling up: a compaction frees its input only when it ends.
  func setHurried(_ isHurried: Bool) { self.isHurried.store(isHurried, ordering: .relaxed) }

  fileprivate func turnOff() {
    isOff.store(true, ordering: .relaxed)
    pauseMicroseconds.store(0, ordering: .relaxed)
  }

  /// Stores that are opened with these options keep the pacer alive.
  func install(in options: OpaquePointer?) {
    let factory = unsafe rocksdb_compactionfilterfactory_create(
      Unmanaged.passRetained(self).toOpaque(), release,
      { pacer, context in
        // This is called on the thread that compacts.
        StateStore.stopCounting()
        // Somebody waits for a compaction that was asked for.
        guard let pacer = unsafe pacer,
          unsafe rocksdb_compactionfiltercontext_is_manual_compaction(context) == 0
        else { return nil }
        return unsafe Unmanaged<CompactionPacer>.fromOpaque(pacer).takeUnretainedValue()
          .makeFilter()
      }, name)
    unsafe rocksdb_options_set_compaction_filter_factory(options, factory)
  }

  /// The compaction owns its filter.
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

  /// One compaction. RocksDB shows it live rows only, so it does not pause among deleted ones.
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
  /// Compactions never pause. Call it before other threads write to the store.
  public func turnPacingOff() { pacer.turnOff() }
}

private func release(_ object: UnsafeMutableRawPointer?) {
  if let object = unsafe object { unsafe Unmanaged<AnyObject>.fromOpaque(object).release() }
}

private func name(_: UnsafeMutableRawPointer?) -> UnsafePointer<CChar>? {
  let name: StaticString = "CompactionPacer"
  return unsafe UnsafeRawPointer(name.utf8Start).assumingMemoryBound(to: CChar.self)
}
