import Definitions
import Messages
import Units

/// Suspends and resumes the jobs of modules. A job is not deleted when its module is disabled or
/// the next manifest omits it. Instead it is suspended, with its schedules and history, until the
/// module needs it again.
extension StateMachine {
  /// The maximum number of omitted jobs without live executions that are kept for one module.
  static let maxOmitted = 100

  /// Takes a job and its schedules out of service.
  mutating func suspendJob(
    _ slot: Int32, _ deletion: JobState.Deletion, _ output: inout ApplyOutput
  ) {
    jobs[job: slot].deletion = deletion
    jobs[job: slot].updated = time
    put(job: slot, &output)
    for id in jobs[job: slot].schedules {
      guard let index = schedules.index(of: id) else { continue }
      schedules.setSuspended(true, at: index)
      schedules.refresh(index)
    }
  }

  /// Brings a job back into service. Its schedules continue from the current time, as after a
  /// pause.
  mutating func resumeJob(_ slot: Int32, _ output: inout ApplyOutput) {
    for index in jobs[job: slot].schedules.compactMap(schedules.index(of:)) {
      passOver(through: time, of: index, &output)
    }
    jobs[job: slot].deletion = .none
    updateWatch(of: slot, isResumed: true, &output)
    jobs[job: slot].updated = time
    put(job: slot, &output)
    for id in jobs[job: slot].schedules {
      guard let index = schedules.index(of: id) else { continue }
      schedules.setSuspended(false, at: index)
      schedules[index].number += 1
      schedules[index].decided = max(schedules[index].decided, time)
      schedules[index].next = nil
      noteSkipRequest(of: index, &output)
      schedules.refresh(index)
      putSchedule(index, &output)
    }
  }

  /// Returns the suspended job that is deleted if another job takes this name.
  func hiddenJob(named name: String) -> Int32? {
    jobs.slot(named: name).flatMap { jobs[job: $0].isHidden ? $0 : nil }
  }

  /// Permanently deletes a suspended job. Its ended executions stay until retention deletes them.
  mutating func deleteSuspended(job slot: Int32, principal: String, _ output: inout ApplyOutput) {
    removeSchedules(of: slot, principal: nil, &output)
    if jobs[job: slot].deletion == .moduleDisabled {
      announceJob("job.deleted", slot, principal, &output)
    }
    removeJob(slot, &output)
  }

  /// Deletes the oldest omitted jobs of a module, if there are more than `maxOmitted`.
  mutating func deleteOldestOmitted(of module: RecordID, _ output: inout ApplyOutput) {
    let kept = jobs.order.filter {
      jobs[job: $0].module == module && jobs[job: $0].deletion == .omitted
        && !jobs[job: $0].isInUse
    }.filter {
      !version.follows(settled: .omittedApprovalsAreKept) || requestRules(of: $0)?.approval == nil
    }
    guard kept.count > StateMachine.maxOmitted else { return }
    let oldest = kept.sorted {
      (jobs[job: $0].updated, jobs[job: $0].id) < (jobs[job: $1].updated, jobs[job: $1].id)
    }
    for slot in oldest.prefix(kept.count - StateMachine.maxOmitted) {
      deleteSuspended(job: slot, principal: "", &output)
    }
  }
}
