import Definitions
import Leader
import Messages
import Queries
import StateMachine
import Units

/// Random work in which the features of machine version 9 meet. Jobs are edited, deployed, deleted
/// and frozen while their executions wait and run.
extension Scripts {
  private static let features: [Change<Job>] = [
    { $0.pools = [PoolClaim(pool: "shared")] },
    { $0.rate = RateLimit(permits: 1, keyPointer: "/k") },
    { $0.concurrency = Concurrency(limitPerKey: 1, keyPointer: "/k") },
    { ($0.queue, $0.fairnessPointer) = ("slow", "/k") }, { $0.module = "mix" },
    { $0.deduplication = Deduplication(conflict: .after, keyPointer: "/k") },
    { $0.deduplication = Deduplication(conflict: .debounce, window: .seconds(2)) },
    { $0.approval = Approval(expiresAfter: .minutes(2)) }, { $0.secrets = [.init(name: "a")] },
    { $0.target = Target(mode: .all, wave: 1, waitForHost: .seconds(9)) },
    { $0.placement = Placement(required: "rack = a") }, { $0.schedule = "* * * * *" },
    { $0.timeouts = Timeouts(total: .minutes(1), finishWithin: .seconds(9)) },
    { $0.notify = NotifyPolicy(to: ["ops@example.org"], longerThan: .seconds(5)) },
    { $0.retention = Retention(completed: .init(count: 1), keepLast: 0) },
    { ($0.handler, $0.steps) = ("", [.init(name: "f0"), .init(name: "declared", needs: ["f0"])]) },
  ]

  /// Switches access control on. Some of the random requests then come from narrowed roles.
  static func roles(_ leader: inout Leader) {
    leader.expectAccepted(
      .enableAccess, EnableAccessRequest(principal: "ann", secretHash: secret("ann")))
    set(&leader, Settings(confineRoles: true), "confine_roles")
    leader.expectAccepted(
      .applyModule, apply(manifest("mix", handlers: #"{"name":"own","handler":"h.sh"}"#)))
    addPrincipal(&leader, "by-module", Binding(role: .operator, modules: ["mix"]))
    addPrincipal(&leader, "by-name", Binding(role: .admin, names: ["f*", "vm.*"]))
    addPrincipal(&leader, "publisher", Binding(role: .publisher, modules: ["mix"]))
    let session = leader.worker(on: "confined")
    guard let grant = leader.begin("own", on: session) else { return }
    leader.complete(grant) { $0.events = [EventDraft(name: "foreign.event")] }
    leader.complete(grant) { $0.events = [EventDraft(name: "mix.done")] }
    leader.close(session)
  }

  static func featureRandom(_ leader: inout Leader, seed: UInt64, steps: Int) {
    var mix = FeatureMix(random: SeededGenerator(seed: seed))
    prepare(&mix, &leader)
    for _ in 0..<steps { mix.step(&leader) }
    leader.pass(.hours(24 * 100))
    leader.clean()
  }

  static func prepare(_ mix: inout FeatureMix, _ leader: inout Leader) {
    leader.expectAccepted(.createPool, CreatePoolRequest(pool: Pool(name: "shared", units: 2)))
    leader.expectAccepted(.createSecret, CreateSecretRequest(secret: sealed("a")))
    leader.expectAccepted(.updateNoticeSettings, UpdateNoticeSettingsRequest(settings: mailServer))
    for name in ["plain", "f0", "f1", "f2", "f3"] { leader.job(name) }
    for job in ["", "f1"] {
      let consumer = Consumer(name: "c\(job)", filter: EventFilter(names: ["vm.*"]), job: job)
      leader.expectAccepted(.createConsumer, CreateConsumerRequest(consumer: consumer))
    }
    mix.deploy(&leader)
    for host in ["h0", "h1"] { leader.worker(on: host) }
  }

  struct FeatureMix {
    var random: SeededGenerator
    var features = Scripts.features
    /// The newest executions that were enqueued, whether they are live or not.
    var recent: [RecordID] = []

    mutating func pick<Item>(_ items: [Item]) -> Item? { Scripts.pick(items, &random) }
    mutating func isOne(in count: UInt64) -> Bool { random.below(count) == 0 }

    mutating func step(_ leader: inout Leader) {
      let name = pick(["f0", "f1", "f2", "f3", "declared"]) ?? ""
      let choice = random.below(20)
      guard choice < 12 else { return choice < 17 ? work(&leader) : lead(&leader) }
      if leader.machine.access.isOn, isOne(in: 2) {
        leader.principal = pick(["by-module", "by-name", "by-name", "publisher"]) ?? ""
      }
      switch choice {
      case 0..<4: enqueue(&leader, name)
      case 4..<7: define(&leader, name)
      case 7..<10: operate(&leader, name)
      default: publish(&leader)
      }
      leader.principal = "ann"
    }

    mutating func deploy(_ leader: inout Leader) {
      let handler = isOne(in: 8) ? "" : #"{"name":"declared",\#(pick(jobKeys) ?? "")}"#
      let text = """
        {"name":"mix","capabilities":{"jobs":{"handlers":[\(handler)]},\
        "routes":[{"name":"r","event":"vm.up","key":"/k","dedup":{"window":"5s"}}],\
        "events":{"listeners":[{"event":"vm.up","handler":"on.sh","coalesce":\(isOne(in: 2))}]}}}
        """
      leader.send(.applyModule, apply(json(text)))
    }

    private mutating func enqueue(_ leader: inout Leader, _ name: String) {
      var request = EnqueueRequest(job: name, payload: json(#"{"k":\#(random.below(3))}"#))
      switch random.below(10) {
      case 0: request.children = [EnqueueRequest(job: "f2"), EnqueueRequest(job: "f3")]
      case 1: request.parent = pick(recent)?.text ?? ""
      case 2: (request.dedupKey, request.deduplication) = ("k", Deduplication(conflict: .replace))
      case 3: request.target = Target(mode: .count, count: 2)
      case 4: request.delay = .seconds(3)
      default: break
      }
      guard case .success(let answer) = leader.send(.enqueue, request) else { return }
      recent = recent.suffix(7) + [Leader.id((try? EnqueueResponse(decoding: answer))?.execution)]
    }

    private mutating func define(_ leader: inout Leader, _ name: String) {
      var job = Job(name: name, handler: "run", retry: RetryPolicy(retries: isOne(in: 2) ? 1 : 0))
      for _ in 0..<2 { pick(features)?(&job) }
      switch random.below(12) {
      case 0, 1, 2: leader.send(.updateJob, UpdateJobRequest(job: job))
      case 3, 4, 5: leader.send(.applyJobs, ApplyJobsRequest(jobs: [job]))
      case 6, 7: deploy(&leader)
      case 8:
        let how: DeleteJobRequest.LiveExecutions = isOne(in: 3) ? .orphan : .cancel
        leader.send(.deleteJob, DeleteJobRequest(job: name, liveExecutions: how))
        leader.send(.createJob, CreateJobRequest(job: job))
      case 9:
        leader.send(
          isOne(in: 2) ? .disableModule : .enableModule, EnableModuleRequest(module: "mix"))
      case 10:
        let pool = Pool(name: "shared", units: UInt32(1 + random.below(4)))
        leader.send(.updatePool, UpdatePoolRequest(pool: pool))
      default:
        let windows = isOne(in: 2) ? [window] : []
        let queue = Queue(name: "slow", windows: windows, concurrencyPerKey: 1)
        leader.send(.updateQueue, UpdateQueueRequest(queue: queue))
      }
    }

    private mutating func operate(_ leader: inout Leader, _ name: String) {
      let id = pick(recent) ?? .none
      switch random.below(12) {
      case 0, 1: leader.send(.cancelExecution, CancelExecutionRequest(execution: id.text))
      case 2, 3, 4:
        let blocked = ListExecutionsRequest(pageSize: 5, state: .blocked)
        let found = leader.query(.listExecutions, blocked.encoded())
        let list = found.flatMap { try? ListExecutionsResponse(decoding: $0) }?.executions ?? []
        let request = ApproveExecutionRequest(execution: pick(list)?.id ?? id.text)
        leader.send(isOne(in: 4) ? .refuseExecution : .approveExecution, request)
      case 5, 6: if let body = leader.requeue(id) { leader.send(.requeue, bytes: body) }
      case 7: leader.delete(id)
      case 8, 9:
        var spec = OperationSpec(
          pick([.cancel, .requeue, .discard, .purge, .reprioritize]) ?? .cancel)
        (spec.filter, spec.failedOnly, spec.priority) = ("job = \(name)", true, 2)
        if spec.kind == .purge || spec.kind == .reprioritize { spec.subject = "default" }
        leader.send(spec.kind.command, bytes: StartOperationCommand(spec).encoded())
      case 10:
        let scope = pick([FreezeRequest.Scope.modules, .everything]) ?? .everything
        let filter = scope == .modules ? "" : "name = \(name)"
        let until = leader.clock + .seconds(10)
        leader.send(.freeze, FreezeRequest(scope: scope, filter: filter, untilTime: until))
      default:
        if let hold = pick(leader.holds) {
          leader.send(.releaseHold, ReleaseHoldRequest(hold: hold))
        }
      }
    }

    private mutating func publish(_ leader: inout Leader) {
      var request = events("vm.up", 1)
      switch random.below(6) {
      case 0:
        let payload = json(#"{"k":\#(random.below(2))}"#)
        leader.send(.callHook, CallHookRequest(module: "mix", route: "r", payload: payload))
      case 1:
        if isOne(in: 2) { request.events[0].notBeforeTime = leader.clock + .seconds(5) }
        leader.send(.publishEvents, request)
      case 2: leader.send(.reject, RejectRequest(consumer: "c", marks: leader.fetch("c")))
      case 3: leader.send(.acknowledge, AcknowledgeRequest(consumer: "c", marks: leader.fetch("c")))
      default: leader.leadConsumers()
      }
    }

    private mutating func work(_ leader: inout Leader) {
      let sessions = leader.machine.allSessions.map(\.id)
      if isOne(in: 20), let session = pick(sessions) {
        leader.propose(
          .sessionLost, SessionLostCommand(session: session, term: leader.term).encoded())
        leader.worker(on: "h\(random.below(3))", rack: isOne(in: 3) ? "b" : "a")
      }
      leader.dispatch(2)
      let leases = sessions.flatMap { leader.machine.leases(of: $0) }
      guard let lease = pick(leases), let grant = leader.machine.grant(of: lease.execution) else {
        return
      }
      switch random.below(10) {
      case 0, 1: leader.fail(grant, pick([.failed, .failed, .memory, .timeout]) ?? .failed)
      case 2: leader.fail(grant, .snoozed) { $0.next = .hold(Hold(scope: .job, span: .seconds(9))) }
      case 3:
        leader.send(.resolveSecrets, resolve(grant))
        leader.complete(grant) { $0.enqueues = [.init(job: "f0", parent: grant.execution.text)] }
      default: leader.complete(grant)
      }
    }

    private mutating func lead(_ leader: inout Leader) {
      leader.tick(after: .milliseconds(Int64(1 + random.below(5_000))))
      if let id = pick(leader.machine.operations.running) { leader.proceed(id, steps: 2) }
      switch random.below(12) {
      case 0: if let schedule = pick(leader.machine.allSchedules) { leader.fire(schedule.id) }
      case 1: leader.clean()
      case 2, 3: leader.notify(error: isOne(in: 3) ? "timed out" : nil)
      case 4, 5, 6: leader.planWindows()
      case 7: leader.beginTerm()
      default: break
      }
    }
  }
}
