import Messages
import Units

extension Version2 {
  /// The most listeners that one event starts.
  static let mostListeners = 16
  /// The most records that one of the runtime's own events makes: the event, an execution and an
  /// event about it for each listener, and an event about the listeners beyond the limit.
  static let recordsPerEvent = 2 + 2 * mostListeners
  /// The source of the runtime's own events; others may not use it.
  static let systemSource = "carillon"

  // MARK: Checks

  /// Why these events and follow-ups cannot be published; nil if they can.
  func refuse(
    events newEvents: [NewEvent], followUps: [FollowUp], chain: [RecordID],
    root: RecordID = .none
  ) -> Failure? {
    var records = Version2.recordsPerEvent + 8
    for (place, new) in newEvents.enumerated() {
      if let failure = refuse(new, at: "events[\(place)]", &records) { return failure }
    }
    for (place, followUp) in followUps.enumerated() {
      guard let job = jobs.slot(nameOrID: followUp.job) else {
        return Failure.field(
          "follow_ups[\(place)].job", .notFound, "there is no job '\(followUp.job)'")
      }
      guard !jobs[job: job].isDeleting else {
        return Failure.field(
          "follow_ups[\(place)].job", .notFound, "the job '\(followUp.job)' is being deleted")
      }
      if UInt64(followUp.payload.count) > settings.payloadLimit {
        return tooLarge(
          "follow_ups[\(place)].payload", followUp.payload.count, settings.payloadLimit)
      }
      if let failure = checkCapacity(job, count: followUps.count) { return failure }
      records += 1
    }
    if !followUps.isEmpty && UInt64(chain.count) >= settings.chainDepth {
      return Failure(
        .failedPrecondition, .quotaExceeded,
        "this chain of causes is \(chain.count) deep, as deep as the setting chain_depth allows")
    }
    let budget = settings.chainBudget
    if !followUps.isEmpty && roots.created(under: root) + UInt64(followUps.count) > budget {
      return Failure(
        .failedPrecondition, .quotaExceeded,
        "what \(root) caused has led to \(roots.created(under: root)) executions, of \(budget) that "
          + "the setting chain_budget allows")
    }
    return entry.room >= records ? nil : Version2.entryFull
  }

  private func refuse(_ new: NewEvent, at path: String, _ records: inout Int) -> Failure? {
    if let failure = Names.refuse(event: new.name, "\(path).name") { return failure }
    if UInt64(new.payload.count) > settings.eventLimit {
      return tooLarge("\(path).payload", new.payload.count, settings.eventLimit)
    }
    if new.source == Version2.systemSource {
      return Failure.field(
        "\(path).source", .fieldInvalid,
        "'\(Version2.systemSource)' is the source of the runtime's own events: take another")
    }
    let listeners = events.listeners(of: new.name).count
    guard listeners <= Version2.mostListeners else {
      return Failure(
        .failedPrecondition, .tooManyListeners,
        "\(listeners) listeners match '\(new.name)', at most \(Version2.mostListeners) may")
    }
    records += 1 + 2 * listeners
    return nil
  }

  func tooLarge(_ field: String, _ count: Int, _ limit: UInt64) -> Failure {
    Failure.field(
      field, .payloadTooLarge, "it has \(count) bytes, at most \(limit) are allowed")
  }

  // MARK: Publishing

  /// Publishes an event and starts its listeners in this entry. The caller has checked `refuse`.
  @discardableResult
  mutating func publish(
    _ new: NewEvent, _ origin: EventOrigin, _ output: inout ApplyOutput
  ) -> RecordID {
    let id = entry.nextID()
    var event = EventRecord()
    event.offset = events.next
    event.id = id
    event.time = time
    event.name = new.name
    event.source = new.source.isEmpty ? origin.source : new.source
    event.key = new.key
    event.payload = new.payload
    event.contentType = new.contentType
    event.cause = new.cause == .none ? origin.cause : new.cause
    let root = new.root == .none ? origin.root : new.root
    event.root = root == .none ? id : root
    event.execution = origin.execution
    event.principal = origin.principal
    event.headers = new.headers
    events.next += mutations.contains(.skipsOffsets) && entry.index.rawValue % 8 == 0 ? 2 : 1
    output.insert(Keys.key(.event, event.offset), event.encoded())
    if event.root != id {
      output.insert(Keys.key(.correlation, event.root.rawValue, id.rawValue), event.traceRecord)
    }
    let listeners = events.listeners(of: new.name)
    for listener in listeners.prefix(Version2.mostListeners) {
      start(listener, event, chain: origin.chain, &output)
    }
    // Only the runtime's own events can have more listeners; `refuse` rejects others.
    for listener in listeners.dropFirst(Version2.mostListeners).prefix(1) {
      recordStop(
        listener, event, chain: origin.chain, "TOO_MANY_LISTENERS",
        leftOut: listeners.count - Version2.mostListeners, &output)
    }
    return id
  }

  /// Starts a listener's handler, unless its chain already contains it or has reached a limit.
  private mutating func start(
    _ listener: Listener, _ event: EventRecord, chain: [RecordID], _ output: inout ApplyOutput
  ) {
    guard let job = jobs.slot(of: listener.job), !jobs[job: job].isDeleting else { return }
    var stop: String?
    if chain.contains(listener.job) {
      stop = "REENTRY"
    } else if UInt64(chain.count) >= settings.chainDepth {
      stop = "CHAIN_DEPTH"
    } else if roots.created(under: event.root) >= settings.chainBudget {
      stop = "CHAIN_BUDGET"
    } else if let refusal = checkCapacity(job) {
      stop = refusal.reason.rawValue
    }
    guard let stop else {
      var new = NewExecution(job: job)
      new.origin = .listener
      new.payload = event.envelope()
      new.contentType = "application/json"
      new.cause = event.id
      new.root = event.root
      new.chain = chain + [listener.job]
      createExecution(new, &output)
      return
    }
    recordStop(listener, event, chain: chain, stop, leftOut: 1, &output)
  }

  /// Records that listeners were not started. The record itself starts no listener, since that one
  /// could be stopped in turn, without end.
  private mutating func recordStop(
    _ listener: Listener, _ event: EventRecord, chain: [RecordID], _ reason: String,
    leftOut: Int, _ output: inout ApplyOutput
  ) {
    guard entry.room > 1, let job = jobs.slot(of: listener.job) else { return }
    var text = JSONText()
    text.member("listener", jobs[job: job].name)
    text.member("event", event.id)
    text.member("reason", reason)
    if leftOut > 1 { text.member("left_out", UInt64(leftOut)) }
    text.list("chain", chain.map { id in jobs.slot(of: id).map { jobs[job: $0].name } ?? id.text })
    publishWithoutListeners(
      "listener.stopped", key: jobs[job: job].name, text.closed(), event, &output)
  }

  /// Publishes an event that starts no listeners.
  private mutating func publishWithoutListeners(
    _ name: String, key: String, _ payload: Bytes, _ about: EventRecord,
    _ output: inout ApplyOutput
  ) {
    var event = EventRecord()
    event.offset = events.next
    event.id = entry.nextID()
    event.time = time
    event.name = name
    event.source = Version2.systemSource
    event.key = key
    event.payload = payload
    event.cause = about.id
    event.root = about.root
    events.next += mutations.contains(.skipsOffsets) && entry.index.rawValue % 8 == 0 ? 2 : 1
    output.insert(Keys.key(.event, event.offset), event.encoded())
    output.insert(
      Keys.key(.correlation, event.root.rawValue, event.id.rawValue), event.traceRecord)
  }

  // MARK: The runtime's own events

  /// Publishes one of the runtime's own events. The caller has reserved `recordsPerEvent` records.
  mutating func announce(
    _ name: String, key: String, _ text: JSONText, principal: String = "",
    _ output: inout ApplyOutput
  ) {
    var new = NewEvent()
    new.name = name
    new.key = key
    new.payload = text.closed()
    publish(new, EventOrigin(source: Version2.systemSource, principal: principal), &output)
  }

  /// Publishes `execution.completed` or the event of another state.
  mutating func announce(
    _ execution: LiveExecution, job: String, _ state: ExecutionState, _ output: inout ApplyOutput
  ) {
    var text = JSONText()
    text.member("execution", execution.id)
    text.member("job", job)
    text.member("state", state.name)
    text.member("attempt", UInt64(execution.attempt))
    var new = NewEvent()
    new.name = state.eventName
    new.key = job
    new.payload = text.closed()
    publish(
      new,
      EventOrigin(
        cause: execution.id, root: execution.root, execution: execution.id,
        chain: execution.chain, source: Version2.systemSource),
      &output)
  }
}
