import Units

/// The rules that a run follows. They are chosen when its top-level flow is opened, and hold for all
/// its parts until it ends, even if the machine version is raised meanwhile. A requeue is a new run.
///
/// `StateMachine+FlowRules.swift` chooses the code that applies them. `TidyTests` keeps other files from
/// asking for a run's rules.
enum FlowRules {
  /// The frozen rules in `Versions/Earlier/Flows`.
  case upToVersion10
  /// The rules in `Runs/Flows`, under which a run is a *whole run*. They imply machine version 11.
  case current
}

extension FlowOptions {
  /// The rules of the execution's run. They mean nothing if it is neither a parent nor a part.
  var flowRules: FlowRules { run == .none ? .upToVersion10 : .current }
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
  /// Returns the value of `FlowOptions.run` for a parent or a part, which determines its rules.
  func runID(of id: RecordID, _ options: FlowOptions) -> RecordID {
    flows[options.parent]?.source.options.run ?? (version.follows(.wholeRuns) ? id : .none)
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
}

extension ExecutionOptions {
  /// Whether the execution stores a `RunShare`, through which it can be exempt from windows and drains.
  var hasRunShare: Bool { !isEmpty && flow.map { $0.flowRules != .upToVersion10 } == true }
}

extension StateMachine {
  /// Returns whether an execution is a protected cleanup step, or a part of one. Only its own timeout, or
  /// a request that names it, ends such an execution early.
  func isCleanupPart(_ options: FlowOptions?) -> Bool {
    flow(cleanedUpBy: options)?.source.options.protectsCleanup == true
  }

  /// Returns whether a new flow on one host may have to choose that host before its first step.
  func choosesHostFirst(below parent: RecordID) -> Bool {
    flows[parent].map { $0.flowRules != .upToVersion10 } ?? version.follows(.wholeRuns)
  }
}
