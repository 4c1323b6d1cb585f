import Definitions
import Units

extension StateMachine {
  /// Makes a failed execution a dead letter. Returns false if the cluster has too many.
  mutating func addDeadLetter(_ failed: LiveExecution, job: RecordID, _ output: inout ApplyOutput)
    -> Bool
  {
    var letter = DeadLetterRecord(id: failed.id, job: job)
    if !version.follows(.scheduledTimes) { limitScheduledLetters(&letter, of: failed, &output) }
    guard UInt64(deadLetters.count) < settings.deadLetters else { return false }
    deadLetters.insert(letter)
    output.put(Keys.key(.deadLetter, failed.id), letter.encoded())
    return true
  }

  /// Discards a dead letter at a user's request, and dismisses its scheduled time.
  mutating func dismiss(_ id: RecordID, _ output: inout ApplyOutput) {
    guard discard(id, &output) else { return }
    output.put(Keys.key(.requeued, id), RequeueLink.dismissal)
    guard let claim = schedules.times.claims[id], let index = schedules.index(of: claim.schedule)
    else { return }
    dismissTimes(from: claim.time, before: claim.time.justAfter, of: index, &output)
  }
}
