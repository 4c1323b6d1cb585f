import Leader
import Messages
import Queries
import StateMachine
import Units

/// Runs a random graph several times at once on busy and unreliable hosts, and reports what happens to
/// `GraphModel`.
struct GraphRuns {
  private let cluster: GraphCluster
  private var random: SeededGenerator
  private var model: GraphModel

  init(seed: UInt64, _ mutations: StateMutations) {
    var random = RandomStreams(seed: seed).runs
    var graph = StepGraph(hasLimits: true, &random)
    if seed % 8 == 7 { graph.addTemporaryResource() }
    cluster = GraphCluster(graph, version: StateMachine.newestVersion, mutations)
    (self.random, model) = (random, GraphModel(graph: graph))
  }

  mutating func run() -> GraphCheck.Report {
    for round in 0..<600 where cluster.violation == nil {
      let (isHealed, active) = (round >= 50, model.runs.count { !$0.isOver })
      if isHealed, active == 0 { break }
      for host in GraphCluster.hosts
      where cluster.sessions[host] == nil && (isHealed || random.happens(60)) {
        cluster.connect(host)
      }
      if !isHealed, active < 3, random.happens(300) { startRun() }
      if !isHealed { interfere() }
      cluster.wait(.seconds(2))
      observe()
      for work in cluster.running where random.happens(600) {
        let isCleanup = work.lease.runOutcome != .unspecified
        let outputs = cluster.end(work, fails: random.happens(isCleanup ? 200 : 120))
        if !outputs.isEmpty { model.outputs[work.lease.execution] = outputs }
        observe()
      }
      // A host that is busy with other work offers no credit.
      let free = GraphCluster.hosts.filter { _ in random.happens(600) }
      observe(cluster.grant(cluster.readyWork(on: free, credits: 2)))
    }
    if let run = model.runs.first(where: { !$0.isOver }) { cluster.fail("\(run.id) has not ended") }
    let parts = model.runs.flatMap { $0.tree?.all ?? [] }
    let cases =
      cluster.history.flatMap { $0.split(separator: " ").map(String.init) }
      + parts.flatMap { ["\($0.kind)", $0.execution.endReason] }
    let states = parts.map {
      "\($0.path) \($0.execution.id) \($0.node.skipped ? "skipped" : "\($0.execution.state)") "
        + "\($0.node.kept ? "kept " : "")\($0.execution.endReason)"
    }
    return .init(history: cluster.history + states, violation: cluster.violation, cases: Set(cases))
  }

  /// Requeues an ended run, or else starts a new run.
  private mutating func startRun() {
    guard
      let index = random.pick(
        model.runs.indices.filter { model.runs[$0].isOver && !model.runs[$0].isRequeued }),
      let old = model.runs[index].tree, random.happens(old.isCompleted ? 300 : 900)
    else {
      let key = random.below(2)
      return model.runs.append(.init(id: cluster.enqueue(key: key), key: key))
    }
    let from = random.happens(250) ? random.pick(old.job.steps)?.name ?? "" : ""
    let (id, plan) = cluster.requeue(old.execution.id, from: from)
    model.runs[index].isRequeued = true
    model.runs.append(
      .init(id: id, key: model.runs[index].key, old: old, from: from, plan: plan.parts))
  }

  private mutating func interfere() {
    observe()
    let live = model.runs.flatMap { $0.tree?.all ?? [] }.filter { $0.isCreated && !$0.hasRun }
    switch random.below(100) {
    case 0..<8:
      guard let any = random.pick(live), let run = any.lineage.last else { return }
      let part = !run.hasRun && random.happens(600) ? run : any
      model.cancelled.insert(part.execution.id)
      cluster.cancel(part.execution.id, "\(run.execution.id)/\(part.path)")
    case 8..<13:
      guard let host = random.pick(live.compactMap(\.work?.host)), cluster.sessions[host] != nil
      else { return }
      let forgets = random.happens(300)
      model.lostHosts.insert(host)
      if forgets { model.forgottenHosts.insert(host) }
      cluster.lose(host, forgets: forgets)
    case 13..<17: cluster.wait(.minutes(6))
    case 17..<21: cluster.reload()
    default: break
    }
  }

  /// Shows the model the runs in progress, and the attempts that have just started.
  private mutating func observe(_ started: [GraphWork] = []) {
    guard cluster.violation == nil, cluster.hasChanged || !started.isEmpty else { return }
    cluster.hasChanged = false
    let previous = model.work
    for work in started { model.work[work.lease.execution] = work }
    var ended: [GraphPart] = []
    for index in model.runs.indices where !model.runs[index].isOver {
      var nodes = cluster.nodes(of: model.runs[index].id)[...]
      let tree = GraphPart(&nodes, in: nil, old: model.runs[index].old, model)
      model.runs[index].tree = tree
      let run = model.runs[index]
      for part in tree.all where started.contains(where: { $0.token == part.work?.token }) {
        model.checkStart(of: part, after: previous[part.execution.id]?.host, in: run)
      }
      guard run.isOver else { continue }
      cluster.history.append("end \(run.id): \(tree.execution.state) \(tree.execution.endReason)")
      model.checkEnd(of: run)
      ended.append(tree)
    }
    // A run that completes at the same time ends the alert.
    if let run = ended.first(where: \.hasNewFailedCleanup), !ended.contains(where: \.isCompleted) {
      let answer = cluster.node.answer(.getJob, GetJobRequest(job: StepGraph.top))
      let health = (try? Job(decoding: answer ?? []))?.health?.state ?? .healthy
      model.require(health != .healthy, run, "has raised no alert")
    }
    model.checkLimits(running: cluster.running)
    if let violation = model.violation { cluster.fail(violation) }
  }
}
