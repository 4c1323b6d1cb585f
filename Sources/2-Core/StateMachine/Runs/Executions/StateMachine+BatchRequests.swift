import Definitions
import Messages
import Units

/// Creates many executions at once. Either all are created or none.
extension StateMachine {
  /// The maximum number of executions in one batch.
  static let maxEnqueued = 10_000

  // MARK: Decoded by the node that received the batch

  mutating func enqueueItems(
    _ command: EnqueueItemsCommand, _ invocation: Invocation, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    try executions.placements.checkRoom(for: command.shapes.compactMap(\.placement))
    let (jobs, tally) = try validate(command, &output)
    for (shape, job) in zip(command.shapes, jobs) where access.isOn {
      var new = NewExecution(job: job)
      new.placement = shape.placement
      try checkEffects(of: new, in: shape.queue, by: .principal(invocation.principal))
    }
    if tally.needsPlan || jobs.contains(where: { needsPlan($0) }) {
      return try enqueuePlanned(command, shapeJobs: jobs, invocation, &output)
    }
    let targets = targets(of: command, jobs, &output)
    let first = entry.reserve(command.count)
    var duplicates: Set<Int> = []
    var response = BatchAnswer(expecting: output.wantsAnswers ? command.count : 0)
    /// The executions of this batch, by deduplication key.
    var own: [Hash128: (id: RecordID, state: Execution.State)] = [:]
    var cursor = command.cursor
    while output.wantsAnswers || tally.hasKeys, let item = cursor.next() {
      let index = cursor.place - 1
      var answer = (
        id: RecordID(first.rawValue + UInt64(index)),
        state: Rendering.state(item.due(from: time) > time ? .delayed : .pending)
      )
      var disposition = EnqueueResponse.Disposition.created
      if !item.dedupKey.isEmpty {
        let hash = dedupHash(jobs[item.shape], item.dedupKey)
        if let holder = dedup[hash].map({ ($0, self.keptResponse($0).state) }) ?? own[hash] {
          (answer, disposition) = (holder, .kept)
          duplicates.insert(index)
        } else {
          own[hash] = answer
        }
      }
      if output.wantsAnswers { response.add(answer.id, disposition, answer.state) }
    }
    let batch = PendingBatch(
      first: first, time: time, principal: invocation.principal, trace: invocation.trace,
      targets: targets, duplicates: duplicates, command: command)
    accept(batch, invocation.item.body, counts: tally.hasKeys ? nil : tally.counts, &output)
    return .success(response.bytes)
  }

  /// Resolves the job and queue of each shape, and creates the queues that do not exist yet.
  mutating func targets(
    of command: EnqueueItemsCommand, _ shapeJobs: [Int32], _ output: inout ApplyOutput
  ) -> [PendingBatch.Target] {
    zip(command.shapes, shapeJobs).map { shape, job in
      let own = jobs[version: jobs[job: job].current].queue
      return PendingBatch.Target(
        job: job, queue: shape.queue.isEmpty ? own : queue(named: shape.queue, &output))
    }
  }

  /// The facts collected while validating a batch, so that its items do not have to be read again.
  private struct BatchTally {
    /// For each shape, the number of its items.
    var counts: [Int]
    var hasKeys = false
    /// Whether an item has options, or has to wait for its key.
    var needsPlan = false
  }

  /// Runs every check that can refuse a batch. Returns the job of each shape.
  private mutating func validate(
    _ command: EnqueueItemsCommand, _ output: inout ApplyOutput
  ) throws(Refusal) -> (jobs: [Int32], tally: BatchTally) {
    let count = command.count
    guard entry.room >= count + StateMachine.margin else { throw .entryFull }
    var jobs = [Int32?](repeating: nil, count: command.shapes.count)
    var tally = BatchTally(counts: [Int](repeating: 0, count: command.shapes.count))
    var cursor = command.cursor
    while let item = cursor.next() {
      let index = cursor.place - 1
      if index % ApplyOutput.progressInterval == 0 { output.onProgress?() }
      tally.counts[item.shape] += 1
      if !item.options.isEmpty { tally.needsPlan = true }
      let job: Int32
      if let known = jobs[item.shape] {
        job = known
      } else {
        let shape = command.shapes[item.shape]
        job = try self.job(shape.job, "requests[\(index)].job")
        let queue = shape.queue.isEmpty ? nil : queues.slot(named: shape.queue)
        // The whole batch counts against the queue's depth, including the items that go to other
        // queues.
        if let refusal = checkCapacity(job, queue: queue, count: count) { throw refusal }
        jobs[item.shape] = job
      }
      guard UInt64(item.payload.count) <= settings.payloadLimit else {
        throw .tooLarge(
          "requests[\(index)].payload", bytes: UInt64(item.payload.count),
          maximum: settings.payloadLimit)
      }
      guard !item.dedupKey.isEmpty else { continue }
      tally.hasKeys = true
      guard let holder = dedup[dedupHash(job, item.dedupKey)] else { continue }
      // A flow that has ended and only waits for its parts to stop cannot stand in for the item.
      guard flows[holder]?.isEnding != true else {
        tally.needsPlan = true
        continue
      }
      delayAnswer(naming: holder, &output)
      guard !item.refusesDuplicate else { throw .duplicateExecution(holder) }
    }
    guard !cursor.isDamaged else { throw .unreadable("") }
    try checkLimits(queues: command.shapes.map(\.queue))
    return (jobs.compactMap(\.self), tally)
  }

  // MARK: Batches that apply decodes

  mutating func enqueueBatch(
    _ command: Invocation, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    guard let items = EnqueueBatchRequest.items(in: command.item.body) else {
      throw .unreadable("")
    }
    let count = items.count
    guard (1...StateMachine.maxEnqueued).contains(count) else {
      throw .outOfRange(
        "requests", value: Int64(count), minimum: 1, maximum: Int64(StateMachine.maxEnqueued))
    }
    guard entry.room >= count + StateMachine.margin else { throw .entryFull }
    var plans: [NewExecution] = []
    plans.reserveCapacity(count)
    // Queues that do not exist yet are created only after all checks have passed.
    var queues: [String] = []
    queues.reserveCapacity(count)
    for (index, bytes) in items.enumerated() {
      if index % ApplyOutput.progressInterval == 0 { output.onProgress?() }
      let path = "requests[\(index)]."
      let item: EnqueueRequest = try command.request(bytes, path)
      let new = try plan(item, command, path: path)
      guard !item.validateOnly else {
        throw .meaningless("\(path)validate_only")
      }
      if version.follows(.boundedEarlyBatches) {
        try checkEffects(of: new, in: item.queue, by: .principal(command.principal))
      }
      if let holder = holder(of: new) { try refuseDuplicate(item, holder) }
      // The whole batch counts against the queue's depth, including the items that go to other
      // queues.
      if let refusal = checkCapacity(new.job, queue: new.queue, count: count) { throw refusal }
      plans.append(new)
      queues.append(item.queue)
    }
    try checkLimits(queues: queues)
    var response = EnqueueBatchResponse()
    for (index, new) in plans.enumerated() {
      // The key is looked up again, because an earlier item may have taken it.
      if let holder = holder(of: new) {
        if output.wantsAnswers { response.responses.append(keptResponse(holder)) }
        continue
      }
      let id = createExecution(resolveQueue(of: new, named: queues[index], &output), &output)
      if output.wantsAnswers { response.responses.append(createdResponse(id)) }
    }
    return answer(output) { response.encoded() }
  }
}
