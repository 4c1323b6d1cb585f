import Definitions
public import Units

/// Creates the executions of large batches in steps. `batches` is in the order of acceptance.
extension StateMachine {
  /// A batch of up to this many executions is created in one entry.
  static let createdAtOnce = 1_000
  /// The number of executions of a larger batch that one step creates. Steps are
  /// `pauseBetweenSteps` apart in entry timestamps. Otherwise a backlog of entries that are applied
  /// back to back would each add a step.
  static let createdPerStep = 200
  /// A step ends with the execution at which the total size of the labels reaches this limit. A
  /// batch stores identical labels once, but each execution gets its own copy, and writing those
  /// copies takes longer than the rest of the creation.
  static let labelBytesPerStep = 64 << 10
  /// The limits for an entry that the leader has marked as a small step, because small calls would
  /// otherwise wait for it.
  static let createdPerSmallStep = 100
  static let labelBytesPerSmallStep = 24 << 10

  /// Whether the leader may mark its next entry as a small step, and doing so can have an effect.
  public var mayTakeSmallStep: Bool { !batches.isEmpty }

  /// Whether a batch, identified by the id of its first execution, still has executions to create.
  public func isCreating(_ batch: RecordID) -> Bool { batches.contains { $0.first == batch } }

  /// Delays the current command's response, which names `id`, until that execution exists.
  func delayAnswer(naming id: RecordID, _ output: inout ApplyOutput) {
    guard let batch = batches.first(where: { $0.isUncreated(id) }) else { return }
    delayAnswer(until: batch.first, &output)
  }

  /// Delays the current command's response until `batch` is complete. Batches complete in order, so
  /// only the last of several matters.
  func delayAnswer(until batch: RecordID, _ output: inout ApplyOutput) {
    let outcome = output.outcomes.count
    if let known = output.pending.last, known.outcome == outcome {
      if known.batch >= batch { return }
      output.pending.removeLast()
    }
    output.pending.append(ApplyOutput.Pending(outcome: outcome, batch: batch))
  }

  /// Returns the number of executions that pending batches will add to a queue. They already count
  /// toward its depth.
  func uncreatedExecutions(in queue: Int32) -> Int { uncreatedByQueue[queue] ?? 0 }

  /// Accepts a batch that has passed all checks. A small batch is created immediately.
  ///
  /// - Parameter counts: The number of items of each shape, or nil if any item has a deduplication
  ///   key.
  mutating func accept(
    _ batch: consuming PendingBatch, _ body: ArraySlice<UInt8>, counts: [Int]?,
    _ output: inout ApplyOutput
  ) {
    guard batch.command.count - batch.duplicates.count > StateMachine.createdAtOnce else {
      batch.forEachNext(batch.command.count, bytes: .max) { new, _ in
        createExecution(new, &output)
      }
      return
    }
    let record = batch.encoded(body) { (jobs[job: $0.job].id, queues[$0.queue].name) }
    output.insert(Keys.key(.batch, batch.first), record)
    delayAnswer(until: batch.first, &output)
    append(batch, counts: counts)
  }

  /// Adds a batch that is new or was loaded from the store. Its executions already count as live,
  /// so that a deleted job is kept until the last of them has ended.
  mutating func append(_ batch: consuming PendingBatch, counts: [Int]? = nil) {
    let counts = counts ?? reserveKeys(of: batch)
    for (target, count) in zip(batch.targets, counts) where count > 0 {
      uncreatedByQueue[target.queue, default: 0] += count
      jobs[job: target.job].live += count
    }
    batches.append(batch)
  }

  /// Reserves the deduplication keys of the executions that have not been created yet. Returns the
  /// number of those executions for each shape.
  private mutating func reserveKeys(of batch: PendingBatch) -> [Int] {
    var counts = [Int](repeating: 0, count: batch.targets.count)
    var cursor = batch.cursor
    while let item = cursor.next() {
      let index = cursor.place - 1
      guard batch.duplicates.isEmpty || !batch.duplicates.contains(index) else { continue }
      counts[item.shape] += 1
      let target = batch.targets[item.shape]
      if !item.options.isEmpty || jobs[job: target.job].limits != nil {
        let new = batch.command.execution(item, of: target.job, at: batch.time)
        countUncreated(new, in: target.queue, 1)
      }
      let key = batch.keys[index]?.text ?? item.dedupKey
      if !key.isEmpty {
        claim(key: dedupHash(target.job, key), for: batch.id(at: index))
      }
    }
    return counts
  }

  /// Continues the oldest batch if the pause since its last step has passed.
  mutating func advanceBatches(_ output: inout ApplyOutput) {
    guard let batch = batches.first, time >= batch.advanced + StateMachine.pauseBetweenSteps
    else { return }
    let (maximum, bytes) =
      entry.takesSmallStep
      ? (StateMachine.createdPerSmallStep, StateMachine.labelBytesPerSmallStep)
      : (StateMachine.createdPerStep, StateMachine.labelBytesPerStep)
    createNext(maximum, bytes: bytes, &output)
  }

  private mutating func createNext(_ maximum: Int, bytes: Int, _ output: inout ApplyOutput) {
    // Take the batch out of the array while changing it, to avoid a copy.
    var batch = batches.removeFirst()
    batch.forEachNext(maximum, bytes: bytes) { new, target in
      uncreatedByQueue[target.queue] = uncreatedExecutions(in: target.queue) - 1
      jobs[job: target.job].live -= 1
      if !new.options.isEmpty || !gates.uncreated.isEmpty {
        countUncreated(new, in: target.queue, -1)
      }
      let id = createExecution(new, &output)
      guard !jobs[job: target.job].deletion.allowsRetries else { return }
      if let slot = executions.slot(of: id) { sweep(slot) }
    }
    if batch.cursor.place == batch.command.count {
      output.delete(Keys.key(.batch, batch.first))
      output.delete(Keys.key(.batchProgress, batch.first))
      if batches.isEmpty { uncreatedByQueue = [:] }
    } else {
      batch.advanced = time
      var record = RecordWriter(capacity: 12)
      record.number(batch.cursor.place)
      record.time(time)
      if !mutations.contains(.hidesProgress) {
        output.put(Keys.key(.batchProgress, batch.first), record.bytes)
      }
      batches.insert(batch, at: 0)
    }
  }

  /// Creates all remaining executions, before a command that must not run in the middle of a batch.
  mutating func finishBatches(_ output: inout ApplyOutput) {
    while !batches.isEmpty { createNext(StateMachine.maxEnqueued, bytes: .max, &output) }
  }
}
