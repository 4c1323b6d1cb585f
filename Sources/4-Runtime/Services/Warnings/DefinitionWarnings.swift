internal import Messages
internal import Node
internal import StateMachine
internal import Units

/// Finds the keys of a job that have no effect, reboots that the job does not expect, and the places
/// where a job without an edition relies on a risky default (see docs/reference/editions.md). It reads
/// commands, so it runs on another thread.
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

  /// A quick test that excludes most jobs.
  static func mayApply(to job: Job) -> Bool {
    !job.steps.isEmpty || job.hasShellLines || !job.event.isEmpty
      || idleKeys(of: job).contains(where: \.isIdle) || job.successExitCodes.contains(255)
      || RebootCommand.isMentioned(in: job.command)
  }

  mutating func warnings(about job: Job) -> [Warning] {
    let idle = Self.idleKeys(of: job).compactMap { key, isIdle, why -> Warning? in
      isIdle
        ? Warning(.fieldWithoutEffect, about: key, message: "\(key) has no effect: \(why)") : nil
    }
    let traps = job.knownEdition == .none ? hostTraps(of: job) + traps(of: job) : []
    return idle + idleStepKeys(of: job).compactMap { $0.warning(.fieldWithoutEffect) }
      + Self.reboots(of: job).compactMap { $0.warning(.rebootNotExpected) }
      + unusableOutputs(of: job).compactMap { $0.warning(.fieldWithoutEffect) }
      + traps.compactMap { $0.warning(.riskyDefault) }
  }

  /// One kind of problem, and the steps that have it. A job's own command is a step without a name.
  private struct Finding {
    let (key, steps, text): (String, [FlowStep], String)

    init(_ key: String, _ steps: [FlowStep], _ text: String) {
      (self.key, self.steps, self.text) = (key, steps, text)
    }

    func warning(_ code: Warning.Code) -> Warning? {
      guard let first = steps.first else { return nil }
      let names = steps.prefix(5).map { "'\($0.name)'" }.joined(separator: ", ")
      let more = steps.count > 5 ? " and \(steps.count - 5) more" : ""
      let subject = first.name.isEmpty ? "" : "step\(steps.count > 1 ? "s" : "") \(names)\(more): "
      return Warning(code, about: key, message: subject + text)
    }
  }

  private func job(of step: FlowStep) -> Job? { step.runsJob ? jobs[step.jobName] : nil }

  private func runsFlow(_ step: FlowStep) -> Bool { job(of: step)?.steps.isEmpty == false }

  // MARK: Keys without effect

  private static func idleKeys(of job: Job) -> [(key: String, isIdle: Bool, why: String)] {
    [
      ("mayMove", job.mayMove), ("inheritValues", job.inheritValues),
      ("strictOutputs", job.strictOutputs), ("repeatOnChange", job.repeatOnChange),
    ].map { ($0, $1 != nil && job.steps.isEmpty, "the job has no steps") } + [
      ("stopOnError", job.stopOnError != nil && !job.runsCommands, "the job has no command"),
      ("awaitWork", job.awaitWork != nil && job.handler.isEmpty, "the job has no handler"),
      (
        "exactIntegers", job.exactIntegers != nil && !job.runsJavaScript,
        "the handler is not a JavaScript or TypeScript function of a module"
      ),
      (
        "maxOverrun", job.timeouts?.maxOverrun != nil && job.handler.isEmpty,
        "the job has no handler"
      ),
      (
        "sshHosts", job.sshHosts != nil && !job.isCommand && job.steps.isEmpty,
        "only commands run on SSH hosts"
      ),
      (
        "interruptionUsesRetry",
        job.interruptionUsesRetry != nil && !job.runsCommands && job.launcher.isEmpty,
        "the job has no command and no launcher"
      ),
      (
        "cleanupScope",
        job.cleanupScope != .unspecified
          && !job.steps.contains { $0.when == .failure || $0.isCleanup && $0.condition != "" },
        "the job has no cleanup step that can be skipped"
      ),
    ]
  }

  private func idleStepKeys(of flow: Job) -> [Finding] {
    let steps = flow.steps
    let outside = steps.filter { step in
      (!flow.workspace || !step.on.isEmpty || step.spread == true)
        && CommandNames(step.command).required.contains("CARILLON_WORKSPACE")
    }
    let advice =
      flow.workspace ? "a step with 'on' or 'spread' leaves it" : "set workspace: true on the job"
    return [
      Finding(
        "workspace", outside,
        "the command uses $CARILLON_WORKSPACE, but has no workspace: \(advice)"),
      Finding(
        "shareWorkspace",
        steps.filter {
          $0.shareWorkspace != nil
            && (!flow.workspace || !$0.runsJob || job(of: $0)?.workspace == false)
        }, "shareWorkspace has no effect unless the step runs a job, and both jobs have a workspace"
      ),
      Finding(
        "spread", steps.filter { $0.spread == false && !$0.on.isEmpty },
        "spread: false has no effect, because 'on' selects the step's hosts"),
      Finding(
        "retryScope",
        steps.filter {
          $0.retryScope != .unspecified
            && (!$0.runsJob || job(of: $0)?.steps.isEmpty == true
              || $0.retries == nil && $0.retryDelay == nil)
        }, "retryScope has no effect unless the step runs a flow and has retries"),
    ]
  }

  // MARK: Reboots

  private static func reboots(of job: Job) -> [Finding] {
    // A command without a launcher runs over SSH whenever a run selects an SSH host.
    let commands = (job.steps + [FlowStep(command: job.command)]).filter { !$0.command.isEmpty }
      .map { (step: $0, work: $0.name.isEmpty ? job : job.running(step: $0.name)) }
      .filter { ["", "ssh"].contains($0.work.launcher) && $0.work.isolation != .sandbox }
      .filter { !$0.work.expectReboot }
    let acceptsLoss = job.successExitCodes.contains(255)
    let rebooting = commands.filter {
      job.retry?.onLost != .fail && !acceptsLoss && RebootCommand.isRun(by: $0.step.command)
    }
    let advice =
      "set expectReboot: true" + (job.steps.isEmpty ? "" : " on the step that reboots")
      + ((acceptsLoss ? commands : rebooting).allSatisfy(\.work.launcher.isEmpty)
        ? "" : ", and use a host from 'clusterctl host add' instead of the launcher")
    return [
      Finding(
        "expectReboot", acceptsLoss ? commands.map(\.step) : [],
        """
        255 is a success exit code, so a lost SSH connection counts as a success\
        \(job.steps.isEmpty ? "" : " in every step"), even if it interrupts the command: remove 255; \
        for a reboot, \(advice)
        """),
      Finding(
        "expectReboot", rebooting.map(\.step),
        "the command reboots its host, so its attempt may be lost and repeated: \(advice)"),
    ]
  }

  // MARK: Risky defaults

  private func hostTraps(of flow: Job) -> [Finding] {
    let oneHost = /\s*host\s*=\s*"?[\w.-]+"?\s*/
    guard flow.steps.count > 1, flow.target?.isSpread != true,
      flow.placement?.required.wholeMatch(of: oneHost) == nil
    else { return [] }
    // These steps would run on the run's host. With ssh and http, the worker's host does not matter.
    let local = flow.steps.filter { step in
      guard step.on.isEmpty, step.spread != true else { return false }
      let work = step.runsJob ? job(of: step) : flow.running(step: step.name)
      guard let work, !["ssh", "http"].contains(work.launcher) else { return false }
      return !step.runsJob || step.spread == false || !work.choosesWorkers
    }
    guard local.count > 1 else { return [] }
    let leaving = local.filter { step in
      guard step.spread == nil else { return false }
      if step.runsJob { return !flow.workspace || job(of: step)?.workspace == false }
      return !step.forEach.isEmpty && !step.isCleanup && !flow.workspace
    }
    let staying = local.filter { !$0.isCleanup && !leaving.contains($0) }
    let advice = "set spread: false to stay on the run's host, or true to allow this"
    return [
      Finding(
        "spread", leaving.filter { !$0.runsJob }, "the items may run on other hosts: \(advice)"),
      Finding("spread", leaving.filter(\.runsJob), "the job may run on another host: \(advice)"),
      Finding(
        "mayMove", flow.mayMove == nil && !flow.workspace && staying.count > 1 ? staying : [],
        """
        the run continues on another host if its host is away for 10s: set mayMove: false on the job \
        to wait instead, or true to allow this
        """),
    ]
  }

  private mutating func traps(of flow: Job) -> [Finding] {
    let steps = flow.steps.withImpliedNeeds
    let (ordinary, earlier) = (steps.filter { !$0.isCleanup }, Self.predecessors(steps))
    func precedes(_ first: FlowStep, _ second: FlowStep) -> Bool {
      earlier[second.name]?.contains(first.name) == true
    }
    let written = Dictionary(steps.map { ($0.name, outputs(of: $0)) }) { $1 }
    let writers = steps.filter { written[$0.name]?.isEmpty == false }
    let ambiguous = flow.strictOutputs == nil ? ambiguousOutput(of: flow) : nil
    let parameters =
      writers.isEmpty || flow.inheritValues != nil ? [] : flow.parameters?.names ?? []
    let hidden = writers.filter { step in
      parameters.contains { written[step.name]?.contains($0) == true }
        && steps.contains { precedes(step, $0) }
    }
    let undone = Set(
      flow.withEditionDefaults.steps.flatMap {
        $0.undoesAll ? Array(earlier[$0.name] ?? []) : $0.undoes
      })
    // A step is kept only if another step can fail after it has completed.
    let stale = ordinary.filter { step in
      (step.repeatOnChange ?? flow.repeatOnChange) == nil && !undone.contains(step.name)
        && writers.contains { !$0.isCleanup && undone.contains($0.name) && precedes($0, step) }
        && ordinary.contains { $0.name != step.name && !precedes($0, step) }
    }
    let handlers =
      flow.cleanupScope == .unspecified ? flow.steps.filter { $0.when == .failure } : []
    // After a tolerated failure, such a step is a fallback.
    let hasFallbacks =
      steps.contains(where: \.allowFailure) || [.continue, .ignore].contains(flow.childPolicy)
    let skipped = ordinary.filter { step in
      !hasFallbacks && !step.needs.isEmpty && Set(handlers.map(\.name)).isSuperset(of: step.needs)
    }
    let early = handlers.filter { step in
      !step.needs.isEmpty && (step.undoesAll || !step.undoes.isEmpty)
        && ordinary.contains { !precedes($0, step) && !precedes(step, $0) }
    }
    let scripts = (steps + [FlowStep(command: flow.command)]).filter { step in
      flow.stopOnError == nil
        && (step.name.isEmpty ? flow : flow.running(step: step.name)).hasShellLines
        && Self.ignoresFailedLines(step.command)
    }
    let scope = "set cleanupScope: run on the job"
    return [
      Finding(
        "shareWorkspace",
        steps.filter {
          flow.workspace && $0.shareWorkspace == nil && $0.on.isEmpty && runsFlow($0)
            && job(of: $0)?.workspace == true
        },
        """
        the sub-flow shares this run's workspace: set shareWorkspace: false to give it its own, or \
        true to allow this
        """),
      Finding(
        "undoes",
        steps.filter { step in step.lacksUndoes && ordinary.contains { precedes($0, step) } },
        """
        a requeue repeats all steps before a cleanup step: set undoes to the steps that it undoes, \
        or to none or all
        """),
      Finding(
        "strictOutputs", ambiguous?.writers ?? [],
        """
        each writes the output '\(ambiguous?.name ?? "")', and their order in the \
        file decides which value later steps get: set strictOutputs: true on the job to fail instead
        """),
      Finding(
        "inheritValues", hidden,
        """
        a parameter of the same name hides an output from later steps: set inheritValues: true on \
        the job to let the output override it
        """),
      Finding(
        "repeatOnChange", stale,
        """
        a requeue keeps the step, although it repeats an undone step whose outputs may change: set \
        repeatOnChange: true to repeat it too
        """),
      Finding(
        "retryScope",
        steps.filter { $0.retries ?? 0 > 0 && $0.retryScope == .unspecified && runsFlow($0) },
        "retries apply to each command of the sub-flow: set retryScope: flow to retry it as a whole"
      ),
      Finding(
        "cleanupScope", skipped,
        "the step never runs, because it needs only failure steps: \(scope) to run it after a success"
      ),
      Finding(
        "cleanupScope", early,
        "the work is not undone if a step outside 'needs' fails: \(scope) to undo it then too"),
      Finding(
        "includeParts", flow.includeParts == nil && flow.selectsEventsOfParts ? [FlowStep()] : [],
        """
        a run on many hosts starts this listener once more for each host: set includeParts: false to \
        start it only for the whole run, or true to allow this
        """),
      Finding(
        "stopOnError", scripts,
        "the command continues after a failed line: set stopOnError: true on the job, or use 'set -e'"
      ),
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
    guard flow.withEditionDefaults.strictOutputs == true,
      let (name, writers) = ambiguousOutput(of: flow),
      writers.contains(where: { !$0.runsJob || $0.jobName != writers[0].jobName })
    else { return findings }
    let text = """
      each writes the output '\(name)', so the step after them fails if the values differ: use two \
      names, or choose one in that step's inputs, as in outputs.\(writers[0].name).\(name)
      """
    return findings + [Finding("strictOutputs", writers, text)]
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

  /// Whether a shell command has several lines, and does not say whether a failure stops it.
  private static func ignoresFailedLines(_ command: String) -> Bool {
    var (count, quote, document) = (0, UInt8?.none, Substring?.none)
    for line in command.split(separator: "\n") {
      let words = line.split { " \t;\"'".contains($0) }
      if let end = document {
        if words == [end] { document = nil }
        continue
      }
      if words.first == "set", words.dropFirst().prefix(4).contains(where: isErrorOption) {
        return false
      }
      var (code, isEscaped) = (Bytes(), false)
      for byte in line.utf8 {
        if quote == nil, byte == UInt8(ascii: "#"), code.last ?? 0x20 <= 0x20 { break }
        if !isEscaped, "\"'".utf8.contains(byte), quote ?? byte == byte {
          quote = quote == nil ? byte : nil
        }
        isEscaped = !isEscaped && byte == UInt8(ascii: "\\") && quote != UInt8(ascii: "'")
        code.append(byte)
      }
      if quote == nil, let start = line.firstRange(of: "<<")?.upperBound, !line.contains("<<<") {
        document = line[start...].split { " \t;\"'-".contains($0) }.first
      }
      let last = code.last { $0 > 0x20 }
      if quote == nil, let last, !"\\&|".utf8.contains(last) { count += 1 }
    }
    return count > 1
  }

  private static func isErrorOption(_ word: Substring) -> Bool {
    word == "errexit" || "-+".contains(word.prefix(1)) && word.contains("e")
  }
}

extension ServiceContext {
  /// Passes the warnings about each job to `done`. A busy node omits them, and so does a cluster on which
  /// the keys that they recommend cannot be set yet.
  func definitionWarnings(
    about jobs: [Job], for call: NodeCall, then done: @escaping ([[Warning]]) -> Void
  ) {
    guard node.machineVersion.follows(.editions), jobs.contains(where: DefinitionWarnings.mayApply)
    else { return done([]) }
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
