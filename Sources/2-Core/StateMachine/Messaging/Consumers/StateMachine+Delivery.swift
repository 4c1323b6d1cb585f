import Definitions
import Messages
import Units

/// The reason why a consumer is not advancing, as reported in `Consumer.waiting`.
package enum ConsumerObstacle: String {
  case paused = "PAUSED"
  case held = "HELD"
  case jobMissing = "JOB_MISSING"
  case queueFull = "QUEUE_FULL"
  case deadLettersFull = "DEAD_LETTERS_FULL"
  case inFlightLimit = "IN_FLIGHT_LIMIT"
  case windowFull = "WINDOW_FULL"
  case suspectInFlight = "SUSPECT_IN_FLIGHT"
}

/// Starts deliveries.
extension StateMachine {
  /// Returns the obstacle that prevents all deliveries, if there is one.
  package func obstacle(at consumer: borrowing ConsumerState) -> ConsumerObstacle? {
    if consumer.definition.isPaused { return .paused }
    if heldSince != nil { return .held }
    if consumer.definition.job == .none { return nil }
    guard let job = jobs.slot(of: consumer.definition.job), !jobs[job: job].isDeleting,
      !isWatched(job: job)
    else { return .jobMissing }
    if case .queueFull = checkCapacity(job) { return .queueFull }
    return nil
  }

  mutating func deliver(_ command: DeliverCommand, _ output: inout ApplyOutput) -> CommandOutcome {
    guard let index = consumers.resources.index(of: command.consumer),
      consumers[index].progress.revision == command.revision, obstacle(at: consumers[index]) == nil
    else { return .success([]) }
    moveCursor(index, command, &output)
    if consumers[index].definition.job != .none {
      for event in command.events { startJob(of: index, for: event, &output) }
      return .success([])
    }
    var delivered: [PendingEvent] = []
    var gap = ConsumerGap()
    consumers.change(index) { [time, mutations, logIndex = entry.index] consumer in
      let deadline = time + (consumer.definition.message.acknowledgeTimeout ?? .zero)
      let count = min(command.count, consumer.credit)
      for offset in command.offered where delivered.count < count {
        guard var item = consumer.window[offset],
          consumer.window.ready.contains(offset)
            || mutations.contains(.ignoresKeyOrder) && item.phase == .waiting
        else { continue }
        item.due = deadline
        consumer.beginDelivery(of: &item, at: logIndex, time: time, &output)
        delivered.append(item)
      }
      swap(&gap, &consumer.progress.gap)
    }
    return answer(output) { DeliveryPlan.receipt(delivered, gap) }
  }

  /// Within one revision the cursor only moves forward, so the leader's scan began at or before the
  /// cursor.
  private mutating func moveCursor(
    _ index: Int, _ command: DeliverCommand, _ output: inout ApplyOutput
  ) {
    let (capacity, next) = (consumers.capacity(index), consumers[index].progress.next)
    var found = command.found.drop { $0.offset < next }
    if mutations.contains(.dropsReadAhead) { found = found.prefix(command.count) }
    let leftOver = found.dropFirst(capacity).first
    consumers.change(index) { [gaps = events.gaps, logIndex = entry.index] consumer in
      for offset in command.missing {
        guard let item = consumer.window[offset], item.phase != .inFlight else { continue }
        consumer.remove(item, &output)
        consumer.progress.lose(offset)
      }
      guard command.end > next else { return }
      for event in found.prefix(capacity) {
        consumer.progress.uncount(event.offset)
        consumer.admit(event, from: .cursor, at: logIndex, &output)
      }
      consumer.progress.advance(to: leftOver?.offset ?? command.end, over: gaps)
      consumer.progress.backlogTime = max(
        consumer.progress.backlogTime, leftOver?.time ?? command.endTime)
    }
  }

  private mutating func startJob(of index: Int, for event: EventRecord, _ output: inout ApplyOutput)
  {
    guard entry.room >= StateMachine.margin, obstacle(at: consumers[index]) == nil,
      consumers[index].credit > 0, consumers[index].window.ready.contains(event.offset),
      var item = consumers[index].window[event.offset]
    else { return }
    var listener = Listener(
      job: consumers[index].definition.job, selecting: event,
      by: consumers[index].definition.matcher.filter.names)
    listener.reenter = consumers[index].definition.message.reenter
    var event = event
    if tracksAllRequesters {
      let own = consumers[index].definition.requesters(ofEventAt: event.offset)
      event.requesters = Boxed((event.requesters?.value ?? []).addingRequesters(own))
    }
    guard let execution = start(listener, for: event, isReplay: item.origin == .replay, &output)
    else {
      // The event is a duplicate, or its chain of causes forbids the start, which
      // `listener.stopped` has recorded.
      return consumers.change(index) { $0.remove(item, &output) }
    }
    item.execution = execution
    consumers.deliveries[execution] = (consumers[index].id, item.offset)
    consumers.change(index) { [time, logIndex = entry.index] in
      $0.beginDelivery(of: &item, at: logIndex, time: time, &output)
    }
  }
}

extension Listener {
  /// Wraps a job that is not a listener, so that it can start under the rules for listeners.
  init(job: RecordID, selecting event: EventRecord, by patterns: [String]) {
    let pattern = patterns.first { EventPattern.matches($0, event.name) }
    self.init(pattern: pattern ?? "**", job: job)
  }
}
