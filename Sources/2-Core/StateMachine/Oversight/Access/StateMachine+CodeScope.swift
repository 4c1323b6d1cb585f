import Definitions
import Messages
import Units

/// Anyone who decides what a job's process runs can run code on workers. Such a change therefore
/// requires the right to apply the job's module or, for a job without a module, the right to apply
/// any module.
extension StateMachine {
  func codeItems(of request: UpdateJobRequest) -> [CommandScope.Item] {
    guard let new = request.job,
      let slot = jobs.slot(nameOrID: new.name.isEmpty ? new.id : new.name)
    else { return [] }
    let old = Rendering.jobSource(self, slot)
    // If the mask cannot be merged, the update itself is refused later.
    guard let merged = try? JobValidation.merge(old, new, request.updateMask, at: version) else {
      return []
    }
    return codeItems(from: old, to: merged)
  }

  func codeItems(of request: ApplyJobsRequest) -> [CommandScope.Item] {
    request.jobs.prefix(StateMachine.maxJobs).flatMap { job in
      let slot = jobs.slot(named: job.name).flatMap { jobs[job: $0].isHidden ? nil : $0 }
      return codeItems(from: slot.map { Rendering.jobSource(self, $0) }, to: completed(job))
    }
  }

  /// A deploy or a rollback of a module needs the same role to weaken an approval rule as an edit does.
  func approvalItems(deploying declared: [JobDefinition], in module: String) -> [CommandScope.Item]
  {
    guard version.follows(settled: .rightsFollowWork) else { return [] }
    let old = modules.index(ofName: module).map { modules.modules[$0] } ?? ModuleState()
    return declared.flatMap { new -> [CommandScope.Item] in
      guard let slot = jobs.slot(named: new.name), requestRules(of: slot)?.approval != nil else {
        return []
      }
      guard jobs[job: slot].isDeclared(by: old.id) else {
        return approvalItems(from: replacedJob(named: new.name), to: new.message)
      }
      let current = jobs[version: jobs[job: slot].current].definition
      let merged = lastDeclaration(of: slot, in: old).map {
        new.deployed(over: current, since: $0.definition, at: version)
      }
      return approvalItems(from: current.effectiveMessage, to: (merged ?? new).message)
    }
  }

  /// Returns the suspended job that a new job would replace, also in the flows that run it.
  private func replacedJob(named name: String) -> Job? {
    guard version.follows(settled: .rightsFollowWork), let slot = hiddenJob(named: name) else {
      return nil
    }
    return Rendering.jobSource(self, slot)
  }

  /// Returns the modules that the caller must be allowed to apply. A job that moves between modules
  /// has two.
  func codeItems(from old: Job?, to new: Job) -> [CommandScope.Item] {
    guard version.follows(settled: .codeNeedsRights) else { return [] }
    let approval = approvalItems(from: old ?? replacedJob(named: new.name), to: new)
    let new = namingModule(new)
    let old = old ?? Job(module: new.module)
    let change = CodeChange(
      old: old, new: new, protectsParameters: version.follows(settled: .parameters))
    let isSetByModule =
      version.follows(settled: .rightsFollowWork) && modules.index(ofName: new.module) != nil
    guard change.needsModuleRights || isSetByModule && change.affectsUseOfModule else {
      return approval
    }
    let listens = confinesRoles && (change.affectsEvent || change.affectsFilter)
    return approval + [.changing(module: old.module), .changing(module: new.module)]
      + (listens ? eventItems(listeningTo: [new.event], in: new.module) : [])
  }
}
