import Messages
import Units

/// A random flow and the jobs that its steps run. All steps have different names of the same length, and
/// a step's job has the name of that step. A command is `create` or `derive`, and the name of its output.
struct StepGraph {
  static let top = "top"
  static let pool = Pool(name: "units", units: 2)
  /// The parameters `p` and `q`, the input `v`, and the other outputs. The output `z` is always 1.
  static let variables = ["p", "q", "v", "x", "y", "z"]
  private static let parameters =
    #"{"properties":{"p":{"x-variable":true,"default":"default"},"q":{"x-variable":true}}}"#

  var jobs: [String: Job] = [:]
  /// False for the jobs of release 0.5.0, which an upgrade has to migrate.
  private let isNew: Bool
  private let mayMove: Bool?
  private var count = 9
  /// A parameter has at most one writer, because an ambiguous parameter fails more steps than a variable.
  private var outputNames = ["x", "x", "x", "y", "y", "p", "q", "z"]

  /// What the enclosing steps rule out for a job.
  private struct Context {
    var depth = 0
    var hasLimits: Bool
    /// Whether the payload is an item, which has neither a list nor a place for parameters.
    var isItem = false
    /// Whether the hosts are already chosen, so that a job's own placement could match none of them.
    var isPlaced = false
  }

  init(isNew: Bool = true, hasLimits: Bool = false, _ random: inout SeededGenerator) {
    (self.isNew, mayMove) = (isNew, isNew && random.happens(150) ? true : nil)
    addJob(Self.top, Context(hasLimits: hasLimits), &random)
  }

  static func payload(_ p: String, key: UInt64 = 0) -> Bytes {
    Bytes(#"{"p":"\#(p)","key":\#(key),"list":["i","j"]}"#.utf8)
  }

  mutating func newName() -> String {
    count += 1
    return "s\(count)"
  }

  /// Adds a step that is always undone, and one that keeps its output. A requeue then has to compare the
  /// inputs of a kept step, which few random graphs require.
  mutating func addTemporaryResource() {
    let create = FlowStep(name: newName(), command: "create y")
    var (use, remove) = (create, create)
    (use.name, use.command, use.needs) = (newName(), "derive nothing", [create.name])
    (remove.name, remove.command) = (newName(), "derive nothing")
    (remove.when, remove.undoes) = (.always, [create.name])
    jobs[Self.top]?.steps += [create, use, remove]
  }

  /// Returns a job and the jobs of its steps, each after the jobs that it runs.
  func jobs(of name: String = top) -> [Job] {
    jobs[name].map { $0.steps.filter(\.runsJob).flatMap { jobs(of: $0.job) } + [$0] } ?? []
  }

  /// Returns the steps that lead to a step, ending with that step.
  func path(to name: String, in job: String = top) -> [FlowStep] {
    (jobs[job]?.steps ?? []).lazy.compactMap { step -> [FlowStep]? in
      let rest = step.name == name ? [] : path(to: name, in: step.job)
      return step.name == name || !rest.isEmpty ? [step] + rest : nil
    }.first ?? []
  }

  /// Returns the names of the outputs that a step writes, at any depth.
  func outputs(of step: FlowStep) -> [String] {
    ([step.command] + jobs(of: step.job).flatMap { [$0.command] + $0.steps.map(\.command) })
      .flatMap(\.words).filter(Self.variables.contains)
  }

  /// Returns whether a step leaves the host of its run.
  func leaves(_ step: FlowStep) -> Bool {
    !step.on.isEmpty || step.spread == true || jobs[step.job]?.placement != nil
  }

  var lines: [String] {
    jobs().reversed().flatMap { job -> [String] in
      let keys = [
        (job.placement?.required ?? "", job.placement != nil), ("target", job.target != nil),
        ("\(job.childPolicy)", !job.steps.isEmpty), ("workspace", job.workspace),
        ("parameters", !job.payloadSchema.isEmpty), ("retry", job.retry?.retries == 1),
        ("mayMove", job.mayMove == true), ("pool", !job.pools.isEmpty),
        ("key", job.concurrency != nil), (job.command, job.steps.isEmpty),
      ]
      return ["job \(job.name): " + keys.filter(\.1).map(\.0).joined(separator: ", ")]
        + job.steps.map { "  \($0.text)" }
    }
  }

  // MARK: Drawing

  private mutating func addJob(_ name: String, _ outer: Context, _ random: inout SeededGenerator) {
    var (job, context, isTop) = (Job(name: name), outer, outer.depth == 0)
    let isFlow = isTop || outer.depth < 3 && random.happens(600)
    if isTop || !outer.isPlaced && random.happens(300) {
      job.placement = Placement(required: isTop || random.happens(500) ? "role = web" : "role = lb")
      // An earlier graph must do the same after the raise, from which waves stop by default.
      let target = Target(mode: .all, wave: 2, stopAfter: isNew && outer.depth != 2 ? 0 : 10_000)
      if random.happens(isTop ? 80 : 400) { job.target = target }
    }
    if job.target != nil { (context.isPlaced, context.hasLimits) = (true, false) }
    let mayHaveWorkspace = isTop || job.placement == nil || isFlow && isNew
    job.workspace = mayHaveWorkspace && random.happens(isTop ? 400 : 500)
    if !outer.isItem, isTop || random.happens(500) {
      job.payloadSchema = Bytes(Self.parameters.utf8)
    }
    job.retry = RetryPolicy(
      retries: random.happens(200) ? 1 : 0, backoff: .fixed, delay: .milliseconds(100))
    if isFlow {
      job.mayMove = mayMove
      let policies: [Execution.ChildPolicy] = [.failParent, .failParent, .failParent, .continue]
      job.childPolicy =
        random.pick(policies + [job.target == nil ? .ignore : .continue]) ?? .continue
      if context.hasLimits, random.happens(500) {
        job.pools = [PoolClaim(pool: Self.pool.name, units: 1)]
      }
      if outer.hasLimits, isTop, random.happens(600) {
        job.concurrency = Concurrency(limitPerKey: 1, keyPointer: "/key")
      }
      // Steps whose order depends on their places in the file are drawn again.
      repeat {
        job.steps = drawOrder(isTop ? 3...6 : 2...3, &random)
      } while job.earlier(isNew: isNew) != job.with({ $0.steps.reverse() }).earlier(isNew: isNew)
      for index in job.steps.indices { job.steps[index] = fill(index, of: job, context, &random) }
    } else {
      job.command = command(&random)
    }
    jobs[name] = job
  }

  private mutating func command(_ random: inout SeededGenerator) -> String {
    let name = random.happens(650) ? random.pick(outputNames) : nil
    outputNames.removeAll { $0 == name && $0 < "x" }
    return (random.happens(600) ? "create " : "derive ") + (name ?? "nothing")
  }

  private mutating func drawOrder(_ size: ClosedRange<UInt64>, _ random: inout SeededGenerator)
    -> [FlowStep]
  {
    var steps: [FlowStep] = []
    for index in 0..<random.draw(size) {
      var step = FlowStep(name: newName())
      if index > 0, random.happens(350) {
        step.when = random.happens(550) ? .always : .failure
        step.undoesNothing = random.happens(200)
      }
      if !step.isCleanup || random.happens(500) {
        step.needs = steps.map(\.name).filter { random.happens($0 == steps.last?.name ? 650 : 200) }
      }
      steps.append(step)
    }
    return steps
  }

  /// Draws what a step runs, and its options.
  private mutating func fill(
    _ index: Int, of job: Job, _ outer: Context, _ random: inout SeededGenerator
  ) -> FlowStep {
    var (step, inner) = (job.steps[index], outer)
    let earlier = job.earlier(isNew: isNew)[step.name] ?? []
    let work = job.steps.filter { earlier.contains($0.name) && !$0.isCleanup }.map(\.name)
    if step.isCleanup, !step.undoesNothing {
      step.undoes = work.filter { _ in random.happens(500) }
      step.undoesAll = isNew && step.undoes.isEmpty
    }
    step.allowFailure = random.happens(100)
    if random.happens(120) {
      step.on = "role = lb"
    } else if isNew, !step.isCleanup, !outer.isPlaced, random.happens(100) {
      step.spread = true
    }
    let source = random.pick(job.steps.filter { step.needs.contains($0.name) && !$0.isCleanup })
    let output = source.flatMap { one in outputs(of: one).first.map { "outputs.\(one.name).\($0)" }
    }
    if !outer.isItem, random.happens(140) {
      let list = isNew && !step.isCleanup && random.happens(600) ? output : nil
      step.forEach = "/" + (list?.replacing(".", with: "/") ?? "payload/list")
      (inner.isItem, inner.hasLimits) = (true, false)
    }
    if let output, source?.runsJob == false, source?.forEach == "", random.happens(300) {
      step.condition = "\(output) > 400"
    } else if !job.payloadSchema.isEmpty, random.happens(130) {
      step.condition = "params.p = " + (random.happens(400) ? "run" : "other")
    }
    if isNew, random.happens(150) {
      let sources = [
        output, inner.isItem && !outer.isItem ? "item" : nil, outer.isItem ? nil : "payload.key",
      ]
      step.inputs = random.pick(sources.compactMap(\.self)).map { [Label("v", $0)] } ?? []
    }
    if !outer.isItem, random.happens(80) { step.payload = Self.payload("own") }
    if random.happens(outer.depth == 0 ? 250 : 120) {
      inner.depth += 1
      inner.isPlaced = outer.isPlaced || leaves(step) || step.isCleanup
      addJob(step.name, inner, &random)
      step.job = step.name
    } else {
      step.command = command(&random)
    }
    let own = jobs[step.job]
    if own?.target == nil, random.happens(100) { step.retries = 1 }
    if isNew, job.workspace, own?.workspace == true, !leaves(step), random.happens(300) {
      step.shareWorkspace = true
    }
    return step
  }
}

extension Job {
  func with(_ change: (inout Job) -> Void) -> Job {
    var job = self
    change(&job)
    return job
  }

  /// The policy for the job's steps. In a run host by host, a failed step ends the run on its host.
  var stepPolicy: Execution.ChildPolicy { target == nil ? childPolicy : .failParent }

  /// For each step, the steps that the manual promises it waits for, directly or indirectly.
  var earlier: [String: Set<String>] { earlier(isNew: true) }

  fileprivate func earlier(isNew: Bool) -> [String: Set<String>] {
    var earlier = Dictionary(uniqueKeysWithValues: steps.map { ($0.name, Set<String>()) })
    func order(_ step: FlowStep, after needs: [String]) {
      for need in needs where need != step.name && earlier[need]?.contains(step.name) == false {
        let added = earlier[need, default: []].union([need])
        earlier = earlier.mapValues { $0.contains(step.name) ? $0.union(added) : $0 }
        earlier[step.name]?.formUnion(added)
      }
    }
    for step in steps { order(step, after: step.needs) }
    for step in steps.reversed()
    where step.isCleanup && step.needs.isEmpty
      || isNew && step.when == .failure && !step.undoesNothing
    {
      order(step, after: steps.filter { !$0.isCleanup }.map(\.name))
    }
    for step in steps.reversed() where step.when == .always && step.needs.isEmpty {
      order(step, after: steps.filter { $0.when == .failure }.map(\.name))
    }
    return earlier
  }

  /// Returns the ordinary steps whose work a step undoes.
  func undone(by step: FlowStep) -> [FlowStep] {
    guard step.isCleanup, !step.undoesNothing else { return [] }
    let names = step.undoes.isEmpty ? earlier[step.name] ?? [] : Set(step.undoes)
    return steps.filter { names.contains($0.name) && !$0.isCleanup }
  }
}

extension FlowStep {
  /// The outputs that the step's condition, list and inputs name.
  var reads: [(step: String, name: String)] {
    ([condition, forEach] + inputs.map(\.value)).map(\.words).filter { $0.first == "outputs" }
      .map { ($0[1], $0[2]) }
  }
}

extension String {
  fileprivate var words: [String] { split { " ./".contains($0) }.map(String.init) }
}
