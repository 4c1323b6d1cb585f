import Definitions
import Messages
import Units

extension StateMachine {
  /// After the limit has been lowered, a backlog shrinks by this many with each failure.
  private static let maxDiscardsPerFailure = 32

  /// Makes a failed execution a dead letter. Returns false if the cluster has too many.
  mutating func addDeadLetter(_ failed: LiveExecution, job: RecordID, _ output: inout ApplyOutput)
    -> Bool
  {
    var letter = DeadLetterRecord(id: failed.id, job: job)
    // Each run of a backfill was requested for its own period, so no later run replaces it.
    letter.isScheduled = failed.schedule != .none && failed.role.isRegular
    if letter.isScheduled, version.follows(settled: .deadLettersPerSchedule) {
      letter.isScheduled = !dependsOnDate(jobs[job: failed.job].name)
      if letter.isScheduled { letter.schedule = failed.schedule }
    }
    if letter.isScheduled {
      let older = deadLetters.oldestScheduled(
        of: letter.group, keeping: Int(settings.scheduledDeadLetters) - 1,
        maxCount: StateMachine.maxDiscardsPerFailure)
      for id in older { discard(id, &output) }
    }
    guard UInt64(deadLetters.count) < settings.deadLetters else { return false }
    deadLetters.insert(letter)
    output.put(Keys.key(.deadLetter, failed.id), letter.encoded())
    return true
  }

  /// Returns whether each scheduled run of a job has work of its own: a schedule runs all missed dates,
  /// or a command of the job or of its steps' jobs reads the date.
  package func dependsOnDate(_ name: String) -> Bool {
    guard let slot = jobs.slot(nameOrID: name) else { return false }
    return scheduleIndexes(of: slot).contains { schedules[$0].catchUp == .all } || readsDate(name)
  }

  /// Whether a command of the job, or of a job that it runs, uses the scheduled time.
  func readsDate(_ name: String) -> Bool {
    var (open, seen) = ([name], Set([name]))
    while let next = open.popLast() {
      guard let slot = jobs.slot(nameOrID: next) else { continue }
      let job = jobs[version: jobs[job: slot].current].definition.message
      let commands = [job.command] + job.steps.map(\.command)
      let date = TextSearch("CARILLON_DUE", ignoresCase: false)
      if commands.contains(where: { date.isFound(in: $0) }) { return true }
      open += job.steps.filter(\.runsJob).map(\.jobName).filter { seen.insert($0).inserted }
    }
    return false
  }

  /// Discards a dead letter at a user's request.
  mutating func dismiss(_ id: RecordID, _ output: inout ApplyOutput) {
    guard discard(id, &output) else { return }
    output.put(Keys.key(.requeued, id), RequeueLink.dismissal)
  }
}
