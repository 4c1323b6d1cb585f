import Messages
import Units

extension Version2 {
  /// The values from which an execution is created.
  struct NewExecution {
    var job: Int32
    var origin = ExecutionOrigin.enqueue
    var payload: Bytes = []
    var contentType = ""
    var priority: UInt8?
    /// When it was first due; nil: now.
    var due: Instant?
    var notBefore: Instant?
    /// The epoch: as the job defines it.
    var startBy = Instant.epoch
    /// Nil: the queue of the job.
    var queue: Int32?
    var dedupKey = ""
    var labels: [Label] = []
    var schedule = RecordID.none
    var scheduleName = ""
    var standsFor: UInt64 = 0
    var cause = RecordID.none
    var root = RecordID.none
    var chain: [RecordID] = []
    var requeuedFrom = RecordID.none
    var principal = ""
    var trace = ""

    init(job: Int32) { self.job = job }
  }
}

extension Version2 {
  /// Hash of a job and a dedup key within it.
  func dedupHash(_ job: Int32, _ key: String) -> Hash128 {
    Hash128(of: Bytes(key.utf8), seed: jobs[job: job].id.rawValue)
  }

  /// Why no execution of `job` can be created; nil if one can.
  func checkCapacity(_ job: Int32, queue: Int32? = nil, count: Int = 1) -> Failure? {
    let slot = queue ?? jobs[version: jobs[job: job].current].queue
    let depth = queues[slot].depth == 0 ? settings.queueDepth : queues[slot].depth
    if UInt64(queues[slot].waiting + count) > depth {
      let queue = queues[slot]
      return Failure(
        .resourceExhausted, .queueFull,
        "queue '\(queue.name)' holds \(queue.waiting) of at most \(depth) waiting executions",
        metadata: [
          Failure.Entry("queue", queue.name), Failure.Entry("depth", "\(queue.waiting)"),
          Failure.Entry("cap", "\(depth)"),
        ], retryAfter: .seconds(1))
    }
    guard entry.room >= count else { return Version2.entryFull }
    return nil
  }

  static let entryFull = Failure(
    .resourceExhausted, .quotaExceeded,
    "too many records in one batch of commands: try again, with less at once",
    retryAfter: .milliseconds(10))

  /// Creates an execution. The caller has called `checkCapacity`, so this cannot fail.
  @discardableResult
  mutating func createExecution(_ new: consuming NewExecution, _ output: inout ApplyOutput)
    -> RecordID
  {
    let id = entry.nextID()
    let jobID = jobs[job: new.job].id
    let current = jobs[job: new.job].current
    let queueSlot = new.queue ?? jobs[version: current].queue
    let number = jobs[version: current].number
    var live = LiveExecution()
    live.id = id
    live.phase = .waiting
    live.priority = new.priority ?? jobs[version: current].definition.priority
    live.job = new.job
    live.version = current
    live.queue = queueSlot
    live.created = time
    live.due = new.due ?? new.notBefore ?? time
    live.notBefore = max(new.notBefore ?? time, time)
    live.startBy = new.startBy
    let startWithin = jobs[version: current].definition.startWithin
    if new.startBy == .epoch && startWithin > .zero { live.startBy = live.due + startWithin }
    live.schedule = new.schedule
    live.cause = new.cause
    live.root = new.root == .none ? id : new.root
    live.chain = new.chain
    live.requeuedFrom = new.requeuedFrom
    if !new.dedupKey.isEmpty {
      live.dedup = dedupHash(new.job, new.dedupKey)
      dedup[live.dedup] = id
    }

    var creation = NewExecutionRecord()
    creation.jobName = jobs[job: new.job].name
    creation.version = number
    creation.queue = queues[queueSlot].name
    creation.priority = live.priority
    creation.origin = new.origin
    creation.created = time
    creation.due = live.due
    creation.notBefore = live.notBefore
    creation.startBy = live.startBy
    creation.principal = new.principal
    creation.trace = new.trace
    creation.dedupKey = new.dedupKey
    creation.schedule = new.schedule
    creation.scheduleName = new.scheduleName
    creation.standsFor = new.standsFor
    creation.cause = new.cause
    creation.root = live.root
    creation.requeuedFrom = new.requeuedFrom
    creation.labels = new.labels
    creation.contentType = new.contentType
    if new.payload.count <= NewExecutionRecord.inlineLimit {
      creation.payload = new.payload
    } else {
      output.insert(Keys.key(.payload, id), new.payload)
    }
    output.insert(Keys.key(.creation, jobID.rawValue, id.rawValue), creation.encoded())
    output.insert(
      Keys.key(.live, id), live.encoded(job: jobID, version: number, queue: queues[queueSlot].name))
    if live.root != id {
      let traceRecord = TraceRecord(cause: live.cause, name: creation.jobName, offset: 0)
      output.insert(Keys.key(.correlation, live.root.rawValue, id.rawValue), traceRecord.encoded())
    }

    counts.created += 1
    let slot = executions.insert(live)
    track(slot)
    if live.root != id {
      roots[live.root]?.created += 1
      touch(root: live.root)
    }
    jobs[job: new.job].counts.created += 1
    touch(new.job)
    return id
  }

  /// Adds a live execution, new or read from the store, to all derived counts, indexes and timers.
  mutating func track(_ slot: Int32) {
    let execution = executions[slot]
    jobs[job: execution.job].live += 1
    jobs[version: execution.version].live += 1
    if execution.root != execution.id {
      roots[execution.root, default: RootTable.Root()].live += 1
    }
    if execution.schedule != .none, let place = schedules.place(of: execution.schedule) {
      schedules[place].live.append(execution.id)
    }
    if execution.phase == .running {
      jobs[job: execution.job].running += 1
      queues[execution.queue].running += 1
      counts.running += 1
      if let place = sessions.place(of: execution.session) {
        sessions[place].leases.append(execution.id)
      }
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
    if execution.notBefore <= time {
      executions[slot].isReady = true
      jobs.makeReady(
        execution.version, in: execution.queue,
        ReadyQueue.Item(due: execution.due, id: execution.id, slot: slot),
        priority: execution.priority)
    } else {
      executions[slot].isReady = false
      queues[execution.queue].delayed += 1
      delays.insert(execution.notBefore, execution.id, slot)
      if delays.needsRebuild(live: Int(counts.waiting)) {
        Version2.trim(&delays, of: executions)
      }
    }
    if execution.startBy != .epoch { deadlines.insert(execution.startBy, execution.id, slot) }
  }

  /// Removes an execution that starts or ends from the ready ones. By then it must have left the
  /// waiting phase, or its slot must be free.
  mutating func removeWaiting(_ before: LiveExecution) {
    guard before.isReady else {
      if before.phase == .waiting { queues[before.queue].delayed -= 1 }
      return
    }
    jobs.removeReady(before.version, in: before.queue, priority: before.priority, executions)
  }

  private static func trim(_ delays: inout TimerHeap, of table: ExecutionTable) {
    delays.rebuild { table.isDelayed($0) }
  }

  mutating func touch(_ job: Int32) {
    if jobs[job: job].isTouched { return }
    jobs[job: job].isTouched = true
    entry.touchedJobs.append(job)
  }

  /// Writes the present state of a live execution.
  mutating func putLive(_ slot: Int32, _ output: inout ApplyOutput) {
    output.put(
      Keys.key(.live, executions[slot].id),
      executions[slot].encoded(
        job: jobs[job: executions[slot].job].id,
        version: jobs[version: executions[slot].version].number,
        queue: queues[executions[slot].queue].name))
  }
}
