import Definitions
import Leader
import Messages
import Queries
import StateMachine
import Units

/// What holds an execution back: pools, keys, rates, holds, deduplication and approval.
extension Scripts {
  private static func keyed(_ key: Int) -> Bytes { json(#"{"k":"key\#(key)"}"#) }

  /// Offers each execution in one command, so that apply alone enforces the limits.
  private static func offerAll(_ leader: inout Leader, _ ids: [RecordID]) -> [Grant] {
    let session = leader.machine.allSessions.last?.id ?? .none
    let pairs = ids.map { GrantCommand.Pair(execution: $0, session: session) }
    leader.propose(.grant, GrantCommand(pairs: pairs).encoded())
    return leader.grants
  }

  static func pools(_ leader: inout Leader) {
    leader.worker(on: "h1")
    var pool = Pool(name: "db", units: 3)
    lifeCycle(
      &leader, "db", [.createPool, .updatePool, .deletePool], pool,
      Pool(name: "db", description: "d", units: 5, labels: [Label("a", "b")]),
      paths: "description units labels", create: CreatePoolRequest.init,
      update: UpdatePoolRequest.init, delete: DeletePoolRequest.init)
    leader.expectAccepted(.createPool, CreatePoolRequest(pool: pool))
    refuseJobs(
      &leader,
      [
        ("unknownReference", { $0.pools = [PoolClaim(pool: "none")] }),
        ("pool.claimTooLarge", { $0.pools = [PoolClaim(pool: "db", units: 4)] }),
        ("givenTwice", { $0.pools = [PoolClaim(pool: "db"), PoolClaim(pool: "db")] }),
        ("badPointer", { $0.fairnessPointer = "k" }), ("outOfRange", { $0.fairnessWeight = 1_001 }),
      ])
    leader.job("plain")
    leader.job("pooled") { $0.pools = [PoolClaim(pool: "db", units: 2)] }
    var ids = (0..<3).map { _ in leader.enqueue("pooled") }
    ids += (0..<2).map { _ in leader.enqueue("plain") { $0.pools = [PoolClaim(pool: "db")] } }
    pool.units = 1
    leader.expect("pool.poolTooSmall", .updatePool, UpdatePoolRequest(pool: pool))
    leader.expect("pool.claimed", .deletePool, DeletePoolRequest(pool: "db"))
    for units: UInt32 in [2, 6, 3] {
      let grants = offerAll(&leader, ids)
      leader.check(grants.count < ids.count)
      pool.units = units
      leader.expectAccepted(.updatePool, UpdatePoolRequest(pool: pool))
      for grant in grants { leader.complete(grant) }
    }
    leader.work()
  }

  static func rates(_ leader: inout Leader) {
    var queue = Queue(name: "fair", rate: RateLimit(permits: 3, burst: 3), depthLimitPerKey: 3)
    (queue.weights, queue.concurrencyPerKey) = ([.init(key: "key0", weight: 4)], 2)
    leader.expectAccepted(.updateQueue, UpdateQueueRequest(queue: queue))
    let limits: [Change<Job>] = [
      { $0.concurrency = Concurrency(limit: 3, limitPerKey: 1, keyPointer: "/k") },
      { $0.rate = RateLimit(permits: 2, period: .seconds(2), burst: 2) },
      { $0.rate = RateLimit(permits: 1, keyPointer: "/k") },
      { ($0.queue, $0.fairnessPointer, $0.fairnessWeight) = ("fair", "/k", 2) },
    ]
    for (index, change) in limits.enumerated() {
      let name = "limited\(index)"
      leader.job(name, change)
      var ids = (0..<5).map { key in leader.enqueue(name) { $0.payload = keyed(key % 2) } }
      ids.append(
        leader.enqueue(name) {
          ($0.concurrencyKey, $0.fairnessKey, $0.fairnessWeight) = ("c", "f", 9)
        }
      )
      if index == 3 {
        leader.expect("gate.keyFull", .enqueue, EnqueueRequest(job: name, payload: keyed(0)))
      }
      for _ in 0..<3 {
        let grants = offerAll(&leader, ids)
        leader.check(grants.count < ids.count)
        for grant in grants { leader.complete(grant) }
        leader.pass(.milliseconds(700))
      }
    }
    for path in ["rate", "weights", "depth_limit_per_key", "concurrency_per_key"] {
      leader.expectAccepted(
        .updateQueue, UpdateQueueRequest(queue: Queue(name: "fair"), updateMask: [path]))
    }
    leader.pass(.minutes(1))
    leader.work()
  }

  static func holds(_ leader: inout Leader) {
    leader.job("held") {
      ($0.queue, $0.pools) = ("held", [PoolClaim(pool: "db")])
      $0.concurrency = Concurrency(limitPerKey: 2, keyPointer: "/k")
    }
    for scope: Hold.Scope in [.key, .job, .queue, .pool] {
      let ids = [0, 0, 1].map { key in leader.enqueue("held") { $0.payload = keyed(key) } }
      guard let grant = offerAll(&leader, [ids[0]]).first else { return leader.check(false) }
      for name in ["other", scope == .pool ? "db" : ""] {
        leader.fail(grant, .snoozed) {
          $0.next = .hold(Hold(scope: scope, name: name, span: .minutes(1)))
        }
      }
      for grant in offerAll(&leader, ids) { leader.complete(grant) }
      if scope == .key || scope == .pool {
        leader.expectAccepted(.releaseHold, ReleaseHoldRequest(hold: leader.holds.first ?? ""))
        leader.work()
      }
      leader.pass(.minutes(1))
      leader.work()
    }
    leader.expect("notFound", .releaseHold, ReleaseHoldRequest(hold: "none"))
  }

  static func deduplication(_ leader: inout Leader) {
    refuseJobs(&leader, [("required", { $0.deduplication = Deduplication(conflict: .throttle) })])
    for conflict: Deduplication.Conflict in [
      .keep, .replace, .after, .refuse, .throttle, .debounce,
    ] {
      let name = "dedup\(conflict.rawValue)"
      let window: TimeSpan? = conflict == .throttle || conflict == .debounce ? .seconds(5) : nil
      let rule = Deduplication(conflict: conflict, keyPointer: "/k", window: window)
      leader.job(name) { $0.deduplication = rule }
      // The key is free, waits, runs and has ended.
      var running: [Grant] = []
      for stage in 0..<5 {
        let payload = json(#"{"k":1,"stage":\#(stage)}"#)
        leader.send(.enqueue, EnqueueRequest(job: name, payload: payload))
        if stage == 1 {
          if conflict == .debounce { leader.pass(.seconds(6)) }
          running = leader.dispatch()
        }
        if stage == 3 { for grant in running { leader.complete(grant) } }
      }
      for force in [false, true] {
        leader.send(.executeJob, ExecuteJobRequest(job: name, payload: keyed(1), force: force))
      }
      let own = EnqueueRequest(job: "plain", dedupKey: name, deduplication: rule)
      leader.send(.enqueueItems, bytes: Leader.items([own, EnqueueRequest(job: name), own]))
      leader.pass(.seconds(6))
      leader.work()
    }
  }

  static func approval(_ leader: inout Leader) {
    func approve(_ id: RecordID, revision: UInt64 = 0) -> ApproveExecutionRequest {
      ApproveExecutionRequest(execution: id.text, note: "fine", revision: revision)
    }
    leader.job("risky") {
      $0.approval = Approval(notSelf: true, expiresAfter: .minutes(1))
      ($0.schedule, $0.deduplication) = ("@daily", Deduplication(conflict: .replace))
    }
    leader.expect("approval.notWanted", .approveExecution, approve(leader.enqueue("plain")))
    let ids = (0..<4).map { key in leader.enqueue("risky") { $0.dedupKey = "k\(key)" } }
    leader.check(offerAll(&leader, ids).isEmpty)
    leader.expect("approval.own", .approveExecution, approve(ids[0]))
    leader.principal = BuiltInPrincipal.anonymous
    leader.enqueue("risky") { ($0.dedupKey, $0.payload) = ("k0", keyed(0)) }
    leader.expect("approval.anonymous", .approveExecution, approve(ids[0], revision: 1))
    leader.principal = "bob"
    leader.expect("approval.replaced", .approveExecution, approve(ids[0]))
    leader.expectAccepted(.approveExecution, approve(ids[0], revision: 1))
    leader.expect("approval.approved", .approveExecution, approve(ids[0], revision: 1))
    leader.expectAccepted(
      .refuseExecution, RefuseExecutionRequest(execution: ids[1].text, note: "no"))
    leader.expectAccepted(.cancelExecution, CancelExecutionRequest(execution: ids[2].text))
    leader.work()
    leader.pass(.minutes(2))
    leader.expect("executionEnded", .approveExecution, approve(ids[3]))
    leader.expect(nil, .requeue, bytes: leader.requeue(ids[1]) ?? [])
    leader.fire(leader.machine.schedule(named: "risky/default")?.id ?? .none)
    leader.proceed(leader.start(.purge) { $0.subject = "default" })
  }
}
