package import Definitions
import Messages
import Units

/// Creates, changes and deletes consumers.
extension StateMachine {
  mutating func createConsumer(
    _ request: CreateConsumerRequest, _ command: Invocation, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    guard let given = request.consumer else { throw .required("consumer") }
    if let refusal = Names.refuse(given.name, "consumer.name") { throw refusal }
    var message = Consumer(name: given.name, version: 1)
    (message.createTime, message.updateTime, message.creator) = (time, time, command.principal)
    if !given.job.isEmpty { message.author = author(command.principal) }
    let definition = try define(ConsumerDefinition.merge(given, into: message, mask: []))
    var start = events.next
    switch given.start {
    case .startOffset(0), nil: break
    case .startOffset(let offset): start = try cursor(at: offset, "consumer.start_offset")
    case .startTime: throw .unreadable("consumer.start_time")
    }
    try consumers.resources.checkNew(given.name, maxCount: Int(settings.consumers))

    var consumer = ConsumerState(request.validateOnly ? .none : entry.nextID(), definition)
    consumer.progress.restart(at: start)
    // Build the response first. Otherwise the consumer's own `consumer.created` event would make it
    // appear to be still counting.
    let outcome = answer(.consumer(consumer), &output)
    if request.validateOnly { return outcome }
    announce("created", consumer: consumers.insert(consumer, &output), command.principal, &output)
    return outcome
  }

  mutating func updateConsumer(
    _ request: UpdateConsumerRequest, _ command: Invocation, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    guard let given = request.consumer else { throw .required("consumer") }
    let index = try consumers.resources.find(
      given.reference, field: "consumer.name", expecting: request.expectedVersion)
    let old = consumers[index].definition
    let merged = try ConsumerDefinition.merge(given, into: old.message, mask: request.updateMask)
    if request.updateMask.isEmpty, given.start != nil {
      throw .notUpdatable(.consumer, path: "start")
    }
    // A consumer cannot switch between clients and a job, because deliveries to a client have no
    // execution and deliveries to a job have no deadline.
    guard merged.job.isEmpty == old.message.job.isEmpty else {
      throw .notUpdatable(.consumer, path: "job")
    }
    var new = try define(merged)
    new.redeliveries = old.redeliveries
    if new.job != .none,
      new.job != old.job || merged.filter?.encoded() != old.message.filter?.encoded()
    {
      new.message.author = author(command.principal)
    }
    if request.validateOnly || new.encoded() == old.encoded() {
      var consumer = consumers[index]
      consumer.definition = new
      return answer(.consumer(consumer), &output)
    }
    consumers.change(index) { consumer in
      consumer.definition = new
      if new.message.filter?.encoded() != old.message.filter?.encoded() {
        consumer.progress.restart(at: consumer.progress.next)
      }
    }
    return commit("updated", consumer: index, command.principal, &output)
  }

  mutating func deleteConsumer(
    _ request: DeleteConsumerRequest, _ command: Invocation, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    let index = try consumers.resources.find(
      request.consumer, field: "consumer", expecting: request.expectedVersion)
    if request.validateOnly { return .success([]) }
    announce("deleted", consumer: index, command.principal, &output)
    consumers.remove(at: index, &output)
    return .success([])
  }

  mutating func pauseConsumer(
    _ request: PauseConsumerRequest, _ command: Invocation, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    let index = try consumers.resources.find(request.consumer, field: "consumer")
    try Bounds.check(text: request.note, "note")
    let latest = time + .hours(24 * 366)
    if let end = request.untilTime, end <= time || end > latest {
      throw .timeOutOfRange("until_time", after: time, latest: latest)
    }
    let pause = Pause(
      note: request.note, author: command.principal, startTime: time, untilTime: request.untilTime)
    consumers.change(index) { $0.definition.message.pause = pause }
    return commit("paused", consumer: index, command.principal, &output)
  }

  mutating func resumeConsumer(
    _ request: ResumeConsumerRequest, _ command: Invocation, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    let index = try consumers.resources.find(request.consumer, field: "consumer")
    guard consumers[index].definition.isPaused else {
      return answer(.consumer(consumers[index]), &output)
    }
    return resume(consumer: index, command.principal, &output)
  }

  @discardableResult
  mutating func resume(consumer index: Int, _ principal: String, _ output: inout ApplyOutput)
    -> CommandOutcome
  {
    consumers.change(index) { $0.definition.message.pause = nil }
    return commit("resumed", consumer: index, principal, &output)
  }

  mutating func seekConsumer(
    _ request: SeekConsumerRequest, _ command: Invocation, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    let index = try consumers.resources.find(
      request.consumer, field: "consumer", expecting: request.expectedVersion)
    guard case .offset(let offset) = request.to else { throw .required("offset") }
    let start = try cursor(at: offset, "offset")
    consumers.forgetPendingEvents(index, &output)
    noteRedelivery(to: index, by: command.principal, &output)
    consumers.change(index) { $0.progress.restart(at: start) }
    return commit("moved", consumer: index, command.principal, &output)
  }

  /// Returns the offset at which reading begins. 0 and 1 mean the oldest stored event.
  package func cursor(at offset: UInt64, _ field: String) throws(Refusal) -> UInt64 {
    guard offset <= 1 || (events.first...events.next).contains(offset) else {
      throw .offsetOutOfRange(field, offset: offset, first: events.first, last: events.next - 1)
    }
    return max(offset, events.first)
  }

  private func define(_ message: Consumer) throws(Refusal) -> ConsumerDefinition {
    var definition = try ConsumerDefinition(validating: message)
    if message.job.isEmpty { return definition }
    guard let slot = jobs.slot(nameOrID: message.job), !jobs[job: slot].isDeleting else {
      throw .unknownReference("consumer.job", kind: .job, name: message.job)
    }
    (definition.job, definition.message.job) = (jobs[job: slot].id, jobs[job: slot].name)
    return definition
  }

  /// Stores a change as the consumer's next version, and publishes an event about it.
  private mutating func commit(
    _ change: String, consumer index: Int, _ principal: String, _ output: inout ApplyOutput
  ) -> CommandOutcome {
    consumers.change(index) { [time] consumer in
      consumer.definition.message.version += 1
      consumer.definition.message.updateTime = time
    }
    consumers.resources.write(index, &output)
    let outcome = answer(.consumer(consumers[index]), &output)
    announce(change, consumer: index, principal, &output)
    return outcome
  }

  private mutating func announce(
    _ change: String, consumer index: Int, _ principal: String, _ output: inout ApplyOutput
  ) {
    var text = JSONText()
    text.member("consumer", consumers[index].name)
    text.member("version", consumers[index].version)
    text.member("offset", consumers[index].progress.next)
    announce("consumer.\(change)", key: consumers[index].name, text, principal: principal, &output)
  }
}

extension Consumer {
  /// The name or id by which an update refers to its consumer.
  var reference: String { name.isEmpty ? id : name }
}
