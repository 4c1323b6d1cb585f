import Messages
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import Queries
@testable import StateMachine

/// Runs flows that are written in the syntax of `--step`, on the hosts `a`, `b` and `lb`. A command step
/// without a command gets `true`.
struct FlowBench {
  var node: SingleNode
  /// Nil selects the jobs without an edition of machine version 12, which runs under way still have.
  var edition: UInt32? = 2027 {
    didSet { if edition == nil { node.machine.version = min(node.machine.version, 12) } }
  }
  /// What each step writes, as `name=value` words. `ITEM` stands for the step's item.
  var outputs: [String: String] = [:]
  var results: [String: String] = [:]
  /// The steps that fail, and those that keep running until they are cancelled.
  var failing: Set<String> = []
  var hanging: Set<String> = []
  private(set) var sessions: [String: RecordID] = [:]
  /// The attempts of the latest call of `run`, in the order of their start.
  private(set) var attempts: [(host: String, lease: Lease)] = []
  private var held: [Grant] = []

  init(_ node: SingleNode = SingleNode()) {
    self.node = node
    for host in ["a", "b", "lb"] { join(host) }
  }

  mutating func join(_ host: String) {
    sessions[host] = node.worker(on: host, ["role": host == "lb" ? "lb" : "web"]) {
      $0.capabilities?.features += ["parameters", "workspace", "outputs"]
    }
  }

  mutating func lose(_ host: String) {
    node.disconnect(sessions.removeValue(forKey: host) ?? .none)
    for _ in 0..<3 { node.tick(after: .seconds(10)) }
  }

  @discardableResult
  mutating func define(
    _ name: String, _ steps: [String] = [], params: [String] = [],
    _ change: (inout Job) -> Void = { _ in }
  ) throws -> CommandOutcome {
    var job = Job(name: name)
    (job.edition, job.command) = (edition, steps.isEmpty ? "true" : "")
    job.steps = try steps.map { text in
      var step = try FlowStep(parsing: text)
      if step.job.isEmpty, step.command.isEmpty { step.command = "true" }
      return step
    }
    if name == "f" { job.placement = Placement(required: "role = web") }
    let properties = try params.map(JobParameter.init(text:)).map {
      JSON.Member($0.name, $0.schema)
    }
    if !params.isEmpty {
      job.payloadSchema = Bytes(
        JSON.object([.init("properties", .object(properties))]).encoded.utf8)
    }
    change(&job)
    return node.send(.createJob, CreateJobRequest(job: job))
  }

  mutating func start(_ payload: String = "") throws -> RecordID {
    try #require(node.enqueue("f") { $0.payload = Bytes(payload.utf8) })
  }

  /// Runs until nothing starts. Each attempt is offered first to another host than the one before, so a
  /// part that may leave its host does.
  /// - Returns: the names of the steps, in the order of their start.
  @discardableResult
  mutating func run() throws -> String {
    attempts = []
    while true {
      for grant in held where node.machine.liveExecution(grant.execution)?.cancelling == true {
        node.fail(grant, .cancelled)
        held.removeAll { $0.execution == grant.execution }
      }
      try node.settleFlows()
      let isStopping = held.contains {
        node.machine.liveExecution($0.execution)?.cancelling == true
      }
      let order = attempts.last?.host == "a" ? ["b", "a", "lb"] : ["a", "b", "lb"]
      if try !order.contains(where: { try startAttempt(on: $0) }), !isStopping {
        return attempts.map(\.lease.step).joined(separator: " ")
      }
    }
  }

  private mutating func startAttempt(on host: String) throws -> Bool {
    guard let session = sessions[host], let grant = node.dispatch([session], credits: 1).first
    else {
      return false
    }
    let lease = try node.flowLease(grant)
    attempts.append((host, lease))
    let item = (try? JSON(parsing: lease.item))?.plainText ?? ""
    let words = (outputs[lease.step] ?? "").replacing("ITEM", with: item).split(separator: " ")
    let report = AttemptReport(
      outputs: words.map { $0.split(separator: "=") }.map { Label("\($0[0])", "\($0[1])") })
    if hanging.contains(lease.step) {
      held.append(grant)
    } else if failing.contains(lease.step) || failing.contains("\(lease.step)=\(item)") {
      let fail = Fail(execution: grant.execution.text, token: grant.token.rawValue, report: report)
      node.send(.fail, FailExecutionRequest(fail: fail), session: grant.session)
    } else {
      node.complete(grant, result: results[lease.step] ?? "") { $0.report = report }
    }
    return true
  }

  /// Completes the attempts that hang.
  mutating func release() {
    for grant in held { node.complete(grant) }
    (held, hanging) = ([], [])
  }

  var hosts: String { attempts.map(\.host).joined(separator: " ") }

  func lease(_ step: String) throws -> Lease {
    try #require(attempts.last { $0.lease.step == step }).lease
  }

  /// The variables and parameters of each attempt of a step, separated by ` | `.
  func values(_ step: String) -> String {
    attempts.map(\.lease).filter { $0.step == step }.map { lease in
      let declared = JobParameters(schema: lease.launch?.parameterSchema ?? [])
      let parameters = declared?.variables(for: declared?.values(in: lease.payload) ?? []) ?? []
      return (lease.launch.orEmpty.environment + parameters).filter {
        !$0.key.hasPrefix("CARILLON_")
      }
      .map { "\($0.key)=\($0.value)" }.sorted().joined(separator: " ")
    }.joined(separator: " | ")
  }

  /// The state of a run, followed by the end reason of the part that failed it.
  func end(_ id: RecordID) -> String {
    let run = node.flowTop(id)
    return "\(run.state) \(run.failedPart?.endReason ?? "")".split(separator: " ").joined(
      separator: " ")
  }

  mutating func request(
    requeue id: RecordID, from: String = "", done: [String] = [], keepsDefinition: Bool = false
  ) throws -> CommandOutcome {
    var options = RequeueCommand.Options(isDryRun: false, keepsDefinition: keepsDefinition)
    (options.fromStep, options.doneSteps, options.note) = (
      from, done, done.isEmpty ? "" : "false alarm"
    )
    guard
      case .success(let bytes) = node.query(.requeueSource, GetExecutionRequest(execution: id.text)),
      let found = RequeueCandidate(bytes[...])
    else { throw Failure.gone("execution", id) }
    options.origins = [.init(jobVersion: found.jobVersion, before: found.before)]
    var body = RequeueCommand(sources: [found.source], options: options).encoded()
    if keepsDefinition, case .success(let whole) = node.query(Query(.keptDefinitions, body)) {
      body = whole
    }
    return node.apply([Command(CommandHeader(.requeue, principal: "ann"), body: body)])[0]
  }

  /// - Returns: the new run, and its plan without the parts that are simply kept or have yet to run.
  mutating func requeue(_ id: RecordID, from: String = "", done: [String] = []) throws
    -> (id: RecordID, plan: String)
  {
    let response = try request(requeue: id, from: from, done: done).message(
      RequeueExecutionsResponse.self)
    let item = try #require(response?.items.first)
    let usual: [RequeuePlan.Reason] = [.kept, .stillSkipped, .notRun, .unfinished, .follows]
    let parts = item.plan.orEmpty.parts.filter { !usual.contains($0.reason) }.map {
      "\($0.path):\($0.reason)"
    }
    let gates = item.plan.orEmpty.approvals.map { "\($0):approval" }
    return (try #require(RecordID(text: item.requeuedAs)), (parts + gates).joined(separator: " "))
  }
}
