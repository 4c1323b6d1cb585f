import Definitions
import Messages
import Units

/// Handles a batch whose items have options or whose jobs have request rules. Each item is planned
/// like a single enqueue.
extension StateMachine {
  private struct PlannedItem {
    var new: NewExecution
    var decision = DedupDecision()
    /// The index of the item whose execution represents this item, if that item is in the same
    /// batch.
    var standIn: Int?
    /// Whether the item's execution has to wait for its deduplication key.
    var isSuccessor = false

    var creates: Bool { standIn == nil && decision.other == .none }
  }

  func needsPlan(_ job: Int32) -> Bool {
    jobs[job: job].limits != nil || hasRequestRules(job) || mayHaveFlow(NewExecution(job: job))
  }

  /// - Parameter shapeJobs: The job of each shape.
  mutating func enqueuePlanned(
    _ command: EnqueueItemsCommand, shapeJobs: [Int32], _ invocation: Invocation,
    _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    let items = try planItems(command, shapeJobs, invocation, &output)
    let created = items.filter(\.creates).map(\.new)
    for new in created where access.isOn && !new.options.isEmpty {
      try checkEffects(of: new, in: "", by: .principal(invocation.principal))
    }
    try checkLimits(of: created)
    try checkFlows(of: created)

    let targets = targets(of: command, shapeJobs, &output)
    var batch = PendingBatch(
      first: entry.reserve(command.count), time: time, principal: invocation.principal,
      trace: invocation.trace, targets: targets,
      duplicates: Set(items.indices.filter { !items[$0].creates }), command: command)
    // In a sequence of replacements, the last item creates the execution for all of them.
    var creators = Array(items.indices)
    for index in items.indices.reversed() {
      if let later = items[index].standIn, later > index { creators[index] = creators[later] }
    }
    var ids: [RecordID] = []
    for (index, item) in items.enumerated() {
      if index % ApplyOutput.progressInterval == 0 { output.onProgress?() }
      if let other = item.standIn { creators[index] = creators[other] }
      let isForeign = item.decision.other != .none
      ids.append(isForeign ? item.decision.other : batch.id(at: creators[index]))
      if isForeign, item.decision.replaces {
        replacePayload(as: item.decision, by: item.new, &output)
      }
      if item.creates, !item.new.dedupKey.isEmpty {
        batch.keys[index] = PendingBatch.Key(
          text: item.new.dedupKey, due: item.new.notBefore ?? time)
      }
      if item.decision.window > .zero {
        let key = dedupHash(item.new.job, item.new.dedupKey)
        throttles.open(key, by: ids[index], until: time + item.decision.window, &output)
      }
    }
    accept(batch, invocation.item.body, counts: nil, &output)

    var answers = EnqueueBatchResponse()
    for (index, item) in items.enumerated() {
      let children =
        item.creates && item.new.hasChildren ? createChildren(of: ids[index], &output) : []
      guard output.wantsAnswers else { continue }
      var response = response(naming: ids[index], item.decision.disposition)
      if item.decision.other == .none, executions.slot(of: ids[index]) == nil {
        response.state = expectedState(of: items[creators[index]])
      }
      response.children = children
      answers.responses.append(response)
    }
    return answer(output) { answers.encoded() }
  }

  private func planItems(
    _ command: EnqueueItemsCommand, _ shapeJobs: [Int32], _ invocation: Invocation,
    _ output: inout ApplyOutput
  ) throws(Refusal) -> [PlannedItem] {
    var items: [PlannedItem] = []
    items.reserveCapacity(command.count)
    /// Maps each key to the last item that creates an execution with it.
    var newest: [Hash128: Int] = [:]
    var throttled: Set<Hash128> = []
    let shapeQueues = command.shapes.map { queues.slot(named: $0.queue) }
    let (principal, trace) = (invocation.principal, invocation.trace)
    var cursor = command.cursor
    while let read = cursor.next() {
      let index = items.count
      if index % ApplyOutput.progressInterval == 0 { output.onProgress?() }
      var item = PlannedItem(new: command.execution(read, of: shapeJobs[read.shape], at: time))
      defer { items.append(item) }
      (item.new.queue, item.new.principal, item.new.trace) = (
        shapeQueues[read.shape], principal, trace
      )
      if item.new.options.deduplication != nil {
        try checkDedupRule(of: item.new, "requests[\(index)].")
      }
      if read.refusesDuplicate { item.new.options.deduplication.orEmpty.conflict = .refuse }
      guard let rule = resolveDedupKey(of: &item.new) else { continue }
      item.decision = decision(about: item.new, under: rule)
      delayAnswer(naming: item.decision.other, &output)
      if item.decision.isRefused { throw .duplicateExecution(item.decision.other) }
      let key = dedupHash(item.new.job, item.new.dedupKey)
      if let earlier = newest[key], item.decision.disposition != .throttled {
        let stage: DedupDecision.Stage = items[earlier].new.hasChildren ? .fixed : .replaceable
        item.decision = DedupDecision(
          disposition: rule.conflict == .throttle && throttled.contains(key)
            ? .throttled : DedupDecision.disposition(of: item.new, rule.conflict, meeting: stage))
        if item.decision.replaces {
          (items[earlier].standIn, item.isSuccessor) = (index, items[earlier].isSuccessor)
        } else if !item.decision.creates {
          item.standIn = earlier
        }
      }
      if item.decision.disposition == .after {
        (item.isSuccessor, item.decision.other) = (true, .none)
      }
      if item.decision.window > .zero { throttled.insert(key) }
      if item.creates { newest[key] = index }
    }
    return items
  }

  /// Returns the state that an execution will have when a later entry creates it.
  private func expectedState(of item: PlannedItem) -> Execution.State {
    let new = item.new
    let isBlocked =
      item.isSuccessor || requestRules(of: new.job)?.approval != nil || new.hasChildren
      || resolveFlow(of: new).kind != .children
    return isBlocked ? .blocked : new.notBefore ?? time > time ? .delayed : .pending
  }
}
