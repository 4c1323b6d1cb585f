/// Known bugs of the state machine, each behind a switch. Only the simulator's tests set them, and
/// they must find every one.
package struct StateMutations: OptionSet, Sendable {
  package let rawValue: UInt32

  package init(rawValue: UInt32) { self.rawValue = rawValue }

  /// The end of a lease is accepted whatever token it names.
  package static let takesOldTokens = StateMutations(rawValue: 1 << 0)
  /// A repeated idempotency key does the work again.
  package static let forgetsKeys = StateMutations(rawValue: 1 << 1)
  /// Keys are forgotten as soon as time moves on.
  package static let forgetsKeysEarly = StateMutations(rawValue: 1 << 2)
  /// A due time is decided although it has been decided before.
  package static let firesTwice = StateMutations(rawValue: 1 << 3)
  /// A due time is decided although it was computed from an older version of the schedule.
  package static let firesOldVersions = StateMutations(rawValue: 1 << 4)
  /// A paused schedule still fires.
  package static let firesWhilePaused = StateMutations(rawValue: 1 << 5)
  /// A retry does not wait for its backoff.
  package static let retriesAtOnce = StateMutations(rawValue: 1 << 6)
  /// The next attempt has the number of the last one.
  package static let reusesAttempts = StateMutations(rawValue: 1 << 7)
  /// A grant is not written, so that the store differs from memory.
  package static let hidesGrants = StateMutations(rawValue: 1 << 8)
  /// An attempt's return to the queue is not written.
  package static let hidesReturns = StateMutations(rawValue: 1 << 9)
  /// Event offsets leave numbers out.
  package static let skipsOffsets = StateMutations(rawValue: 1 << 10)
  /// A lost attempt adds its execution to the waiting ones twice.
  package static let miscountsLost = StateMutations(rawValue: 1 << 11)
  /// The digest depends on how many entries the process has applied, and differs after a replay.
  package static let dependsOnLifetime = StateMutations(rawValue: 1 << 12)
  /// A deposed leader can end a session, because its term is not compared.
  package static let takesDeposedLosses = StateMutations(rawValue: 1 << 13)
  /// A session that was lost keeps its leases.
  package static let keepsLostLeases = StateMutations(rawValue: 1 << 14)
  /// The digest names the newest version that the build knows instead of the one in force.
  package static let actsAsKnown = StateMutations(rawValue: 1 << 15)
  /// The progress of a large batch is not written, so that a restart creates its executions again.
  package static let hidesProgress = StateMutations(rawValue: 1 << 16)
  /// A silent session loses the leases that may go on without contact, too.
  package static let losesLongLeases = StateMutations(rawValue: 1 << 17)
  /// An attempt that was cut off is repeated, although its job forbids that.
  package static let repeatsLost = StateMutations(rawValue: 1 << 18)
  /// A consumer's cursor passes the events that were read ahead, and they do not become pending.
  package static let dropsReadAhead = StateMutations(rawValue: 1 << 19)
  /// An event is delivered although an earlier one of its key is pending.
  package static let ignoresKeyOrder = StateMutations(rawValue: 1 << 20)
  /// A replay counts the last event of its range and does not deliver it.
  package static let endsReplayEarly = StateMutations(rawValue: 1 << 21)
  /// A start takes no permit of its rates.
  package static let keepsPermits = StateMutations(rawValue: 1 << 22)
  /// A running execution counts for no pool and no key.
  package static let takesNoUnits = StateMutations(rawValue: 1 << 23)
  /// A queue stays open for the first half second of its window.
  package static let closesLate = StateMutations(rawValue: 1 << 24)
  /// Runs that are skipped for overlap leave a job healthy.
  package static let ignoresSkips = StateMutations(rawValue: 1 << 30)
  /// A recipient that is added during a problem is not notified of it.
  package static let notifiesOnce = StateMutations(rawValue: 1 << 31)
}
