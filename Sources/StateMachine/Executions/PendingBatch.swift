import Units

/// A large batch that was accepted. Each entry creates only a few of its executions, because
/// creating all at once would delay every other command.
struct PendingBatch: Sendable {
  /// The job and queue that a shape of the command names, as found when the batch was accepted.
  struct Target: Sendable {
    var job: Int32
    var queue: Int32
  }

  /// What deduplication has made of an item. The job's rule may change before the item is created.
  struct Key: Sendable {
    var text: String
    var due: Instant
  }

  /// Id of the first execution. The others follow it, in the order of their places.
  let first: RecordID
  let time: Instant
  let principal: String
  let trace: String
  /// One for each shape.
  let targets: [Target]
  /// Places of items that create nothing, because another execution holds their dedup key.
  let duplicates: Set<Int>
  /// By place; empty unless the items were planned one by one.
  var keys: [Int: Key] = [:]
  let command: EnqueueItemsCommand
  /// When the last executions of it were created.
  var advanced: Instant
  /// At the next item.
  var cursor: EnqueueItemsCommand.Cursor

  func id(at index: Int) -> RecordID { RecordID(first.rawValue + UInt64(index)) }

  /// Whether an id belongs to this batch, even if its execution does not exist yet.
  func contains(_ id: RecordID) -> Bool {
    id.rawValue >= first.rawValue && id.rawValue - first.rawValue < UInt64(command.count)
  }

  /// Whether `id` is the id of an execution that does not exist yet.
  func isUncreated(_ id: RecordID) -> Bool {
    contains(id) && Int(id.rawValue - first.rawValue) >= cursor.place
  }

  /// Passes the next executions to `body`, from at most `limit` items. Ends with the item at which
  /// the labels reach `bytes`, so that there is always one.
  mutating func forEachNext(
    _ limit: Int, bytes: Int, _ body: (NewExecution, Target) -> Void
  ) {
    let end = cursor.place + limit
    var size = 0
    while cursor.place < end, size < bytes, let item = cursor.next() {
      let index = cursor.place - 1
      size += command.shapes[item.shape].labels.count
      if duplicates.isEmpty || !duplicates.contains(index) {
        body(execution(item, at: index), targets[item.shape])
      }
    }
  }

  private func execution(_ item: EnqueueItemsCommand.Item, at index: Int) -> NewExecution {
    var new = command.execution(item, of: targets[item.shape].job, at: time)
    new.id = id(at: index)
    new.queue = targets[item.shape].queue
    if !keys.isEmpty, let key = keys[index] { (new.dedupKey, new.notBefore) = (key.text, key.due) }
    new.principal = principal
    new.trace = trace
    return new
  }

  // MARK: As stored

  /// - Parameters:
  ///   - body: the command as received.
  ///   - name: returns the id of a target's job and the name of its queue.
  func encoded(_ body: ArraySlice<UInt8>, name: (Target) -> (RecordID, String)) -> Bytes {
    var record = RecordWriter(capacity: body.count + 256)
    record.byte(1)
    record.time(time)
    record.text(principal)
    record.text(trace)
    record.number(targets.count)
    for target in targets {
      let (job, queue) = name(target)
      record.id(job)
      record.text(queue)
    }
    record.number(duplicates.count)
    for index in duplicates.sorted() { record.number(index) }
    record.blob(body)
    for (index, key) in keys.sorted(by: { $0.key < $1.key }) {
      record.number(index)
      record.text(key.text)
      record.time(key.due)
    }
    return record.bytes
  }

  /// Nil if the bytes are no such record, or `find` does not know a target.
  init?(_ first: RecordID, _ bytes: Bytes, find: (RecordID, String) -> Target?) {
    var record = RecordReader(bytes)
    guard record.byte() == 1 else { return nil }
    self.first = first
    time = record.time()
    advanced = time
    principal = record.text()
    trace = record.text()
    var targets: [Target] = []
    for _ in 0..<record.items() {
      guard let target = find(record.id(), record.text()) else { return nil }
      targets.append(target)
    }
    self.targets = targets
    var duplicates: Set<Int> = []
    for _ in 0..<record.items() { duplicates.insert(record.count()) }
    self.duplicates = duplicates
    let body = record.slice(record.count())
    while !record.isDamaged, !record.isAtEnd {
      let index = record.count()
      keys[index] = Key(text: record.text(), due: record.time())
    }
    guard !record.isDamaged, let command = EnqueueItemsCommand(body),
      command.shapes.count == targets.count
    else { return nil }
    self.command = command
    cursor = command.cursor
  }

  init(
    first: RecordID, time: Instant, principal: String, trace: String, targets: [Target],
    duplicates: Set<Int>, command: EnqueueItemsCommand
  ) {
    self.first = first
    self.time = time
    advanced = time
    self.principal = principal
    self.trace = trace
    self.targets = targets
    self.duplicates = duplicates
    self.command = command
    cursor = command.cursor
  }
}
