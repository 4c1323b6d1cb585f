import Definitions
import Messages
import Queries
import Replica
import StateMachine
import Units

/// Jobs that are subject to limits or an approval, and a flow that uses some of them.
enum GuardedJobs {
  static let pool = Pool(name: "units", units: 3)
  static let interval = TimeSpan.milliseconds(150)

  static let all = [
    job("small") { $0.pools = [PoolClaim(pool: pool.name, units: 1)] },
    job("large") { $0.pools = [PoolClaim(pool: pool.name, units: 3)] },
    job("paced") { $0.rate = RateLimit(permits: 1, period: interval) },
    job("keyed") {
      $0.concurrency = Concurrency(limitPerKey: 1, keyPointer: "/key")
      $0.fairnessPointer = "/key"
    },
    job("single") { $0.deduplication = Deduplication(conflict: .after, keyPointer: "/key") },
    job("approved") { $0.approval = Approval(by: .operator, expiresAfter: .seconds(2)) },
    job("fleet") { $0.target = Target(mode: .all, wave: 2, waitForHost: .seconds(1)) },
    Job(
      name: "flow",
      steps: [
        FlowStep(name: "large"), FlowStep(name: "keyed"),
        FlowStep(name: "fleet", needs: ["large", "keyed"]),
      ]),
  ]

  private static func job(_ name: String, _ change: (inout Job) -> Void) -> Job {
    var job = Job(name: name, handler: "run")
    job.retry = RetryPolicy(retries: 1, backoff: .fixed, delay: .milliseconds(100))
    change(&job)
    return job
  }

  /// The jobs whose executions complete without an attempt of their own.
  static let parents = ["flow", "fleet"]
}

extension Simulation {
  var hasGuardedJobs: Bool { seed % 8 == 2 }

  /// Creates the jobs, retrying until that succeeds. After that, each call enqueues a burst of
  /// executions and approves blocked ones.
  func driveGuardedJobs() {
    guard !isHealed else { return }
    func send(_ kind: CommandKind, _ request: some WireMessage) {
      ask(Command(CommandHeader(kind, principal: "test"), body: request.encoded()), .freeze)
    }
    queue.add(.client(.guardedJobs), at: now + .milliseconds(700))
    guard let leader, var replica = nodes[leader].replicaBox?.read({ $0 })
    else { return }
    let known = Set(replica.machine.oldestJobs(.max).map(\.name))
    guard GuardedJobs.all.allSatisfy({ known.contains($0.name) }) else {
      send(.createPool, CreatePoolRequest(pool: GuardedJobs.pool))
      return send(.applyJobs, ApplyJobsRequest(jobs: GuardedJobs.all))
    }
    let job = GuardedJobs.all[Int(random.clients.below(UInt64(GuardedJobs.all.count)))]
    for _ in 0..<(job.steps.isEmpty && job.target == nil ? 4 : 1) {
      let payload = Bytes(#"{"key":\#(random.clients.below(2))}"#.utf8)
      var request = EnqueueRequest(job: job.name, payload: payload)
      if job.name == "small" { request.children = [EnqueueRequest(job: "large")] }
      send(.enqueue, request)
    }
    let store = nodes[leader].disk.store
    for record in replica.records(Keys.all(.live), reading: { store.read($0) }) {
      let id = RecordID(Simulation.number(record.key[1..<9]))
      guard replica.machine.liveState(of: id) == .blocked, random.clients.happens(500) else {
        continue
      }
      send(.approveExecution, ApproveExecutionRequest(execution: id.text))
    }
    if let first = (replica.machine.flowViolations + replica.machine.requestViolations).first {
      fail(first)
    }
  }

  /// Uses the stored attempts to check that no limit was exceeded, and that no parent execution is
  /// still blocked.
  func checkGuardedJobs(_ index: Int) {
    guard hasGuardedJobs, var replica = nodes[index].replicaBox?.read({ $0 }) else { return }
    let store = nodes[index].disk.store
    func records(_ kind: Keys.Kind) -> [StoreRecord] {
      replica.records(Keys.all(kind)) { store.read($0) }
    }
    var created: [ArraySlice<UInt8>: NewExecutionRecord] = [:]
    for record in records(.creation) {
      guard let (id, run) = Simulation.execution(record),
        GuardedJobs.all.contains(where: { $0.name == run.jobName })
      else { continue }
      created[record.key[9..<17]] = run
      if replica.machine.liveState(of: id) == .blocked {
        fail("\(id) of \(run.jobName) is still blocked")
      }
    }
    let stored =
      records(.attempt).map { ($0.key[1..<9], AttemptRecord($0.value)) }
      + records(.finished).map { ($0.key[1..<9], FinishedExecution($0.value)?.last) }
    var attempts: [(run: NewExecutionRecord, attempt: AttemptRecord)] = []
    for case (let key, let attempt?) in stored where attempt.number > 0 {
      if let run = created[key] { attempts.append((run, attempt)) }
    }
    for (run, attempt) in attempts {
      let earlier = attempts.filter { $0.attempt.token < attempt.token }
      let beside = earlier.filter { $0.attempt.ended > attempt.started }.map(\.run)
      let units = (beside + [run]).flatMap { run in
        GuardedJobs.all.first { $0.name == run.jobName }?.pools.map(\.units) ?? []
      }
      if units.reduce(0, +) > GuardedJobs.pool.units {
        fail("the pool is exceeded at \(attempt.started): units \(units) are in use")
      }
      if ["keyed", "single"].contains(run.jobName),
        beside.contains(where: { $0.jobName == run.jobName && $0.payload == run.payload })
      {
        fail("two executions of \(run.jobName) run with the same key at \(attempt.started)")
      }
      if run.jobName == "paced",
        earlier.contains(where: {
          $0.run.jobName == "paced" && $0.attempt.started + GuardedJobs.interval > attempt.started
        })
      {
        fail("the rate limit is exceeded at \(attempt.started)")
      }
    }
  }
}
