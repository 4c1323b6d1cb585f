import Leader
import Messages
import Queries
import StateMachine
import Units

/// What the leader does in the background, and workers that can run every job.
extension Leader {
  /// Advances time, and then finishes the work that has become due.
  mutating func pass(_ duration: TimeSpan) {
    tick(after: duration)
    finishSteps()
  }

  // MARK: Workers

  static let capabilities = Capabilities(
    runtimes: ["python", "typescript"],
    features: ["commands", "launch", "secrets", "masking", "sandbox", "memory", "processes"],
    users: ["*"])

  @discardableResult
  mutating func worker(
    on host: String, rack: String = "a", boot: String = "",
    _ change: (inout Hello) -> Void = { _ in }
  ) -> RecordID {
    var hello = Hello(name: host, capacity: 50, labels: [Label("rack", rack)], anyHandler: true)
    hello.host = host
    hello.handlers = [HandlerName(name: "run", version: "1.2")]
    hello.capabilities = Leader.capabilities
    hello.capabilities?.features += [
      "keep-background", "success-exit-codes", "parameters", "reuse",
      LauncherName.feature(of: "box"),
    ]
    hello.capabilities?.features += workerFeatures
    hello.capabilities?.bootId = boot
    hello.capabilities?.bootTime = boot.isEmpty ? nil : clock
    change(&hello)
    return open(hello)
  }

  /// Runs rounds of grants until nothing is ready. The attempts of the named jobs fail.
  mutating func work(failing: Set<String> = [], rounds: Int = 20) {
    for _ in 0..<rounds {
      finishSteps()
      let grants = dispatch()
      if grants.isEmpty { return }
      for grant in grants {
        if failing.contains(grant.jobName) { fail(grant) } else { complete(grant) }
      }
    }
  }

  /// Enqueues an execution and starts it. A grant that is void counts as unexpected.
  mutating func begin(
    _ job: String, on session: RecordID, file: String = #fileID, line: UInt = #line,
    _ change: (inout EnqueueRequest) -> Void = { _ in }
  ) -> Grant? {
    let grant = offer(enqueue(job, change), to: session)
    check(grant != nil, file: file, line: line)
    return grant
  }

  /// The ids of the holds in force.
  var holds: [String] {
    let found = query(.listHolds, ListHoldsRequest().encoded())
    return found.flatMap { try? ListHoldsResponse(decoding: $0) }?.holds.map(\.id) ?? []
  }

  // MARK: Ended executions

  /// The body of a `requeue` command; nil if the execution has not ended.
  func requeue(_ id: RecordID, restartsFlow: Bool = false) -> Bytes? {
    let found = query(.requeueSource, GetExecutionRequest(execution: id.text).encoded())
    guard var source = found.flatMap({ RequeueCandidate($0[...]) })?.source else { return nil }
    source.restartsFlow = restartsFlow
    return RequeueCommand(sources: [source]).encoded()
  }

  mutating func delete(_ id: RecordID) {
    if let body = query(.deletion, GetExecutionRequest(execution: id.text).encoded()) {
      send(.deleteExecution, bytes: body)
    }
  }

  /// Runs retention until nothing is due.
  mutating func clean() {
    var planner = RetentionPlanner()
    for _ in 0..<100 {
      guard let found = planner.begin(machine, now: clock).flatMap(answer) else { return }
      let (command, pace) = planner.end(found)
      if let command { apply([command]) }
      if pace == .idle { return }
    }
  }

  // MARK: Consumers

  /// Counts backlogs, and delivers events to the consumers that have a job.
  mutating func leadConsumers() {
    var planner = ConsumerPlanner()
    for second in 0..<Int64(20) where planner.wakeUp(machine) != nil {
      guard let step = planner.next(machine, now: .zero + .seconds(second), startsJobs: true),
        let body = answer(step.query), !body.isEmpty
      else { continue }
      propose(step.kind, body)
    }
  }

  @discardableResult
  mutating func fetch(_ consumer: String, count: UInt32 = 100) -> [DeliveryMark] {
    let request = FetchRequest(consumer: consumer, count: count)
    guard let plan = query(.deliveryPlan, request.encoded()).flatMap({ DeliveryPlan($0) }),
      case .success(let receipt) = propose(.deliver, plan.command)
    else { return [] }
    return plan.response(to: receipt).deliveries.map {
      DeliveryMark(offset: $0.event?.offset ?? 0, token: $0.token)
    }
  }

  /// Starts an operation on events, and proposes its steps until it has ended or has to wait.
  mutating func run(_ spec: OperationSpec?) {
    guard let spec, let body = query(.operationCount, StartOperationCommand(spec).encoded()),
      case .success(let answer) = send(spec.kind.command, bytes: body)
    else { return }
    proceed(Leader.id((try? Operation(decoding: answer))?.id))
  }

  // MARK: Notifications and windows

  /// Tries each message that is due. All tries fail if there is an error.
  mutating func notify(only: String? = nil, error: String? = nil, isRejected: Bool = false) {
    if let command = machine.diagnoseJobs() { apply([command, command]) }
    // The second command is void.
    if let command = machine.decideAlerts(
      cluster: "c1", readingLogWith: { _ in ListLogsResponse() })
    {
      apply([command, command])
    }
    for recipient in machine.dueRecipients(at: clock) where only ?? recipient == recipient {
      if let seal = machine.planMessage(for: recipient) { propose(.sealNotices, seal.encoded()) }
      guard let message = machine.outgoingNotifications(for: recipient) else { continue }
      var settle = SettleNotificationsCommand(message)
      (settle.error, settle.isRejected) = (error, isRejected)
      if error != nil { settle.retryAfter = .seconds(20) }
      // The second command is void.
      let command = Command(CommandHeader(.settleNotices), body: settle.encoded())
      apply([command, command])
    }
  }

  /// Plans a window that begins in ten seconds and lasts for ten, for each queue that needs a plan.
  mutating func planWindows() {
    for queue in machine.queuesToPlan(at: clock, limit: 10) {
      var plan = WindowPlan()
      (plan.computed, plan.note) = (clock, "maintenance")
      (plan.start, plan.end) = (clock + .seconds(10), clock + .seconds(20))
      let command = PlanWindowCommand(
        queue: queue.name, number: queue.number, zones: machine.zones.hash, plan: plan)
      propose(.planWindow, command.encoded())
    }
  }
}
