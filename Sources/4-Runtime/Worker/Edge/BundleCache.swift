import Logging
import Messages
import NIOCore
import NIOPosix
import Sandbox
import Units

/// Fetches the bundles that attempts need, and removes the ones that `BundleLedger` evicts. Only
/// used on the event loop.
///
/// No removal begins while an attempt, a compilation or a fetch is using the bundle, and a fetch
/// waits for a removal in progress. Every attempt starts with a fetch, so no attempt sees its files
/// disappear.
final class BundleCache {
  private let store: BundleStore
  private let server: ServerLink
  private let pool: NIOThreadPool
  private let eventLoop: any EventLoop
  private let logger: Logger
  private var ledger: BundleLedger
  /// The bundle hash of each fetch in progress.
  private var fetching: [String] = []
  /// The bundle that is being removed, and the number of fetches that are waiting for the removal.
  private var removal: (hash: String, waiting: Int)?
  private var unpackCount: UInt64 = 0
  private var timer: Scheduled<Void>?
  private var isSweeping = false
  /// Whether something changed during the current sweep.
  private var needsSweep = false
  private var isChecking = false
  private var isClosed = false
  /// The bundles that could not be removed, so that each is logged only once.
  private var stuck: Set<String> = []
  /// Receives `bundleReady` or `bundleFailed` for each fetch.
  var onFetch: ((WorkerInput) -> Void)?
  /// Returns the bundles that attempts and compilations are using.
  var used: (() -> [String])?

  init(
    store: BundleStore, limits: BundleLedger.Limits, server: ServerLink, pool: NIOThreadPool,
    eventLoop: any EventLoop, logger: Logger
  ) {
    self.store = store
    self.server = server
    self.pool = pool
    self.eventLoop = eventLoop
    self.logger = logger
    ledger = BundleLedger(limits: limits, now: BootClock.now)
  }

  func close() {
    isClosed = true
    timer?.cancel()
  }

  // MARK: Fetching

  func fetch(_ hash: String) {
    if removal?.hash == hash {
      removal?.waiting += 1
      return
    }
    fetching.append(hash)
    let store = store
    pool.runIfActive(eventLoop: eventLoop) { store.contains(hash) }
      .assumeIsolated()
      .whenSuccess { [weak self] isPresent in
        if isPresent { self?.fetched(hash, .bundleReady(hash)) } else { self?.download(hash) }
      }
  }

  private func download(_ hash: String) {
    server.download(hash) { [weak self] result in
      switch result {
      case .success(let bytes): self?.unpack(hash, bytes)
      case .failure(let failure):
        let isFinal = failure.reason == .bundleCorrupt
        self?.fetched(hash, .bundleFailed(hash, message: failure.message, isFinal: isFinal))
      }
    }
  }

  private func unpack(_ hash: String, _ bytes: Bytes) {
    unpackCount += 1
    let (store, number) = (store, unpackCount)
    pool.runIfActive(eventLoop: eventLoop) { try store.add(hash, bytes, number: number) }
      .assumeIsolated()
      .whenComplete { [weak self] result in
        switch result {
        case .success: self?.fetched(hash, .bundleReady(hash))
        case .failure(let error):
          let isFinal = error is BundleStore.Failure
          self?.fetched(hash, .bundleFailed(hash, message: "\(error)", isFinal: isFinal))
        }
        self?.sweep()
      }
  }

  private func fetched(_ hash: String, _ input: WorkerInput) {
    if let index = fetching.firstIndex(of: hash) { fetching.remove(at: index) }
    ledger.noteUse(hash, now: BootClock.now)
    onFetch?(input)
  }

  // MARK: Removing

  /// Applies the limits now, and periodically from then on. Call this only once a supervisor is
  /// ready, because handlers of an earlier process may still be running until then.
  func sweep() {
    guard !isClosed else { return }
    needsSweep = isSweeping
    guard !isSweeping else { return }
    isSweeping = true
    timer?.cancel()
    // The worker's own thread is not used, because attempts would have to wait while thousands of
    // files are scanned.
    let store = store
    NIOThreadPool.singleton.runIfActive(eventLoop: eventLoop) { store.survey() }
      .assumeIsolated()
      .whenSuccess { [weak self] stored in
        guard let self else { return }
        remove(ledger.sweep(stored, used: inUse, now: BootClock.now)[...])
      }
  }

  private var inUse: Set<String> { Set((used?() ?? []) + fetching) }

  /// Removes the bundles one by one, except those that have come into use in the meantime.
  private func remove(_ hashes: ArraySlice<String>) {
    guard !isClosed else { return }
    let inUse = inUse
    let rest = hashes.drop { inUse.contains($0) }
    guard let hash = rest.first else { return swept() }
    removal = (hash, 0)
    let store = store
    NIOThreadPool.singleton.runIfActive(eventLoop: eventLoop) { try store.remove(hash) }
      .assumeIsolated()
      .whenComplete { [weak self] result in
        guard let self else { return }
        if case .failure(let error) = result, stuck.insert(hash).inserted {
          logger.warning("cannot remove an unused bundle: \(error)")
        }
        let waiting = removal?.waiting ?? 0
        removal = nil
        for _ in 0..<waiting { fetch(hash) }
        remove(rest.dropFirst())
      }
  }

  private func swept() {
    isSweeping = false
    if needsSweep { return sweep() }
    let interval = TimeAmount.microseconds(ledger.limits.sweepInterval.microseconds)
    timer = eventLoop.assumeIsolated().scheduleTask(in: interval) { [weak self] in self?.sweep() }
    if !isChecking { check(foundDeleted: false) }
  }

  /// Asks the cluster whether it still has each bundle that is due for a check, one at a time. A
  /// bundle is kept if the cluster does not respond.
  private func check(foundDeleted: Bool) {
    isChecking = false
    guard !isClosed, let hash = ledger.nextCheck(now: BootClock.now) else {
      if foundDeleted { sweep() }
      return
    }
    isChecking = true
    server.hasBundle(hash) { [weak self] exists in
      guard let self else { return }
      guard let exists else {
        isChecking = false
        return
      }
      ledger.noteCheck(hash, exists: exists, now: BootClock.now)
      check(foundDeleted: foundDeleted || !exists)
    }
  }
}
