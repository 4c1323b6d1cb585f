package import Definitions
import Messages
import Units

extension StateMachine {
  /// The maximum number of listeners that one event starts.
  static let maxListeners = 16
  /// The maximum number of records that one system event creates: the event itself, an execution
  /// and an event about that execution for each listener, and one event about any listeners beyond
  /// the limit.
  static let recordsPerEvent = 2 + 2 * maxListeners
  /// Returns the maximum number of records that any of these events creates with its current
  /// listeners.
  func recordsPerEvent(of names: String...) -> Int {
    let maximum = names.map { events.listeners(of: $0).count }.max() ?? 0
    return 2 + 2 * min(maximum, StateMachine.maxListeners)
  }

  /// The source of system events. Other publishers may not use it.
  package static let systemSource = "carillon"

  // MARK: Checks

  /// The maximum cost of evaluating listeners' filters for one request, which equals reading about
  /// 16 MB of payloads.
  static let maxFilterWork = 1_000_000

  /// The total resources that the events of one request need.
  private struct Needs {
    var records = StateMachine.recordsPerEvent + 8
    var work = 0
    var delayed = 0
    var delayedBytes = 0
  }

  /// Returns the reason why these events and follow-ups cannot be published, or nil if they can.
  func refuse(
    events newEvents: [NewEvent], followUps: [FollowUp] = [], from origin: EventOrigin,
    path: (Int) -> String = { "events[\($0)]" }
  ) -> Refusal? {
    let (chain, root) = (origin.chain, origin.root)
    var needs = Needs()
    for index in newEvents.indices {
      if let refusal = refuse(newEvents[index], origin, at: path(index), &needs) { return refusal }
    }
    for (index, followUp) in followUps.enumerated() {
      guard let job = jobs.slot(nameOrID: followUp.job), !jobs[job: job].isDeleting else {
        return .unknownReference("follow_ups[\(index)].job", kind: .job, name: followUp.job)
      }
      if UInt64(followUp.payload.count) > settings.payloadLimit {
        return .tooLarge(
          "follow_ups[\(index)].payload", bytes: UInt64(followUp.payload.count),
          maximum: settings.payloadLimit)
      }
      let queue = followUp.draft.flatMap { queues.slot(named: $0.queue) }
      if let refusal = checkCapacity(job, queue: queue, count: followUps.count) { return refusal }
      needs.records += 1
    }
    if !followUps.isEmpty && UInt64(chain.count) >= settings.chainDepth {
      return .chainTooDeep(depth: chain.count)
    }
    let budget = settings.chainBudget
    if !followUps.isEmpty && roots.created(under: root) + UInt64(followUps.count) > budget {
      return .chainTooLong(root: root, made: roots.created(under: root), maximum: budget)
    }
    return entry.room >= needs.records ? nil : .entryFull
  }

  private func refuse(
    _ new: NewEvent, _ origin: EventOrigin, at path: @autoclosure () -> String, _ needs: inout Needs
  ) -> Refusal? {
    if let refusal = Names.refuse(event: new.name, "\(path()).name") { return refusal }
    if UInt64(new.payload.count) > settings.eventLimit {
      return .tooLarge(
        "\(path()).payload", bytes: UInt64(new.payload.count), maximum: settings.eventLimit)
    }
    if new.source == StateMachine.systemSource {
      return .reservedSource("\(path()).source")
    }
    var listeners = events.listeners(of: new.name)
    guard listeners.count <= StateMachine.maxListeners || countsMatchingListeners else {
      return .tooManyListeners(event: new.name, count: listeners.count)
    }
    needs.records += 1 + 2 * min(listeners.count, StateMachine.maxListeners + 1)
    guard version.follows(settled: .publishingIsChecked) else { return nil }
    if let refusal = refuseByType(new, at: path()) { return refusal }
    guard !listeners.isEmpty || new.notBefore != nil else { return nil }
    let event = EventRecord(new, origin, id: .none, at: time)
    if hasTeams { listeners.removeAll { !hears($0, event) } }
    for listener in listeners {
      needs.work += listener.options.matcher?.maxPredicateWork(for: event) ?? 0
      if needs.work > StateMachine.maxFilterWork { return .filtersTooCostly(path()) }
    }
    if listeners.count > StateMachine.maxListeners {
      var work = 0
      let count = listeners.count { $0.passesFilter(event, work: &work) }
      if count > StateMachine.maxListeners {
        return .tooManyListeners(event: new.name, count: count)
      }
    }
    guard new.notBefore != nil else { return nil }
    needs.delayed += 1
    needs.delayedBytes += event.memorySize
    guard delayedEvents.count + needs.delayed <= DelayedEvents.maxCount,
      delayedEvents.bytes + needs.delayedBytes <= DelayedEvents.maxBytes
    else {
      return .delayedEventsFull(
        count: delayedEvents.count, bytes: delayedEvents.bytes, isFinal: false)
    }
    return nil
  }

  // MARK: Publishing

  /// Publishes an event and starts its listeners in this entry, or stores it until its `notBefore`
  /// time. The caller must have checked `refuse`.
  @discardableResult
  mutating func publish(
    _ new: NewEvent, _ origin: EventOrigin, _ output: inout ApplyOutput
  ) -> RecordID {
    let id = entry.nextID()
    var event = EventRecord(new, origin, id: id, at: time)
    // A handler that publishes through the API names its execution as the cause.
    if new.cause != .none, let slot = executions.slot(of: new.cause) {
      event.scheduled = executions[slot].scheduledTime ?? event.scheduled
    }
    var work = 0
    if new.notBefore == nil { append(&event, work: &work, &output) } else { delay(event, &output) }
    return id
  }

  /// Assigns an event its offset and starts its listeners.
  mutating func append(_ event: inout EventRecord, work: inout Int, _ output: inout ApplyOutput) {
    appendWithoutListeners(&event, &output)
    var listeners = events.listeners(of: event.name)
    guard !listeners.isEmpty else { return }
    let isFiltered = countsMatchingListeners
    if isFiltered {
      listeners.removeAll { !hears($0, event) || !$0.passesFilter(event, work: &work) }
    }
    for listener in listeners.prefix(StateMachine.maxListeners)
    where isFiltered || listener.passesFilter(event, work: &work) {
      start(listener, for: event, isReplay: false, &output)
    }
    // `refuse` rejects events with too many listeners, so this happens only for system events or
    // for listeners that were added later.
    for listener in listeners.dropFirst(StateMachine.maxListeners).prefix(1) {
      recordStop(
        listener, event, "TOO_MANY_LISTENERS",
        leftOut: listeners.count - StateMachine.maxListeners, &output)
    }
    for listener in listeners.dropFirst(StateMachine.maxListeners + 1) where isFiltered {
      noteDrop(of: event, by: listener, "TOO_MANY_LISTENERS", &output)
    }
  }

  private var countsMatchingListeners: Bool {
    version.follows(settled: .matchingListeners) && !mutations.contains(.countsEveryListener)
  }

  mutating func appendWithoutListeners(_ event: inout EventRecord, _ output: inout ApplyOutput) {
    event.offset = events.next
    events.next += mutations.contains(.skipsOffsets) && entry.index.rawValue % 8 == 0 ? 2 : 1
    store(event, &output)
    if event.hasTraceRecord {
      let trace = TraceRecord(cause: event.cause, name: event.name, offset: event.offset)
      output.insert(.correlation, event.root.rawValue, event.id) { trace.write(to: &$0) }
    }
  }

  // MARK: The runtime's own events

  /// Publishes a system event. The caller must have reserved `recordsPerEvent` records.
  mutating func announce(
    _ name: String, key: String, _ text: JSONText, principal: String = "",
    _ output: inout ApplyOutput
  ) {
    let new = NewEvent(name: name, key: key, payload: text.closed())
    publish(new, EventOrigin(source: StateMachine.systemSource, principal: principal), &output)
  }

  /// Publishes the event for an execution's state, such as `execution.completed`.
  @discardableResult
  mutating func announce(
    _ execution: LiveExecution, job: String, _ state: ExecutionState, as name: String? = nil,
    isNamedByRoot: Bool = false, _ output: inout ApplyOutput
  ) -> RecordID {
    var text = JSONText()
    text.member("execution", execution.id)
    text.member("job", job)
    text.member("state", word: state.name)
    text.member("attempt", UInt64(execution.attempt))
    if let parent = execution.options.flow?.parent, parent != .none {
      text.member("parent", parent)
    }
    if execution.options.isOwnPart { text.raw("part", Bytes("true".utf8)) }
    if let note = execution.cancelNote, !note.isEmpty { text.member("reason", note) }
    var origin = EventOrigin(of: execution, source: StateMachine.systemSource)
    origin.isNamedByRoot = isNamedByRoot
    if let scheduled = origin.scheduled {
      text.member("due", scheduled.due)
      if scheduled.backfill != .none { text.member("backfill", scheduled.backfill) }
    }
    let new = NewEvent(name: name ?? state.eventName, key: job, payload: text.close())
    guard execution.options.isOwnPart, execution.options.flow?.host.isEmpty == true else {
      return publish(new, origin, &output)
    }
    // A listener that waits for the end of a job must not start after each command step or item.
    var event = EventRecord(new, origin, id: entry.nextID(), at: time)
    appendWithoutListeners(&event, &output)
    return event.id
  }
}

extension ExecutionState {
  /// The name of the event that announces this state.
  package var eventName: String {
    switch self {
    case .pending: "execution.pending"
    case .running: "execution.running"
    case .completed: "execution.completed"
    case .failed: "execution.failed"
    case .timeout: "execution.timeout"
    case .cancelled: "execution.cancelled"
    case .delayed: "execution.delayed"
    case .blocked: "execution.blocked"
    case .expired: "execution.expired"
    }
  }
}

extension EventRecord {
  /// Returns the payload that a listener's handler receives.
  /// - Parameter count: The number of events that the payload represents, if the listener
  ///   coalesces.
  func envelope(isReplay: Bool, count: UInt64?) -> Bytes {
    var text = JSONText()
    text.member("event", name)
    text.member("id", id)
    text.member("offset", offset)
    text.member("time", time)
    text.member("source", source)
    if !key.isEmpty { text.member("key", key) }
    if let count { text.member("count", count) }
    if isReplay { text.raw("replayed", Bytes("true".utf8)) }
    if !headers.isEmpty { text.object("headers", headers.map { ($0.key, $0.value) }) }
    if isJSON {
      text.raw("payload", payload.isEmpty ? Bytes("null".utf8) : payload)
    } else {
      text.member("content_type", contentType)
      text.member("payload_base64", String(decoding: Base64.encode(payload), as: UTF8.self))
    }
    return text.closed()
  }

  var isJSON: Bool { contentType.isEmpty || contentType == "application/json" }
}
