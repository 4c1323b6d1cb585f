import Messages
import Units

/// The jobs of a module are not deleted when it is disabled, or when its next manifest leaves them
/// out. They are suspended, with their schedules and their history, until the module needs them
/// again.
extension StateMachine {
  /// The most jobs without live executions that are kept for a module whose manifest leaves them
  /// out.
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

  /// Brings a job back into service. Its schedules continue from this time, as after a pause.
  mutating func resumeJob(_ slot: Int32, _ output: inout ApplyOutput) {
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
      schedules.refresh(index)
      putSchedule(index, &output)
    }
  }

  /// Deletes a suspended job for good. Its ended executions stay until retention deletes them.
  mutating func deleteSuspended(job slot: Int32, principal: String, _ output: inout ApplyOutput) {
    removeSchedules(of: slot, principal: nil, &output)
    if jobs[job: slot].deletion == .moduleDisabled {
      announceJob("job.deleted", slot, principal, &output)
    }
    removeJob(slot, &output)
  }

  /// Deletes the oldest jobs that a module's manifests left out, if there are too many.
  mutating func deleteOldestOmitted(of module: RecordID, _ output: inout ApplyOutput) {
    let kept = jobs.order.filter {
      jobs[job: $0].module == module && jobs[job: $0].deletion == .omitted
        && jobs[job: $0].live == 0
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
