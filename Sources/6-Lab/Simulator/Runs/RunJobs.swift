import Definitions
import Messages
import StateMachine
import Units

/// Draws the definitions of the flows and fleet jobs that the operators work with. Every command
/// contains the number of its revision, so a lease shows which definition it came from.
struct RunJobs {
  static let prefix = "run-"
  static let task = "run-task"
  static let gate = "run-gate"
  static let fleet = "run-fleet"
  static let inner = "run-inner"
  static let release = "run-release"
  static let rollout = "run-rollout"
  static let moduleTask = "run-module-task"
  static let moduleRollout = "run-module-rollout"

  /// The jobs without a module. Each follows the jobs that its steps may run.
  static let standalone = [task, gate, fleet, inner, release, rollout]
  static let all = standalone + [moduleTask, moduleRollout]
  static let scheduled = [inner, rollout]
  static let module = "rollouts"
  static let queue = "runs"
  static let hosts = 3
  /// The list that steps fan out over, as a member of every payload and every result.
  static let list = #""list":[1,2]"#
  static let listCount = 2
  /// The configuration that shows a worker that the job has left `on_lost` at its default.
  static let startsOnce = Bytes(#"{"once":true}"#.utf8)

  var random: SeededGenerator
  private(set) var revision = 0

  init(random: SeededGenerator) { self.random = random }

  /// Draws a new revision of a job that has no module.
  /// - Parameter version: the cluster's. Under version 12, every second revision has the edition.
  mutating func job(_ name: String, at version: UInt32) -> Job {
    revision += 1
    var job = Job(name: name, queue: Self.queue)
    switch name {
    case Self.inner: job.steps = steps(running: [Self.task, Self.gate])
    case Self.release:
      job.steps = steps(running: [Self.task, Self.gate, Self.fleet, Self.inner, Self.moduleTask])
      let conflict: Deduplication.Conflict? = random.pick([.after, .after, .replace, .keep])
      job.deduplication = Deduplication(conflict: conflict ?? .after, keyPointer: "/key")
    case Self.rollout: job.steps = steps(running: [Self.task, Self.gate, Self.inner])
    default: job.command = "\(name) \(revision)"
    }
    if name == Self.fleet || name == Self.rollout { job.target = target(at: version) }
    if name == Self.gate || name != Self.task && random.happens(250) {
      job.approval = Approval(
        by: .operator, notSelf: true, expiresAfter: random.happens(200) ? .seconds(1) : nil)
    }
    if !job.steps.isEmpty || job.target != nil {
      job.childPolicy = random.pick([.failParent, .continue, .ignore]) ?? .unspecified
    }
    if job.runsCommands, random.happens(300) {
      job.retry = RetryPolicy(retries: 1, backoff: .fixed, delay: .milliseconds(100))
    }
    if job.runsCommands, version.follows(.commandsStartOnce) {
      // Repeatable commands remain the majority, because `SuspectOracle` needs repeated losses.
      if revision % 3 == 0 {
        job.config = Self.startsOnce
      } else {
        job.repeatLostAttempts()
      }
    }
    // A run cannot wait out the default of an hour, which also applies after an upgrade.
    if job.runsCommands {
      job.timeouts = Timeouts(withoutContact: revision % 6 == 0 ? .seconds(1) : .zero)
    }
    if revision % 2 == 0 { job.edition = Edition.only }
    job.steps = Self.statingUndoes(job.steps)
    return job
  }

  private static func statingUndoes(_ steps: [FlowStep]) -> [FlowStep] {
    steps.map { step in
      var step = step
      step.undoesAll = step.isCleanup
      return step
    }
  }

  /// Draws the jobs of a new release of the module. Some releases omit `moduleTask`.
  mutating func moduleJobs(mayOmitTask: Bool, at version: UInt32) -> [Job] {
    revision += 1
    var task = Job(name: Self.moduleTask, command: "\(Self.moduleTask) \(revision)")
    var rollout = Job(name: Self.moduleRollout)
    let hasTask = !mayOmitTask || random.happens(850)
    rollout.steps = Self.statingUndoes(
      steps(running: hasTask ? [Self.moduleTask] : []))
    rollout.target = target(at: version)
    if random.happens(400) { task.approval = Approval(by: .operator, notSelf: true) }
    if random.happens(400) { rollout.approval = Approval(by: .operator, notSelf: true) }
    return hasTask ? [task, rollout] : [rollout]
  }

  private mutating func target(at version: UInt32) -> Target {
    var target = Target(mode: .all, waitForHost: .seconds(1))
    if random.happens(700) {
      target.wave = UInt32(random.draw(1...2))
    } else {
      target.wavePercent = 50
    }
    if random.happens(250) { target.canary = 1 }
    // Both behaviours occur under each machine version, and one of them is its default.
    let (stop, neverStop): (UInt32, UInt32) =
      version.follows(.wavesStopByDefault) ? (0, 10_000) : (1, 0)
    target.stopAfter = random.happens(250) ? stop : neverStop
    if random.happens(250) { target.wavePause = .milliseconds(100) }
    return target
  }

  private mutating func steps(running jobs: [String]) -> [FlowStep] {
    var steps: [FlowStep] = []
    let count = Int(random.draw(2...4))
    for index in 0..<count {
      var step = FlowStep(name: "s\(index)")
      if random.happens(500), let job = random.pick(jobs) {
        step.job = job
      } else {
        step.command = "\(step.name) \(revision)"
      }
      let isLast = index == count - 1
      if index > 0, random.happens(isLast ? 600 : 150) {
        step.when = random.happens(750) ? .always : .failure
      }
      // A cleanup step without `needs` waits for all other steps, so only the last step omits them.
      if step.isCleanup ? !isLast || random.happens(300) : random.happens(800),
        let need = random.happens(700) ? steps.last : random.pick(steps)
      {
        step.needs = [need.name]
      }
      if !step.isCleanup, random.happens(200) {
        let source = steps.last { !$0.runsJob && $0.forEach.isEmpty && !$0.isCleanup }
        step.forEach = source.map { "/results/\($0.name)/list" } ?? "/payload/list"
        step.parallel = UInt32(random.below(2))
      }
      step.allowFailure = random.happens(150)
      if !step.runsJob, random.happens(100) { step.on = "host = w0" }
      steps.append(step)
    }
    return steps
  }

  // MARK: Manifests

  /// Returns the manifest that declares the jobs from `moduleJobs`.
  static func manifest(of jobs: [Job]) -> Bytes {
    let handlers = jobs.map { job in
      var members = [text("name", job.name), text("queue", queue), text("command", job.command)]
      if job.runsCommands { members.append(#""retry":{"onLost":"repeat"}"#) }
      if job.approval != nil { members.append(#""approval":{"by":"operator","notSelf":true}"#) }
      if let target = job.target { members.append(#""target":\#(json(target))"#) }
      if !job.steps.isEmpty { members.append(#""steps":\#(array(job.steps.map(json)))"#) }
      return object(members)
    }
    let capabilities = #""capabilities":{"jobs":{"handlers":\#(array(handlers))}}"#
    return Bytes(object([text("name", module), capabilities]).utf8)
  }

  private static func json(_ target: Target) -> String {
    object([
      number("wave", target.wave), number("wavePercent", target.wavePercent),
      number("canary", target.canary), number("stopAfter", target.stopAfter),
      text("waitForHost", "1s"), text("wavePause", target.wavePause == nil ? "" : "100ms"),
    ])
  }

  private static func json(_ step: FlowStep) -> String {
    object([
      text("name", step.name), text("job", step.job), text("command", step.command),
      #""needs":\#(array(step.needs.map { "\"\($0)\"" }))"#,
      text("when", step.when == .always ? "always" : step.when == .failure ? "failure" : ""),
      #""allowFailure":\#(step.allowFailure)"#, text("forEach", step.forEach),
      number("parallel", step.parallel), text("on", step.on),
      text("undoes", step.undoesAll ? "all" : ""),
    ])
  }

  private static func text(_ key: String, _ value: String) -> String {
    value.isEmpty ? "" : #""\#(key)":"\#(value)""#
  }

  private static func number(_ key: String, _ value: UInt32) -> String {
    value == 0 ? "" : #""\#(key)":\#(value)"#
  }

  private static func object(_ members: [String]) -> String {
    "{\(members.filter { !$0.isEmpty }.joined(separator: ","))}"
  }

  private static func array(_ items: [String]) -> String { "[\(items.joined(separator: ","))]" }
}

extension Job {
  mutating func repeatLostAttempts() {
    if retry == nil { retry = RetryPolicy() }
    retry?.onLost = .repeat
  }
}
