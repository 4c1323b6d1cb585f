import Units

/// Decides what to do about attempts that have not started yet. This is a pure value.
///
/// A delay alone does not show whether the host or the job is at fault, so it leads to a trial. If
/// the trial hangs or fails too, all waiting attempts are handed back. If it passes, an attempt is handed
/// back only after a longer time without progress.
struct StartWatch: Sendable {
  struct Limits: Sendable {
    var checkInterval = TimeSpan.milliseconds(500)
    /// How long an attempt may wait before a trial begins.
    var delay = TimeSpan.seconds(1)
    /// With `delay`, this is well below the time after which a dead worker's attempts would move.
    var trial = TimeSpan.seconds(5)
    /// The time from the end of one trial to the next.
    var trialInterval = TimeSpan.seconds(5)
    /// How long an attempt may make no progress although the trials pass.
    var stall = TimeSpan.seconds(30)
    /// How long the first supervisor may take to start. It removes what its predecessor has left.
    var firstSupervisor = TimeSpan.minutes(2)
  }

  struct Waiting: Sendable {
    var token: UInt64
    var since: Monotonic
    var deadline: Monotonic
    var isStopped = false
    /// Whether the attempt's bundle or compilation has advanced since the last check.
    var isProgressing = false
    /// The number of earlier attempts if the previous one was handed back too, and otherwise 0.
    var handBacks = 0
  }

  struct Decision: Equatable, Sendable {
    var beginsTrial = false
    var isTrialOverdue = false
    /// The attempts to hand back because of the host.
    var blocked: [UInt64] = []
    /// The attempts to hand back although the host can start others.
    var stalled: [UInt64] = []
  }

  /// An execution that stalls more often would probably stall anywhere, so it is left to its timeout.
  private static let maxStalls = 2

  let limits: Limits
  /// The start of the trial in progress.
  private var trialSince: Monotonic?
  private var nextTrial = Monotonic.zero
  private var hasFailed = false
  private var lastProgress: [UInt64: Monotonic] = [:]

  init(_ limits: Limits = Limits()) { self.limits = limits }

  var isTrialRunning: Bool { trialSince != nil }

  mutating func trialBegan(now: Monotonic) { trialSince = trialSince ?? now }

  /// Restarts the trial's time limit, for example while it waits behind a bundle that is being unpacked.
  mutating func extendTrial(now: Monotonic) { if isTrialRunning { trialSince = now } }

  /// A trial that passes late counts too, because a host that is merely slow can still run jobs.
  mutating func trialEnded(passed: Bool, now: Monotonic) {
    (trialSince, hasFailed) = (nil, !passed)
    postponeTrial(now: now)
  }

  mutating func postponeTrial(now: Monotonic) { nextTrial = now + limits.trialInterval }

  /// - Parameter isPaused: whether the worker accepts no jobs until a trial passes.
  mutating func check(_ attempts: [Waiting], isPaused: Bool, now: Monotonic) -> Decision {
    let trialTime = now - (trialSince ?? now)
    var decision = Decision(isTrialOverdue: trialTime >= limits.trial)
    var needsTrial = isPaused || hasFailed
    let earlier = exchange(&lastProgress, with: [:])
    for attempt in attempts {
      let waited = now - attempt.since
      let progress = attempt.isProgressing ? now : earlier[attempt.token] ?? attempt.since
      lastProgress[attempt.token] = progress
      if waited >= limits.delay || waited * 4 >= attempt.deadline - attempt.since {
        needsTrial = true
      }
      // Each return lengthens the wait, so that an execution starts even if every host is that slow.
      let isDue = waited >= limits.trial * Int64(2 * min(attempt.handBacks, 40))
      // Neither a cancellation nor a timeout, which would spend a retry, can wait for the whole trial.
      let isUrgent = attempt.isStopped || now + limits.checkInterval * 2 >= attempt.deadline
      if isDue && (hasFailed || decision.isTrialOverdue)
        || isUrgent && (hasFailed || trialTime >= limits.checkInterval * 2)
      {
        decision.blocked.append(attempt.token)
      } else if !isTrialRunning, now - progress >= limits.stall, attempt.handBacks < Self.maxStalls
      {
        decision.stalled.append(attempt.token)
      }
    }
    decision.beginsTrial = needsTrial && !isTrialRunning && now >= nextTrial
    return decision
  }
}
