package import Definitions
import Messages
package import Units

/// Decides what a person may cause by starting a job (decision 0071). A role for a flow is enough to run
/// its steps with the values that it declares. Any other choice needs a role for the steps' jobs too.
extension StateMachine {
  /// Returns the jobs that a person must be able to operate, in addition to the started job.
  /// - Parameter payload: nil if the person chooses more than a payload, or if it is not known yet.
  package func jobsCaused(byStarting flow: JobDefinition, with payload: Bytes?) -> [String] {
    let names = jobsOfSteps(flow.steps)
    guard version.follows(settled: .rightsFollowWork), !names.isEmpty, let payload else {
      return names
    }
    return flow.undeclaredValue(in: payload) == nil ? [] : names
  }

  /// Keeps an event's undeclared values from the jobs of a listener's steps, unless its sender could
  /// have passed them directly.
  func limitSender(of event: EventRecord, _ new: inout NewExecution) {
    guard version.follows(settled: .sixRules), event.source != StateMachine.systemSource,
      !mutations.contains(.trustsEverySender)
    else { return }
    let (rights, steps) = (rights(ofSenderOf: event), flowDefinition(of: new.job)?.steps ?? [])
    guard jobsOfSteps(steps).contains(where: { !rights.has(.operator, over: target(ofJob: $0)) })
    else { return }
    new.options.flow = new.options.flow ?? FlowOptions()
    new.options.flow?.hasLimitedSender = true
  }

  /// Returns a step that nobody has permitted. This repeats the check when a run begins, because the
  /// steps, and the jobs that their names refer to, may have changed since the request.
  func forbiddenStep(ofRun live: LiveExecution) -> FailedPart? {
    // A requeue has just been checked against all jobs of the run.
    guard access.isOn, version.follows(settled: .rightsFollowWork), live.requeuedFrom == .none,
      let source = flows[live.id]?.source
    else { return nil }
    let payload = source.cause.event == .none ? source.payload : nil
    var denied = jobsDenied(to: chooser(ofValuesIn: source, live), starting: live.version, payload)
    var (open, seen) = ([(path: "", version: live.version)], Set<Int32>())
    var parts: [FailedPart] = []
    while let (path, flow) = open.popLast() {
      let owner = jobs[version: flow].job
      for step in jobs[version: flow].definition.steps where step.runsJob {
        guard let inner = version(ofPart: step.jobName, in: live.id) else { continue }
        let part = FailedPart(
          path: path + step.name, job: step.jobName, state: .failed,
          endReason: FlowReason.stepNotPermitted)
        guard permitsStep(jobs[version: inner].job, of: owner) else { return part }
        parts.append(part)
        if let author = jobs[job: owner].stepAuthor?.value.principal {
          let given = step.forEach.isEmpty ? step.payload : nil
          denied += jobsDenied(to: author, starting: inner, given)
        }
        if seen.insert(inner).inserted { open.append((part.path + "/", inner)) }
      }
    }
    return parts.first { denied.contains($0.job) }
  }

  /// Returns an empty string if a definition chose the values, as for a listener or a follow-up.
  private func chooser(ofValuesIn source: Flow.Source, _ live: LiveExecution) -> String {
    guard source.options.parent == .none else { return "" }
    if source.cause.event != .none {
      let index = consumers.deliveries[live.id].flatMap { consumers.resources.index(of: $0.0) }
      return index.map { consumers[$0].definition.message.author } ?? ""
    }
    guard source.principal.isEmpty else { return source.principal }
    return schedules.index(of: live.schedule).flatMap { schedules[$0].authors?.value.payload } ?? ""
  }

  /// A person who has since lost the role for the flow is not checked, so that a lock-out stops nothing.
  private func jobsDenied(to person: String, starting slot: Int32, _ payload: Bytes?) -> [String] {
    let (rights, definition) = (access.rights(of: person), jobs[version: slot].definition)
    func controls(_ job: AccessTarget) -> Bool {
      rights.has(.operator, over: job) || syncs(rights, job: job.name)
        || mayUseThroughTeam(rights, job: job.name)
    }
    guard !rights.hasEverywhere(.operator), controls(definition.target) else { return [] }
    return jobsCaused(byStarting: definition, with: payload).filter {
      !controls(target(ofJob: $0))
    }
  }
}

extension JobDefinition {
  /// Returns the name of a value that the payload schema does not declare, or an empty string if the
  /// payload as a whole is undeclared. `Services` validates the declared values.
  func undeclaredValue(in payload: Bytes) -> String? {
    guard !payload.isEmpty else { return nil }
    let root = (try? JSON(parsing: message.payloadSchema)) ?? .null
    var parts = [root.resolvingReference(in: root)]
    for keyword in ["allOf", "anyOf", "oneOf"] {
      guard case .array(let others)? = parts[0][keyword] else { continue }
      parts += others.prefix(64).map { $0.resolvingReference(in: root) }
    }
    let json = try? JSON(parsing: payload)
    guard let given = json?.objectMembers else {
      // Validation accepts objects that this parser rejects, such as those with a repeated key.
      if json == nil, parts[0]["additionalProperties"] == nil { return "" }
      return parts.contains { $0["type"] != nil || $0["enum"] != nil } ? nil : ""
    }
    // Such a schema states which other names it accepts.
    if let others = parts[0]["additionalProperties"],
      others != .bool(false) || parts[0]["patternProperties"] != nil
    {
      return nil
    }
    let properties = parts.flatMap { $0["properties"]?.objectMembers ?? [] }
    let names = Set(properties.map { Bytes($0.key.utf8) })
    return given.first { !names.contains(Bytes($0.key.utf8)) }?.key
  }
}
