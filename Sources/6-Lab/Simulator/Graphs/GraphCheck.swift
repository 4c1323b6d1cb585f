import Messages
package import StateMachine
import Units

/// The checks of random graphs (see docs/internals/random-graphs.md).
package enum GraphCheck: String, CaseIterable, Sendable {
  /// Runs follow the model.
  case model
  /// Rewriting a flow changes nothing.
  case rewrites
  /// A flow that the upgrade has migrated behaves as before, apart from the changes that it warns about.
  case release

  package struct Report {
    package var history: [String] = []
    package var violation: String?
    /// The situations that the seed has reached.
    package var cases: Set<String> = []
  }

  private static let releasedVersion = StateMachine.newestVersion - 1

  package func run(seed: UInt64, mutations: StateMutations = []) -> Report {
    if self == .model {
      var runs = GraphRuns(seed: seed, mutations)
      return runs.run()
    }
    var (random, report) = (RandomStreams(seed: seed).runs, Report())
    let graph = StepGraph(isNew: self == .rewrites, &random)
    let steps = graph.jobs[StepGraph.top]?.steps.filter { !$0.isCleanup }.map(\.name) ?? []
    let script = GraphScript(seed: seed, steps: steps)
    guard self == .rewrites else { return Self.compareReleases(graph, script, mutations) }
    let original = script.play(graph, mutations)
    report.history = original.history
    for rewrite in ["swapping steps", "extracting jobs", "extracting a sub-flow", "all rewrites"] {
      var (other, cases, isAll) = (graph, [String](), rewrite == "all rewrites")
      if isAll || rewrite.hasSuffix("sub-flow") { cases += other.extractFlow(&random) }
      if isAll { cases += other.extractFlow(&random) }
      if isAll || rewrite.hasSuffix("jobs") {
        cases += other.extractJobs(
          losesHost: script.losesHost, failsEarly: original.failsEarly, &random)
      }
      if isAll || rewrite.hasSuffix("steps") { cases += other.swapSteps(&random) }
      guard other.jobs != graph.jobs else { continue }
      let trace = script.play(other, mutations)
      // A requeue repeats a whole sub-flow if some of its work is gone.
      let restarts = [original.restart, trace.restart].compactMap(\.self)
      let end = isAll || rewrite.hasSuffix("sub-flow") ? restarts.min() : nil
      report.compare(original.runs(before: end), trace, after: rewrite)
      report.cases.formUnion(cases)
    }
    report.cases.formUnion(original.history.flatMap { $0.split(separator: " ").map(String.init) })
    return report
  }

  private static func compareReleases(
    _ graph: StepGraph, _ script: GraphScript, _ mutations: StateMutations
  ) -> Report {
    let old = script.play(graph, version: releasedVersion, mutations)
    var report = Report(history: old.history)
    let raised = script.play(graph, version: releasedVersion, raises: .duringRun, mutations)
    report.compare(old.runs(before: 1), raised, after: "an upgrade during the run")
    let new = script.play(graph, version: releasedVersion, raises: .beforeRun, mutations)
    var announced = graph
    for job in new.jobs {
      let keys = job.codedWarnings.filter { $0.code == .changedByUpgrade }.flatMap(\.subjects)
      for key in keys { announced.jobs[job.name]?.makeChange(announcedBy: key, in: job) }
      report.cases.formUnion(keys)
    }
    if old.events == new.events { report.cases.insert("sameToTheEnd") }
    let expected = script.play(announced, version: releasedVersion, mutations)
    report.compare(expected, new, after: "an upgrade, beyond its warnings")
    return report
  }
}

extension Job {
  /// Gives a job of the previous machine version the one change that a warning of `migrated` announces.
  fileprivate mutating func makeChange(announcedBy key: String, in migrated: Job) {
    switch key {
    case "inheritValues": inheritValues = true
    case "strictOutputs": strictOutputs = true
    case "repeatOnChange":
      repeatOnChange = true
      for index in steps.indices { steps[index].repeatOnChange = false }
    case "cleanupScope":
      cleanupScope = .run
      // The migration changes these keys to keep steps from running where they did not.
      for (index, new) in migrated.steps.enumerated() {
        (steps[index].when, steps[index].undoesNothing) = (new.when, new.undoesNothing)
        (steps[index].needs, steps[index].condition) = (new.needs, new.condition)
      }
    default: break
    }
  }
}

extension GraphCheck.Report {
  fileprivate mutating func compare(
    _ one: GraphScript.Trace, _ other: GraphScript.Trace, after change: String
  ) {
    guard violation == nil else { return }
    let difference = zip(one.events, other.events).first { $0 != $1 }
    violation =
      one.violation ?? other.violation.map { "after \(change), \($0)" }
      ?? difference.map { "after \(change), '\($0.text)' becomes '\($1.text)'" }
    if violation != nil { history = one.history + ["", "After \(change):"] + other.history }
  }
}
