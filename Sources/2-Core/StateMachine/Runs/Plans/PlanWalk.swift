import Definitions
package import Messages
package import Units

/// Visits a run with its steps and children, depth first, and hashes everything that an approval covers.
/// Queries and apply take the same walk, and only queries describe the parts.
package struct PlanWalk {
  static let maxParts = 500
  package static let maxHostsOfPart = 1_000
  /// The size at which a plan takes no further parts.
  static let maxBytes = 1 << 20
  /// The maximum number of parts whose hosts are selected, because each selection visits all sessions.
  package static let maxFleets = 100

  /// Completes the row of a part, given its hosts and the number of hosts of the enclosing fleet run.
  package typealias Describe = (inout PlanWalk, PlannedPart, RunPlan.Part, [FlowMember], Int) ->
    RunPlan.Part

  /// Nil if only the fingerprint is needed.
  private let visibility: Visibility?
  private let describe: Describe
  package var plan = RunPlan()
  private var hashed = RecordWriter()
  private var versions: [Int32: (hash: ContentHash, user: String, command: String)] = [:]
  package var hostCounts: [ReadyIndex.KindName: UInt32] = [:]
  package private(set) var fleets = 0
  private var (visited, bytes) = (0, 0)

  package init(
    _ run: PlannedPart, in machine: StateMachine, showingTo visibility: Visibility?,
    describe: @escaping Describe
  ) {
    (self.visibility, self.describe) = (visibility, describe)
    let live = run.execution
    // The payload is not in memory. The id stands for it, together with the approval's revision.
    hashed.id(live.id)
    hashed.text(machine.queues[live.queue].name)
    hashed.byte(live.priority)
    visit(run, RunPlan.Part(), depth: 0, onHosts: 0, isShown: true, machine)
    plan.fingerprint = ContentHash(of: hashed.bytes).description.prefix(bytes: 32)
  }

  static func fingerprint(of run: PlannedPart, in machine: StateMachine) -> String {
    PlanWalk(run, in: machine, showingTo: nil) { _, _, row, _, _ in row }.plan.fingerprint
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
      let describe = describe
      add(isVisible ? describe(&self, part, row, hosts, onHosts) : row)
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
  package mutating func facts(of version: Int32, _ machine: StateMachine)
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
