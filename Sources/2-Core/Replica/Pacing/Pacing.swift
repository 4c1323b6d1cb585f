import StateMachine
import Units

/// Makes other work on the leader yield to small client calls. While no such calls arrive, nothing
/// is delayed.
struct Pacing: Sendable {
  private let limits: PacingLimits
  /// More small calls are expected until this time.
  private var yieldsUntil = Monotonic.zero
  private(set) var nextDefinitionsAt = Monotonic.zero
  /// When the current burst of grants began, and when it counts as over unless more follow.
  private var burst = (began: Monotonic.zero, end: Monotonic.zero)

  init(_ limits: PacingLimits) { self.limits = limits }

  /// Records a call of the ordinary lane. Paced calls and the calls of workers do not count, because
  /// work would otherwise yield to itself.
  mutating func called(_ header: CommandHeader, at now: Monotonic) {
    guard header.session == .none, header.kind != .openSession,
      !header.kind.has(.changesDefinitions)
    else { return }
    yieldsUntil = now + limits.yieldDuration
  }

  func yields(at now: Monotonic) -> Bool { limits.isOn && now < yieldsUntil }

  // MARK: Grants

  func isInBurst(at now: Monotonic) -> Bool { now < burst.end }

  /// Records an entry that carries part of a burst. Returns whether the burst has lasted long
  /// enough to be a backlog, for which throughput matters more.
  mutating func isBacklog(grantedAt now: Monotonic) -> Bool {
    if !isInBurst(at: now) { burst.began = now }
    return now - burst.began >= limits.maxBurst
  }

  /// Starts the burst gap when the entry is applied, so that a slow disk does not make each entry a
  /// separate burst.
  mutating func spreadGrantsApplied(at now: Monotonic) { burst.end = now + limits.burstGap }

  // MARK: Definitions

  /// Whether changes of definitions must wait to share an entry with another command. A script that
  /// makes such changes one after another would otherwise keep every node's event loop and disk
  /// busy.
  func holdsDefinitions(at now: Monotonic) -> Bool { now < nextDefinitionsAt }

  mutating func definitionsProposed(at now: Monotonic) {
    if yields(at: now) { nextDefinitionsAt = now + limits.definitionPause }
  }
}
