/// Segment files that are ready for use: recycled ones, and new ones that a separate thread fills
/// with zeros in advance, so that an append does not have to.
final class SparePool: @unchecked Sendable {
  // `@unchecked` is safe because the lock of `condition` guards the mutable fields.
  private let condition = Condition()
  private let directory: String
  private let size: Int
  private let keep: Int
  private var ready: [String] = []
  private var nextNumber = 1
  private var isFilling = false
  /// Whether an append is waiting for the spare that is being filled.
  private var isAwaited = false
  private var isClosed = false
  /// A disk failure that the filler thread encountered.
  private var failure: StorageError?
  private var onFailure: (@Sendable () -> Void)?
  private var filler: SystemThread?

  /// Adopts the spares in `directory` and removes half-filled ones.
  init(directory: String, size: Int, keep: Int) throws(StorageError) {
    self.directory = directory
    self.size = size
    self.keep = keep
    for name in try System.list(directory) where name.hasPrefix("spare-") {
      let path = directory + "/" + name
      let digits = name.dropFirst(6).dropLast(4)
      nextNumber = max(nextNumber, (Int(digits) ?? 0) + 1)
      if name.hasSuffix(".seg"), ready.count < keep, try OpenFile(path, .read).size() == size {
        ready.append(path)
      } else {
        try System.remove(path)
      }
    }
  }

  /// Waits for the filler thread. Afterwards the pool no longer touches the directory.
  func close() {
    condition.lock()
    isClosed = true
    condition.broadcast()
    condition.unlock()
    filler?.join()
    filler = nil
  }

  /// The error that occurred while writing or syncing a spare, if any. The log is on the same disk,
  /// so this ends the process like any failed sync, although the spare held no acknowledged data.
  var diskFailure: StorageError? {
    condition.lock()
    defer { condition.unlock() }
    return failure
  }

  /// Registers `body`, which the filler thread calls after it has set `diskFailure`.
  func onDiskFailure(_ body: @escaping @Sendable () -> Void) {
    condition.lock()
    onFailure = body
    condition.unlock()
  }

  /// Returns a spare of the right size, and starts a thread that fills the next one. If no spare is
  /// ready, this call fills one and increments `stalls`.
  func next(countingStalls stalls: inout UInt64) throws(StorageError) -> String {
    condition.lock()
    // Waiting for a spare that is being filled is faster than filling another.
    while ready.isEmpty && isFilling {
      isAwaited = true
      condition.broadcast()
      condition.wait()
    }
    isAwaited = false
    if let failure {
      condition.unlock()
      throw failure
    }
    let path = ready.isEmpty ? nil : ready.removeFirst()
    condition.unlock()
    let result: String
    if let path {
      result = path
    } else {
      stalls += 1
      guard let filled = try fill() else {
        preconditionFailure("a fill without pauses cannot be stopped")
      }
      result = filled
    }
    fillAhead()
    return result
  }

  /// Turns the file at `path`, which the log no longer needs, into a spare, or removes it. The
  /// directory is synced before the file is written again; otherwise a crash could leave the new
  /// bytes under the old name.
  func recycle(_ path: String) throws(StorageError) {
    let isWanted = try OpenFile(path, .read).size() == size
    condition.lock()
    let spare = isWanted && ready.count < keep ? name() : nil
    condition.unlock()
    guard let spare else { return try System.remove(path) }
    try System.rename(path, to: spare)
    try System.syncDirectory(directory)
    condition.lock()
    ready.append(spare)
    condition.unlock()
  }

  /// Returns the next unused name. The caller must hold the lock.
  private func name() -> String {
    defer { nextNumber += 1 }
    return directory + "/spare-\(nextNumber).seg"
  }

  /// Fills a new spare and returns its path, or nil if `pause` stopped it.
  private func fill(pause: () -> Bool = { true }) throws(StorageError) -> String? {
    condition.lock()
    let path = name()
    condition.unlock()
    let temporary = String(path.dropLast(4)) + ".tmp"
    let file = try OpenFile(temporary, .truncate)
    guard try file.fillWithZeros(size, pieces: SparePool.piece, pause: pause) else {
      try System.remove(temporary)
      return nil
    }
    try System.rename(temporary, to: path)
    return path
  }

  /// Pauses between two pieces of a spare so that the log and other users can access the disk,
  /// unless an append is waiting. Returns false once the pool is closed.
  private func pauseBetweenPieces() -> Bool {
    condition.lock()
    defer { condition.unlock() }
    if !isAwaited && !isClosed { _ = condition.wait(milliseconds: SparePool.pauseMilliseconds) }
    return !isClosed
  }

  /// The size of a piece. It is small because other writers wait for the disk while a piece is
  /// synced. With these pauses, a 64 MiB segment is ready after 1.5 seconds.
  private static let piece = 256 << 10
  private static let pauseMilliseconds = 5

  /// If no spare is ready, starts a thread that fills one and ends.
  private func fillAhead() {
    condition.lock()
    let isNeeded = keep > 0 && ready.isEmpty && !isFilling
    if isNeeded { isFilling = true }
    condition.unlock()
    guard isNeeded else { return }
    filler?.join()
    // If the thread cannot start or the disk is full, the next segment switch fills its own spare
    // and reports the error.
    filler = try? SystemThread(name: "log-spare") { [self] in
      let filled = Result { () throws(StorageError) in try fill(pause: pauseBetweenPieces) }
      condition.lock()
      switch filled {
      case .success(let path): if let path { ready.append(path) }
      case .failure(let error): if !error.isShortage { failure = error }
      }
      isFilling = false
      condition.broadcast()
      let notify = failure == nil ? nil : onFailure
      condition.unlock()
      notify?()
    }
    if filler == nil {
      condition.lock()
      isFilling = false
      condition.unlock()
    }
  }
}

/// Ends the pool's thread when the log that owns the pool is released.
final class SparePoolOwner {
  let pool: SparePool

  init(_ pool: SparePool) { self.pool = pool }

  deinit { pool.close() }
}
