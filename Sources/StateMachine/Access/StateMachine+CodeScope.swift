import Messages
import Units

/// Whoever decides what a job's process runs can run code on workers. That takes the right to apply the
/// job's module, and for a job without a module the right to apply any.
extension StateMachine {
  func codeItems(of request: UpdateJobRequest) -> [CommandScope.Item] {
    guard let new = request.job,
      let slot = jobs.slot(nameOrID: new.name.isEmpty ? new.id : new.name)
    else { return [] }
    let old = Rendering.jobSource(self, slot)
    // The update itself refuses a mask that cannot be merged.
    guard let merged = try? JobValidation.merge(old, new, request.updateMask, at: version) else {
      return []
    }
    return codeItems(from: old, to: merged)
  }

  func codeItems(of request: ApplyJobsRequest) -> [CommandScope.Item] {
    request.jobs.prefix(StateMachine.maxJobs).flatMap { job in
      let slot = jobs.slot(named: job.name).flatMap { jobs[job: $0].isHidden ? nil : $0 }
      return codeItems(from: slot.map { Rendering.jobSource(self, $0) }, to: job)
    }
  }

  /// The modules that the caller must be able to apply; a job that moves has two.
  func codeItems(from old: Job?, to new: Job) -> [CommandScope.Item] {
    guard version >= .v9 else { return [] }
    let approval = approvalItems(from: old, to: new)
    let new = namingModule(new)
    let old = old ?? Job(module: new.module)
    guard old.code != new.code || new.isLessProtected(than: old) else { return approval }
    return approval
      + [old.module, new.module].map {
        CommandScope.Item(
          kind: .module, name: $0, target: AccessTarget(module: $0), isLookedUp: false)
      }
  }
}

extension Job {
  /// What runs, where and with what; empty for a plain handler. It is encoded, because strings with
  /// different bytes can be equal.
  fileprivate var code: Bytes {
    var code = Job()
    (code.command, code.shell, code.input) = (command, shell, input)
    (code.environment, code.directory, code.user) = (environment, directory, user)
    (code.writablePaths, code.secrets) = (writablePaths, secrets)
    guard code != Job() else { return [] }
    (code.module, code.handler, code.placement) = (module, handler, placement.orEmpty)
    return code.encoded()
  }

  fileprivate func isLessProtected(than old: Job) -> Bool {
    let gainsNetwork = resources.orEmpty.network && !old.resources.orEmpty.network
    if old.isolation == .sandbox, isolation != .sandbox || gainsNetwork { return true }
    // Its processes then outlive its limits, and may see those of other jobs.
    if keepBackground, !old.keepBackground { return true }
    if masking?.defaults == false, old.masking?.defaults != false { return true }
    // The cluster may have switched the defaults off.
    if masking?.defaults == nil, old.masking?.defaults == true { return true }
    return !old.masking.orEmpty.rules.allSatisfy { rule in
      masking.orEmpty.rules.contains { $0.utf8.elementsEqual(rule.utf8) }
    }
  }
}
