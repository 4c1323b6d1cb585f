import Definitions
import Messages
import Units

/// Ends deliveries when a client responds, an execution ends, or a deadline passes.
extension StateMachine {
  mutating func acknowledge(
    _ request: AcknowledgeRequest, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    let index = try consumerOfClients(request.consumer)
    var marks = request.marks
    if request.upToOffset == 0 || !marks.isEmpty { try check(marks, of: index) }
    if request.upToOffset > 0 { marks += try self.marks(upTo: request.upToOffset, of: index) }
    var response = AcknowledgeResponse()
    consumers.change(index) { consumer in
      for mark in marks {
        if let item = consumer.window[mark.offset], item.token == mark.token {
          consumer.acknowledge(item, &output)
        } else {
          response.unknown.append(mark)
        }
      }
      response.acknowledgedOffset = consumer.acknowledgedOffset
    }
    return answer(output) { response.encoded() }
  }

  mutating func reject(
    _ request: RejectRequest, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    let index = try consumerOfClients(request.consumer)
    try check(request.marks, of: index)
    let delay = try Bounds.check(span: request.delay, "delay", ConsumerDefinition.maxDuration)
    if request.final, delay != nil { throw .exclusive("delay", other: "final") }
    // Truncate a long reason instead of refusing it. Clients send stack traces here, and a refusal
    // would only lose the rejection.
    let reason =
      request.reason.isEmpty ? "REJECTED" : request.reason.prefix(bytes: DeadEvent.maxReasonBytes)
    var response = RejectResponse()
    for mark in request.marks {
      if var item = consumers[index].window[mark.offset], item.token == mark.token {
        item.isSuspect = false
        fail(item, of: index, reason: reason, delay: delay, isFinal: request.final, &output)
      } else {
        response.unknown.append(mark)
      }
    }
    return answer(output) { response.encoded() }
  }

  mutating func releaseDeliveries(
    _ request: ReleaseDeliveriesRequest, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    let index = try consumerOfClients(request.consumer)
    let (logIndex, isCounted) = (entry.index, mutations.contains(.countsReleases))
    let unknown = try changeInFlight(request.marks, of: index, &output) { item, progress in
      (item.phase, item.due) = (.waiting, nil)
      if !isCounted { item.deliveries -= 1 }
      // A token that no client has makes the released mark invalid.
      item.token = progress.nextToken(at: logIndex)
    }
    return answer(output) { ReleaseDeliveriesResponse(unknown: unknown).encoded() }
  }

  mutating func extendDeliveries(
    _ request: ExtendDeliveriesRequest, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    let index = try consumerOfClients(request.consumer)
    let given = try Bounds.check(span: request.duration, "duration", ConsumerDefinition.maxDuration)
    let duration = given ?? consumers[index].definition.message.acknowledgeTimeout ?? .zero
    let (now, deadline) = (time, time + duration)
    let unknown = try changeInFlight(request.marks, of: index, &output) { item, _ in
      item.due = max(item.due ?? deadline, deadline)
      if now - item.deliveryTime >= SuspectTable.probation { item.isSuspect = false }
    }
    return answer(output) {
      ExtendDeliveriesResponse(unknown: unknown, deadlineTime: deadline).encoded()
    }
  }

  /// Changes the marked deliveries that are still in flight, and returns the other marks.
  private mutating func changeInFlight(
    _ marks: [DeliveryMark], of index: Int, _ output: inout ApplyOutput,
    _ change: (inout PendingEvent, inout ConsumerProgress) -> Void
  ) throws(Refusal) -> [DeliveryMark] {
    try check(marks, of: index)
    var unknown: [DeliveryMark] = []
    consumers.change(index) { consumer in
      for mark in marks {
        if var item = consumer.window[mark.offset], item.token == mark.token,
          item.phase == .inFlight
        {
          change(&item, &consumer.progress)
          consumer.put(item, &output)
        } else {
          unknown.append(mark)
        }
      }
    }
    return unknown
  }

  func consumerOfClients(_ text: String) throws(Refusal) -> Int {
    let index = try consumers.resources.find(text, field: "consumer")
    guard consumers[index].definition.job == .none else {
      throw .consumerHasJob(consumers[index].name)
    }
    return index
  }

  /// Refuses marks that cannot belong to any delivery. An outdated mark is accepted, because it is
  /// not the sender's fault.
  private func check(_ marks: [DeliveryMark], of index: Int) throws(Refusal) {
    guard !marks.isEmpty else { throw .required("marks") }
    guard marks.count <= DeliveryPlan.maxCount else {
      throw .tooMany("marks", count: marks.count, maximum: DeliveryPlan.maxCount)
    }
    let progress = consumers[index].progress
    let oldest = RecordID(index: consumers[index].id.index, position: 1).rawValue
    for (position, mark) in marks.enumerated() {
      let item = consumers[index].window[mark.offset]
      let newest = item.map { $0.deliveries > 0 ? $0.token : $0.token - 1 } ?? progress.lastToken
      guard 0 < mark.offset, mark.offset <= progress.delivered, oldest <= mark.token,
        mark.token <= newest
      else { throw .notDelivered("marks[\(position)]", offset: mark.offset) }
    }
  }

  private func marks(upTo offset: UInt64, of index: Int) throws(Refusal) -> [DeliveryMark] {
    let window = consumers[index].window
    guard window.mode == .strict else {
      throw .needsSetting("up_to_offset", setting: "mode = STRICT")
    }
    // A replayed event is acknowledged only by its own offset. Otherwise a late retry of an earlier
    // call would settle it.
    let offsets =
      window.inOrder.prefix { $0 <= offset } + (window.repeated.contains(offset) ? [offset] : [])
    let items = offsets.compactMap { window[$0] }
    let progress = consumers[index].progress
    guard offset <= progress.delivered, offset < progress.next,
      items.allSatisfy({ $0.deliveries > 0 })
    else { throw .notDelivered("up_to_offset", offset: offset) }
    return items.map { DeliveryMark(offset: $0.offset, token: $0.token) }
  }

  /// Settles the event that an execution was started for, if a consumer started the execution.
  mutating func endDelivery(
    by execution: RecordID, _ ended: FinishedExecution, _ output: inout ApplyOutput
  ) {
    guard !consumers.deliveries.isEmpty,
      let delivery = consumers.deliveries.removeValue(forKey: execution),
      let index = consumers.resources.index(of: delivery.consumer),
      let item = consumers[index].window[delivery.offset]
    else { return }
    let state = ended.state
    if state == .completed { return consumers.change(index) { $0.acknowledge(item, &output) } }
    let reason = "\(state.name) \(execution.text)"
    // Another delivery would repeat the work of a handler that has returned.
    let isRejected = [ended.reason, ended.last.details.reason].contains {
      $0 == ReportRejection.endReason || $0 == "RESULT_TOO_LARGE"
    }
    let isFinal = state == .cancelled || isRejected
    fail(item, of: index, reason: reason, delay: nil, isFinal: isFinal, &output)
  }

  /// Whether the leader may mark an entry as the first one after an outage.
  public var mayEndOutage: Bool { consumers.timers.first != nil }

  /// Gives readers time to extend their deliveries, which nobody could do during the outage.
  mutating func postponeDeliveries(_ output: inout ApplyOutput) {
    var budget = 100_000
    for timer in Array(consumers.timers) {
      guard let index = consumers.resources.index(of: timer.subject) else { continue }
      let timeout = consumers[index].definition.message.acknowledgeTimeout ?? .zero
      let end = time + min(timeout, .seconds(30))
      let expiring = Array(consumers[index].window.timers.prefix(budget).prefix { $0.when < end })
      budget -= expiring.count
      for due in expiring {
        guard var item = consumers[index].window[due.subject], item.phase == .inFlight else {
          continue
        }
        item.due = end
        consumers.change(index) { $0.put(item, &output) }
      }
    }
  }

  /// Ends the deliveries, backoffs and pauses that have expired.
  mutating func advanceConsumers(_ output: inout ApplyOutput) {
    guard heldSince == nil else { return }
    for _ in 0..<StateMachine.endsPerEntry {
      guard let timer = consumers.timers.first, timer.when <= time, entry.room > 1_024,
        let index = consumers.resources.index(of: timer.subject)
      else { return }
      guard let due = consumers[index].window.timers.first, due.when == timer.when,
        var item = consumers[index].window[due.subject]
      else {
        resume(consumer: index, "", &output)
        continue
      }
      if item.phase == .inFlight {
        let isNextLast = item.deliveries &+ 1 >= consumers[index].definition.message.maxDeliveries
        item.isSuspect =
          version.follows(settled: .suspectEvents)
          && (isNextLast || item.deliveries >= PendingEvent.suspectAfter)
        fail(item, of: index, reason: "NOT_ACKNOWLEDGED", delay: .zero, isFinal: false, &output)
      } else {
        (item.phase, item.due) = (.waiting, nil)
        consumers.change(index) { $0.put(item, &output) }
      }
    }
  }

  /// Turns an event into a dead letter, or makes it wait for its next delivery. If the dead letters
  /// are full, the event stays pending, because it must not be lost.
  ///
  /// - Parameter delay: Nil to use the consumer's backoff.
  private mutating func fail(
    _ item: PendingEvent, of index: Int, reason: String, delay: TimeSpan?, isFinal: Bool,
    _ output: inout ApplyOutput
  ) {
    if isFinal || item.deliveries >= consumers[index].definition.message.maxDeliveries,
      consumers.acceptsDeadLetter(index)
    {
      let letter = DeadEvent(
        event: item.event, deliveries: item.deliveries, reason: reason, time: time)
      return consumers.change(index) {
        $0.remove(item, &output)
        $0.add(letter, &output)
      }
    }
    var generator = entry.generator()
    let wait =
      delay
      ?? consumers[index].definition.backoff.delay(afterAttempt: Int(item.deliveries), &generator)
    var item = item
    item.execution = .none
    (item.phase, item.due) = wait > .zero ? (.backingOff, time + wait) : (.waiting, nil)
    consumers.change(index) { $0.put(item, &output) }
  }
}
