internal import Definitions
internal import Messages
internal import Node
internal import Queries
internal import StateMachine
internal import Units

/// Finds the workspaces and outputs that a flow cannot use. It reads commands, so it runs on another
/// thread.
struct DefinitionWarnings {
  private let jobs: [String: Job]
  /// The outputs that each job visibly writes, by the job's name.
  private var knownOutputs: [String: Set<String>] = [:]

  /// - Parameters:
  ///   - stored: the encoded jobs that steps run.
  ///   - defined: the jobs of the request, which replace stored ones.
  init(stored: [String: Bytes], defined: [Job]) {
    jobs = stored.compactMapValues { try? Job(decoding: $0) }
      .merging(defined.map { ($0.name, $0) }) { $1 }
  }

  mutating func warnings(about job: Job) -> [Warning] {
    missingWorkspaces(of: job).compactMap { $0.warning(.fieldWithoutEffect) }
      + unusableOutputs(of: job).compactMap { $0.warning(.fieldWithoutEffect) }
      + Self.parallelStarts(of: job).compactMap { $0.warning(.stepsStartAtOnce) }
  }

  /// One `needs` ends the listed order for all steps, which is easy to overlook.
  private static func parallelStarts(of job: Job) -> [Finding] {
    guard job.steps.hasUnstatedStarts else { return [] }
    let text = """
      they start at once, because only a flow without any needs runs in the listed order: give each \
      step its needs, or confirm the start with needs: []
      """
    return [Finding("needs", job.steps.filter(\.waitsForNothing), text)]
  }

  /// One kind of problem, and the steps that have it.
  private struct Finding {
    let (key, steps, text): (String, [FlowStep], String)

    init(_ key: String, _ steps: [FlowStep], _ text: String) {
      (self.key, self.steps, self.text) = (key, steps, text)
    }

    func warning(_ code: Warning.Code) -> Warning? {
      guard !steps.isEmpty else { return nil }
      let names = steps.prefix(5).map { "'\($0.name)'" }.joined(separator: ", ")
      let more = steps.count > 5 ? " and \(steps.count - 5) more" : ""
      let subject = "step\(steps.count > 1 ? "s" : "") \(names)\(more): "
      return Warning(code, about: key, message: subject + text)
    }
  }

  private func job(of step: FlowStep) -> Job? { step.runsJob ? jobs[step.jobName] : nil }

  // MARK: Workspaces

  private func missingWorkspaces(of flow: Job) -> [Finding] {
    [
      Finding(
        "shareWorkspace",
        flow.steps.filter {
          $0.shareWorkspace != nil && flow.workspace && job(of: $0)?.workspace == false
        },
        "shareWorkspace has no effect, because the step's job has no workspace")
    ]
  }

  // MARK: Outputs

  /// Finds the lists that would be empty, and the outputs that would fail a later step.
  private mutating func unusableOutputs(of flow: Job) -> [Finding] {
    var findings: [Finding] = []
    for step in flow.steps {
      // Any other step fails if it has not written the list.
      guard let (name, output) = step.listOutput,
        let writer = flow.steps.first(where: { $0.name == name }),
        !writer.forEach.isEmpty || job(of: writer)?.target?.isSpread == true,
        case let written = outputs(of: writer), let example = written.min(),
        !written.contains(output)
      else { continue }
      let text = """
        the list is empty unless step '\(name)' writes the output '\(output.prefix(bytes: 80))', but its \
        command writes '\(example.prefix(bytes: 80))': check the name
        """
      findings.append(Finding("forEach", [step], text))
    }
    guard let (name, writers) = ambiguousOutput(of: flow),
      writers.contains(where: { !$0.runsJob || $0.jobName != writers[0].jobName })
    else { return findings }
    let text = """
      each writes the output '\(name)', so the step after them fails if the values differ: use two \
      names, or choose one in that step's inputs, as in outputs.\(writers[0].name).\(name)
      """
    return findings + [Finding("inputs", writers, text)]
  }

  /// Returns an output that unordered steps write, and that a later step would get from both.
  private mutating func ambiguousOutput(of flow: Job) -> (name: String, writers: [FlowStep])? {
    let steps = flow.steps.withImpliedNeeds
    let written = Dictionary(steps.map { ($0.name, outputs(of: $0)) }) { $1 }
    let writers = steps.filter { written[$0.name]?.isEmpty == false }
    guard writers.count > 1 else { return nil }
    let earlier = Self.predecessors(steps)
    func precedes(_ first: FlowStep, _ second: FlowStep) -> Bool {
      earlier[second.name]?.contains(first.name) == true
    }
    var rivals: [String: Set<String>] = [:]
    for (index, one) in writers.enumerated() {
      // Two steps with conditions are usually alternatives.
      for other in writers[..<index] where one.condition.isEmpty || other.condition.isEmpty {
        let shared = written[one.name, default: []].intersection(written[other.name] ?? [])
        guard !shared.isEmpty, !precedes(one, other), !precedes(other, one),
          steps.contains(where: { !$0.isCleanup && precedes(one, $0) && precedes(other, $0) })
        else { continue }
        for name in shared { rivals[name, default: []].formUnion([one.name, other.name]) }
      }
    }
    // A step that reads an output by its writer's name has dealt with the conflict.
    let references = steps.flatMap { $0.inputs.map(\.value) + [$0.condition, $0.forEach] }
      .flatMap { $0.matches(of: /outputs[.\/][\w-]+[.\/](\w+)/) }
    for reference in references { rivals[String(reference.1)] = nil }
    return rivals.min { $0.key < $1.key }.map { name, writers in
      (name.prefix(bytes: 80), steps.filter { writers.contains($0.name) })
    }
  }

  /// Maps each step to the steps that it depends on, directly or not.
  private static func predecessors(_ steps: [FlowStep]) -> [String: Set<String>] {
    let needs = Dictionary(steps.map { ($0.name, $0.needs) }) { $1 }
    return needs.mapValues { direct in
      var (found, open) = (Set(direct), direct)
      while let name = open.popLast() {
        open += needs[name, default: []].filter { found.insert($0).inserted }
      }
      return found
    }
  }

  /// Returns the outputs that a step visibly writes, also through the jobs that it runs.
  private mutating func outputs(of step: FlowStep, depth: Int = 0) -> Set<String> {
    guard let job = job(of: step) else { return CommandNames(step.command).written }
    if let known = knownOutputs[step.jobName] { return known }
    // A manifest has not been applied yet, so its flows may form a cycle.
    knownOutputs[step.jobName] = []
    var names = CommandNames(job.command).written
    for inner in job.steps where depth < StateMachine.maxFlowDepth {
      names.formUnion(outputs(of: inner, depth: depth + 1))
    }
    knownOutputs[step.jobName] = names
    return names
  }
}

extension ServiceContext {
  /// Passes the warnings about each job to `done`. A busy node omits them, and so does a cluster on which
  /// the keys that they recommend cannot be set yet.
  func definitionWarnings(
    about jobs: [Job], for call: NodeCall, then done: @escaping ([[Warning]]) -> Void
  ) {
    guard jobs.contains(where: { !$0.steps.isEmpty }) else { return done([]) }
    let stored = node.readMachine {
      $0.encodedJobs(
        runBy: jobs.flatMap(\.steps), $0.visibility(for: call.requester.principal.name))
    }
    checkOffLoop(bytes: call.request.count, refused: { _ in done([]) }, then: done) {
      var search = DefinitionWarnings(stored: stored ?? [:], defined: jobs)
      return jobs.map { search.warnings(about: $0) }
    }
  }
}
