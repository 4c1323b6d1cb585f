public import Journal
public import Units

/// The log's thread: it groups commits, serves reads between the batches, and brings the header
/// ring up to date when idle.
///
/// Batches that arrive during a sync are written together, with one write and one sync, when it
/// returns. Callbacks run on this thread, so they must only hand work over.
public final class LogWriter: Sendable {
  public typealias ReadCompletion = @Sendable (Result<[JournalEntry], StorageError>) -> Void

  /// Milliseconds after which the headers of written records are copied to the header ring, too.
  static let ringDelay = 100

  /// The largest number of reads that may wait.
  public static let readLimit = 1_024

  private let core: Core

  /// - Parameters:
  ///   - queueLimit: the most bytes (`LogBatch.byteCount`) that may wait; see `append`.
  ///   - onDurable: called once for each sync, with the highest mark up to which everything is
  ///     durable.
  ///   - onFailure: called once; nothing is written after it, and the process must end.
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

  /// Bytes that wait. A caller that refuses new proposals at half of the limit never sees `append`
  /// refuse.
  public var queuedBytes: Int { core.queuedBytes }

  /// Runs `RaftLog.read` between two batches. At most `readLimit` reads wait; at the limit, and
  /// after a failure, the completion is called at once with an error.
  public func read(
    from first: LogIndex, through last: LogIndex, maxBytes: Int,
    completion: @escaping ReadCompletion
  ) {
    core.read(Core.Read(first: first, last: last, maxBytes: maxBytes, completion: completion))
  }

  /// As of the last sync.
  public var counters: RaftLog.Counters { core.counters }

  /// Writes what is queued, syncs the header ring, and waits for the thread to end. Must not be
  /// called from a callback.
  public func stop() { core.stop() }

  /// What the loop and the thread share.
  private final class Core: @unchecked Sendable {
    // Unchecked: only the thread uses `log`, `writtenAt` and `oldestPendingHeaderAt`. The lock of
    // `condition` guards the rest.
    struct Read: Sendable {
      var first: LogIndex
      var last: LogIndex
      var maxBytes: Int
      var completion: ReadCompletion
    }

    private var log: RaftLog
    /// When the last batch was durable, in milliseconds of the monotonic clock.
    private var writtenAt = 0
    /// When the oldest header that is not in the ring yet became durable.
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
      // An idle log would notice only with its next append. The closure must not keep the log alive.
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
      // After the unlock, or the thread would wake only to wait for the lock.
      defer { if wasWaiting { condition.signal() } }
      return locked {
        guard failure == nil, !isStopping, batches.isEmpty || bytes + size <= queueLimit else {
          return false
        }
        precondition(mark > newest, "mark \(mark) after \(newest)")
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
          return StorageError(code: .failed, what: "the log is closed", path: log.directory)
        }
        if reads.count >= LogWriter.readLimit {
          return StorageError(
            code: .tooLarge, what: "\(reads.count) reads of the log wait already, in",
            path: log.directory, advice: "read again later")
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
        failure = error.laterError("nothing is written")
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
        // anyway. Without them recovery would take any damage at the log's end for a torn tail.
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
