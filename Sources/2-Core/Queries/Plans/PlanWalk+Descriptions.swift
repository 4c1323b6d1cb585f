import Definitions
import Messages
import StateMachine
import Units

/// Describes the parts of a plan for users.
extension PlanWalk {
  init(_ run: PlannedPart, in machine: StateMachine, showingTo visibility: Visibility) {
    self.init(run, in: machine, showingTo: visibility) { walk, part, row, hosts, onHosts in
      walk.describing(part, in: row, hosts, onHosts: onHosts, machine)
    }
  }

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
}
