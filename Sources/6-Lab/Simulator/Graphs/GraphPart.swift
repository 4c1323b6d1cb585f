import Messages

/// A run, step, item or host, as `GetFlow` shows it at one moment, with what the rules say about it.
final class GraphPart {
  enum Kind { case command, steps, items, hosts }
  /// The possible values of each name. Several values are ambiguous, and `unknown` stands for any.
  typealias Values = [String: Set<String>]
  static let unknown: Set<String> = ["?"]

  let node: FlowNode
  let execution: Execution
  let kind: Kind
  /// The step that the part is, or that it is an item or a host of.
  let step: FlowStep
  /// The job of the part's execution, which for a command step is the flow's.
  let job: Job
  let leavesHost: Bool
  /// The name of the part in the plan of a requeue.
  let path: String
  private(set) weak var parent: GraphPart?
  private(set) var parts: [GraphPart] = []
  /// The same part at the end of the run that this run repeats.
  let old: GraphPart?
  /// The latest attempt of a command, and the outputs that its worker has last reported.
  let work: GraphWork?
  private let written: [Label]
  private let outputNames: [String]
  let wasCancelled: Bool
  /// Whether the part is a host of a target, and its run may have given up waiting for that host.
  let isOnLostHost: Bool

  /// Removes the part and its descendants from the beginning of `nodes`.
  init(
    _ nodes: inout ArraySlice<FlowNode>, in parent: GraphPart?, old: GraphPart?, _ model: GraphModel
  ) {
    let node = nodes.popFirst() ?? FlowNode()
    let (isStep, execution) = (parent?.kind == .steps, node.execution ?? Execution())
    let own = isStep ? parent?.job.steps.first { $0.name == node.step } : parent?.step
    let step = own ?? FlowStep(job: StepGraph.top)
    let job = model.graph.jobs[step.job] ?? parent?.job ?? Job()
    let name = isStep ? node.step : parent?.kind == .items ? "#\(node.itemNumber)" : node.host
    let path = parent.map { $0.parent == nil ? name : "\($0.path)/\(name)" } ?? ""
    if isStep, !step.forEach.isEmpty {
      kind = .items
    } else if step.runsJob, job.target != nil, parent?.kind != .hosts {
      kind = .hosts
    } else {
      kind = step.runsJob && !job.steps.isEmpty ? .steps : .command
    }
    (self.node, self.execution, self.step, self.job) = (node, execution, step, job)
    (self.parent, self.path, leavesHost) = (parent, path, model.graph.leaves(step))
    self.old = parent == nil ? old : parent?.old?.parts.first { $0.path == path }
    (work, written) = (model.work[execution.id], model.outputs[execution.id] ?? [])
    outputNames = model.graph.outputs(of: step)
    wasCancelled = model.cancelled.contains(execution.id)
    isOnLostHost = parent?.kind == .hosts && model.lostHosts.contains(node.host)
    while let next = nodes.first, next.depth > node.depth {
      parts.append(GraphPart(&nodes, in: self, old: nil, model))
    }
  }

  // MARK: Structure

  var all: [GraphPart] { [self] + parts.flatMap(\.all) }
  /// The part and the parts that enclose it, ending with the run.
  var lineage: [GraphPart] { [self] + (parent?.lineage ?? []) }
  var isStep: Bool { parent?.kind == .steps }
  var isCleanup: Bool { isStep && step.isCleanup }
  var isWork: Bool { kind == .command && !lineage.contains(where: \.isCleanup) }
  /// Whether the step's `retries` may have continued the part within its run.
  var isRetried: Bool { lineage.contains { $0.kind == .steps && $0.step.retries != nil } }
  var policy: Execution.ChildPolicy {
    kind == .steps ? job.stepPolicy : kind == .hosts ? job.childPolicy : .continue
  }

  private lazy var order = job.earlier
  /// The steps that this step waits for, and those that it undoes.
  lazy var before = steps { parent?.order[step.name]?.contains($0) == true }
  lazy var undone = steps(named: parent?.job.undone(by: step).map(\.name) ?? [])

  func steps(named names: [String]) -> [GraphPart] { steps(where: names.contains) }

  private func steps(where matches: (String) -> Bool) -> [GraphPart] {
    isStep ? parent?.parts.filter { matches($0.step.name) } ?? [] : []
  }

  // MARK: Progress

  var isCreated: Bool { !execution.id.isEmpty }
  var isCompleted: Bool { execution.state == .completed }
  var hasFailed: Bool {
    !node.skipped && [.failed, .timeout, .cancelled, .expired].contains(execution.state)
  }
  var hasRun: Bool { isCompleted || hasFailed }
  var isOver: Bool { node.skipped || hasRun && parts.allSatisfy(\.isOver) }
  var hasStarted: Bool { work != nil || parts.contains(where: \.hasStarted) }
  /// A sub-flow or a list can complete without an attempt, and a flow does not show its earlier tries.
  var mayHaveWorked: Bool {
    hasStarted || all.contains { $0.isCompleted || $0.kind == .steps && $0.hasRun && $0.isRetried }
  }
  var isFailure: Bool { hasFailed && isOver && (!isStep || !step.allowFailure || hasFailedCleanup) }
  var hasFailedCleanup: Bool {
    parts.contains { $0.isCleanup && $0.isFailure || $0.hasFailedCleanup }
  }

  /// A requeue that repeats one cleanup step keeps the failures of the others.
  var hasNewFailedCleanup: Bool {
    all.dropFirst().contains { $0.isCleanup && $0.isFailure && !$0.node.kept }
  }

  /// Whether the flow has a reason to cancel its ordinary parts.
  var isStopped: Bool {
    mayBeCancelled || policy == .failParent && parts.contains(where: \.isFailure)
  }
  /// The failure of another host counts only if it ends the run.
  var isStoppedAfterOuterFailure: Bool {
    guard mayBeCancelled, let parent else { return false }
    let counts = parent.kind != .hosts || parent.policy == .failParent
    return counts && parent.parts.contains(where: \.isFailure) || parent.isOnLostHost
      || parent.isStoppedAfterOuterFailure
  }
  var mayBeCancelled: Bool {
    wasCancelled || isOnLostHost || !isCleanup && parent?.isStopped == true
  }

  /// Whether the step counts as a need that has run. A cleanup step stands for the steps before it.
  /// - Parameter isGenerous: whether that includes the steps that it waits for without naming them.
  func counts(isGenerous: Bool) -> Bool {
    guard isCleanup else { return hasRun }
    return
      (isGenerous && step.when == .failure || step.needs.isEmpty
      ? before : steps(named: step.needs))
      .contains { $0.counts(isGenerous: isGenerous) }
  }

  // MARK: Place and files

  /// The part that chooses the host of this one.
  var hostOwner: GraphPart { leavesHost && kind != .items ? self : parent?.hostOwner ?? self }

  /// The flow whose workspace the part sees.
  var workspaceOwner: GraphPart? {
    let outer = lineage.dropFirst().first { $0.kind == .steps }
    guard job.workspace else { return nil }
    if !leavesHost, outer?.job.workspace == true, kind == .command || step.shareWorkspace == true {
      return outer?.workspaceOwner
    }
    return kind == .steps ? self : nil
  }

  // MARK: Values

  /// Returns the outputs of those steps that no other of them overrides.
  static func latest(_ steps: [GraphPart]) -> Values {
    steps.reduce(into: [:]) { values, step in
      let later = steps.filter { $0.before.contains { $0 === step } }
      let own = step.outputs.filter { name, _ in !later.contains { $0.outputs[name] != nil } }
      values.merge(own) { $0 == unknown || $1 == unknown ? unknown : $0.union($1) }
    }
  }

  lazy var outputs: Values = {
    // An earlier try of a sub-flow may have written them, in an execution that the flow no longer shows.
    if kind == .command, written.isEmpty, hasFailed, isRetried {
      return Dictionary(outputNames.map { ($0, Self.unknown) }) { $1 }
    }
    if kind == .command { return Dictionary(written.map { ($0.key, [$0.value]) }) { $1 } }
    if kind == .steps { return Self.latest(parts) }
    return Set(parts.flatMap(\.outputs.keys)).reduce(into: [:]) { values, name in
      let lines = parts.map { $0.outputs[name] ?? [""] }
      let isKnown = isCompleted && lines.allSatisfy { $0.count == 1 && $0 != Self.unknown }
      values[name] = isKnown ? [lines.joined().joined(separator: "\n")] : Self.unknown
    }
  }()

  /// The run's values, overridden by the outputs before the step, by its inputs and by its payload.
  lazy var values: Values = {
    guard let parent else { return ["p": ["run"]] }
    var own = Self.latest(before)
    if isCleanup {
      let undone = steps(named: step.undoes)
      if !undone.allSatisfy(\.isCompleted) { own = own.mapValues { _ in Self.unknown } }
      own = own.merging(Self.latest(undone)) { $1 }.mapValues { $0.count > 1 ? Self.unknown : $0 }
    }
    if let source = step.inputs.first?.value, isStep, source != "item" {
      let read = step.reads.last.flatMap { steps(named: [$0.step]).first?.outputs[$0.name] }
      own["v"] = source.hasPrefix("outputs") ? read ?? [] : Self.unknown
    } else if step.inputs.first?.value == "item", parent.kind == .items {
      let item = all.compactMap(\.work).first.map { String(decoding: $0.lease.item, as: UTF8.self) }
      own["v"] = item.map { [$0.filter { $0 != "\"" }] } ?? Self.unknown
    }
    if !step.payload.isEmpty { own["p"] = ["own"] }
    return parent.values.merging(own) { $1 }
  }()

  /// Describes a variable of a command that differs from the value that the rules now give it.
  var wrongValue: String? {
    StepGraph.variables.first { name in
      guard let expected = values[name] else { return work?.values[name] != nil }
      return expected != Self.unknown && expected.count < 2
        && expected != [work?.values[name] ?? ""]
    }.map { "\($0), which should be \(values[$0]?.sorted() ?? [])" }
  }

  /// Whether the step's condition holds, or nil if the model cannot tell.
  var meetsCondition: Bool? {
    if step.condition.hasPrefix("params"), let value = parent?.values["p"] {
      return value == Self.unknown || value.count > 1
        ? nil : step.condition == "params.p = \(value.first ?? "")"
    }
    guard !step.condition.isEmpty, let read = step.reads.first else { return true }
    return steps(named: [read.step]).first?.outputs[read.name]?.first.flatMap { Int($0) } ?? 0 > 400
  }
}
