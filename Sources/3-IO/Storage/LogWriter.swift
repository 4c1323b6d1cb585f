public import Journal
public import Units

/// The log's thread. It groups commits, serves reads between batches, and updates the header ring
/// when idle.
///
/// Batches that arrive during a sync are written together, with one write and one sync, when that
/// sync returns. Callbacks run on this thread, so they must only hand work over to another thread.
public final class LogWriter: Sendable {
  public typealias ReadCompletion = @Sendable (Result<[JournalEntry], StorageError>) -> Void

  /// The number of milliseconds after which the headers of written records are also copied to the
  /// header ring.
  static let ringDelay = 100

  /// The maximum number of queued reads.
  public static let readLimit = 1_024

  private let core: Core

  /// - Parameters:
  ///   - queueLimit: The maximum number of queued bytes (`LogBatch.byteCount`). See `append`.
  ///   - onDurable: Called once for each sync, with the highest mark up to which everything is
  ///     durable.
  ///   - onFailure: Called at most once. Nothing is written afterwards, and the process must end.
  public init(
    _ log: consuming RaftLog, queueLimit: ByteCount = .mebibytes(64),
    onDurable: @escaping @Sendable (_ mark: UInt64) -> Void,
    onFailure: @escaping @Sendable (StorageError) -> Void
  ) {
    let core = Core(
      log, queueLimit: Int(queueLimit.rawValue), onDurable: onDurable, onFailure: onFailure)
    self.core = core
    core.start()
  }

  /// Queues `batch` and never blocks. Marks must increase.
  ///
  /// Returns false and queues nothing if the batch would exceed `queueLimit` and the queue is not
  /// empty. The caller then keeps the batch, accepts no more work, and tries again after the next
  /// `onDurable`. Also returns false after a failure or `stop`.
  public func append(_ batch: LogBatch, mark: UInt64) -> Bool { core.append(batch, mark) }

  /// The number of queued bytes. A caller that rejects new proposals at half of the limit never
  /// sees `append` return false for a full queue.
  public var queuedBytes: Int { core.queuedBytes }

  /// Runs `RaftLog.read` between two batches. If `readLimit` reads are already queued, or after a
  /// failure, the completion is called immediately with an error.
  public func read(
    from first: LogIndex, through last: LogIndex, maxBytes: Int,
    completion: @escaping ReadCompletion
  ) {
    core.read(Core.Read(first: first, last: last, maxBytes: maxBytes, completion: completion))
  }

  /// The log's counters as of the last sync.
  public var counters: RaftLog.Counters { core.counters }

  /// Writes what is queued, syncs the header ring, and waits for the thread to end. Must not be
  /// called from a callback.
  public func stop() { core.stop() }

  /// The state that the event loop and the thread share.
  private final class Core: @unchecked Sendable {
    // `@unchecked` is safe because only the thread uses `log`, `writtenAt` and
    // `oldestPendingHeaderAt`, and the lock of `condition` guards the rest.
    struct Read: Sendable {
      var first: LogIndex
      var last: LogIndex
      var maxBytes: Int
      var completion: ReadCompletion
    }

    private var log: RaftLog
    /// The time at which the last batch became durable, in milliseconds of the monotonic clock.
    private var writtenAt = 0
    /// The time at which the oldest header that is not yet in the ring became durable.
    private var oldestPendingHeaderAt: Int?
    private let queueLimit: Int
    private let onDurable: @Sendable (UInt64) -> Void
    private let onFailure: @Sendable (StorageError) -> Void

    private let condition = Condition()
    private var batches: [LogBatch] = []
    private var reads: [Read] = []
    private var bytes = 0
    private var newest: UInt64 = 0
    private var isWaiting = false
    private var isStopping = false
    private var failure: StorageError?
    private var published = RaftLog.Counters()
    private var thread: SystemThread?

    init(
      _ log: consuming RaftLog, queueLimit: Int, onDurable: @escaping @Sendable (UInt64) -> Void,
      onFailure: @escaping @Sendable (StorageError) -> Void
    ) {
      self.log = log
      self.queueLimit = queueLimit
      self.onDurable = onDurable
      self.onFailure = onFailure
    }

    private func locked<Value>(_ body: () -> Value) -> Value {
      condition.lock()
      defer { condition.unlock() }
      return body()
    }

    func start() {
      // Wake the thread, because an idle log would notice the failure only at its next append. The
      // closure must not keep the log alive.
      log.onSpareFailure { [condition] in
        condition.lock()
        condition.signal()
        condition.unlock()
      }
      do throws(StorageError) {
        thread = try SystemThread(name: "log-writer") { [self] in run() }
      } catch { fail(error) }
    }

    var queuedBytes: Int { locked { bytes } }
    var counters: RaftLog.Counters { locked { published } }

    func append(_ batch: LogBatch, _ mark: UInt64) -> Bool {
      let size = batch.byteCount
      var wasWaiting = false
      // Signal after unlocking, or the thread would wake up only to wait for the lock.
      defer { if wasWaiting { condition.signal() } }
      return locked {
        guard failure == nil, !isStopping, batches.isEmpty || bytes + size <= queueLimit else {
          return false
        }
        precondition(mark > newest, "mark \(mark) must be greater than \(newest)")
        newest = mark
        bytes += size
        batches.append(batch)
        swap(&wasWaiting, &isWaiting)
        return true
      }
    }

    func read(_ read: Read) {
      let refusal: StorageError? = locked {
        if let failure { return failure }
        if isStopping {
          return StorageError(
            code: .failed, what: "cannot read from the closed log in", path: log.directory)
        }
        if reads.count >= LogWriter.readLimit {
          return StorageError(
            code: .tooLarge,
            what: "too many reads (\(reads.count)) are already queued for the log in",
            path: log.directory, advice: "try again later")
        }
        reads.append(read)
        wake()
        return nil
      }
      if let refusal { read.completion(.failure(refusal)) }
    }

    private func wake() {
      guard isWaiting else { return }
      isWaiting = false
      condition.signal()
    }

    func stop() {
      let thread: SystemThread? = locked {
        isStopping = true
        wake()
        defer { self.thread = nil }
        return self.thread
      }
      thread?.join()
    }

    private func fail(_ error: StorageError) {
      let waiting: [Read] = locked {
        failure = error.laterError("the log accepts no more writes")
        batches.removeAll()
        bytes = 0
        defer { reads.removeAll() }
        return reads
      }
      onFailure(error)
      for read in waiting { read.completion(.failure(error)) }
    }

    private struct Work {
      var batches: [LogBatch] = []
      var reads: [Read] = []
      var mark: UInt64 = 0
      var isLast = false
    }

    /// Blocks until there is work, until headers have waited 100 ms for the ring, or until `stop`.
    private func next() -> Work {
      locked {
        while batches.isEmpty && reads.isEmpty && !isStopping && log.spareFailure == nil {
          isWaiting = true
          if !log.needsRingSync {
            condition.wait()
          } else {
            let left = writtenAt + LogWriter.ringDelay - Condition.monotonicMilliseconds
            if left <= 0 || !condition.wait(milliseconds: left) { break }
          }
        }
        isWaiting = false
        var work = Work()
        swap(&work.batches, &batches)
        swap(&work.reads, &reads)
        work.mark = newest
        work.isLast = isStopping && work.batches.isEmpty
        bytes = 0
        return work
      }
    }

    private func run() {
      while true {
        let work = next()
        do throws(StorageError) {
          try perform(work)
        } catch {
          fail(error)
          for read in work.reads { read.completion(.failure(error)) }
          return
        }
        for read in work.reads { serve(read) }
        if work.isLast { return }
      }
    }

    private func perform(_ work: Work) throws(StorageError) {
      if let failure = log.spareFailure { throw failure }
      if !work.batches.isEmpty {
        try log.append(work.batches)
        let counters = log.counters
        locked { published = counters }
        onDurable(work.mark)
        writtenAt = Condition.monotonicMilliseconds
        let since = oldestPendingHeaderAt ?? writtenAt
        // Under steady load the log is never idle, so headers of this age are written to the ring
        // anyway. Without them, recovery would mistake any damage at the end of the log for a torn
        // tail.
        let hasWritten = try log.writeRing(isDue: writtenAt - since >= LogWriter.ringDelay)
        oldestPendingHeaderAt = hasWritten ? nil : since
      }
      let isIdle = Condition.monotonicMilliseconds - writtenAt >= LogWriter.ringDelay
      if work.isLast || (work.batches.isEmpty && isIdle && log.needsRingSync) {
        try log.syncRing()
        oldestPendingHeaderAt = nil
      }
    }

    private func serve(_ read: Read) {
      do throws(StorageError) {
        let entries = try log.read(from: read.first, through: read.last, maxBytes: read.maxBytes)
        read.completion(.success(entries))
      } catch { read.completion(.failure(error)) }
    }
  }
}
