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
      return codeItems(from: slot.map { Rendering.jobSource(self, $0) }, to: job)
    }
  }

  /// Returns the modules that the caller must be allowed to apply. A job that moves between modules
  /// has two.
  func codeItems(from old: Job?, to new: Job) -> [CommandScope.Item] {
    guard version >= .v9 else { return [] }
    let approval = approvalItems(from: old, to: new)
    let new = namingModule(new)
    let old = old ?? Job(module: new.module)
    guard
      old.code != new.code || new.isLessProtected(than: old)
        || version >= .v10 && new.changesParameters(of: old)
    else { return approval }
    return approval
      + [old.module, new.module].map {
        CommandScope.Item(
          kind: .module, name: $0, target: AccessTarget(module: $0), isLookedUp: false)
      }
  }
}

extension Job {
  /// The fields that decide what runs, where it runs and with what inputs. Empty for a plain
  /// handler. The fields are encoded because Swift can consider strings with different bytes equal.
  fileprivate var code: Bytes {
    var code = Job()
    (code.command, code.shell, code.input) = (command, shell, input)
    (code.environment, code.directory, code.user) = (environment, directory, user)
    (code.writablePaths, code.secrets) = (writablePaths, secrets)
    (code.launcher, code.launcherOptions) = (launcher, launcherOptions)
    // A change to any step or to the target can change when, how often and where a command runs.
    if steps.contains(where: { !$0.runsJob || !$0.on.isEmpty }) {
      (code.steps, code.target) = (steps, target.orEmpty)
    }
    guard code != Job() else { return [] }
    (code.module, code.handler, code.placement) = (module, handler, placement.orEmpty)
    return code.encoded()
  }

  /// The schema decides which variables callers can set, and to which values. Reformatting it is not a
  /// change.
  fileprivate func changesParameters(of old: Job) -> Bool {
    guard payloadSchema != old.payloadSchema, parameters != nil || old.parameters != nil else {
      return false
    }
    let texts = [self, old].map { (try? JSON(parsing: $0.payloadSchema))?.encoded ?? "" }
    return !texts[0].utf8.elementsEqual(texts[1].utf8)
  }

  fileprivate func isLessProtected(than old: Job) -> Bool {
    let gainsNetwork = resources.orEmpty.network && !old.resources.orEmpty.network
    if old.isolation == .sandbox, isolation != .sandbox || gainsNetwork { return true }
    // Background processes would outlive the job's limits, and might see the processes of other
    // jobs.
    if keepBackground, !old.keepBackground { return true }
    // One caller's data could reach the attempt of another.
    if reuse, !old.reuse { return true }
    if masking?.defaults == false, old.masking?.defaults != false { return true }
    // The cluster's settings may have turned the default patterns off.
    if masking?.defaults == nil, old.masking?.defaults == true { return true }
    return !old.masking.orEmpty.rules.allSatisfy { rule in
      masking.orEmpty.rules.contains { $0.utf8.elementsEqual(rule.utf8) }
    }
  }
}
