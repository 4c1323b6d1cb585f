import Messages

/// The model's record of a run or one of its steps. A requeued run shares the parts that it keeps
/// with the earlier run.
final class GraphPart {
  let name: String
  let step: FlowStep
  /// The job of a part that is a flow.
  let job: Job?
  private(set) weak var flow: GraphPart?
  private(set) var steps: [GraphPart] = []
  private let earlier: [Set<Int>]

  /// The ID of the execution, which is empty until the part is created.
  var id = ""
  var end: Execution.State?
  /// The host of a command's latest attempt, or the host of a flow.
  var host: String?
  var key: UInt64 = 0
  /// Whether an operator has cancelled this part by its own ID.
  var isCancelled = false
  /// Whether an ordinary step had failed by then, so that the flow may still end as failed.
  var hadFailed = false
  var mayMove = false
  var hasMoved = false
  /// Whether a requeued flow keeps steps whose workspace was removed when a run completed.
  var keepsLostFiles = false

  /// - Parameter kept: the names, in the new run, of the parts of `old` that a requeue does not run.
  init(
    _ name: String, _ step: FlowStep, _ graphs: [StepGraph], old: GraphPart?, kept: Set<String>
  ) {
    let graph = graphs.first { $0.job.name == step.job }
    (self.name, self.step, job, earlier) = (name, step, graph?.job, graph?.earlier ?? [])
    for (index, step) in (job?.steps ?? []).enumerated() {
      let (path, old) = ("\(name)/\(step.name)", old?.steps[index])
      if let old, kept.contains(path) {
        steps.append(old)
        if job?.workspace == true, old.isWork, step.on.isEmpty { host = old.host ?? host }
      } else {
        steps.append(GraphPart(path, step, graphs, old: old, kept: kept))
        steps[index].flow = self
      }
    }
  }

  var run: GraphPart { flow?.run ?? self }
  /// The steps that may run, which excludes those that a requeue has kept.
  var planned: [GraphPart] { steps.filter { $0.flow === self } }
  var isWork: Bool { job == nil && !step.isCleanup }
  var isCreated: Bool { !id.isEmpty }
  var isActive: Bool { isCreated && end == nil || steps.contains { $0.isActive } }
  var isCleaningUp: Bool { steps.contains { $0.step.isCleanup && $0.isActive || $0.isCleaningUp } }
  var hasStarted: Bool { job == nil ? host != nil : planned.contains { $0.hasStarted } }
  var hasFailed: Bool { isCreated && !isActive && end != .completed }
  var isFailure: Bool { hasFailed && (!step.allowFailure || hasFailedCleanup) }
  var hasFailedWork: Bool {
    steps.contains {
      !$0.step.isCleanup && ($0.isActive ? $0.hasFailedWork : $0.isFailure && $0.end != .cancelled)
    }
  }
  var hasFailedCleanup: Bool {
    steps.contains { $0.step.isCleanup && $0.isFailure || $0.hasFailedCleanup }
  }

  /// Returns the steps of this flow that one of its steps waits for.
  func before(_ part: GraphPart) -> [GraphPart] {
    steps.firstIndex { $0 === part }.map { earlier[$0].sorted().map { steps[$0] } } ?? []
  }

  /// Returns the ordinary commands whose work a step of this flow may undo.
  func undone(by part: GraphPart) -> [GraphPart] {
    guard part.step.isCleanup, !part.step.undoesNothing else { return [] }
    let names = part.step.undoes
    return before(part).filter { $0.isWork && (names.isEmpty || names.contains($0.step.name)) }
  }
}

extension GraphPart: Equatable {
  static func == (left: GraphPart, right: GraphPart) -> Bool { left === right }
}
