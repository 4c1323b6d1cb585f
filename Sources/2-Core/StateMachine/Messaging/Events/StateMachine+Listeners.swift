package import Definitions
import Messages
package import Units

extension StateMachine {
  /// Starts a listener's handler for a matching event. Uses at most one record id.
  /// - Parameter replayer: The principal that replays the event, if this is a replay.
  /// - Returns: The new execution, or nil if the listener was stopped or the event was coalesced or
  ///   a duplicate.
  @discardableResult
  mutating func start(
    _ listener: Listener, for event: EventRecord, isReplay: Bool, by replayer: String = "",
    _ output: inout ApplyOutput
  ) -> RecordID? {
    guard let job = jobs.slot(of: listener.job), jobs[job: job].deletion == .none,
      hears(listener, event)
    else {
      return nil
    }
    let coalesces = listener.options.coalesces
    let isTracked = version.follows(settled: .indirectRequesters) && tracksRequester(of: job)
    if let reason = stopReason(listener, event) {
      recordStop(listener, event, reason, &output)
    } else if coalesces, let holder = dedup[dedupHash(job, event.dedupKey)] {
      let requester = isTracked ? (isReplay ? replayer : event.principal) : ""
      if !coalesce(event, isReplay: isReplay, by: requester, behind: holder, &output) {
        recordStop(listener, event, "COALESCING_FULL", &output)
      }
    } else if hasRequestRules(job), !coalesces, !isReplay {
      var new = execution(of: job, for: event, isReplay: false, count: nil)
      let decision = deduplicate(&new)
      guard decision.creates, let refusal = checkCapacity(job) else {
        let id = carryOut(decision, for: new, &output)
        return decision.creates ? id : nil
      }
      recordStop(listener, event, refusal.reason.rawValue, &output)
    } else if let refusal = checkCapacity(job) {
      recordStop(listener, event, refusal.reason.rawValue, &output)
    } else {
      let count: UInt64? = coalesces ? 1 : nil
      var new = execution(of: job, for: event, isReplay: isReplay, count: count)
      if isTracked, isReplay { new.otherRequesters.append(replayer) }
      return createExecution(new, &output)
    }
    return nil
  }

  private func stopReason(_ listener: Listener, _ event: EventRecord) -> String? {
    if isImitation(event, for: listener) { return "NOT_FROM_RUNTIME" }
    if event.chain.count(where: { $0 == listener.job }) > listener.reenter { return "REENTRY" }
    if UInt64(event.chain.count) >= settings.chainDepth { return "CHAIN_DEPTH" }
    return roots.created(under: event.root) >= settings.chainBudget ? "CHAIN_BUDGET" : nil
  }

  /// - Parameter count: The number of events that the execution represents, if the listener
  ///   coalesces.
  func execution(of job: Int32, for event: EventRecord, isReplay: Bool, count: UInt64?)
    -> NewExecution
  {
    var new = NewExecution(job: job)
    new.origin = .listener
    new.payload = event.envelope(isReplay: isReplay, count: count)
    new.contentType = "application/json"
    new.cause = event.id
    if let scheduled = event.scheduled {
      new.inherited = ExecutionCause(following: scheduled, event: event.id, at: time)
    }
    new.root = event.root
    new.chain = event.chain + [jobs[job: job].id]
    if tracksRequester(of: job) { new.principal = event.principal }
    if let inherited = event.requesters { new.otherRequesters = inherited.value }
    if count != nil { new.dedupKey = event.dedupKey }
    if access.isOn, hasFlow(job: job) { limitSender(of: event, &new) }
    return new
  }

  /// Returns whether a stop deserves an alert. A listener cannot avoid causing system events, and one
  /// whose pattern begins with a wildcard is bound to meet the events that it emits.
  private func losesWork(stopping listener: Listener, for event: EventRecord, _ reason: String)
    -> Bool
  {
    guard reason == "REENTRY" else { return reason != "NOT_FROM_RUNTIME" }
    return version.follows(settled: .reentryAlerts) && !event.isSystem
      && listener.pattern.utf8.first != UInt8(ascii: "*")
  }

  /// Makes a listener's job unhealthy because it did not get an event. Uses no record id.
  mutating func noteDrop(
    of event: EventRecord, by listener: Listener, _ reason: String, _ output: inout ApplyOutput
  ) {
    guard let job = jobs.slot(of: listener.job), version.follows(settled: .omittedWork),
      losesWork(stopping: listener, for: event, reason)
    else { return }
    var watch = notificationState.watches[listener.job]
    var drop = MissedRuns(schedule: .none, since: time)
    drop.add(1 + (watch.misses.first { $0.cause == .event }?.count ?? 0), .event, isSerious: true)
    watch.misses = [drop] + watch.misses.filter { $0.cause != .event }
    notificationState.watches.set(watch, of: listener.job, &output)
    checkSoon(job, &output)
  }

  /// Publishes a `listener.stopped` event. That event starts no listeners, because they could be
  /// stopped in turn, in an endless loop.
  mutating func recordStop(
    _ listener: Listener, _ event: EventRecord, _ reason: String, leftOut: Int = 1,
    _ output: inout ApplyOutput
  ) {
    guard let job = jobs.slot(of: listener.job) else { return }
    noteDrop(of: event, by: listener, reason, &output)
    guard entry.room > 1 else { return }
    var text = JSONText()
    text.member("listener", jobs[job: job].name)
    text.member("event", event.id)
    text.member("reason", reason)
    if leftOut > 1 { text.member("left_out", UInt64(leftOut)) }
    text.list(
      "chain", event.chain.map { id in jobs.slot(of: id).map { jobs[job: $0].name } ?? id.text })
    let new = NewEvent(name: "listener.stopped", key: jobs[job: job].name, payload: text.closed())
    let origin = EventOrigin(
      cause: event.id, root: event.root, chain: event.chain, source: StateMachine.systemSource,
      scheduled: event.scheduled)
    var stop = EventRecord(new, origin, id: entry.nextID(), at: time)
    appendWithoutListeners(&stop, &output)
  }

  /// The listeners that jobs in service define themselves. Each replaces the one that a manifest has for
  /// the same job, which is needed if the job is older than machine version 12 or has lost its `event`.
  var listenersOfJobs: [Listener] { jobs.order.compactMap(ownListener) }

  package func listener(ofJob id: RecordID) -> Listener? {
    jobs.slot(of: id).flatMap(ownListener)
      ?? modules.modules.lazy.filter(\.isEnabled).flatMap(\.listeners).first { $0.job == id }
  }

  private func ownListener(of slot: Int32) -> Listener? {
    guard var listener = jobs[version: jobs[job: slot].current].definition.policy.listener?.value,
      jobs[job: slot].deletion == .none
    else { return nil }
    listener.job = jobs[job: slot].id
    return listener
  }

  /// Makes a change to a listener's job take effect when the command ends. A listener that began
  /// earlier could start more executions than the command has reserved record ids for.
  mutating func noteListener(of slot: Int32) {
    if jobs[version: jobs[job: slot].current].definition.policy.listener != nil {
      events.isStale = true
    }
  }

  mutating func rebuildListeners() { events.rebuild(from: modules.modules, and: listenersOfJobs) }
}

extension EventRecord {
  /// The deduplication key of a coalescing listener's execution. All events without a key share one
  /// deduplication key.
  fileprivate var dedupKey: String { CoalescedEvents.keyPrefix + key }

  /// Whether this is a system event about a host, an item or a command step of a run.
  fileprivate var isAboutPart: Bool {
    isSystem && name.utf8.starts(with: "execution.".utf8)
      && (try? JSON(parsing: payload))?["part"] != nil
  }
}

extension Listener {
  package func matches(_ event: EventRecord, work: inout Int) -> Bool {
    EventPattern.matches(pattern, event.name) && passesFilter(event, work: &work)
  }

  func passesFilter(_ event: EventRecord, work: inout Int) -> Bool {
    if event.isPing, options.matcher?.asksForPings != true { return false }
    if !options.includesParts, event.isAboutPart { return false }
    return options.matcher?.matches(event, work: &work) ?? true
  }
}
