import Definitions
import Messages
import Units

extension StateMachine {
  private static let maxEndedPauses = 16
  static let maxQueues = 10_000
  private static let maxQueuePause = TimeSpan.hours(24 * 366)

  /// Returns the slot of the named queue, and creates the queue if it does not exist.
  mutating func queue(named name: String, _ output: inout ApplyOutput) -> Int32 {
    if let slot = queues.slot(named: name) { return slot }
    var queue = QueueState()
    queue.name = name
    queue.created = time
    queue.updated = time
    output.put(Keys.key(.queue, name), queue.encoded())
    let slot = queues.insert(queue)
    updateFrozen(queue: slot)
    return slot
  }

  private mutating func findOrCreateQueue(
    _ name: String, _ output: inout ApplyOutput
  ) throws(Refusal) -> Int32 {
    if let slot = queues.slot(named: name) { return slot }
    if let refusal = Names.refuse(name, "queue") { throw refusal }
    guard queues.queues.count < StateMachine.maxQueues else {
      throw .quota(.queue, count: queues.queues.count)
    }
    return queue(named: name, &output)
  }

  /// Updates a queue, or creates it if it does not exist.
  mutating func updateQueue(
    _ request: UpdateQueueRequest, _ command: Invocation, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    guard let message = request.queue else {
      throw .required("queue")
    }
    try Bounds.check(text: message.description, "queue.description")
    try Bounds.check(labels: message.labels, "queue.labels")
    let known = queues.slot(named: message.name)
    if request.expectedVersion != 0 {
      guard let known else { throw .notFound(.queue, name: message.name) }
      guard queues[known].number == request.expectedVersion else {
        throw .versionMismatch(
          .queue, name: message.name, has: queues[known].number, expected: request.expectedVersion)
      }
    }
    let merged = try FieldTable.queue.merge(
      known.map { queues[$0].settings } ?? Queue(), message, request.updateMask, keys: ["name"],
      of: .queue, at: version)
    try FieldTable.queue.check(merged, "queue", at: version)
    if let refusal = Names.refuse(message.name, "queue.name") { throw refusal }
    try checkLimits(queues: [message.name])
    if request.validateOnly { return answer(output) { message.encoded() } }
    let slot = try findOrCreateQueue(message.name, &output)
    var queue = queues[slot]
    queue.take(merged)
    // Compare the encoded bytes, because Swift treats some strings as equal although their bytes
    // differ.
    let changesLimits = queue.limits.encoded() != queues[slot].limits.encoded()
    if changesLimits || queue != queues[slot] {
      put(queue, slot, "queue.updated", command.principal, &output)
    }
    if changesLimits { queueLimitsChanged(slot) }
    return answer(.queue(slot), &output)
  }

  mutating func pauseQueue(
    _ request: PauseQueueRequest, _ command: Invocation, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    try Bounds.check(text: request.note, "note")
    var until = Instant.epoch
    if let end = request.untilTime {
      let latest = time + StateMachine.maxQueuePause
      guard time < end, end <= latest else {
        throw .timeOutOfRange("until_time", after: time, latest: latest)
      }
      until = end
    }
    let isPermanent = try checkedPermanence(request.permanent, until: request.untilTime)
    let slot = try findOrCreateQueue(request.queue, &output)
    if !queues[slot].isPaused || queues[slot].pausedUntil != until
      || isPermanent && !queues[slot].isPausePermanent
    {
      var queue = queues[slot]
      queue.isPausePermanent = isPermanent
      if !queue.isPaused { queue.pausedSince = time }
      queue.isPaused = true
      if !request.note.isEmpty { queue.note = request.note }
      queue.author = command.principal
      queue.pausedUntil = until
      put(queue, slot, "queue.paused", command.principal, &output)
      noteStop(isPermanent: isPermanent, &output)
    }
    return answer(.queue(slot), &output)
  }

  mutating func resumeQueue(
    _ request: ResumeQueueRequest, _ command: Invocation, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    guard let slot = queues.slot(named: request.queue) else {
      throw .notFound(.queue, name: request.queue)
    }
    if queues[slot].isPaused { resume(queue: slot, principal: command.principal, &output) }
    return answer(.queue(slot), &output)
  }

  /// Resumes the queues whose timed pause has ended. Those that do not fit into this entry are
  /// resumed by the next one.
  mutating func endQueuePauses(_ output: inout ApplyOutput) {
    var count = 0
    while let end = queues.pauseEnds.first, end.time <= time, count < 100,
      entry.room > StateMachine.margin + recordsPerEvent(of: "queue.resumed"),
      let slot = queues.slot(named: end.queue)
    {
      resume(queue: slot, principal: "", &output)
      count += 1
    }
  }

  private mutating func resume(queue slot: Int32, principal: String, _ output: inout ApplyOutput) {
    var queue = queues[slot]
    (queue.isPaused, queue.isPausePermanent) = (false, false)
    let end = queue.pausedUntil == .epoch ? time : min(time, queue.pausedUntil)
    queue.endedPauses.append(min(queue.pausedSince, end)..<end)
    if queue.endedPauses.count > StateMachine.maxEndedPauses { queue.endedPauses.removeFirst() }
    (queue.note, queue.author) = ("", "")
    (queue.pausedSince, queue.pausedUntil) = (.epoch, .epoch)
    put(queue, slot, "queue.resumed", principal, &output)
  }

  private mutating func put(
    _ queue: QueueState, _ slot: Int32, _ event: String, _ principal: String,
    _ output: inout ApplyOutput
  ) {
    var queue = queue
    queue.number += 1
    queue.updated = time
    let changesWindows =
      queue.windows.map { $0.encoded() } != queues[slot].windows.map { $0.encoded() }
    queues.put(queue)
    if changesWindows { dropWindowPlan(of: slot, &output) }
    updateFrozen(queue: slot)
    output.put(Keys.key(.queue, queue.name), queue.encoded())
    var text = JSONText()
    text.member("queue", queue.name)
    text.member("version", queue.number)
    if !principal.isEmpty { text.member("principal", principal) }
    announce(event, key: queue.name, text, principal: principal, &output)
  }
}
