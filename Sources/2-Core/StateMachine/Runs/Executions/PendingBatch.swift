import Definitions
package import Units

/// A large batch that was accepted. Each entry creates only a few of its executions, because
/// creating all at once would delay every other command.
package struct PendingBatch: Sendable {
  /// The job and queue that a shape of the command names, as resolved when the batch was accepted.
  struct Target: Sendable {
    var job: Int32
    var queue: Int32
  }

  /// An item's deduplication key and due time, as decided when the batch was accepted. They are
  /// stored because the job's rule may change before the item is created.
  struct Key: Sendable {
    var text: String
    var due: Instant
  }

  /// The id of the first execution. The other ids follow in item order.
  package let first: RecordID
  let time: Instant
  let principal: String
  let trace: String
  /// One target for each shape.
  let targets: [Target]
  /// The indexes of the items that create nothing, because another execution holds their
  /// deduplication key.
  let duplicates: Set<Int>
  /// The keys by item index. Empty unless the items were planned individually.
  var keys: [Int: Key] = [:]
  let command: EnqueueItemsCommand
  /// When the batch last created executions.
  var advanced: Instant
  /// Positioned at the next item to create.
  var cursor: EnqueueItemsCommand.Cursor

  func id(at index: Int) -> RecordID { RecordID(first.rawValue + UInt64(index)) }

  /// Whether an id belongs to this batch, even if its execution does not exist yet.
  func contains(_ id: RecordID) -> Bool {
    id.rawValue >= first.rawValue && id.rawValue - first.rawValue < UInt64(command.count)
  }

  /// Whether `id` is the id of an execution that does not exist yet.
  package func isUncreated(_ id: RecordID) -> Bool {
    contains(id) && Int(id.rawValue - first.rawValue) >= cursor.place
  }

  /// Passes the next executions to `body`, reading at most `limit` items. Stops after the item at
  /// which the labels reach `bytes`, so at least one item is always read.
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

  /// - Parameter body: The command as it was received.
  /// - Parameter name: Returns the id of a target's job and the name of its queue.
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

  /// Returns nil if the bytes are not a valid batch record, or if `find` does not know a target.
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
