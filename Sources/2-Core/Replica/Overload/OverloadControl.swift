import Units

/// Decides whether a queue of new work accepts another call (decision 0059).
///
/// The expected wait of a call is the queue's length divided by the rate at which calls are served.
/// Unlike the age of the oldest call, it reacts immediately to a rejection, so the control does not
/// oscillate. Measurements are taken only when calls are served, so a stall of any length counts as
/// one measurement. All numbers of calls are sums of `Caller.load`.
struct OverloadControl: Sendable {
  private let limits: OverloadLimits
  private var window = (start: Monotonic.zero, waiting: 0, served: 0)
  private var lastDuration = TimeSpan.zero
  /// The calls served per second in the last five windows. One stall does not change their median.
  private var rates: [Int] = []
  /// Rises with each window in which a long queue did not drain, and falls with each in which it did.
  private var congestion = 0
  /// During an overload, the length of the queue above which calls are rejected.
  private var target = 0
  /// The rejections that are due before the next call is accepted, in thousandths.
  private var rejectionsDue = 0
  private var activeUntil = Monotonic.zero

  init(_ limits: OverloadLimits) { self.limits = limits }

  func isActive(at now: Monotonic) -> Bool { now < activeUntil }

  /// Whether the next call must be rejected, given the number of calls in the queue.
  func rejects(waiting: Int, at now: Monotonic) -> Bool {
    isActive(at: now) && waiting > target && (rejectionsDue >= 1_000 || waiting >= 2 * target)
  }

  mutating func rejected(at now: Monotonic) {
    rejectionsDue = max(0, rejectionsDue - 1_000)
    activeUntil = now + limits.recovery
  }

  /// The share of rejected calls rises evenly from none at `target` to all at twice that length. With a
  /// fixed limit, the connections that a turn reads first would take all the free capacity.
  mutating func accepted(waiting: Int, at now: Monotonic) {
    guard isActive(at: now), waiting > target, waiting < 2 * target else { return }
    rejectionsDue = min(rejectionsDue + 1_000 * (waiting - target) / (2 * target - waiting), 32_000)
  }

  /// Records that `count` calls were applied, while `waiting` calls are still in the queue.
  mutating func served(_ count: Int, waiting: Int, at now: Monotonic) {
    window.served += count
    if waiting >= limits.maxWaiting, !rates.isEmpty { activeUntil = now + limits.recovery }
    let duration = now - window.start
    guard duration >= limits.window, duration > .zero else { return }
    rates = rates.suffix(4) + [window.served * 1_000_000 / Int(duration.microseconds)]
    let isDraining = window.waiting - waiting > window.served / 10
    window = (now, waiting, 0)

    let rate = rates.sorted()[rates.count / 2]
    func calls(in wait: TimeSpan) -> Int { rate * Int(wait.milliseconds) / 1_000 }
    target = min(max(limits.minWaiting / 4, calls(in: limits.targetWait)), limits.maxWaiting / 2)
    // A slow cluster serves calls less often than once per window. A long measurement therefore counts as
    // several, but only if the previous one was long and congested too, which rules out a single stall.
    let windows = min(duration, lastDuration).microseconds / max(1, limits.window.microseconds)
    lastDuration = duration
    congestion += isDraining ? -1 : congestion > 0 ? Int(windows) : 1
    congestion = waiting > target / 2 ? min(max(congestion, 0), limits.congestedWindows) : 0
    if congestion == limits.congestedWindows,
      waiting + count > max(limits.minWaiting, calls(in: limits.startWait))
    {
      activeUntil = now + limits.recovery
    }
  }
}
