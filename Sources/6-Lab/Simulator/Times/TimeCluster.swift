import Leader
import Messages
import Queries
import Scheduler
import StateMachine
import Units

/// The real state machine and scheduler with one job, one schedule and one host. It runs without Raft,
/// which keeps a seed cheap.
final class TimeCluster {
  static let schedule = "load/daily"

  var history: [String] = []
  private(set) var violation: String?
  private(set) var node = LogFollower(StateMachine())
  /// The wall clock, which only an outage lets pass without the leader.
  var now = Year.start + .minutes(1)
  private(set) var session = RecordID.none
  private(set) var running: [(grant: Grant, due: Instant)] = []
  private var scheduler = Scheduler()
  private let mutations: StateMutations

  var machine: StateMachine { node.machine }

  init(
    _ schedule: Schedule, isFlow: Bool = false, _ mutations: StateMutations = [],
    version: UInt32 = StateMachine.newestVersion
  ) {
    self.mutations = mutations
    apply(.raiseVersion, RaiseVersionCommand(version).encoded())
    let command = "load $CARILLON_DUE"
    var job = Job(name: "load", command: isFlow ? "" : command)
    if isFlow { job.steps = [FlowStep(name: "only", command: command)] }
    require(.createJob, CreateJobRequest(job: job))
    require(.createSchedule, CreateScheduleRequest(schedule: schedule))
    var hello = Hello(name: "db", capacity: 99, labels: [Label("host", "db")])
    hello.anyHandler = true
    hello.capabilities = Capabilities(
      features: WorkerFeature.allCases.map(\.rawValue), bootId: "db")
    session =
      apply(.openSession, OpenSessionRequest(hello: hello).encoded()).flatMap(
        ClientCommands.session) ?? .none
    electLeader()
  }

  func fail(_ text: String) { violation = violation ?? text }

  func log(_ text: String) { history.append("\(Instant(seconds: now.seconds)) \(text)") }

  /// A new leader knows only what was stored.
  func electLeader() {
    let before = machine.memoryLines
    do { try node.reload(with: mutations) } catch { fail("the state cannot be loaded: \(error)") }
    let changed = Set(before).symmetricDifference(machine.memoryLines)
    if !changed.isEmpty { fail("a restart changes the state: \(changed.sorted())") }
    scheduler = Scheduler()
  }

  /// Does the leader's work until nothing is left.
  func lead() {
    for _ in 0..<200 {
      let (before, time) = (machine.index, max(now, machine.time))
      for command in scheduler.decide(about: machine, now: time, fires: true).commands {
        apply(command)
      }
      if let step = scheduler.seedingStep(of: machine).flatMap(node.answer) {
        apply(.seedTimes, step)
      }
      for operation in machine.operations.running.compactMap({ machine.operations[$0] }) {
        guard
          case .dueTimes(let schedule, let maximum)? = machine.nextWork(of: operation, now: time),
          let step = node.answer(
            scheduler.step(of: operation, schedule, maximum: maximum, in: machine))
        else { continue }
        apply(.operationStep, step)
      }
      while let command = machine.diagnoseJobs() { apply(command) }
      if machine.index == before { return }
    }
    fail("the leader proposes commands without end")
  }

  /// Starts the runs that are ready, and returns the times that their handlers receive.
  func grant() -> [Instant] {
    let (pairs, before) = (
      machine.readyWork(for: [FreeSession(session: session, credits: 99)]), running.count
    )
    if !pairs.isEmpty { apply(.grant, GrantCommand(pairs: pairs).encoded()) }
    return running.dropFirst(before).map(\.due)
  }

  /// Ends an attempt, and returns whether it has completed.
  func end(_ index: Int, fails: Bool) -> Bool {
    let grant = running.remove(at: index).grant
    guard let lease = machine.leases(of: session).first(where: { $0.token == grant.token }) else {
      return false
    }
    let outcome: Attempt.Outcome =
      lease.cancelling != nil ? .cancelled : fails ? .failed : .completed
    apply(ClientCommands.report(grant.execution, grant.token, outcome, session: session))
    return outcome == .completed
  }

  /// Returns the top-level runs, oldest first.
  var runs: [Execution] {
    let request = ListExecutionsRequest(pageSize: 1_000, job: "load", omitParts: true)
    let page = node.answer(.listExecutions, request).flatMap {
      try? ListExecutionsResponse(decoding: $0)
    }
    return page?.executions.reversed() ?? []
  }

  var isHealthy: Bool {
    node.answer(.getJob, GetJobRequest(job: "load")).flatMap { try? Job(decoding: $0) }?.health?
      .state == .healthy
  }

  func require(_ kind: CommandKind, _ request: some WireMessage) {
    if apply(kind, request.encoded()) == nil { fail("\(kind) was rejected") }
  }

  /// Returns nil if the command is rejected.
  @discardableResult func apply(_ kind: CommandKind, _ body: Bytes) -> Bytes? {
    apply(Command(CommandHeader(kind, principal: "test"), body: body))
  }

  @discardableResult private func apply(_ command: Command) -> Bytes? {
    let output = node.apply(command, at: now, term: Term(1))
    for case .granted(let grant) in output.leaderEffects {
      running.append((grant, node.lease(of: grant)?.due?.dueTime ?? .epoch))
    }
    guard case .success(let answer) = output.outcomes.first else { return nil }
    return answer
  }
}
