import Definitions
import Messages
import Units

extension JobDefinition {
  /// Merges this definition from a manifest into an existing job. The manifest decides every value
  /// that it changed since its last apply. All other values stay as the job has them, because an
  /// operator may have set them by hand.
  ///
  /// - Parameters:
  ///   - current: the job's current definition.
  ///   - base: the definition in the manifest that was applied last.
  func deployed(
    over current: JobDefinition, since base: JobDefinition, at version: UInt32
  ) -> JobDefinition {
    let (new, present) = (effectiveMessage, current.effectiveMessage)
    var job = FieldTable.job.deploy(new, over: present, since: base.effectiveMessage)
    job.module = module
    // The rate is replaced as a whole. Combining the manifest's permits with an operator's period
    // would give a rate that nobody chose.
    if new.rate != base.message.rate { job.rate = new.rate }
    // This happens if an operator switched between handler, command and steps, and the manifest has
    // since changed its own choice.
    if [job.isCommand, !job.handler.isEmpty, !job.steps.isEmpty].count(where: { $0 }) != 1 {
      (job.handler, job.command, job.steps) = (new.handler, new.command, new.steps)
    }
    // Options belong to one launcher, so they come from whoever chose the launcher.
    let old = base.message
    if new.launcher != old.launcher || !job.runsCommands {
      (job.launcher, job.launcherOptions) = (new.launcher, new.launcherOptions)
    } else if job.launcher != new.launcher {
      job.launcherOptions = present.launcherOptions
    }
    // A filter belongs to one event, so a manifest that changes either replaces the whole listener.
    if job.event.isEmpty || new.event != old.event
      || !new.filter.utf8.elementsEqual(old.filter.utf8)
    {
      for field in FieldTable.listening { field.copy(new, &job) }
    }
    // One side chose the edition, and the other wrote the steps without one.
    for (index, step) in job.steps.enumerated() where job.edition != nil && step.lacksUndoes {
      job.steps[index].undoesAll = true
    }
    // One side turned `reuse` on, and the other chose a handler or a secret that rules it out.
    if (try? LaunchCheck.reuse(of: job, "")) == nil { job.reuse = false }
    job.mergeTarget(of: new, since: old)
    // A stored job may have lost its limits in an update, so missing limits are not an operator's choice.
    if present.resources == nil { job.resources = new.resources }
    // An existing definition with the same values is reused, so that an unchanged job gets no new
    // version.
    let same = [(current, present), (self, new)].first {
      FieldTable.job.differencesInValues($1, job).isEmpty
    }
    var merged = same?.0 ?? JobDefinition(JobValidation.normalized(job, at: version), at: version)
    merged.bundle = bundle
    return merged
  }

  /// Returns the names of the fields that differ, as in an update mask. `bundle` stands for the
  /// module's files.
  func differences(from other: JobDefinition) -> [String] {
    FieldTable.job.differencesInValues(effectiveMessage, other.effectiveMessage)
      + (bundle == other.bundle ? [] : ["bundle"])
  }
}

extension Job {
  fileprivate mutating func mergeTarget(of new: Job, since old: Job) {
    // A wave's size is one value, whether it is a number of hosts or a percentage.
    let (waves, earlier) = (new.target.orEmpty, old.target.orEmpty)
    if (waves.wave, waves.wavePercent) != (earlier.wave, earlier.wavePercent) {
      (target.orEmpty.wave, target.orEmpty.wavePercent) = (waves.wave, waves.wavePercent)
    }
    if (try? FlowCheck.target(target, "")) == nil { target = new.target }
  }
}
