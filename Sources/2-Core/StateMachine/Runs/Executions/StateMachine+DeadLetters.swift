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
    letter.isScheduled =
      version.follows(.scheduledDeadLetters) && failed.schedule != .none && failed.role.isRegular
    if letter.isScheduled {
      let older = deadLetters.oldestScheduled(
        of: job, keeping: Int(settings.scheduledDeadLetters) - 1,
        maxCount: StateMachine.maxDiscardsPerFailure)
      for id in older { discard(id, &output) }
    }
    guard UInt64(deadLetters.count) < settings.deadLetters else { return false }
    deadLetters.insert(letter)
    output.put(Keys.key(.deadLetter, failed.id), letter.encoded())
    return true
  }

  /// Discards a dead letter at a user's request.
  mutating func dismiss(_ id: RecordID, _ output: inout ApplyOutput) {
    guard discard(id, &output), version.follows(.markedDismissals) else { return }
    output.put(Keys.key(.requeued, id), RequeueLink.dismissal)
  }
}
