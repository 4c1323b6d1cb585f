import Definitions
import Units

/// A deleted job whose live executions are being cancelled.
struct JobCancellation: Sendable, Hashable {
  var job: RecordID
  /// The executions that remain to be cancelled, oldest first. Some may have ended already.
  var left: ArraySlice<RecordID>
  /// Whether `left` contains all remaining executions.
  var isComplete = true

  /// The maximum number of executions that are looked up at once, so that no entry iterates over
  /// the whole of a very large job.
  static let maximum = 10_000
}

/// Cancels the executions of deleted jobs, a few per entry, so that other commands are handled in
/// between. `jobCancellations` is sorted by job id, and contains only the jobs with work left.
extension StateMachine {
  /// The maximum number of executions that one entry cancels for deleted jobs.
  static let sweptPerEntry = 50
  /// Lists the executions of a job that remain to be cancelled, oldest first: all live ones, or
  /// only the waiting ones if the job was deleted with its module. It lists at most
  /// `JobCancellation.maximum`.
  func sweep(of job: Int32) -> JobCancellation {
    let isWaitingOnly = jobs[job: job].deletion == .deletedWithModule
    var left: [RecordID] = []
    var index = executions.first(ofJob: job)
    while let slot = index, left.count < JobCancellation.maximum {
      if awaitsSweep(slot), !isWaitingOnly || executions[slot].phase == .waiting {
        left.append(executions[slot].id)
      }
      index = executions.next(after: slot)
    }
    return JobCancellation(job: jobs[job: job].id, left: left[...], isComplete: index == nil)
  }

  /// Returns whether an execution of a deleted job has yet to be cancelled.
  func awaitsSweep(_ slot: Int32) -> Bool {
    executions[slot].cancelling == nil && !outlastsDeletion(slot)
  }

  /// Schedules the cancellation of an execution that is new or has returned to its queue although
  /// its job is deleted.
  mutating func sweep(_ execution: Int32) {
    if outlastsDeletion(execution) { return }
    let id = executions[execution].id
    let job = jobs[job: executions[execution].job].id
    let position = cancellationIndex(of: job)
    guard position < jobCancellations.count, jobCancellations[position].job == job else {
      return insert(JobCancellation(job: job, left: [id]))
    }
    if let last = jobCancellations[position].left.last, id < last {
      let index = jobCancellations[position].left.firstIndex { id < $0 }
      jobCancellations[position].left.insert(
        id, at: index ?? jobCancellations[position].left.endIndex)
    } else if jobCancellations[position].left.count >= JobCancellation.maximum {
      jobCancellations[position].isComplete = false
    } else if jobCancellations[position].isComplete {
      // If the list is incomplete, `refill` finds the execution later instead.
      jobCancellations[position].left.append(id)
    }
  }

  mutating func insert(_ sweep: JobCancellation) {
    jobCancellations.insert(sweep, at: cancellationIndex(of: sweep.job))
    noteJobCancellation(of: sweep.job)
  }

  mutating func removeJobCancellation(of job: RecordID) {
    let index = cancellationIndex(of: job)
    if index < jobCancellations.count, jobCancellations[index].job == job {
      jobCancellations.remove(at: index)
    }
  }

  /// Returns the index of the job's cancellation, or the index at which to insert it.
  private func cancellationIndex(of job: RecordID) -> Int {
    var (low, high) = (0, jobCancellations.count)
    while low < high {
      let middle = (low + high) / 2
      if jobCancellations[middle].job < job { low = middle + 1 } else { high = middle }
    }
    return low
  }

  /// Looks up more executions once a cancellation has handled all that it had listed.
  private mutating func refill(_ index: Int) {
    guard jobCancellations[index].left.isEmpty, !jobCancellations[index].isComplete else { return }
    guard let job = jobs.slot(of: jobCancellations[index].job) else {
      jobCancellations[index].isComplete = true
      return
    }
    jobCancellations[index] = sweep(of: job)
  }

  /// Continues to cancel the executions of deleted jobs. Executions that have already ended do not
  /// count towards the limit, so that a node that has just loaded its state behaves identically.
  mutating func advanceJobCancellations(_ output: inout ApplyOutput) {
    var budget =
      version.follows(settled: .boundedJobCancellations) ? StateMachine.sweptPerEntry : 500
    while budget > 0, entry.room > 1_024, let id = jobCancellations.first?.left.first {
      jobCancellations[0].left.removeFirst()
      if let slot = executions.slot(of: id), awaitsSweep(slot) {
        if jobs[job: executions[slot].job].deletion.isWithModule {
          cancelByRules(deletedWithModule: slot, &output)
        } else {
          cancel(slot, .jobDeleted, &output)
        }
        budget -= 1
      }
      while !jobCancellations.isEmpty {
        refill(0)
        guard jobCancellations[0].left.isEmpty else { break }
        jobCancellations.removeFirst()
      }
    }
  }

  /// Records that an execution of the job has ended or has been asked to end.
  @inline(__always)
  mutating func noteJobCancellation(of job: RecordID) {
    if !jobCancellations.isEmpty, entry.sweptJobs.last != job { entry.sweptJobs.append(job) }
  }

  /// Removes ended executions from the front of the cancellations that this entry touched. A
  /// cancellation must exist only while it has work left, because that is what a restarted node
  /// would load.
  mutating func removeFinishedJobCancellations() {
    guard !entry.sweptJobs.isEmpty else { return }
    for job in entry.sweptJobs {
      let index = cancellationIndex(of: job)
      guard index < jobCancellations.count, jobCancellations[index].job == job else { continue }
      while let id = jobCancellations[index].left.first {
        if let slot = executions.slot(of: id), awaitsSweep(slot) { break }
        jobCancellations[index].left.removeFirst()
        refill(index)
      }
      if jobCancellations[index].left.isEmpty { jobCancellations.remove(at: index) }
    }
    entry.sweptJobs = []
  }
}
