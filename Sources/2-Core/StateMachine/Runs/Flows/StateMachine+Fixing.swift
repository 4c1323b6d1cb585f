import Definitions
import Messages
import Units

/// A job version that a flow keeps in memory until it closes.
package struct VersionPin: Sendable, Hashable {
  var job: RecordID
  var version: UInt64
}

/// Fixes a run when it is approved or its flow begins. From then on, the run and all its parts use
/// the job versions of that moment, whatever is edited, deployed or deleted.
extension StateMachine {
  /// What an execution runs once it is fixed.
  package struct FixedDefinition {
    package var version: Int32
    /// The job's placement, to which the execution's own placement is added.
    var placement: Placement
    /// The execution's flow options merged with those of `version`, if it has steps or hosts.
    var options: FlowOptions?
  }

  /// Returns what the execution runs if it is fixed now, or what it was fixed to.
  package func fixedDefinition(of slot: Int32) -> FixedDefinition {
    let live = executions[slot]
    let source = flows[live.id].flatMap { $0.source.kind == .children ? nil : $0.source }
    if let placement = live.placement?.fixed {
      return FixedDefinition(version: live.version, placement: placement, options: source?.options)
    }
    let current = jobs[job: live.job].current
    guard let source else {
      let version = live.phase == .running ? live.version : jobs.startingVersion(of: live.version)
      let placed = live.placement?.required == nil ? current : version
      return FixedDefinition(version: version, placement: jobs[version: placed].placement)
    }
    var fixed = FixedDefinition(
      version: live.version, placement: jobs[version: current].placement, options: source.options)
    var own = source.options
    updateRules(&own)
    fixed.options = own
    // A module's job follows deploys, unless a deploy has turned it into another kind of flow.
    guard jobs[job: live.job].module != .none else { return fixed }
    var new = NewExecution(job: live.job)
    new.options.flow = own
    let (options, kind) = resolveFlow(of: new)
    if kind == source.kind, jobs[version: current].definition.steps.isEmpty != source.hasSteps {
      fixed.version = current
      if flows[live.id]?.progress.hasMembers == false { fixed.options = options }
    }
    return fixed
  }

  /// Fixes an execution and the children that it already has. Does nothing if it is already fixed.
  mutating func fixRun(_ slot: Int32, _ output: inout ApplyOutput) {
    guard version.follows(settled: .fixedRuns) else { return }
    let id = executions[slot].id
    if !executions[slot].isFixed { move(slot, to: fixedDefinition(of: slot), &output) }
    guard var source = flows[id]?.source, source.pins.isEmpty, !source.usesOuterPins else { return }
    let live = executions[slot]
    let members = source.options.plan + (flows[id]?.members ?? [])
    let steps = source.hasSteps ? jobs[version: live.version].definition.steps : []
    source.pins = ([live.version] + versionsToPin(steps, members)).map {
      VersionPin(job: jobs[job: jobs[version: $0].job].id, version: jobs[version: $0].number)
    }
    flows.put(source, of: id, &output)
    _ = retain(source.pins)
    for member in flows[id]?.members ?? [] where member.status == .held {
      if let child = executions.slot(of: member.execution) { fixRun(child, &output) }
    }
  }

  private mutating func move(_ slot: Int32, to fixed: FixedDefinition, _ output: inout ApplyOutput)
  {
    let before = executions[slot]
    executions[slot].isReady = false
    removeWaiting(before)
    executions.setPlacement(PlacementRule(before.placement, fixedTo: fixed.placement), of: slot)
    executions[slot].version = fixed.version
    jobs[version: fixed.version].live += 1
    releaseVersion(before.version, &output)
    if var options = fixed.options, var source = flows[before.id]?.source, options != source.options
    {
      source.options = options
      flows.put(source, of: before.id, &output)
      (options.plan, options.store) = ([], .none)
      executions[slot].options.flow = options == FlowOptions() ? nil : options
    }
    if before.phase == .waiting { addWaiting(slot) }
    putLive(slot, &output)
  }

  /// Fixes the runs that were approved or begun before machine version 10. Flows are only woken here,
  /// so that their work is spread over several entries.
  mutating func fixEarlierRuns(_ output: inout ApplyOutput) {
    for job in jobs.order {
      let versions = jobs[job: job].versions.map { jobs[version: $0].definition.policy.requests }
      guard versions.contains(where: { $0?.value.approval != nil }) else { continue }
      var next = executions.first(ofJob: job)
      while let slot = next {
        next = executions.next(after: slot)
        if executions[slot].options.approval?.decision == .approved { fixRun(slot, &output) }
      }
    }
    for id in flows.all.keys.sorted() { flows.wake(id, at: time, &output) }
  }

  // MARK: Pins

  /// Returns the newest versions of the jobs that these steps and members run, at any depth.
  private func versionsToPin(_ steps: [FlowStep], _ members: [FlowMember]) -> [Int32] {
    var (names, members) = (steps.filter(\.runsJob).map(\.jobName), members)
    while let member = members.popLast() {
      guard !member.hasCompleted, member.status != .held, member.status != .open else { continue }
      if member.kind == .children || member.kind == .steps && !member.rule.isCommand {
        names.append(member.job)
      }
      members += member.inner
    }
    var (versions, seen) = ([Int32](), Set<Int32>())
    while let name = names.popLast() {
      guard let version = newestVersion(ofPart: name), seen.insert(version).inserted else {
        continue
      }
      versions.append(version)
      names += jobs[version: version].definition.steps.filter(\.runsJob).map(\.jobName)
    }
    return versions
  }

  /// A job of a disabled module counts, because disabling pauses a run instead of failing it.
  func newestVersion(ofPart name: String) -> Int32? {
    guard let job = jobs.slot(nameOrID: name),
      jobs[job: job].deletion == .none || jobs[job: job].deletion == .moduleDisabled
    else { return nil }
    return jobs[job: job].current
  }

  /// Returns the version of a job that a part of the flow `id` runs: the pinned version if the run is
  /// fixed, and otherwise the newest. Returns nil if the job is unavailable.
  /// - Parameter isCleanup: whether the part is a cleanup step, which outlasts its module.
  func version(ofPart name: String, in id: RecordID, isCleanup: Bool = false) -> Int32? {
    var holder = flows[id]?.source
    while let source = holder, source.usesOuterPins {
      holder = flows[source.options.parent]?.source
    }
    guard let pins = holder?.pins, !pins.isEmpty, !mutations.contains(.usesNewestDefinitions) else {
      return newestVersion(ofPart: name)
    }
    guard let job = jobs.slot(nameOrID: name),
      !jobs[job: job].deletion.isWithModule || isCleanup || isCleanupPart(flows[id]?.source.options)
    else {
      return nil
    }
    let jobID = jobs[job: job].id
    return pins.dropFirst().first { $0.job == jobID }.flatMap { jobs.version($0.version, of: job) }
  }

  /// Returns the first step, at any depth, whose job is unavailable to the flow `id`.
  func unavailableStep(among steps: [FlowStep], in id: RecordID) -> FailedPart? {
    var (open, seen) = (steps.reversed().map { (path: $0.name, step: $0) }, Set<Int32>())
    while let (path, step) = open.popLast() {
      guard step.runsJob else { continue }
      guard let version = version(ofPart: step.jobName, in: id) else {
        return FailedPart(
          path: path, job: step.jobName, state: .failed, endReason: FlowReason.jobUnavailable)
      }
      guard seen.insert(version).inserted else { continue }
      open += jobs[version: version].definition.steps.reversed().map { ("\(path)/\($0.name)", $0) }
    }
    return nil
  }

  /// - Returns: false if a version does not exist, which means that the store is damaged.
  mutating func retain(_ pins: [VersionPin]) -> Bool {
    for pin in pins {
      guard let job = jobs.slot(of: pin.job), let version = jobs.version(pin.version, of: job)
      else {
        return false
      }
      jobs[version: version].live += 1
      jobs[job: job].pins += 1
    }
    return true
  }

  mutating func release(_ pins: [VersionPin], _ output: inout ApplyOutput) {
    for pin in pins {
      guard let job = jobs.slot(of: pin.job), let version = jobs.version(pin.version, of: job)
      else {
        continue
      }
      jobs[job: job].pins -= 1
      releaseVersion(version, &output)
      if jobs[job: job].isRemovable { removeJob(job, &output) }
    }
  }
}
