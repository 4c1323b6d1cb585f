import Definitions
import Messages
import Units

/// Narrows who may approve a run, beyond the role that its rule names.
extension StateMachine {
  /// A requeue that repeats work after approved steps has to meet their rules too.
  func checkApprover(_ principal: String, of slot: Int32) throws(Refusal) {
    let (live, state) = (executions[slot], executions[slot].options.approval.orEmpty)
    let gates = (live.options.flow?.gates ?? []).compactMap { id in
      jobs.slot(of: id).flatMap { requestRules(of: $0)?.approval }
    }
    for names in [state.approvers] + gates.map(\.approvers)
    where !names.isEmpty && !names.contains(where: { access.isOrBelongs(principal, to: $0) }) {
      throw .approval(ApprovalRefusal(.notListed, principal: principal))
    }
    let target = jobs.directory.target(of: jobs[job: live.job].id)
    if teamWithApprovers(of: slot) != nil,
      !access.rights(of: principal).grants.contains(where: {
        ($0.role == .approver || $0.role == .admin) && $0.covers(target)
      })
    {
      throw .approval(ApprovalRefusal(.notTeamApprover, principal: principal))
    }
    guard state.notEditor || gates.contains(where: \.notEditor) else { return }
    let steps = jobsOfSteps(jobs[version: jobs[job: live.job].current].definition.steps)
    // A waiting run may keep an earlier version, whose editor is then no longer the job's last one.
    let editors =
      ([live.job] + steps.compactMap { jobs.slot(nameOrID: $0) }).map { jobs[job: $0].codeAuthor }
      + state.editors
    if editors.contains(where: { access.isSamePerson($0, principal) }) {
      throw .approval(ApprovalRefusal(.editor, principal: principal))
    }
  }

  package func teamWithApprovers(of slot: Int32) -> String? {
    access.teams.owner(of: module(ofJob: executions[slot].job)).flatMap {
      access.teams.all[$0]?.lostApprover == true || !access.members(of: $0, as: .approver).isEmpty
        ? $0 : nil
    }
  }

  /// Returns the value of `JobState.codeAuthor` for a new definition of a job.
  func codeAuthor(of new: JobDefinition, replacing job: Int32?, by principal: String) -> String {
    let known = job.map { jobs[job: $0].codeAuthor } ?? ""
    guard access.isOn, !principal.isEmpty, principal != known else { return known }
    guard let old = job.map({ jobs[version: jobs[job: $0].current].definition }) else {
      return principal
    }
    let change = CodeChange(
      old: old.effectiveMessage, new: new.effectiveMessage, protectsParameters: true)
    let isEdit =
      change.needsModuleRights || change.affectsUseOfModule || old.bundle != new.bundle
      || old.handler != new.handler || old.steps != new.steps
    return isEdit ? principal : known
  }

  package func lockOutWarnings(of slot: Int32) -> [String] {
    guard let state = executions[slot].options.approval, state.decision == .waiting else {
      return []
    }
    return state.requesters.filter(access.isLockedOut).map {
      "'\(access.shownName(of: $0))' requested this run, and has since been locked out"
    }
  }

  /// Tells an approver which of the values that a flow shows can still be replaced by its own steps.
  package func outputWarnings(ofVersion slot: Int32) -> [String] {
    guard let flow = jobs[version: slot].definition.policy.flow?.value, flow.hasCommands else {
      return []
    }
    let inner = flow.steps.filter(\.runsJob).compactMap { newestVersion(ofPart: $0.jobName) }
    let names = Set(([slot] + inner).flatMap { parameters(ofVersion: $0)?.names ?? [] })
    return flow.steps.flatMap { step in
      names.intersection(flow.names[step.name]?.command.written ?? []).sorted().map {
        "step '\(step.name)' writes the output '\($0)', which can replace that parameter in later steps"
      }
    }
  }
}
