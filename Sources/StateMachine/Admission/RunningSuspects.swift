import Units

/// The running executions that may be crashing their workers. A session runs one of them at a time,
/// in addition to any other work, so that the next crash hits only one.
///
/// The table is derived from the live executions, and is not stored.
struct RunningSuspects: Sendable {
  /// A suspect is cleared when its attempt has run for this long. Otherwise a job that runs for days
  /// would keep the other suspects of its host waiting.
  static let probation = TimeSpan.minutes(5)
  /// The number of consecutive losses that make an execution a suspect. One loss is usually an
  /// ordinary host failure, after which everything should restart at once.
  static let losses: UInt32 = 2

  private var sessions: Set<RecordID> = []
  /// When each execution is cleared.
  private(set) var ends = SortedDeque<DueItem<RecordID>>()

  func occupy(_ session: RecordID) -> Bool { sessions.contains(session) }

  mutating func add(_ live: LiveExecution) {
    sessions.insert(live.session)
    ends.insert(RunningSuspects.end(of: live))
  }

  /// Does nothing unless the attempt is in the table.
  @inline(__always)
  mutating func remove(_ live: LiveExecution) {
    guard !sessions.isEmpty, ends.contains(RunningSuspects.end(of: live)) else { return }
    sessions.remove(live.session)
    ends.remove(RunningSuspects.end(of: live))
  }

  private static func end(of live: LiveExecution) -> DueItem<RecordID> {
    DueItem(when: live.granted + probation, subject: live.id)
  }
}

extension StateMachine {
  /// Clears the suspects whose probation has ended.
  mutating func clearSuspects(_ output: inout ApplyOutput) {
    for _ in 0..<StateMachine.endsPerEntry {
      guard let end = sessions.suspects.ends.first, end.when <= time,
        let slot = executions.slot(of: end.subject)
      else { return }
      sessions.suspects.remove(executions[slot])
      executions[slot].isSuspect = false
      putLive(slot, &output)
    }
  }
}
