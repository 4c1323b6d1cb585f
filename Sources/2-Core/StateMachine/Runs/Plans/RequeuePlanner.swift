import Definitions
import Messages
import Units

/// Decides which parts of an ended flow a requeue runs, at every depth. One walk produces both the
/// members of the new run and the list that the user sees.
struct RequeuePlanner {
  /// The plan for the members of one flow.
  struct Plan {
    var members: [FlowMember] = []
    var parts: [RequeuePlan.Part] = []
    /// Whether anything besides cleanup steps runs.
    var doesWork = false
    /// The kept steps whose approval came before work that is repeated.
    var gates: [Gate] = []

    mutating func add(_ member: FlowMember, _ part: RequeuePlan.Part, inner: Plan = Plan()) {
      members.append(member)
      parts.append(part)
      gates += inner.gates.map { $0.below(part.path) }
      guard inner.parts.contains(where: { $0.reason != .notRun }) else { return }
      for var below in inner.parts {
        below.path = "\(part.path)/\(below.path)"
        below.repeatsWork = below.repeatsWork && !member.rule.isCleanup
        parts.append(below)
      }
    }
  }

  struct Gate: Hashable {
    var path: String
    var job: RecordID

    func below(_ name: String) -> Gate { Gate(path: "\(name)/\(path)", job: job) }
  }

  let machine: StateMachine
  let job: String
  let definition: FlowDefinition?
  let kind: Flow.Kind
  private var options: FlowOptions
  /// If the plan is for a retry of a live flow, that flow and its workspace.
  var run = RecordID.none
  var liveWorkspace: RecordID?
  /// The step of an enclosing flow that has changed the inputs of this flow, if one has.
  var changedBy: String?

  init(_ machine: StateMachine, job: String, _ definition: FlowDefinition?, _ options: FlowOptions)
  {
    var merged = options.asRequested
    kind = machine.merge(definition, into: &merged, isBoot: false)
    (self.machine, self.job, self.definition, self.options) = (machine, job, definition, merged)
  }

  var ignoresFailures: Bool { options.policy == .ignore }
  var followsSixRules: Bool { machine.version.follows(settled: .sixRules) }

  /// Returns the planner for the flow that a member will open.
  func below(_ member: FlowMember, changedBy cause: String? = nil) -> RequeuePlanner {
    var inner = FlowOptions()
    inner.depth = options.depth + 1
    inner.staysOnHost = kind != .children && (options.staysOnHost || !options.host.isEmpty)
    switch kind {
    case .hosts: inner.host = member.name
    case .items: inner.isCommandStep = options.isCommandStep
    case .children: inner.target = (try? EnqueueRequest(decoding: member.input))?.target
    case .steps:
      (inner.isCommandStep, inner.fanOut) = (
        member.rule.isCommand, member.rule.forEach.isEmpty ? nil : 0
      )
      if definition?.steps.first(where: { $0.name == member.name })?.on != "" {
        inner.staysOnHost = false
      }
    }
    let next = kind == .hosts ? definition : machine.flowDefinition(ofPart: member.job, in: run)
    var planner = RequeuePlanner(machine, job: member.job, next, inner)
    (planner.run, planner.liveWorkspace, planner.changedBy) = (run, liveWorkspace, cause)
    return planner
  }

  /// Returns whether a member's work was in this flow's workspace, and that workspace is gone.
  func hasLostFiles(_ member: FlowMember) -> Bool {
    guard !member.rule.isCleanup else { return false }
    // A step that was allowed to fail counts, because keeping it binds the new run to its workspace.
    let hasFiles = member.isDone || member.hasCompletedWork
    // The workspace of a deeper flow matters only to that flow's own steps.
    return hasFiles && member.site?.value.depth ?? 0 <= options.depth
      && member.workspace != liveWorkspace && machine.hasLostWorkspace(member)
      || member.inner.contains(where: hasLostFiles)
  }

  /// Returns whether a member's work binds the new run to a host that it can no longer use.
  func hasLostHost(_ member: FlowMember) -> Bool {
    guard followsSixRules, run == .none, !member.rule.isCleanup, let definition else {
      return false
    }
    guard let site = member.site?.value, member.isDone, site.hostDepth == options.depth,
      !definition.mayMove || site.workspace != .none
    else { return member.inner.contains(where: hasLostHost) }
    let (workers, selector) = (
      machine.workers(onHost: site.host), try? LabelSelector(definition.selector, "")
    )
    return !machine.knows(host: site.host)
      || !workers.isEmpty && !workers.contains { selector?.matches($0) != false }
  }

  /// Plans a flow that keeps nothing.
  func restart(_ earlier: [FlowMember], because reason: RequeuePlan.Reason) -> Plan {
    let members = kind == .children ? earlier.restarted : []
    let names =
      kind == .hosts
      ? ["*"]
      : kind == .steps
        ? definition?.wholeRunSteps.map(\.name) ?? [] : members.indices.map { "#\($0 + 1)" }
    let hasWork = earlier.contains(where: \.hasCompletedWork)
    let parts = names.map { name in
      let repeats = kind == .steps ? earlier.first { $0.name == name }?.hasCompletedWork : nil
      var part = RequeuePlan.Part(
        path: name, runs: true, reason: reason, repeatsWork: repeats ?? hasWork)
      if kind == .steps { describe(step: &part) }
      return part
    }
    return Plan(members: members, parts: parts, doesWork: true)
  }

  /// Adds what else decides whether a step runs.
  func describe(step part: inout RequeuePlan.Part) {
    guard followsSixRules, part.runs, let step = definition?[step: part.path] else { return }
    (part.runsOnFailure, part.condition) = (
      step.when == .failure && part.reason != .cleansUpFirst, step.condition
    )
  }

  /// Plans a flow that continues where it stopped.
  /// - Parameter from: the names that lead to a step that must run. It applies to all hosts and items.
  func resume(_ earlier: [FlowMember], from: ArraySlice<String>) -> Plan {
    guard earlier.first?.kind == kind else {
      return restart(earlier, because: earlier.isEmpty ? .notRun : .changed)
    }
    if kind == .steps { return StepRepeats(self, earlier, from: from).plan }
    let inner = earlier.map {
      $0.isDone && from.isEmpty && (changedBy == nil || $0.trace.mark == .done)
        ? nil : below($0, changedBy: changedBy).resume($0.inner, from: from)
    }
    let members = zip(earlier, inner).map { old, inner in
      inner.map { old.reopened($0.members) } ?? old.repeated
    }
    let selectsHosts = kind == .hosts && options.target?.mode == .count && !members.resumesHosts
    var plan = Plan(doesWork: kind == .children || inner.contains { $0?.doesWork == true })
    for (index, old) in earlier.enumerated() {
      var part = RequeuePlan.Part(path: kind == .hosts ? old.name : "#\(index + 1)", reason: .kept)
      if old.trace.mark == .done { part.reason = .treatedAsDone }
      if inner[index] != nil {
        (part.runs, part.reason) = (
          true, old.isDone ? .requested : old.hasFailed ? .unfinished : .notRun
        )
        if let changedBy, old.isDone {
          (part.reason, part.cause, part.repeatsWork) = (
            .inputsMayChange, changedBy, !old.hasOwnParts
          )
        }
        if selectsHosts { part.path = "*" }
      }
      plan.add(members[index], part, inner: inner[index] ?? Plan())
    }
    if selectsHosts, Int(options.target?.count ?? 0) > members.count {
      plan.parts.append(RequeuePlan.Part(path: "*", runs: true, reason: .notRun))
    }
    return plan
  }
}

extension FlowMember {
  /// Whether the member or one of its parts has completed, not counting cleanup steps.
  var hasCompletedWork: Bool {
    !rule.isCleanup && (hasCompleted || inner.contains(where: \.hasCompletedWork))
  }

  /// Whether the member has steps, items or hosts, which a requeue can keep or repeat one by one.
  var hasOwnParts: Bool { inner.first.map { $0.kind != .children } == true }

  /// Returns the member as it is planned to run again, with these members for its own flow.
  func reopened(_ inner: [FlowMember]) -> FlowMember {
    var member = unstarted
    (member.inner, member.trace.keptInputs) = (inner, inner.isEmpty ? 0 : trace.keptInputs)
    return member
  }
}

extension [FlowMember] {
  /// Whether a planned host keeps some of its work, so that no other host can take its place.
  var resumesHosts: Bool { contains { $0.status == .planned && $0.hasCompletedWork } }
}
