import Definitions
import Messages
import StateMachine
import Units

/// The warnings in the responses to commands.
extension StateMachine {
  func warnings(about concern: Concern) -> [Warning] {
    switch concern {
    case .jobUpdate(let slot, let request, let before, let after, let omitsSchedules):
      let partial = Warning(.schedulesNotRestored, message: JobRevision.partialRollbackWarning)
      return omissions(of: request, from: before, slot) + warnings(aboutChanging: slot, to: after)
        + (omitsSchedules ? [partial] : [])
    case .appliedJob(let slot, let job, let isEnabled, let changedFields, let principal):
      let losesEdition = changedFields.contains("edition") && job.edition == nil
      return warnings(aboutChanging: slot, to: job)
        + (losesEdition ? warnings(aboutRemovingEditionOf: slot) : [])
        + (isEnabled ? warnings(aboutEnabling: slot, by: principal) : [])
    case .newOwner(let job, let old, let new):
      let text = """
        the owner of job '\(job)' changes from '\(old)' to '\(new)', so a prune by the new owner can \
        delete the job
        """
      return [Warning(.ownerChanged, about: old, message: text)]
    case .steps(let slot): return warnings(aboutStepsOf: slot)
    case .keys(let slot, let job): return warnings(aboutKeysOf: slot, changingTo: job)
    case .removal(let slots, let defined, let principal):
      let broken = warnings(aboutRemoving: slots, beside: defined, for: principal)
      return slots.compactMap { broken[$0] }
    case .orphans(let slot, let count):
      let job = Rendering.jobSource(self, slot)
      let text = """
        job '\(job.name)' has \(count) waiting \(count == 1 ? "execution" : "executions"), \
        which only a worker with the handler '\(job.handler)' can run once the job is deleted: \
        keep that handler until the work has ended, or keep the job
        """
      return [Warning(.workOrphaned, about: job.name, message: text)]
    case .enqueued(let id, let job, let request, let rule):
      return uncoded(warnings(aboutEnqueuing: id, of: job, request, rule))
    case .newTeam(let name, let adopted):
      return uncoded(Rendering.warnings(aboutCreating: name, keeping: adopted, in: self))
    case .assignment(let host, let owners, let change):
      return uncoded(
        Rendering.warnings(about: losses(after: change))
          + Rendering.warnings(aboutWorkersOn: [host], after: change.table, in: self)
          + Rendering.warnings(aboutGiving: host, to: owners, in: self))
    }
  }

  /// For responses that have only the texts of their warnings.
  private func uncoded(_ texts: [String]) -> [Warning] {
    texts.map { Warning(.unspecified, message: $0) }
  }

  private func warnings(aboutChanging slot: Int32, to job: Job) -> [Warning] {
    Rendering.warnings(aboutMoving: slot, to: job, in: self)
      + warnings(aboutKeysOf: slot, changingTo: job)
  }

  private func warnings(aboutRemovingEditionOf slot: Int32) -> [Warning] {
    guard let edition = Rendering.jobSource(self, slot).edition else { return [] }
    let text = """
      this removes the job's edition, and restores the earlier defaults: to keep it, add \
      'edition: \(edition)' to the definition
      """
    return [Warning(.editionRemoved, about: String(edition), message: text)]
  }

  private func warnings(aboutEnabling slot: Int32, by principal: String) -> [Warning] {
    guard let stop = jobs[job: slot].disableRecord, !jobs[job: slot].isDisabledByFile,
      stop.author != principal
    else { return [] }
    let text = """
      'enabled: true' enables the job, although \(access.shownName(of: stop.author)) has disabled it: \
      remove that key to keep such a stop
      """
    return [Warning(.stopUndone, about: stop.author, message: text)]
  }

  private func warnings(
    aboutEnqueuing id: RecordID, of job: Int32, _ request: EnqueueRequest, _ rule: PlacementRule?
  ) -> [String] {
    var found: [String] = []
    if let rule, let slot = executions.slot(of: id),
      let warning = Rendering.placementWarning(
        ofJob: job, queue: executions[slot].queue, rule, in: self)
    {
      found = [warning]
    }
    if let target = request.target { found += warnings(about: target, of: job) }
    if hasFlow(job: job) { found += warnings(aboutOptionsOf: request, job: job) }
    return found
  }

  /// Returns warnings about the side effects of omitting fields from a request that replaces the
  /// whole job.
  private func omissions(of request: UpdateJobRequest, from before: Job, _ slot: Int32) -> [Warning]
  {
    guard request.updateMask.isEmpty, let new = request.job else { return [] }
    var warnings: [Warning] = []
    if before.enabled == false, new.enabled == nil, !version.follows(.omissionKeepsDisabled) {
      let record = jobs[job: slot].disableRecord
      let author = record.map { $0.author.isEmpty ? "" : " by \($0.author)" } ?? ""
      let note = record.map { $0.note.isEmpty ? "" : " (\($0.note))" } ?? ""
      let text = Rendering.enabledByOmission("job", decision: author + note)
      warnings.append(Warning(.enabledByOmission, message: text))
    }
    if !before.schedule.isEmpty, new.schedule.isEmpty {
      let text =
        """
        this request deletes the schedule '\(before.schedule)', because it replaces the whole \
        job and does not set 'schedule'
        """
      warnings.append(Warning(.scheduleDeletedByOmission, message: text))
    }
    return warnings
  }
}
