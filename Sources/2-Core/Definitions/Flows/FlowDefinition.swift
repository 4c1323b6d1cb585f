package import Messages
package import Units

/// The flow settings of a job.
package struct FlowDefinition: Sendable, Hashable {
  /// The steps, sorted so that each follows the steps that it needs.
  package let steps: [FlowStep]
  /// The same steps as runs have them from machine version 11 on: with their defaults,
  /// and with the implied needs and the order of that version.
  package let wholeRunSteps: [FlowStep]
  package let isInOrder: Bool
  /// The names of the cleanup steps that name no `needs`, and therefore wait for all other steps.
  package let waitsForAll: [String]
  /// The parsed conditions, by the names of their steps.
  package private(set) var conditions: [String: StepCondition] = [:]
  /// What each step reads and visibly writes, by its name.
  package private(set) var names: [String: StepNames] = [:]
  package let hasCommands: Bool
  package let target: Target?
  package let policy: Execution.ChildPolicy
  /// The selector of the job's placement.
  package let selector: String
  package let environment: [Label]
  package let mayMove: Bool
  package let inheritsValues: Bool
  package let hasStrictOutputs: Bool
  package let repeatsOnChange: Bool
  package let cleanupScope: Job.CleanupScope

  init?(_ job: Job) {
    guard !job.steps.isEmpty || job.target != nil || job.childPolicy != .unspecified else {
      return nil
    }
    steps = (try? FlowCheck.ordered(job.steps.withImpliedNeedsUpToVersion10)) ?? []
    waitsForAll = job.steps.filter { $0.isCleanup && $0.needs.isEmpty }.map(\.name)
    isInOrder = job.runsInOrder
    wholeRunSteps = (try? FlowCheck.ordered(job.plannedSteps)) ?? []
    (hasCommands, target, policy) = (job.hasStepCommands, job.target, job.childPolicy)
    environment = job.environment
    let keys = job.withEditionDefaults
    (selector, cleanupScope) = (job.placement?.required ?? "", keys.cleanupScope)
    (mayMove, repeatsOnChange) = (keys.mayMove == true, keys.repeatOnChange == true)
    (inheritsValues, hasStrictOutputs) = (keys.inheritValues == true, keys.strictOutputs == true)
    for step in job.steps {
      if !step.condition.isEmpty {
        conditions[step.name] = try? StepCondition(
          parsing: step.condition, isStrict: hasStrictOutputs)
      }
      names[step.name] = StepNames(step, conditions[step.name])
    }
  }

  package subscript(step name: String) -> FlowStep {
    wholeRunSteps.first { $0.name == name } ?? FlowStep()
  }
}

/// The values that a step refers to.
package struct StepNames: Sendable, Hashable {
  package struct Input: Sendable, Hashable {
    package var name: String
    package var source: ValueSource
  }

  package let command: CommandNames
  package let inputs: [Input]
  /// The outputs that the step's inputs, condition or list name together with their writer.
  package let namedOutputs: Set<String>

  init(_ step: FlowStep, _ condition: StepCondition?) {
    command = CommandNames(step.command)
    inputs = step.inputs.compactMap { pair in
      ValueSource(parsing: pair.value).map { Input(name: pair.key, source: $0) }
    }
    let sources = inputs.map(\.source) + (condition?.sources ?? [])
    namedOutputs = Set(
      sources.filter { $0.field == .outputs }.map { $0.path.key(at: 1) }
        + (step.listOutput.map { [$0.name] } ?? []))
  }

  package var readsItem: Bool { inputs.contains { $0.source.field == .item } }
}

extension JobDefinition {
  package var steps: [FlowStep] { policy.flow?.value.steps ?? [] }
}

extension Target {
  /// Whether an execution with this target fans out into one child per host.
  package var isSpread: Bool { mode == .all || mode == .count }

  /// The fields that only have an effect if `isSpread` is true.
  package static let spreadFields: [(path: String, isSet: @Sendable (Target) -> Bool)] = [
    ("target.count", { $0.count > 1 }), ("target.wave", { $0.wave != 0 }),
    ("target.wave_pause", { $0.wavePause != nil }), ("target.stop_after", { $0.stopAfter != 0 }),
    ("target.wait_for_host", { $0.waitForHost != nil }),
    ("target.seen_within", { $0.seenWithin != nil }),
    ("target.wave_percent", { $0.wavePercent != 0 }), ("target.canary", { $0.canary != 0 }),
  ]
  package static let runsOnce =
    "the job runs on a single host; to run it on several, set its target (--target all)"

  package var ignoredFieldWarnings: [String] {
    Self.spreadFields.filter { !isSpread && $0.isSet(self) }.map {
      "\($0.path) has no effect: \(Self.runsOnce)"
    }
  }

  /// Returns the number of the wave, counting from 1, of the host at `index` among those that run.
  /// - Parameter total: the number of hosts of the whole run, including those that a requeue keeps.
  package func wave(ofHost index: Int, among total: Int) -> Int {
    let (size, canaries) = (waveSize(among: total), Int(canary))
    if index < canaries { return 1 }
    return (canaries > 0 ? 2 : 1) + (size == 0 ? 0 : (index - canaries) / size)
  }

  /// Returns the number of hosts in a wave other than the canary's, or 0 if there is no limit.
  package func waveSize(among total: Int) -> Int {
    wave > 0 ? Int(wave) : (total * Int(wavePercent) + 99) / 100
  }

  package var pause: TimeSpan { Self.bounded(wavePause ?? .zero) }
  package var hostWait: TimeSpan { Self.bounded(waitForHost ?? .minutes(5)) }
  package var hostAge: TimeSpan { Self.bounded(seenWithin ?? .hours(24)) }

  private static func bounded(_ duration: TimeSpan) -> TimeSpan {
    min(max(duration, .zero), FlowCheck.maxDuration)
  }

  /// Combines a request's target with its job's. If the request's target has a mode, it replaces
  /// the job's. Otherwise it overrides only the values that it sets.
  package func over(_ job: Target?) -> Target {
    guard mode == .unspecified, var target = job else { return self }
    if count > 0, target.isSpread { (target.mode, target.count) = (.count, count) }
    if wave > 0 || wavePercent > 0 { (target.wave, target.wavePercent) = (wave, wavePercent) }
    if canary > 0 { target.canary = canary }
    if stopAfter > 0 { target.stopAfter = stopAfter }
    target.wavePause = wavePause ?? target.wavePause
    target.waitForHost = waitForHost ?? target.waitForHost
    target.seenWithin = seenWithin ?? target.seenWithin
    return target
  }
}
