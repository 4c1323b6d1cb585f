import Messages
import Units

/// Visits a run with its steps and children, depth first, and hashes everything that an approval covers.
/// Queries and apply take the same walk, and only queries describe the parts.
struct PlanWalk {
  static let maxParts = 500
  static let maxHostsOfPart = 1_000
  /// The size at which a plan takes no further parts.
  static let maxBytes = 1 << 20
  /// The maximum number of parts whose hosts are selected, because each selection visits all sessions.
  static let maxFleets = 100

  /// Nil if only the fingerprint is needed.
  private let visibility: Visibility?
  private(set) var plan = RunPlan()
  private var hashed = RecordWriter()
  private var versions: [Int32: (hash: ContentHash, user: String, command: String)] = [:]
  private var hostCounts: [ReadyIndex.KindName: UInt32] = [:]
  private var (visited, fleets, bytes) = (0, 0, 0)

  init(_ run: PlannedPart, in machine: StateMachine, showingTo visibility: Visibility?) {
    self.visibility = visibility
    let live = run.execution
    // The payload is not in memory. The id stands for it, together with the approval's revision.
    hashed.id(live.id)
    hashed.text(machine.queues[live.queue].name)
    hashed.byte(live.priority)
    visit(run, RunPlan.Part(), depth: 0, onHosts: 0, isShown: true, machine)
    plan.fingerprint = ContentHash(of: hashed.bytes).description.prefix(bytes: 32)
  }

  /// - Parameter onHosts: the number of hosts of the enclosing fleet run.
  /// - Parameter isShown: false below a job that the caller may not see.
  private mutating func visit(
    _ part: PlannedPart, _ row: RunPlan.Part, depth: Int, onHosts: Int, isShown: Bool,
    _ machine: StateMachine
  ) {
    let live = part.execution
    let job = machine.jobs[job: live.job]
    hashed.text(row.path)
    hashed.id(job.id)
    hashed.content(facts(of: live.version, machine).hash)
    hashed.text(live.placement?.required?.text ?? "")
    hashed.text(live.placement?.fixed?.required ?? "")
    hashed.target(part.target)
    var hosts: [FlowMember] = []
    if part.target != nil {
      fleets += 1
      if fleets <= Self.maxFleets { hosts = machine.plannedHosts(of: part) } else { truncate() }
    }
    // Hosts that are away run last, so their order is not hashed. Under a count, the choice depends on
    // the hosts' load.
    let names = part.target?.mode == .all ? hosts.map { Bytes($0.name.utf8) } : []
    hashed.number(names.count)
    for name in names.sorted(by: { $0.lexicographicallyPrecedes($1) }) { hashed.blob(name) }

    let isVisible = isShown && visibility?.shows(job: job.id) == true
    if isShown, hasRoom() {
      add(isVisible ? describing(part, in: row, hosts, onHosts: onHosts, machine) : row)
    }
    guard depth <= FlowCheck.maxDepth else { return truncate() }
    let prefix = row.path.isEmpty ? "" : row.path + "/"
    let onHosts = part.target == nil ? onHosts : hosts.count
    for (member, below) in Self.members(of: part, machine) {
      visited += 1
      guard visited <= FlowSize.max.members else { return truncate() }
      var below = below
      below.path = prefix + below.path
      if let inner = machine.plannedPart(for: member, of: part) {
        visit(inner, below, depth: depth + 1, onHosts: onHosts, isShown: isVisible, machine)
        continue
      }
      hashed.text(below.path)
      hashed.id(.none)
      // To a caller with a narrowed role, a missing job looks the same as a hidden one.
      if visibility?.isLimited == false { (below.job, below.jobMissing) = (member.job, true) }
      if isVisible, hasRoom() { add(below) }
    }
  }

  /// Returns a part's steps or unfinished children, each with the fields that its parent defines.
  private static func members(of part: PlannedPart, _ machine: StateMachine)
    -> [(FlowMember, RunPlan.Part)]
  {
    let definition = machine.jobs[version: part.execution.version].definition
    let waitsForAll = definition.policy.flow?.value.waitsForAll ?? []
    let steps = machine.plannedSteps(of: part).map { step in
      let job = step.runsJob ? step.jobName : definition.name
      var member = FlowMember(kind: .steps, name: step.name, job: job)
      member.rule = StepRule(step, namesNeeds: !waitsForAll.contains(step.name))
      var row = RunPlan.Part()
      (row.path, row.needs) = (step.name, member.rule.namesNeeds ? step.needs : [])
      if definition.policy.flow?.value.isInOrder == true { row.needs = row.needs.suffix(1) }
      (row.runsOnFailure, row.runsAlways) = (step.when == .failure, step.when == .always)
      (row.allowFailure, row.forEach) = (step.allowFailure, step.forEach)
      row.condition = step.condition
      return (member, row)
    }
    return steps
      + machine.plannedChildren(of: part).enumerated().filter { !$0.element.isOver }.map {
        ($0.element, RunPlan.Part(path: "#\($0.offset + 1)"))
      }
  }

  /// Decodes a version once. Its hash omits the fields that do not affect what a run does, so that
  /// disabling a job or changing its description does not invalidate an approval.
  private mutating func facts(of version: Int32, _ machine: StateMachine)
    -> (hash: ContentHash, user: String, command: String)
  {
    if let known = versions[version] { return known }
    let definition = machine.jobs[version: version].definition
    var job = definition.effectiveMessage
    (job.enabled, job.description, job.zone, job.importRecord) = (nil, "", "", "")
    (job.labels, job.indexedLabels, job.notify, job.retention) = ([], [], nil, nil)
    job.bundle = definition.bundle.description
    let facts = (ContentHash(of: job.encoded()), job.user, job.command)
    versions[version] = facts
    return facts
  }

  // MARK: Descriptions

  private mutating func describing(
    _ part: PlannedPart, in row: RunPlan.Part, _ hosts: [FlowMember], onHosts: Int,
    _ machine: StateMachine
  ) -> RunPlan.Part {
    let (live, facts) = (part.execution, facts(of: part.execution.version, machine))
    let definition = machine.jobs[version: live.version].definition
    var row = row
    row.job = machine.jobs[job: live.job].name
    row.jobVersion = machine.jobs[version: live.version].number
    (row.command, row.handler, row.user) = (facts.command, definition.handler, facts.user)
    if part.options.isCommandStep {
      let step = definition.steps.first { $0.name == part.options.step } ?? FlowStep()
      (row.command, row.user) = (step.command, step.user.isEmpty ? facts.user : step.user)
    }
    row.module = definition.module
    if definition.bundle != .zero { row.bundle = definition.bundle.description }
    let kind = machine.jobs.kindName(live.version, live.queue, live.placement)
    row.placement = kind.requirements?.selectors.map(\.text) ?? []
    row.needsApproval =
      part.slot != nil || row.path.isEmpty && live.id != .none
      ? live.options.approval?.decision == .waiting
      : definition.policy.requests?.value.approval != nil && !live.options.isOwnPart
    if let target = part.target {
      (row.target, row.hostCount) = (target, UInt32(clamping: hosts.count))
      if fleets <= Self.maxFleets {
        row.omittedHosts = machine.omittedHosts(of: part, besides: hosts)
      }
      row.hosts = hosts.prefix(Self.maxHostsOfPart).map {
        RunPlan.Host(
          name: $0.name, wave: UInt32(clamping: $0.wave), away: $0.awaySince != .epoch,
          canary: target.canary > 0 && $0.wave == 1)
      }
    } else if part.options.staysOnHost, onHosts > 0 {
      row.hostCount = UInt32(clamping: onHosts)
    } else {
      row.hostCount =
        hostCounts[kind]
        ?? UInt32(
          clamping: machine.hostMembers(for: part.hostSearch, Target(mode: .all), after: [])
            .count { $0.awaySince == .epoch })
      hostCounts[kind] = row.hostCount
    }
    plan.warnings += Rendering.unknownNames(in: kind, machine).filter {
      !plan.warnings.contains($0)
    }
    if let slot = part.slot { plan.warnings += machine.lockOutWarnings(of: slot) }
    if plan.parts.first?.needsApproval ?? row.needsApproval, !part.options.isOwnPart {
      plan.warnings += machine.outputWarnings(ofVersion: live.version)
    }
    if row.hostCount == 0 { warn(aboutHostsOf: part, row.path, kind, machine) }
    return row
  }

  private mutating func warn(
    aboutHostsOf part: PlannedPart, _ path: String, _ kind: ReadyIndex.KindName,
    _ machine: StateMachine
  ) {
    let subject = path.isEmpty ? "the run" : "'\(path)'"
    if part.target != nil {
      guard fleets <= Self.maxFleets else { return }
      let cause =
        Rendering.unmet(kind.onEveryWorker, in: machine) ?? "too few hosts match its target"
      plan.warnings.append("\(subject) would fail now, because \(cause)")
    } else if part.kind == .children, !part.options.staysOnHost,
      let cause = Rendering.unmet(kind, in: machine)
    {
      plan.warnings.append("\(subject) would wait now, because \(cause)")
    }
  }

  private mutating func hasRoom() -> Bool {
    guard visibility != nil else { return false }
    if plan.parts.count < Self.maxParts, bytes < Self.maxBytes { return true }
    truncate()
    return false
  }

  private mutating func add(_ row: RunPlan.Part) {
    bytes += row.encoded().count
    plan.parts.append(row)
  }

  private mutating func truncate() { plan.truncated = true }
}
