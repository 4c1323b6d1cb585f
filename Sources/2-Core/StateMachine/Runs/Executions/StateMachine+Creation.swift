import Definitions
package import Messages
package import Units

/// The values from which an execution is created.
package struct NewExecution {
  package var job: Int32
  /// The slot of the job version to run. If nil, the newest version is used.
  var version: Int32?
  /// If nil, the entry's next id is used.
  var id: RecordID?
  /// If nil, the entry's timestamp is used.
  var created: Instant?
  package var origin = ExecutionOrigin.enqueue
  var payload: Bytes = []
  var contentType = ""
  var priority: UInt8?
  /// The original due time. Nil means now.
  var due: Instant?
  var notBefore: Instant?
  /// The epoch means that the job's setting applies.
  package var startBy = Instant.epoch
  /// If nil, the job's queue is used.
  var queue: Int32?
  package var dedupKey = ""
  package var labels: [Label] = []
  /// Labels that are already encoded, which are used instead of `labels`.
  var encodedLabels: ArraySlice<UInt8> = []
  package var schedule = RecordID.none
  package var scheduleName = ""
  package var standsFor: UInt64 = 0
  package var zone = ""
  package var backfill = RecordID.none
  var role = ScheduleRole.own
  package var cause = RecordID.none
  package var root = RecordID.none
  var chain: [RecordID] = []
  package var requeuedFrom = RecordID.none
  package var inherited: ExecutionCause?
  package var placement: PlacementRule?
  package var options = ExecutionOptions()
  var blocks: Blocks = []
  var principal = ""
  /// Whether `principal` requests the execution with only the runner role.
  var isByRunner = false
  /// The people besides `principal` who count as requesters in an approval.
  var otherRequesters: [String] = []
  package var trace = ""

  package init(job: Int32) { self.job = job }
}

extension StateMachine {
  /// Returns the hash of a job and one of its deduplication keys.
  func dedupHash(_ job: Int32, _ key: String) -> Hash128 {
    Hash128(of: Bytes(key.utf8), seed: jobs[job: job].id.rawValue)
  }

  /// Returns the reason why executions of `job` cannot be created, or nil if they can.
  func checkCapacity(_ job: Int32, queue: Int32? = nil, count: Int = 1) -> Refusal? {
    if job >= 0, isWatched(job: job) { return .jobWatched(jobs[job: job].name) }
    let slot = queue ?? jobs[version: jobs[job: job].current].queue
    let depth = queues[slot].depth == 0 ? settings.queueDepth : queues[slot].depth
    let waiting = queues[slot].waiting + uncreatedExecutions(in: slot)
    if UInt64(waiting + count) > depth, !mayExceed(depth, waiting: waiting, job, slot) {
      return .queueFull(queues[slot].name, waiting: waiting, maximum: depth)
    }
    guard entry.room >= count else { return .entryFull }
    return nil
  }

  /// Creates an execution. The caller has called `checkCapacity`, so this cannot fail.
  @discardableResult
  mutating func createExecution(_ new: consuming NewExecution, _ output: inout ApplyOutput)
    -> RecordID
  {
    create(&new, &output)
  }

  /// Takes an `inout` parameter, because passing a consumed value makes the compiler copy the whole
  /// state machine.
  @inline(never)
  mutating func create(_ new: inout NewExecution, _ output: inout ApplyOutput) -> RecordID {
    let id = new.id ?? entry.nextID()
    // Each of these calls copies the state machine (decision 0014), so plain jobs skip them.
    let requested = new.version ?? jobs[job: new.job].current
    if case .some = jobs[version: requested].parameters { addDefaults(to: &new) }
    let (jobSlot, hasOptions) = (new.job, !new.options.isEmpty)
    // A job's limits and rules have no hold on a run that something else starts.
    let isRuled = new.origin != .watched
    if access.isOn, isRuled, tracksAllRequesters { collectRequesters(of: &new) }
    let isFlow =
      if case .some = jobs[version: requested].definition.policy.flow { true } else { false }
    if hasOptions || isFlow || new.version != nil { enterFlows(&new, id, &output) }
    let job = jobs[job: new.job].id
    let current = new.version ?? jobs[job: new.job].current
    var live = LiveExecution()
    live.id = id
    live.phase = .waiting
    live.priority = new.priority ?? jobs[version: current].definition.priority
    live.job = new.job
    live.version = current
    live.queue = new.queue ?? jobs[version: current].queue
    live.created = new.created ?? time
    // A backfilled run has been waiting since its creation, not since its scheduled time.
    live.due = new.role.isBackfill ? time : new.due ?? new.notBefore ?? time
    live.notBefore = max(new.notBefore ?? time, time)
    live.startBy = new.startBy
    let startWithin = jobs[version: current].definition.startWithin
    if new.startBy == .epoch, startWithin > .zero, isRuled,
      !(version.follows(settled: .startDeadlineEndsAtStart) && new.options.isOwnPart)
    {
      live.startBy = live.due + startWithin
    }
    live.schedule = new.schedule
    live.role = new.role
    live.cause = new.cause
    live.root = new.root == .none ? id : new.root
    live.chain = new.chain
    live.requeuedFrom = new.requeuedFrom
    live.placement = new.placement
    if new.origin != .enqueue, version.follows(settled: .scheduledTimeFollows),
      let carried = new.carriedTime
    {
      (live.carriedTime, live.isOfBackfill) = (carried, new.ownBackfill != .none)
    }
    if isRuled, jobs[job: new.job].limits != nil {
      let (own, payload) = (new.options.limits, new.payload)
      new.options.limits = limitOptions(own, job: jobSlot, payload: payload)
    }
    if isRuled, !new.options.isEmpty || jobs[version: current].definition.policy.attempts != nil {
      if new.options.deduplication != nil { new.options.deduplication = nil }
      setTimeLimits(of: &live, &new)
    }
    live.options = new.options
    if new.isByRunner { live.options.runner = new.principal }
    live.blocks = new.blocks
    // A requeue that keeps an old definition must not evade rules that were added since.
    let ruling = new.origin == .requeue ? jobs[job: new.job].current : current
    if isRuled, case .some = jobs[version: ruling].definition.policy.requests {
      applyRequestRules(of: ruling, to: &live, &new, &output)
    }
    if new.origin == .requeue { askForApprovalOfGates(&live, new, &output) }
    if !new.dedupKey.isEmpty {
      live.dedup = dedupHash(new.job, new.dedupKey)
      if !claim(key: live.dedup, for: id) { live.blocks.insert(.predecessor) }
    }
    // A person's run may still be in progress when the job gets its first schedule.
    if !jobs[job: new.job].schedules.isEmpty || new.origin == .manual || new.origin == .requeue {
      live.values = valuesHash(of: new)
    }
    live.labelHashes = indexLabels(of: &new, id, version: current, &output)
    if ledger.isOpen { live.footprint = Footprint(payloadBytes: UInt32(new.payload.count)) }
    if hasOptions, new.options.payloadOwner != nil { live.footprint?.payloadBytes = 0 }
    (new.startBy, new.root) = (live.startBy, live.root)
    write(live, new, job, &output)

    counts.created += 1
    let slot = executions.insert(live)
    track(slot)
    if hosts.added.soonestTest != nil { testHost(for: slot, &output) }
    if live.root != id {
      // Children do not count against the chain budget. Flows have their own limits, and a large
      // flow must not stop the listeners for its end.
      if new.origin != .child || !live.chain.isEmpty { roots[live.root]?.created += 1 }
      touch(root: live.root)
    }
    jobs[job: new.job].counts.created += 1
    touch(new.job)
    return id
  }

  /// Writes the records of a new execution.
  private mutating func write(
    _ live: LiveExecution, _ new: NewExecution, _ job: RecordID, _ output: inout ApplyOutput
  ) {
    if new.payload.count > NewExecutionRecord.inlineLimit, new.options.payloadOwner == nil {
      output.insert(.payload, live.id) { $0.append(new.payload) }
    }
    let key = NewExecutionPrefixes.Key(
      job: job, version: jobs[version: live.version].number, queue: live.queue,
      hasOwnQueue: new.queue != nil
        && live.queue != jobs[version: jobs[job: live.job].current].queue,
      priority: live.priority, origin: new.origin, created: live.created,
      due: new.schedule == .none ? live.due : new.due ?? live.due, waitsSince: live.due,
      notBefore: live.notBefore, role: live.role, principal: new.principal,
      contentType: new.contentType)
    if !prefixes.matches(key) {
      prefixes.encode(key, live, jobs[job: live.job].name, queues[live.queue].name)
    }
    output.insert(.creation, job.rawValue, live.id) {
      $0.append(prefixes.creation)
      new.writeTail(to: &$0, labels: new.encodedLabels)
    }
    output.insert(.live, live.id) {
      $0.append(prefixes.live)
      live.writeTail(to: &$0)
    }
    if live.root != live.id {
      let trace = TraceRecord(cause: live.cause, name: jobs[job: live.job].name, offset: 0)
      output.insert(.correlation, live.root.rawValue, live.id) { trace.write(to: &$0) }
    }
  }

  /// Adds a live execution, whether new or loaded from the store, to all derived counts, indexes
  /// and timers.
  mutating func track(_ slot: Int32) {
    let execution = executions[slot]
    jobs[job: execution.job].live += 1
    jobs[version: execution.version].live += 1
    if !execution.options.isEmpty {
      if execution.options.isOwnPart { jobs[job: execution.job].liveParts += 1 }
      setLimitTimer(slot)
      setApprovalTimer(slot)
    }
    if execution.root != execution.id {
      roots[execution.root, default: RootTable.Root()].live += 1
    }
    if execution.values != .zero { schedules.addRun(executions[slot]) }
    if execution.schedule != .none, let index = schedules.index(of: execution.schedule) {
      schedules[index].live.append(execution.id)
    } else if execution.schedule != .none {
      schedules.addOrphan(execution.id, of: execution.schedule)
    }
    if execution.phase == .running {
      jobs[job: execution.job].running += 1
      queues[execution.queue].running += 1
      counts.running += 1
      if let index = sessions.index(of: execution.session) {
        sessions[index].leases.append(execution.id)
      }
      // Passing on `execution` would make the compiler copy it for waiting executions too.
      if execution.isSuspect { sessions.suspects.add(executions[slot]) }
      if executions[slot].launch?.isOrphan == true { sessions.orphans.insert(execution.id) }
      if executions[slot].reboot != nil { sessions.rebooting.insert(execution.id) }
      if executions[slot].stopFailure != nil { countFreedSlots(of: execution.session) }
      if !execution.options.isEmpty { countRunning(executions[slot], 1) }
      setEndTimer(slot)
    } else {
      queues[execution.queue].waiting += 1
      counts.waiting += 1
      addWaiting(slot)
    }
  }

  /// Makes a waiting execution ready, or sets the timer for its `notBefore`.
  mutating func addWaiting(_ slot: Int32) {
    let execution = executions[slot]
    if !execution.options.isEmpty { countWaiting(execution, 1) }
    if execution.isSuspect { sessions.suspects.add(execution) }
    if !execution.blocks.isEmpty {
      queues[execution.queue].countBlocked(execution.blocks, 1)
    } else if execution.notBefore <= time {
      makeReady(execution, at: slot)
    } else {
      executions[slot].isReady = false
      queues[execution.queue].delayed += 1
      delays.insert(execution.notBefore, execution.id, slot)
      if delays.needsRebuild(live: Int(counts.waiting)) {
        StateMachine.trim(&delays, of: executions)
      }
    }
    if execution.startBy != .epoch { deadlines.insert(execution.startBy, execution.id, slot) }
  }

  /// Removes an execution that is starting or ending from the indexes and counts of waiting
  /// executions. The execution must already have left the waiting phase, or its slot must be free.
  mutating func removeWaiting(_ before: LiveExecution) {
    guard before.phase == .waiting else { return }
    if before.isReady {
      removeReady(before)
    } else if before.blocks.isEmpty {
      queues[before.queue].delayed -= 1
    } else {
      queues[before.queue].countBlocked(before.blocks, -1)
    }
    if !before.options.isEmpty { countWaiting(before, -1) }
    if before.isSuspect { sessions.suspects.remove(before) }
  }

  private static func trim(_ delays: inout TimerHeap, of table: ExecutionTable) {
    delays.rebuild { table.isDelayed($0) }
  }

  mutating func touch(_ job: Int32) {
    if jobs[job: job].isTouched { return }
    jobs[job: job].isTouched = true
    entry.touchedJobs.append(job)
  }

  /// Writes the current state of a live execution.
  mutating func putLive(_ slot: Int32, _ output: inout ApplyOutput) {
    let live = executions[slot]
    output.put(.live, live.id) {
      live.writeHead(
        job: jobs[job: live.job].id, version: jobs[version: live.version].number,
        queue: queues[live.queue].name, to: &$0)
      live.writeTail(to: &$0)
    }
  }
}
