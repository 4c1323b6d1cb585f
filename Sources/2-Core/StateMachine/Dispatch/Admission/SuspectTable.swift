package import Units

/// The executions that may be crashing their workers. A session runs one of them at a time,
/// in addition to any other work, so that the next crash hits only one.
///
/// The table is derived from the live executions, and is not stored.
package struct SuspectTable: Sendable {
  /// A suspect is cleared when its attempt has run for this long. Otherwise a job that runs for days
  /// would keep the other suspects of its host waiting.
  static let probation = TimeSpan.minutes(5)
  /// A suspect is also cleared when it has waited for this long, in case there are very many.
  static let maxWait = TimeSpan.minutes(30)
  /// The number of consecutive losses that make an execution a suspect. One loss is usually an
  /// ordinary host failure, after which everything should restart at once.
  static let losses: UInt32 = 2

  private var sessions: Set<RecordID> = []
  /// When each execution is cleared.
  private(set) var ends = SortedDeque<DueItem<RecordID>>()

  package func hasSuspect(on session: RecordID) -> Bool { sessions.contains(session) }

  mutating func add(_ live: LiveExecution) {
    if live.phase == .running { sessions.insert(live.session) }
    ends.insert(SuspectTable.end(of: live))
  }

  /// Does nothing unless the execution is in the table.
  @inline(__always)
  mutating func remove(_ live: LiveExecution) {
    guard !ends.isEmpty, ends.contains(SuspectTable.end(of: live)) else { return }
    sessions.remove(live.session)
    ends.remove(SuspectTable.end(of: live))
  }

  private static func end(of live: LiveExecution) -> DueItem<RecordID> {
    DueItem(
      when: live.phase == .running ? live.granted + probation : live.notBefore + maxWait,
      subject: live.id)
  }
}

extension StateMachine {
  /// Clears the suspects that have run or waited for long enough.
  mutating func clearSuspects(_ output: inout ApplyOutput) {
    for _ in 0..<StateMachine.endsPerEntry {
      guard let end = sessions.suspects.ends.first, end.when <= time,
        let slot = executions.slot(of: end.subject)
      else { return }
      if executions[slot].phase == .waiting {
        changeWaiting(slot, &output) { $0.isSuspect = false }
        continue
      }
      sessions.suspects.remove(executions[slot])
      executions[slot].isSuspect = false
      putLive(slot, &output)
    }
  }
}
