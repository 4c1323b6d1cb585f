import Messages
package import StateMachine
import Units

/// The checks of random graphs (see docs/internals/random-graphs.md).
package enum GraphCheck: String, CaseIterable, Sendable {
  /// Runs of edition 2027 follow the model.
  case model
  /// Rewriting a flow of edition 2027 changes nothing.
  case rewrites
  /// A flow without an edition behaves as in release 0.5.0, apart from the corrections.
  case release

  package struct Report {
    package var history: [String] = []
    package var violation: String?
    /// The situations that the seed has reached.
    package var cases: Set<String> = []
  }

  /// The machine version of release 0.5.0.
  private static let releasedVersion: UInt32 = 11

  package func run(seed: UInt64, mutations: StateMutations = []) -> Report {
    if self == .model {
      var runs = GraphRuns(seed: seed, mutations)
      return runs.run()
    }
    var (random, report) = (RandomStreams(seed: seed).runs, Report())
    let graph = StepGraph(self == .rewrites ? .of2027 : .none, &random)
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
    _ graph: StepGraph, _ given: GraphScript, _ mutations: StateMutations
  ) -> Report {
    var (script, upgraded) = (given, graph)
    // From machine version 12 on, a target gives up a forgotten host sooner, even in an earlier run.
    script.mayForget = graph.jobs.values.allSatisfy { $0.target == nil }
    var new = script.play(graph, mutations)
    var old = script.play(graph, version: releasedVersion, mutations)
    var report = Report(history: new.history)
    upgraded.jobs = graph.jobs.mapValues { $0.upgraded(to: .of2027) }
    report.compare(new, script.play(upgraded, mutations), after: "an upgrade of the jobs")
    let raised = script.play(graph, version: releasedVersion, raises: true, mutations)
    report.compare(old.runs(before: 1), raised, after: "an upgrade of the cluster during the run")
    report.cases = GraphCorrection.remove(from: &old, &new, graph)
    // A cancellation hides which step only one of the versions was about to start.
    if let (one, other) = zip(old.events, new.events).first(where: { $0 != $1 }),
      one.kind == .endOfRun, other.kind == .endOfRun, report.violation == nil, script.mayCancel,
      Set([one.state, other.state]) == [.cancelled, .completed]
    {
      script.mayCancel = false
      let whole = compareReleases(graph, script, mutations)
      if !whole.cases.contains("sameToTheEnd") { return whole }
    }
    report.compare(old, new, after: "an upgrade of the cluster")
    return report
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
