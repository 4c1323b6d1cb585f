package import Definitions
import Messages
import Units

/// Applies the steps of replays, and of operations on a consumer's dead letters.
extension StateMachine {
  package func check(_ selection: EventSelection, named name: String) throws(Refusal) {
    let id = selection.target.id
    guard selection.target.isJob else {
      if consumers.resources.index(of: id) == nil { throw .notFound(.consumer, name: name) }
      return
    }
    guard let slot = jobs.slot(of: id), !jobs[job: slot].isDeleting else {
      throw .notFound(.job, name: name)
    }
    if listener(ofJob: id) == nil, selection.eventFilter.names.isEmpty {
      throw .required("filter.names")
    }
  }

  /// - Returns: false if some events of the step remain for a later step.
  mutating func handleEvents(
    _ step: OperationStepCommand, for operation: inout OperationRecord, _ output: inout ApplyOutput
  ) -> Bool {
    // A step without an end position was planned to report an error that no longer exists.
    guard let selection = operation.spec.events, step.isFinal || step.last != .none else {
      return false
    }
    // The leader proposes each step slightly late, and that must not lower the rate.
    operation.notBefore =
      operation.handled == 0 ? time : max(operation.notBefore, time - .milliseconds(50))
    if selection.target.isJob { return replay(step.events, selection, for: &operation, &output) }
    guard let index = consumers.resources.index(of: selection.target.id) else { return false }
    let kind = operation.spec.kind
    if kind != .discardEvents { noteRedelivery(to: index, by: operation.creator, &output) }
    for event in step.stubs {
      guard kind == .discardEvents || consumers.capacity(index) > 0 else { return false }
      if mutations.contains(.endsReplayEarly), event.offset == selection.last {
        operation.pass(event.offset, isDone: true)
        continue
      }
      consumers.change(index) { [logIndex = entry.index] consumer in
        // Events that are pending or beyond the cursor will be delivered anyway.
        let isSettled =
          event.offset < consumer.progress.next && consumer.window[event.offset] == nil
        if kind == .replay {
          if isSettled { consumer.admit(event, from: .replay, at: logIndex, &output) }
          return operation.pass(event.offset, isDone: isSettled)
        }
        let letter = consumer.removeDeadLetter(event.offset, &output)
        if let letter, kind == .requeueEvents, isSettled {
          consumer.admit(letter.event, from: .deadLetter, at: logIndex, &output)
        }
        operation.pass(event.offset, isDone: letter != nil)
      }
    }
    return true
  }

  private mutating func replay(
    _ events: [EventRecord], _ selection: EventSelection, for operation: inout OperationRecord,
    _ output: inout ApplyOutput
  ) -> Bool {
    let id = selection.target.id
    guard let job = jobs.slot(of: id) else { return false }
    let (own, patterns) = (listener(ofJob: id), selection.eventFilter.names)
    for event in events {
      if let refusal = checkCapacity(job) { return wait(&operation, because: refusal) }
      let listener = own ?? Listener(job: id, selecting: event, by: patterns)
      let started = start(listener, for: event, isReplay: true, by: operation.creator, &output)
      operation.pass(event.offset, isDone: started != nil)
    }
    return true
  }
}

extension OperationRecord {
  fileprivate mutating func pass(_ offset: UInt64, isDone: Bool) {
    lastExecution = RecordID(offset)
    if isDone { done += 1 } else { skipped += 1 }
    if isDone { notBefore = notBefore + spec.spacing }
  }
}
