/// A small thread pool with one queue, which is limited in both items and bytes. With a single
/// thread, the work runs in order.
final class WorkThreads: @unchecked Sendable {
  // `@unchecked` is safe because the lock of `condition` guards the mutable fields.
  private struct WorkItem {
    var bytes: Int
    var body: @Sendable () -> Void
    /// Called instead of `body` if the threads stop first. Nil for work that must not be dropped.
    var dropped: (@Sendable () -> Void)?
  }

  private let name: String
  private let limit: Int
  private let byteLimit: Int
  private let threads: Int
  private let condition = Condition()
  /// Items before `head` are done. They are removed once they are more than half of the array,
  /// which keeps the cost of copying low without a ring buffer.
  private var queue: [WorkItem?] = []
  private var head = 0
  private var bytes = 0
  private var idleThreads = 0
  private var isStopping = false
  private var running: [SystemThread] = []

  init(name: String, threads: Int, limit: Int, byteLimit: Int) {
    self.name = name
    self.threads = threads
    self.limit = limit
    self.byteLimit = byteLimit
  }

  func start() throws(StorageError) {
    for _ in 0..<threads { running.append(try SystemThread(name: name) { [self] in run() }) }
  }

  /// Queues an item. Returns false and queues nothing at either limit or after `stop`. An empty
  /// queue accepts an item of any size, and the byte limit does not apply to an item of zero bytes.
  ///
  /// - Parameter dropped: If set, `stop` drops the item unless it has begun, and calls this
  ///   closure.
  func add(
    bytes count: Int, dropped: (@Sendable () -> Void)? = nil, _ body: @escaping @Sendable () -> Void
  ) -> Bool {
    condition.lock()
    defer { condition.unlock() }
    let waiting = queue.count - head
    guard !isStopping, waiting < limit,
      waiting == 0 || count == 0 || bytes + count <= byteLimit
    else {
      return false
    }
    queue.append(WorkItem(bytes: count, body: body, dropped: dropped))
    bytes += count
    if idleThreads > 0 { condition.signal() }
    return true
  }

  func refusal(_ path: String) -> StorageError {
    condition.lock()
    defer { condition.unlock() }
    if isStopping { return WorkThreads.closed(path) }
    return StorageError(
      code: .tooLarge,
      what: """
        too many requests (\(queue.count - head)) are already queued for the thread \(name) of \
        the state in
        """,
      path: path, advice: "try again later")
  }

  static func closed(_ path: String) -> StorageError {
    StorageError(code: .failed, what: "cannot access the closed state in", path: path)
  }

  /// Drops the droppable items, runs the rest of the queue, and ends the threads.
  func stop() {
    condition.lock()
    isStopping = true
    let dropped = removeDroppable()
    let threads = running
    running = []
    condition.broadcast()
    condition.unlock()
    for answer in dropped { answer() }
    for thread in threads { thread.join() }
  }

  /// Must be called with the lock held.
  private func removeDroppable() -> [@Sendable () -> Void] {
    var dropped: [@Sendable () -> Void] = []
    var kept: [WorkItem?] = []
    for case let item? in queue[head...] {
      if let answer = item.dropped {
        dropped.append(answer)
        bytes -= item.bytes
      } else {
        kept.append(item)
      }
    }
    queue = kept
    head = 0
    return dropped
  }

  private func next() -> (@Sendable () -> Void)? {
    condition.lock()
    defer { condition.unlock() }
    while head == queue.count {
      if isStopping { return nil }
      idleThreads += 1
      condition.wait()
      idleThreads -= 1
    }
    guard let item = queue[head] else { preconditionFailure("item \(head) was taken twice") }
    queue[head] = nil
    head += 1
    bytes -= item.bytes
    if head == queue.count {
      queue.removeAll(keepingCapacity: true)
      head = 0
    } else if head > 64 && head * 2 > queue.count {
      queue.removeFirst(head)
      head = 0
    }
    return item.body
  }

  private func run() {
    while let body = next() { body() }
  }
}
