import StateMachine
import Units

/// How a leader makes other work yield to the small calls of clients. While none come, nothing waits.
struct Pacing: Sendable {
  private let limits: PacingLimits
  /// Until then more small calls are expected.
  private var yieldsUntil = Monotonic.zero
  private(set) var nextDefinitionsAt = Monotonic.zero
  /// When the current burst of grants began, and when it counts as over unless more follow.
  private var burst = (began: Monotonic.zero, end: Monotonic.zero)

  init(_ limits: PacingLimits) { self.limits = limits }

  /// A call of the ordinary lane has arrived. What is paced does not count, nor do the results that
  /// follow grants: work would yield to itself.
  mutating func called(_ header: CommandHeader, at now: Monotonic) {
    guard header.session == .none, !header.kind.has(.changesDefinitions) else { return }
    yieldsUntil = now + limits.span
  }

  func yields(at now: Monotonic) -> Bool { limits.isOn && now < yieldsUntil }

  // MARK: Grants

  func isInBurst(at now: Monotonic) -> Bool { now < burst.end }

  /// Notes an entry with a part of a burst. Returns whether the burst has lasted so long that it is
  /// rather a backlog, for which throughput counts.
  mutating func isBacklog(grantedAt now: Monotonic) -> Bool {
    if !isInBurst(at: now) { burst.began = now }
    return now - burst.began >= limits.maxBurst
  }

  /// The gap counts from here, so that a slow disk does not make each entry a burst of its own.
  mutating func spreadGrantsApplied(at now: Monotonic) { burst.end = now + limits.burstGap }

  // MARK: Definitions

  /// Whether changes of definitions wait for another command to share an entry with. A script that
  /// makes one after the other would otherwise keep every node's loop and disk busy.
  func holdsDefinitions(at now: Monotonic) -> Bool { now < nextDefinitionsAt }

  mutating func definitionsProposed(at now: Monotonic) {
    if yields(at: now) { nextDefinitionsAt = now + limits.definitionPause }
  }
}
