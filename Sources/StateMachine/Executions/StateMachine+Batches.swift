import Messages
public import Units

/// Creates the executions of large batches in steps. `batches` is in the order of acceptance.
extension StateMachine {
  /// A batch of up to this many executions is created in one entry.
  static let createdAtOnce = 1_000
  /// How many executions of a larger batch one step creates. Steps are `pauseBetweenSteps` of
  /// stamped time apart: otherwise entries that had to wait, and are applied one right after the
  /// other, would each add a step.
  static let createdPerStep = 200
  /// A step ends with the execution whose labels reach this size together with those before it. A
  /// batch has equal labels once, and each of its executions has a copy: writing them takes longer
  /// than the rest of the creation.
  static let labelBytesPerStep = 64 << 10
  /// The same for an entry that the leader has marked, because small calls would wait for its step.
  static let createdPerSmallStep = 100
  static let labelBytesPerSmallStep = 24 << 10

  /// Whether the leader may mark its next entry, and that can have an effect.
  public var mayTakeSmallStep: Bool {
    version >= .v8 && !batches.isEmpty
  }

  /// Whether a batch, named by the id of its first execution, still has executions to create.
  public func isCreating(_ batch: RecordID) -> Bool { batches.contains { $0.first == batch } }

  /// Delays the current command's answer, which names `id`, until that execution exists.
  func delayAnswer(naming id: RecordID, _ output: inout ApplyOutput) {
    guard let batch = batches.first(where: { $0.isUncreated(id) }) else { return }
    delayAnswer(until: batch.first, &output)
  }

  /// Delays the current command's answer until `batch` is complete. Batches complete in order, so
  /// that the last of several counts.
  func delayAnswer(until batch: RecordID, _ output: inout ApplyOutput) {
    let outcome = output.outcomes.count
    if let known = output.pending.last, known.outcome == outcome {
      if known.batch >= batch { return }
      output.pending.removeLast()
    }
    output.pending.append(ApplyOutput.Pending(outcome: outcome, batch: batch))
  }

  /// Executions that batches will still add to a queue. They already count for its depth.
  func uncreatedExecutions(in queue: Int32) -> Int { uncreatedByQueue[queue] ?? 0 }

  /// Accepts a batch that passed all checks. A small one is created at once.
  ///
  /// - Parameter counts: the number of items of each shape; nil if an item has a dedup key.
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

  /// Adds a batch, new or read from the store. Its executions already count as live, so that a
  /// deleted job is kept until the last of them has ended.
  mutating func append(_ batch: consuming PendingBatch, counts: [Int]? = nil) {
    let counts = counts ?? reserveKeys(of: batch)
    for (target, count) in zip(batch.targets, counts) where count > 0 {
      uncreatedByQueue[target.queue, default: 0] += count
      jobs[job: target.job].live += count
    }
    batches.append(batch)
  }

  /// Reserves the dedup keys of the executions that are still to be created. Returns how many
  /// executions these are for each shape.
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

  /// Continues the oldest batch if its pause is over.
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
    // Removed from the array while it changes, so that nothing is copied.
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

  /// Creates everything that is left, for a command that must not run in the middle of a batch.
  mutating func finishBatches(_ output: inout ApplyOutput) {
    while !batches.isEmpty { createNext(StateMachine.maxEnqueued, bytes: .max, &output) }
  }
}
