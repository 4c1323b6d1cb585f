import Definitions
import Units

/// The rules that a run follows. They are final once it begins or is approved, and hold for all its
/// parts until it ends, even if the machine version is raised meanwhile. A requeue is a new run.
///
/// `StateMachine+FlowRules.swift` chooses the code that applies them. `TidyTests` keeps other files from
/// asking for a run's rules.
enum FlowRules {
  /// The frozen rules in `Versions/Version12/Flows`.
  case upToVersion10
  /// From this version on, a run is a *whole run*. Its places, values and skips are frozen in the same
  /// folder, and it shares all other rules with `current`.
  case version11
  /// The six rules of the manual, in `Runs/Flows`. They imply machine version 12.
  case current
}

extension FlowOptions {
  /// The rules of the execution's run. They mean nothing if it is neither a parent nor a part.
  var flowRules: FlowRules {
    run == .none ? .upToVersion10 : followsSixRules ? .current : .version11
  }
}

extension Flow {
  /// An execution that gets its first child after its creation has its rules only here, in its flow.
  var flowRules: FlowRules { source.options.flowRules }
}

extension ExecutionOptions {
  /// Nil if the execution has no parent.
  var flowRulesAsPart: FlowRules? { isChild ? flow?.flowRules : nil }
}

extension StateMachine {
  /// Gives a new parent or part its run and its rules. A child is a run of its own for the six rules.
  func chooseRules(of id: RecordID, _ options: inout FlowOptions) {
    let above = flows[options.parent]?.source
    options.run = above?.options.run ?? (version.follows(settled: .wholeRuns) ? id : .none)
    options.followsSixRules =
      above.flatMap { $0.kind == .children ? nil : $0.options.followsSixRules }
      ?? (options.run != .none && version.follows(settled: .sixRules))
  }

  /// Gives the newest rules to a run that was created before the upgrade but has not begun, because it
  /// may be fixed to a definition that needs them.
  func updateRules(_ options: inout FlowOptions) {
    if options.flowRules == .version11 { chooseRules(of: options.run, &options) }
  }

  /// Gives a part that does not exist yet the rules that it will follow. Under earlier machine versions
  /// it gets those of version 10, because the fingerprints of approvals depend on that.
  func previewRules(_ options: inout FlowOptions, below id: RecordID) {
    var above = flows[id]?.source.options
    if executions.slot(of: id).map({ executions[$0].isFixed }) == false { above = nil }
    guard version.follows(settled: .sixRules), above?.flowRules ?? .current == .current else {
      return
    }
    (options.run, options.followsSixRules) = (RecordID(.max), true)
  }
}

// MARK: What other features need to know about a run

extension FlowOptions {
  /// Whether the run takes its concurrency key and its pools as a whole, instead of each part alone.
  var runHoldsLimits: Bool { flowRules != .upToVersion10 }
  /// Whether the run's steps follow a `RunSite`, and therefore depend on its host.
  var runHasSite: Bool { flowRules != .upToVersion10 }
  /// Whether a step or an item with its own payload also gets the run's parameters, and is validated.
  var inheritsParameters: Bool { flowRules != .upToVersion10 }
  /// Whether the run's cleanup steps outlast cancellations, and the deletion of what they need.
  var protectsCleanup: Bool { flowRules != .upToVersion10 }
  /// Whether an alert about the run gives the run's own state as the reason when a part has expired.
  var reportsOwnState: Bool { flowRules != .upToVersion10 }
  /// Whether a condition can compare two values, and sub-flows, items and hosts return outputs.
  var passesAllValues: Bool { flowRules == .current }
  /// Whether a failure reaches the cleanup steps of nested flows, and a sub-flow can be retried.
  var endsAsOneRun: Bool { flowRules == .current }
}

extension ExecutionOptions {
  /// Whether the execution stores a `RunShare`, through which it can be exempt from windows and drains.
  var hasRunShare: Bool { !isEmpty && flow.map { $0.flowRules != .upToVersion10 } == true }
}

extension StateMachine {
  /// Returns whether an execution is a protected cleanup step, or a part of one. Only its own timeout, or
  /// a request that names it, ends such an execution early.
  package func isCleanupPart(_ options: FlowOptions?) -> Bool {
    flow(cleanedUpBy: options)?.source.options.protectsCleanup == true
  }

  /// Returns whether a new flow on one host may have to choose that host before its first step.
  func choosesHostFirst(below parent: RecordID) -> Bool {
    flows[parent].map { $0.flowRules != .upToVersion10 } ?? version.follows(settled: .wholeRuns)
  }
}
